var cost=(()=>{var K=Object.defineProperty;var $t=Object.getOwnPropertyDescriptor;var bt=Object.getOwnPropertyNames;var xt=Object.prototype.hasOwnProperty;var kt=(t,e)=>{for(var o in e)K(t,o,{get:e[o],enumerable:!0})},yt=(t,e,o,n)=>{if(e&&typeof e=="object"||typeof e=="funct\
ion")for(let a of bt(e))!xt.call(t,a)&&a!==o&&K(t,a,{get:()=>e[a],enumerable:!(n=$t(e,a))||n.enumerable});return t};var vt=t=>yt(K({},"__esModule",{value:!0}),t);var zt={};kt(zt,{mountCost:()=>It});var ot=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function st(t){let e=new AbortController,{signal:o}=e,
n=(r,s)=>t.addEventListener(r,s,{signal:o}),a=r=>t.toggleAttribute("data-lm-suppress-shortcuts",!ot(r));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),n("focusin",()=>window.addEventListener("keydown",a,{capture:!0,signal:o})),n("focusout",
()=>window.removeEventListener("keydown",a,!0));for(let r of["mousedown","focusin"])n(r,s=>s.stopPropagation());for(let r of[
"keydown","keypress","keyup"])n(r,s=>ot(s)||s.stopPropagation());return()=>e.abort()}var rt=":host{display:block;max-width:900px}.frame{--ink: #1b1b1f;--soft: #55555d;--faint: #e0e0e6;--paper: var(--jp-lay\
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
-ink);outline-offset:2px}input:focus-visible{outline-offset:-3px}p{margin:6px 0}summary{color:var(--soft);font-size:13px\
;cursor:pointer}pre{overflow-x:auto;font-size:12px}slot{display:none}@media print{.frame{display:none}slot{display:block\
}}";function F(t,e,o){for(let[n,a]of Object.entries(e))a!=null&&t.setAttribute(n,a);return t.append(...o.filter(n=>n!=null)),
t}var St="http://www.w3.org/2000/svg",b=(t,e,...o)=>F(document.createElementNS(St,t),e,o),h=(t,e,...o)=>F(document.createElement(
t),e,o);var w=(t,e,o,n,a)=>b("text",{class:t,x:e,y:o,...a},n);var P=(t,e,o)=>Math.min(o,Math.max(e,t)),H=(t,e,o)=>t+(e-t)*o;function ct(t,e,o){let n=h("button",{type:"button",...o},t);return n.addEventListener("click",e),n}function at(){let{body:t,documentElement:e}=document;if(t.dataset.jpThemeLight)return t.dataset.jpThemeLight==="false";let[
,o]=t.className.match(/vscode-(dark|light|high-contrast-light|high-contrast)/)??[];return o?!o.endsWith("light"):e.getAttribute(
"theme")?e.getAttribute("theme")==="dark":matchMedia("(prefers-color-scheme: dark)").matches}function it(t,e,o){let n=new MutationObserver(
()=>t.isConnected?a():n.disconnect());function a(){e.classList.toggle("dark",at()),t.style.colorScheme=at()?"dark":"ligh\
t"}function r(){n.disconnect(),n.observe(document.body,{attributes:!0,attributeFilter:["data-jp-theme-light","class"]}),
a()}return o(matchMedia("(prefers-color-scheme: dark)"),"change",a),{watch:r,leave:()=>n.disconnect()}}var[Tt,ft,k,y,M,v]=[420,310,62,404,28,266],V={total:"total",latency:"latency term",bandwidth:"bandwidth term"},W=13,At=.11,
N=95,G=t=>t.toLocaleString("en-US",{maximumSignificantDigits:3}),lt=t=>t.toLocaleString("en-US"),ut=(t,e)=>o=>{let n=P(Math.
floor(Math.log10(o/e*1.0005)/3),0,t.length-1);return`${G(o/e/1e3**n)} ${t[n]}`},R=ut(["ns","µs","ms","s"],1e-9),B=ut(["\
B","kB","MB","GB","TB"],1),dt=(t,e,o)=>n=>H(e,o,Math.log(n/t[0])/Math.log(t[1]/t[0]));function ht([t,e],o){let[n,a]=[Math.
ceil(Math.log10(t)-1e-9),Math.floor(Math.log10(e)+1e-9)],r=Math.ceil((a-n+1)/o);return Array.from({length:a-n+1},(c,f)=>n+
f).filter(c=>c%r===0).map(c=>10**c)}function Pt(t,e,o,n,a){let r=[w("heading",(k+y)/2,15,t.heading)];for(let c of ht(e,6))
r.push(b("path",{class:"grid",d:`M${n(c)} ${M}V${v}`}),w("",n(c),v+17,t.format(c)));for(let c of ht(o,9))r.push(b("path",
{class:"grid",d:`M${k} ${a(c)}H${y}`}),w("end",k-6,a(c)+4,R(c)));let s={transform:`translate(11 ${(M+v)/2}) rotate(-90)`};
return[...r,w("",(k+y)/2,ft-6,t.axis),w("",0,0,"time",s)]}function Rt({crossover:t,symbol:e,format:o,order:n},a){if(!t)return[];
let r=P(a(t),k,y),s=[[k,r],[r,y]].flatMap(([g,d],u)=>[b("rect",{class:`regime ${n[u]}`,x:g,y:M,width:d-g,height:v-M}),d-
g>104?w("",(g+d)/2,M+15,`${n[u]}-bound`):null]);if(r===k||r===y)return s;let c=r>y-N,f=`${e} = ${o(t)}`;return[...s,b("p\
ath",{class:"crossover",d:`M${r} ${M}V${v}`}),w(`name ${c?"end":"start"}`,r+(c?-5:5),v-7,f)]}function X(t){return t.slice(
1).flatMap(([e,o],n)=>{let[a,r]=t[n],s=Math.ceil((e-a)/4);return Array.from({length:s},(c,f)=>[H(a,e,f/s),H(r,o,f/s)])})}
function U(t,e){let[[o,n],[a,r]]=e,[s,c]=[a-o,r-n],f=t.map(([g,d])=>{let u=P(((g-o)*s+(d-n)*c)/(s*s+c*c),0,1);return(g-o-
u*s)**2+(d-n-u*c)**2});return Math.sqrt(Math.min(...f))}function jt(t,e){let o=Object.values(t).map(X),n=[...e],a=([r,s])=>r>
k+6&&r<y-6&&s>M+28&&s<v-8;return Object.keys(t).map((r,s)=>{let[c,f]=[o[s],o.filter((S,O)=>O!==s).flat()],g=7.6*V[r].length,
d=null;for(let[S,[O,j]]of c.entries()){let C=c.find(([p,x],m)=>m>S&&Math.hypot(p-O,x-j)>=g);if(!C)continue;let I=Math.atan2(
C[1]-j,C[0]-O);for(let p of r==="total"?[-W]:[W,-W]){let x=[[O,j],C].map(([A,z])=>[A-p*Math.sin(I),z+p*Math.cos(I)]);if(!x.
every(a))continue;let m=U(f,x),E=Math.max(0,W-1-Math.min(m,U(c,x),U(n,x)-4)),T=Math.min(m,60)-100*E;(!d||T>d.score)&&(d=
{score:T,ends:x,angle:I})}}if(!d)return null;n.push(...X(d.ends));let[u,l]=[0,1].map(S=>H(d.ends[0][S],d.ends[1][S],.5)),
$=`translate(${u} ${l}) rotate(${d.angle*180/Math.PI})`;return w(`name ${r}`,0,4,V[r],{transform:$})})}function Lt(t,e){
let o=[t.stops[0],t.stops.at(-1)],[n,a]=[dt(o,k,y),dt(e,v,M)],r=l=>t.stops.map($=>[n($),a(t.cost($)[l])]),s=Object.fromEntries(
Object.keys(V).map(l=>[l,r(l)])),c=Object.keys(s).map(l=>b("polyline",{class:l,points:s[l].join(" ")})),f={x:k,y:M,width:y-
k,height:v-M},g=([l,$])=>b("path",{class:"measured",d:`M${n(l)} ${a($)-5}l5 5-5 5-5-5z`},b("title",{},R($))),d=[t.selected,
t.cost(t.selected).total],u=[...t.points,d].map(([l,$])=>[n(l),a($)]);if(t.crossover){let l=n(t.crossover),$=l>y-N?l-N:l;
u.push(...X([[$,v-11],[$+N,v-11]]))}return b("svg",{viewBox:`0 0 ${Tt} ${ft}`,role:"img","aria-label":t.heading},...Pt(t,
o,e,n,a),...Rt(t,n),b("svg",{...f,viewBox:Object.values(f).join(" ")},...c),...jt(s,u),...t.points.map(g),b("circle",{class:"\
selected",cx:n(d[0]),cy:a(d[1]),r:7}))}function D(t,e,o,n,a){let r=e.indexOf(o),s=h("input",{type:"range",min:0,max:e.length-
1,value:r,"aria-label":t}),c=h("b",{});return s.addEventListener("input",a),{node:h("label",{},h("span",{},`${t} `,c),s),
reset:()=>s.value=r,read(){return c.textContent=n(e[s.value]),s.setAttribute("aria-valuetext",c.textContent),e[s.value]}}}
function Ht(t,e,o){let n=t.latency>t.bandwidth?"latency-bound":"bandwidth-bound",a=e?", with additions":"",r=` = ${R(t.latency)}\
 (latency term) + ${R(t.bandwidth)} (bandwidth term${a}): `,s=["○ ",h("b",{},`T = ${R(t.total)}`),r,h("b",{},n),"."];if(!o.
length)return s;let c=`${G(Math.min(...o))} to ${G(Math.max(...o))}`;return[...s,h("br",{}),h("span",{class:"measured"},
"◆"),` Measured: ${c} times the model.`]}function It(t,e){let{ranks:o,sizes:n,coefficients:a,gamma:r,points:s}=e,c=p=>Array.
from({length:81},(x,m)=>p*10**((m-40)/20)),f=[D("Latency α",c(e.alpha),e.alpha,R,l),D("Bandwidth 1/β",c(1/e.beta),1/e.
beta,p=>`${B(p)}/s`,l),D("Buffer size S",n,e.size,B,l),D("Ranks P",o,e.p,lt,l)],[g,d]=[h("div",{class:"charts"}),h("p",{
role:"status"})],u;function l(){let[p,x,m,E]=f.map(i=>i.read());function T(i,L){let[_,mt,gt]=a[o.indexOf(i)],[et,nt]=[_*
p,L*(mt/x+gt*r)];return{latency:et,bandwidth:nt,total:et+nt}}let A=T(E,m),z={heading:`${e.algorithm}: time against ranks\
, S = ${B(m)}`,axis:"ranks P",symbol:"P*",format:G,order:["bandwidth","latency"],stops:o,selected:E,cost:i=>T(i,m),crossover:e.
algorithm==="ring"?E*A.bandwidth/A.latency:0,points:s.filter(i=>i[1]===m).map(i=>[i[0],i[2]])},Z={heading:`${e.algorithm}\
: time against size, P = ${lt(E)}`,axis:"buffer size per rank S",symbol:"S*",format:B,order:["latency","bandwidth"],stops:n,
selected:m,cost:i=>T(E,i),crossover:m*A.latency/A.bandwidth,points:s.filter(i=>i[0]===E).map(i=>[i[1],i[2]])},J=e.against===
"ranks"?[z,Z]:[Z,z],q=J.flatMap(i=>i.stops.map(L=>i.cost(L).total));q.push(...s.map(i=>i[2]));let[Q,Y]=[Math.min(...q),Math.
max(...q)],tt=u?Math.min(u[0],Q/10):Q/100;u=[tt,Math.max(u?.[1]??Y*5,Y*(Y/tt)**At)],g.replaceChildren(...J.map(i=>Lt(i,u)));
let pt=s.map(([i,L,_])=>_/T(i,L).total);d.replaceChildren(...Ht(A,r,pt))}let $=ct("Reset",()=>{f.forEach(p=>p.reset()),u=
void 0,l()}),S=h("div",{class:"controls"},...f.map(p=>p.node),$),O=h("pre",{tabindex:0},e.table),j=h("details",{},h("sum\
mary",{},"Initial values as a table"),O),C=h("div",{class:"frame"},g,S,d,j);(t.shadowRoot??t.attachShadow({mode:"open"})).
replaceChildren(h("style",{},rt),C,h("slot",{})),st(t),it(t,C,(p,x,m)=>p.addEventListener(x,m)).watch(),l()}return vt(zt);})();
