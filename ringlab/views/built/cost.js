var cost=(()=>{var G=Object.defineProperty;var ut=Object.getOwnPropertyDescriptor;var pt=Object.getOwnPropertyNames;var mt=Object.prototype.hasOwnProperty;var gt=(t,e)=>{for(var n in e)G(t,n,{get:e[n],enumerable:!0})},$t=(t,e,n,o)=>{if(e&&typeof e=="object"||typeof e=="funct\
ion")for(let s of pt(e))!mt.call(t,s)&&s!==n&&G(t,s,{get:()=>e[s],enumerable:!(o=ut(e,s))||o.enumerable});return t};var bt=t=>$t(G({},"__esModule",{value:!0}),t);var jt={};gt(jt,{mountCost:()=>Pt});var J=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function Q(t){let e=new AbortController,{signal:n}=e,
o=(a,r)=>t.addEventListener(a,r,{signal:n}),s=a=>t.toggleAttribute("data-lm-suppress-shortcuts",!J(a));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),o("focusin",()=>window.addEventListener("keydown",s,{capture:!0,signal:n})),o("focusout",
()=>window.removeEventListener("keydown",s,!0));for(let a of["mousedown","focusin"])o(a,r=>r.stopPropagation());for(let a of[
"keydown","keypress","keyup"])o(a,r=>J(r)||r.stopPropagation());return()=>e.abort()}var tt=":host{display:block;max-width:900px}.frame{--ink: #1b1b1f;--soft: #55555d;--faint: #e0e0e6;--paper: var(--jp-lay\
out-color0, #fff);--latency: #1d63bd;--bandwidth: #a85500;--measured: #0b8560;padding:10px 12px;border:1px solid var(--f\
aint);border-radius:10px;background:var(--paper);color:var(--ink);font:14px/1.45 var(--jp-ui-font-family, system-ui, san\
s-serif);font-variant-numeric:tabular-nums}.frame.dark{--ink: #f0f0f3;--soft: #b9b9c2;--faint: #3a3a42;--paper: var(--jp\
-layout-color0, #131316);--latency: #7db4fa;--bandwidth: #f7b733;--measured: #38d2a0}.latency{--hue: var(--latency)}.ban\
dwidth{--hue: var(--bandwidth)}.charts{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(320px,100%),1fr));g\
ap:8px}.charts>svg{width:100%;max-width:520px;overflow:visible}text{font-size:12px;fill:var(--soft);text-anchor:middle}.\
start{text-anchor:start}.end{text-anchor:end}.heading,.name{font-weight:600;fill:var(--hue, var(--ink))}.name{stroke:var\
(--paper);stroke-width:3px;stroke-linejoin:round;paint-order:stroke}.grid{stroke:var(--faint)}.regime{fill:var(--hue);op\
acity:.08}.crossover{stroke:var(--ink);stroke-dasharray:2 3}polyline{fill:none;stroke:var(--hue);stroke-width:2;stroke-d\
asharray:7 4}polyline.total{stroke:var(--ink);stroke-width:3;stroke-dasharray:none}.measured{color:var(--measured);fill:\
currentColor;stroke:var(--paper)}.selected{fill:none;stroke:var(--ink);stroke-width:2}.controls{display:flex;flex-wrap:w\
rap;gap:4px 14px;align-items:center;margin-top:8px;font-size:13px}label{flex:1 1 175px;min-width:0;display:grid;white-sp\
ace:nowrap}input{width:100%;height:26px;margin:0;accent-color:var(--soft);cursor:pointer}button{padding:4px 8px;border:1\
px solid var(--soft);border-radius:6px;background:none;color:inherit;font:inherit}:focus-visible{outline:3px solid var(-\
-ink);outline-offset:2px}p{margin:6px 0}summary{color:var(--soft);font-size:13px;cursor:pointer}pre{overflow-x:auto;font\
-size:12px}slot{display:none}@media print{.frame{display:none}slot{display:block}}";function R(t,e,n){for(let[o,s]of Object.entries(e))s!=null&&t.setAttribute(o,s);return t.append(...n.filter(o=>o!=null)),
t}var vt="http://www.w3.org/2000/svg",m=(t,e,...n)=>R(document.createElementNS(vt,t),e,n),h=(t,e,...n)=>R(document.createElement(
t),e,n);var b=(t,e,n,o,s)=>m("text",{class:t,x:e,y:n,...s},o);var A=(t,e,n)=>Math.min(n,Math.max(e,t)),L=(t,e,n)=>t+(e-t)*n;function nt(t,e,n){let o=h("button",{type:"button",...n},t);return o.addEventListener("click",e),o}function et(){let{body:t,documentElement:e}=document;if(t.dataset.jpThemeLight)return t.dataset.jpThemeLight==="false";let[
,n]=t.className.match(/vscode-(dark|light|high-contrast-light|high-contrast)/)??[];return n?!n.endsWith("light"):e.getAttribute(
"theme")?e.getAttribute("theme")==="dark":matchMedia("(prefers-color-scheme: dark)").matches}function ot(t,e,n){let o=new MutationObserver(
()=>t.isConnected?s():o.disconnect());function s(){e.classList.toggle("dark",et()),t.style.colorScheme=et()?"dark":"ligh\
t"}function a(){o.disconnect(),o.observe(document.body,{attributes:!0,attributeFilter:["data-jp-theme-light","class"]}),
s()}return n(matchMedia("(prefers-color-scheme: dark)"),"change",s),{watch:a,leave:()=>o.disconnect()}}var[Et,it,g,x,k,w]=[420,310,62,404,28,266],Y={total:"total",latency:"latency term",bandwidth:"bandwidth term"},I=t=>t.toLocaleString(
"en-US",{maximumSignificantDigits:3}),st=t=>t.toLocaleString("en-US"),lt=(t,e)=>n=>{let o=A(Math.floor(Math.log10(n/e*1.0005)/
3),0,t.length-1);return`${I(n/e/1e3**o)} ${t[o]}`},S=lt(["ns","µs","ms","s"],1e-9),H=lt(["B","kB","MB","GB","TB"],1),rt=(t,e,n)=>o=>L(
e,n,Math.log(o/t[0])/Math.log(t[1]/t[0]));function at([t,e],n){let[o,s]=[Math.ceil(Math.log10(t)-1e-9),Math.floor(Math.log10(
e)+1e-9)],a=Math.ceil((s-o+1)/n);return Array.from({length:s-o+1},(c,f)=>o+f).filter(c=>c%a===0).map(c=>10**c)}function St(t,e,n,o,s){
let a=[b("heading",(g+x)/2,15,t.heading)];for(let c of at(e,6))a.push(m("path",{class:"grid",d:`M${o(c)} ${k}V${w}`}),b(
"",o(c),w+17,t.format(c)));for(let c of at(n,9))a.push(m("path",{class:"grid",d:`M${g} ${s(c)}H${x}`}),b("end",g-6,s(c)+
4,S(c)));let r={transform:`translate(11 ${(k+w)/2}) rotate(-90)`};return[...a,b("",(g+x)/2,it-6,t.axis),b("",0,0,"time",
r)]}function Ot({crossover:t,symbol:e,format:n,order:o},s){if(!t)return[];let a=A(s(t),g,x),r=[[g,a],[a,x]].flatMap(([p,
l],d)=>[m("rect",{class:`regime ${o[d]}`,x:p,y:k,width:l-p,height:w-k}),l-p>104?b("",(p+l)/2,k+15,`${o[d]}-bound`):null]);
if(a===g||a===x)return r;let c=a>x-95,f=`${e} = ${n(t)}`;return[...r,m("path",{class:"crossover",d:`M${a} ${k}V${w}`}),b(
`name ${c?"end":"start"}`,a+(c?-5:5),w-7,f)]}function ct(t){return t.slice(1).flatMap(([e,n],o)=>{let[s,a]=t[o],r=Math.ceil(
(e-s)/4);return Array.from({length:r},(c,f)=>[L(s,e,f/r),L(a,n,f/r)])})}function Tt(t,e){let n=Object.values(t).map(ct),
o=[...n.flat(),...e];return Object.keys(t).map((s,a)=>{let r=7.6*Y[s].length,c=null;if(n[a].forEach(([l,d],M)=>{let F=Math.
min(...n.map((y,v)=>v===a?60:Math.abs(y[M][1]-d)));for(let[y,v]of[[l-r,d-20],[l,d+6]].slice(0,s==="total"?1:2)){if(y<g+3||
y+r>x-3||v<k+20||v>w-34)continue;let W=o.filter(([B,u])=>B>y-4&&B<y+r+4&&u>v-4&&u<v+18),O=F-100*W.length;(!c||O>c.score)&&
(c={score:O,left:y,top:v})}}),!c)return null;let{left:f,top:p}=c;for(let l of[p,p+14])o.push(...ct([[f,l],[f+r,l]]));return b(
`name ${s}`,f+r/2,p+11,Y[s])})}function Ct(t,e){let n=[t.stops[0],t.stops.at(-1)],[o,s]=[rt(n,g,x),rt(e,w,k)],a=l=>t.stops.
map(d=>[o(d),s(t.cost(d)[l])]),r=Object.fromEntries(Object.keys(Y).map(l=>[l,a(l)])),c=Object.keys(r).map(l=>m("polyline",
{class:l,points:r[l].join(" ")})),f={x:g,y:k,width:x-g,height:w-k},p=([l,d])=>m("path",{class:"measured",d:`M${o(l)} ${s(
d)-5}l5 5-5 5-5-5z`},m("title",{},S(d)));return m("svg",{viewBox:`0 0 ${Et} ${it}`,role:"img","aria-label":t.heading},...St(
t,n,e,o,s),...Ot(t,o),m("svg",{...f,viewBox:Object.values(f).join(" ")},...c),...Tt(r,t.points.map(([l,d])=>[o(l),s(d)])),
...t.points.map(p),m("circle",{class:"selected",cx:o(t.selected),cy:s(t.cost(t.selected).total),r:7}))}function z(t,e,n,o,s){
let a=e.indexOf(n),r=h("input",{type:"range",min:0,max:e.length-1,value:a,"aria-label":t}),c=h("b",{});return r.addEventListener(
"input",s),{node:h("label",{},h("span",{},`${t} `,c),r),reset:()=>r.value=a,read(){return c.textContent=o(e[r.value]),r.
setAttribute("aria-valuetext",c.textContent),e[r.value]}}}function At(t,e,n){let o=t.latency>t.bandwidth?"latency-bound":
"bandwidth-bound",s=e?", with additions":"",a=` = ${S(t.latency)} (latency term) + ${S(t.bandwidth)} (bandwidth term${s}\
): `,r=["○ ",h("b",{},`T = ${S(t.total)}`),a,h("b",{},o),"."];if(!n.length)return r;let c=`${I(Math.min(...n))} to ${I(
Math.max(...n))}`;return[...r,h("br",{}),h("span",{class:"measured"},"◆"),` Measured: ${c} times the model.`]}function Pt(t,e){
let{ranks:n,sizes:o,coefficients:s,gamma:a,points:r}=e,c=u=>Array.from({length:81},(P,$)=>u*10**(($-40)/20)),f=[z("Laten\
cy α",c(e.alpha),e.alpha,S,M),z("Bandwidth 1/β",c(1/e.beta),1/e.beta,u=>`${H(u)}/s`,M),z("Buffer size S",o,e.size,H,M),
z("Ranks P",n,e.p,st,M)],[p,l]=[h("div",{class:"charts"}),h("p",{role:"status"})],d;function M(){let[u,P,$,E]=f.map(i=>i.
read());function j(i,C){let[N,ht,ft]=s[n.indexOf(i)],[V,Z]=[N*u,C*(ht/P+ft*a)];return{latency:V,bandwidth:Z,total:V+Z}}let T=j(
E,$),q={heading:`${e.algorithm}: time against ranks, S = ${H($)}`,axis:"ranks P",symbol:"P*",format:I,order:["bandwidth",
"latency"],stops:n,selected:E,cost:i=>j(i,$),crossover:e.algorithm==="ring"?E*T.bandwidth/T.latency:0,points:r.filter(i=>i[1]===
$).map(i=>[i[0],i[2]])},K={heading:`${e.algorithm}: time against size, P = ${st(E)}`,axis:"buffer size per rank S",symbol:"\
S*",format:H,order:["latency","bandwidth"],stops:o,selected:$,cost:i=>j(E,i),crossover:$*T.latency/T.bandwidth,points:r.
filter(i=>i[0]===E).map(i=>[i[1],i[2]])},_=e.against==="ranks"?[q,K]:[K,q],D=_.flatMap(i=>i.stops.map(C=>i.cost(C).total));
D.push(...r.map(i=>i[2]));let[U,X]=[Math.min(...D),Math.max(...D)];d=d?[Math.min(d[0],U/3),Math.max(d[1],X*1.5)]:[U/100,
X*5],p.replaceChildren(..._.map(i=>Ct(i,d)));let dt=r.map(([i,C,N])=>N/j(i,C).total);l.replaceChildren(...At(T,a,dt))}let F=nt(
"Reset",()=>{f.forEach(u=>u.reset()),d=void 0,M()}),y=h("div",{class:"controls"},...f.map(u=>u.node),F),v=h("pre",{tabindex:0},
e.table),W=h("details",{},h("summary",{},"Initial values as a table"),v),O=h("div",{class:"frame"},p,y,l,W);(t.shadowRoot??
t.attachShadow({mode:"open"})).replaceChildren(h("style",{},tt),O,h("slot",{})),Q(t),ot(t,O,(u,P,$)=>u.addEventListener(
P,$)).watch(),M()}return bt(jt);})();
