var cost=(()=>{var z=Object.defineProperty;var lt=Object.getOwnPropertyDescriptor;var dt=Object.getOwnPropertyNames;var ht=Object.prototype.hasOwnProperty;var ft=(t,e)=>{for(var o in e)z(t,o,{get:e[o],enumerable:!0})},ut=(t,e,o,n)=>{if(e&&typeof e=="object"||typeof e=="funct\
ion")for(let s of dt(e))!ht.call(t,s)&&s!==o&&z(t,s,{get:()=>e[s],enumerable:!(n=lt(e,s))||n.enumerable});return t};var pt=t=>ut(z({},"__esModule",{value:!0}),t);var Ot={};ft(Ot,{mountCost:()=>Ct});var q=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function K(t){let e=new AbortController,{signal:o}=e,
n=(r,a)=>t.addEventListener(r,a,{signal:o}),s=r=>t.toggleAttribute("data-lm-suppress-shortcuts",!q(r));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),n("focusin",()=>window.addEventListener("keydown",s,{capture:!0,signal:o})),n("focusout",
()=>window.removeEventListener("keydown",s,!0));for(let r of["mousedown","focusin"])n(r,a=>a.stopPropagation());for(let r of[
"keydown","keypress","keyup"])n(r,a=>q(a)||a.stopPropagation());return()=>e.abort()}var U=":host{display:block;max-width:900px}.frame{--ink: #1b1b1f;--soft: #55555d;--faint: #e0e0e6;--paper: var(--jp-layo\
ut-color0, #fff);--latency: #1d63bd;--bandwidth: #a85500;--measured: #0b8560;padding:10px 12px;border:1px solid var(--fa\
int);border-radius:10px;background:var(--paper);color:var(--ink);font:14px/1.45 var(--jp-ui-font-family, system-ui, sans\
-serif);font-variant-numeric:tabular-nums}.frame.dark{--ink: #f0f0f3;--soft: #b9b9c2;--faint: #3a3a42;--paper: var(--jp-\
layout-color0, #131316);--latency: #7db4fa;--bandwidth: #f7b733;--measured: #38d2a0}.latency{--hue: var(--latency)}.band\
width{--hue: var(--bandwidth)}.charts{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(320px,100%),1fr));ga\
p:8px}.charts>svg{width:100%;max-width:520px;overflow:visible}text{font-size:12px;fill:var(--soft);text-anchor:middle}.s\
tart{text-anchor:start}.end{text-anchor:end}.heading,.name{font-weight:600;fill:var(--hue, var(--ink))}.name{stroke:var(\
--paper);stroke-width:3px;stroke-linejoin:round;paint-order:stroke}.grid{stroke:var(--faint)}.regime{fill:var(--hue);opa\
city:.08}.crossover{stroke:var(--ink);stroke-dasharray:2 3}polyline{fill:none;stroke:var(--hue);stroke-width:2;stroke-da\
sharray:7 4}polyline.total{stroke:var(--ink);stroke-width:3;stroke-dasharray:none}.measured{color:var(--measured);fill:c\
urrentColor;stroke:var(--paper)}.selected{fill:none;stroke:var(--ink);stroke-width:2}.controls{display:flex;flex-wrap:wr\
ap;gap:4px 14px;align-items:center;margin-top:8px;font-size:13px}label{flex:1 1 175px;min-width:0;display:grid;white-spa\
ce:nowrap}input{width:100%;height:26px;margin:0;accent-color:var(--soft);cursor:pointer}button{padding:4px 8px;border:1p\
x solid var(--soft);border-radius:6px;background:none;color:inherit;font:inherit}:focus-visible{outline:3px solid var(--\
ink);outline-offset:2px}p{margin:6px 0}summary{color:var(--soft);font-size:13px;cursor:pointer}pre{overflow-x:auto;font-\
size:12px}slot{display:none}@media print{.frame{display:none}slot{display:block}}";function A(t,e,o){for(let[n,s]of Object.entries(e))s!=null&&t.setAttribute(n,s);return t.append(...o.filter(n=>n!=null)),
t}var xt="http://www.w3.org/2000/svg",h=(t,e,...o)=>A(document.createElementNS(xt,t),e,o),l=(t,e,...o)=>A(document.createElement(
t),e,o);var f=(t,e,o,n,s)=>h("text",{class:t,x:e,y:o,...s},n);function X(t,e,o){let n=l("button",{type:"button",...o},t);return n.addEventListener("click",e),n}function _(){let{body:t,documentElement:e}=document;if(t.dataset.jpThemeLight)return t.dataset.jpThemeLight==="false";let[
,o]=t.className.match(/vscode-(dark|light|high-contrast-light|high-contrast)/)??[];return o?!o.endsWith("light"):e.getAttribute(
"theme")?e.getAttribute("theme")==="dark":matchMedia("(prefers-color-scheme: dark)").matches}function V(t,e,o){let n=new MutationObserver(
()=>t.isConnected?s():n.disconnect());function s(){e.classList.toggle("dark",_()),t.style.colorScheme=_()?"dark":"light"}
function r(){n.disconnect(),n.observe(document.body,{attributes:!0,attributeFilter:["data-jp-theme-light","class"]}),s()}
return o(matchMedia("(prefers-color-scheme: dark)"),"change",s),{watch:r,leave:()=>n.disconnect()}}var[vt,tt,u,$,k,y]=[420,310,62,404,28,266],P={latency:"latency term",bandwidth:"bandwidth term",total:"total"},L=t=>t.toLocaleString(
"en-US",{maximumSignificantDigits:3}),Z=t=>t.toLocaleString("en-US"),et=(t,e)=>o=>{let n=Math.min(Math.max(Math.floor(Math.
log10(o/e*1.0005)/3),0),t.length-1);return`${L(o/e/1e3**n)} ${t[n]}`},M=et(["ns","µs","ms","s"],1e-9),T=et(["B","kB","M\
B","GB","TB"],1),J=([t,e],o,n)=>s=>o+(n-o)*Math.log(s/t)/Math.log(e/t);function Q([t,e],o){let[n,s]=[Math.ceil(Math.log10(
t)-1e-9),Math.floor(Math.log10(e)+1e-9)],r=Math.ceil((s-n+1)/o);return Array.from({length:s-n+1},(i,x)=>n+x).filter(i=>i%
r===0).map(i=>10**i)}function wt(t,e,o,n,s){let r=[f("heading",(u+$)/2,15,t.heading)];for(let i of Q(e,6))r.push(h("path",
{class:"grid",d:`M${n(i)} ${k}V${y}`}),f("",n(i),y+17,t.format(i)));for(let i of Q(o,9))r.push(h("path",{class:"grid",d:`\
M${u} ${s(i)}H${$}`}),f("end",u-6,s(i)+4,M(i)));let a={transform:`translate(11 ${(k+y)/2}) rotate(-90)`};return[...r,f("",
(u+$)/2,tt-6,t.axis),f("",0,0,"time",a)]}function Mt({crossover:t,symbol:e,format:o,order:n},s){if(!t)return[];let r=Math.
min(Math.max(s(t),u),$),a=[[u,r],[r,$]].flatMap(([b,p],d)=>[h("rect",{class:`regime ${n[d]}`,x:b,y:k,width:p-b,height:y-
k}),p-b>108?f("",(b+p)/2,k+15,`${n[d]}-bound`):null]);if(r===u||r===$)return a;let i=r>$-95,x=`${e} = ${o(t)}`;return[...a,
h("path",{class:"crossover",d:`M${r} ${k}V${y}`}),f(`name ${i?"end":"start"}`,r+(i?-5:5),y-7,x)]}function Et(t,e){let o=[
t[0],t.at(-1)];return Object.keys(P).map(n=>{let[s,r]=o.map(i=>i[n]/i.total);if(n==="total")return f("name start",u+6,e(
t[t.length>>3].total)-9,P[n]);let a=Math.min(e(o[+(r<s)][n])+17,y-24);return r<s?f(`name end ${n}`,$-6,a,P[n]):f(`name s\
tart ${n}`,u+22,a,P[n])})}function St(t,e){let o=[t.stops[0],t.stops.at(-1)],[n,s]=[J(o,u,$),J(e,y,k)],r=t.stops.map(t.cost),
a=p=>h("polyline",{class:p,points:r.map((d,v)=>`${n(t.stops[v])},${s(d[p])}`).join(" ")}),i={x:u,y:k,width:$-u,height:y-
k},x=["total","latency","bandwidth"].map(a),b=([p,d])=>h("path",{class:"measured",d:`M${n(p)} ${s(d)-5}l5 5-5 5-5-5z`},h(
"title",{},M(d)));return h("svg",{viewBox:`0 0 ${vt} ${tt}`,role:"img","aria-label":t.heading},...wt(t,o,e,n,s),...Mt(t,
n),h("svg",{...i,viewBox:Object.values(i).join(" ")},...x),...Et(r,s),...t.points.map(b),h("circle",{class:"selected",cx:n(
t.selected),cy:s(t.cost(t.selected).total),r:7}))}function R(t,e,o,n,s){let r=e.indexOf(o),a=l("input",{type:"range",min:0,
max:e.length-1,value:r,"aria-label":t}),i=l("b",{});return a.addEventListener("input",s),{node:l("label",{},l("span",{},
`${t} `,i),a),reset:()=>a.value=r,read(){return i.textContent=n(e[a.value]),a.setAttribute("aria-valuetext",i.textContent),
e[a.value]}}}function Tt(t,e,o){let n=t.latency>t.bandwidth?"latency-bound":"bandwidth-bound",s=e?`, including additions\
 at ${T(1/e)}/s`:"",r=` = ${M(t.latency)} (latency term) + ${M(t.bandwidth)} (bandwidth term${s}): `,a=["○ ",l("b",{},
`T = ${M(t.total)}`),r,l("b",{},n),"."];if(!o.length)return a;let i=`${L(Math.min(...o))} to ${L(Math.max(...o))}`;return[
...a,l("br",{}),l("span",{class:"measured"},"◆"),` Measured: ${i} times the model.`]}function Ct(t,e){let{ranks:o,sizes:n,
coefficients:s,gamma:r,points:a}=e,i=m=>Array.from({length:81},(C,g)=>m*10**((g-40)/20)),x=[R("Latency α",i(e.alpha),e.
alpha,M,v),R("Bandwidth 1/β",i(1/e.beta),1/e.beta,m=>`${T(m)}/s`,v),R("Buffer size S",n,e.size,T,v),R("Ranks P",o,e.p,Z,
v)],[b,p]=[l("div",{class:"charts"}),l("p",{role:"status"})],d;function v(){let[m,C,g,w]=x.map(c=>c.read());function O(c,S){
let[H,it,ct]=s[o.indexOf(c)],[G,Y]=[H*m,S*(it/C+ct*r)];return{latency:G,bandwidth:Y,total:G+Y}}let E=O(w,g),F={heading:`${e.
algorithm}: time against ranks, S = ${T(g)}`,axis:"ranks P",symbol:"P*",format:L,order:["bandwidth","latency"],stops:o,selected:w,
cost:c=>O(c,g),crossover:e.algorithm==="ring"?w*E.bandwidth/E.latency:0,points:a.filter(c=>c[1]===g).map(c=>[c[0],c[2]])},
W={heading:`${e.algorithm}: time against size, P = ${Z(w)}`,axis:"buffer size per rank S",symbol:"S*",format:T,order:["l\
atency","bandwidth"],stops:n,selected:g,cost:c=>O(w,c),crossover:g*E.latency/E.bandwidth,points:a.filter(c=>c[0]===w).map(
c=>[c[1],c[2]])},B=e.against==="ranks"?[F,W]:[W,F],j=B.flatMap(c=>c.stops.map(S=>c.cost(S).total));j.push(...a.map(c=>c[2]));
let[D,N]=[Math.min(...j),Math.max(...j)];d=d?[Math.min(d[0],D/3),Math.max(d[1],N*1.5)]:[D/100,N*5],b.replaceChildren(...B.
map(c=>St(c,d)));let at=a.map(([c,S,H])=>H/O(c,S).total);p.replaceChildren(...Tt(E,r,at))}let nt=X("Reset",()=>{x.forEach(
m=>m.reset()),d=void 0,v()}),ot=l("div",{class:"controls"},...x.map(m=>m.node),nt),st=l("pre",{tabindex:0},e.table),rt=l(
"details",{},l("summary",{},"Initial values as a table"),st),I=l("div",{class:"frame"},b,ot,p,rt);(t.shadowRoot??t.attachShadow(
{mode:"open"})).replaceChildren(l("style",{},U),I,l("slot",{})),K(t),V(t,I,(m,C,g)=>m.addEventListener(C,g)).watch(),v()}return pt(Ot);})();
