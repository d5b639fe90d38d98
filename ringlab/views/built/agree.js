var agree=(()=>{var K=Object.defineProperty;var ce=Object.getOwnPropertyDescriptor;var le=Object.getOwnPropertyNames;var de=Object.prototype.hasOwnProperty;var fe=(e,o)=>{for(var n in o)K(e,n,{get:o[n],enumerable:!0})},pe=(e,o,n,s)=>{if(o&&typeof o=="object"||typeof o=="funct\
ion")for(let r of le(o))!de.call(e,r)&&r!==n&&K(e,r,{get:()=>o[r],enumerable:!(s=ce(o,r))||s.enumerable});return e};var he=e=>pe(K({},"__esModule",{value:!0}),e);var Ce={};fe(Ce,{mountGraph:()=>Me});var F=e=>e.ctrlKey||e.metaKey||e.altKey||e.key==="Enter"&&e.shiftKey;function J(e){let o=new AbortController,{signal:n}=o,
s=(i,t)=>e.addEventListener(i,t,{signal:n}),r=i=>e.toggleAttribute("data-lm-suppress-shortcuts",!F(i));e.toggleAttribute(
"data-lm-suppress-shortcuts",!0),s("focusin",()=>window.addEventListener("keydown",r,{capture:!0,signal:n})),s("focusout",
()=>window.removeEventListener("keydown",r,!0));for(let i of["mousedown","focusin"])s(i,t=>t.stopPropagation());for(let i of[
"keydown","keypress","keyup"])s(i,t=>F(t)||t.stopPropagation());return()=>o.abort()}function H(e,o,n){for(let[s,r]of Object.entries(o))r!=null&&e.setAttribute(s,r);return e.append(...n.filter(s=>s!=null)),
e}var ge="http://www.w3.org/2000/svg",m=(e,o,...n)=>H(document.createElementNS(ge,e),o,n),p=(e,o,...n)=>H(document.createElement(
e),o,n);var v=(e,o,n,s,r)=>m("text",{class:e,x:o,y:n,...r},s),I=(e,o)=>[e,...Object.keys(o).filter(n=>o[n])].join(" ");var A=(e,o,n)=>Math.min(n,Math.max(o,e));var Q=':host{display:block;outline:none;max-width:882px}*{box-sizing:border-box}[hidden]{display:none!important}.frame{-\
-r0: #5b9bea;--r1: #f7b733;--r2: #38b28a;--r3: #dcbcfb;--r4: #a98be8;--r5: #9fe0f4;--r6: #c48f5c;--r7: #dfe766;--ink: #1\
b1b1f;--soft: #5a5a62;--line: #c4c4cc;--faint: #e4e4e9;--band: #f1f2f5;--bad: #c2182b;--paper: var(--jp-layout-color0, #\
fff);position:relative;padding:10px 12px 8px;border:1px solid var(--faint);border-radius:10px;background:var(--paper);co\
lor:var(--ink);font:14px/1.45 var(--jp-ui-font-family, system-ui, -apple-system, "Segoe UI", sans-serif);font-variant-nu\
meric:tabular-nums}.frame.dark{--ink: #f0f0f3;--soft: #b3b3bd;--line: #5c5c66;--faint: #34343b;--band: #26262c;--bad: #f\
f7a80;--paper: var(--jp-layout-color0, #131316)}:host(:focus-visible) .frame{outline:2px solid var(--ink);outline-offset\
:-2px}:focus-visible{outline:3px solid var(--ink);outline-offset:2px}.scenery{position:relative;display:flex;flex-wrap:w\
rap;gap:24px}figure{flex:1 1 100%;min-width:0;margin:0}.two figure{flex:1 1 320px}figcaption{font-weight:600;margin-bott\
om:4px;overflow-wrap:anywhere}.stage{display:block;width:100%;user-select:none;touch-action:manipulation}text{font-famil\
y:inherit;font-size:12px;fill:var(--ink);text-anchor:middle}.number{font-weight:600}.digit{font-size:11px;font-weight:60\
0;fill:#141416}.zero{font-size:11px;font-weight:600}.halo{stroke:#fff;stroke-width:3px;paint-order:stroke;stroke-linejoi\
n:round}.slot{stroke:#0005}.hollow{fill:none;stroke:var(--line)}.hatch{fill:none;stroke:#b00020;stroke-width:1.5}.tick c\
ircle,.sign circle{fill:var(--ink)}.tick path,.sign path{fill:none;stroke:var(--paper);stroke-width:1.8;stroke-linecap:r\
ound;stroke-linejoin:round}.times rect{fill:#b00020}.times text{fill:#fff;font-size:11px;font-weight:700}.name{fill:var(\
--soft);cursor:pointer}.name.focus{fill:var(--ink);font-weight:700}.name.row{text-anchor:end;cursor:default}.ghost{opaci\
ty:.42}.edge{fill:none;stroke:var(--line);stroke-dasharray:2 4}.focusband{fill:var(--band)}.box{fill:var(--paper);stroke\
:var(--line)}.changed .box{fill:var(--band);stroke:var(--soft);stroke-width:1.5}.sends .box{stroke:var(--ink);stroke-wid\
th:1.5;stroke-dasharray:4 3}.complete .box{stroke:var(--ink);stroke-width:2.5}.wrong .box{stroke:var(--bad);stroke-width\
:2.5}.choice{cursor:pointer;outline:none}.choice .box{stroke:var(--ink);stroke-width:1.5;stroke-dasharray:none}.choice.c\
omplete .box{stroke-width:2.5}.choice:hover .box,.choice:focus-visible .box{stroke-width:4}.frameof{fill:none;stroke:var\
(--ink);stroke-width:3}.bars.outline{fill:none;stroke:var(--line);stroke-width:.5}.bars.bar{fill:var(--soft)}.bars.full{\
fill:var(--ink);stroke:var(--ink)}.bars.bad{fill:var(--bad)}.card{cursor:pointer}.card.focus .box{stroke:var(--ink);stro\
ke-width:2}.card.dead .box,.card.off .box{stroke:var(--bad);stroke-width:2}.title,.chunk{font-size:11.5px;text-anchor:st\
art}.title.middle{text-anchor:middle}.focus .title{font-weight:700}.chunk{text-anchor:end;fill:var(--soft)}.parcel .chun\
k{fill:var(--ink);font-weight:600}.note{font-size:11px;fill:var(--soft);stroke:var(--paper);stroke-width:4px;paint-order\
:stroke}.dead .note,.off .note{fill:var(--bad);font-weight:700}.cross{fill:none;stroke:var(--bad);stroke-width:3;opacity\
:.55}.link{fill:none;stroke:var(--line);stroke-width:1.5}.direction{fill:var(--soft)}.arrow{fill:none;stroke:var(--soft)\
;stroke-width:1.5}.head{fill:var(--soft)}.arrow.strong{stroke:var(--ink);stroke-width:2.5}.head.strong{fill:var(--ink)}.\
arrow.lost,.missing{fill:none;stroke:var(--bad);stroke-width:2;stroke-dasharray:2 5}.head.lost{fill:var(--bad)}.pill{cur\
sor:pointer}.pill rect,.parcel>rect{fill:var(--paper);stroke:var(--line)}.pill text{font-size:11.5px;fill:var(--soft)}.p\
ill.strong rect{stroke:var(--ink);stroke-width:1.5}.pill.strong text{fill:var(--ink);font-weight:700}.way{fill:none;stro\
ke:var(--ink);stroke-width:5;stroke-linecap:round}.wayhead{fill:var(--ink);stroke:var(--ink);stroke-width:4}.phase{font-\
size:16px;font-weight:700}.detail{fill:var(--soft)}.detail.left{text-anchor:start}.finished circle{fill:var(--ink)}.fini\
shed path{fill:none;stroke:var(--paper);stroke-width:3;stroke-linecap:round;stroke-linejoin:round}.meter{fill:var(--fain\
t)}.meter.level{fill:var(--soft)}.parcels{pointer-events:none}.parcel>rect{stroke:var(--soft);stroke-width:1.2}.parcel.s\
trong>rect{stroke:var(--ink);stroke-width:2.5}.parcel.pale>:not(rect){opacity:.6}.parcel>rect.filled{fill:var(--ink);str\
oke:none}.tip{position:absolute;z-index:5;max-width:460px;padding:6px 10px;border-radius:7px;background:var(--ink);color\
:var(--paper);font-size:13px;pointer-events:none}.tip p{margin:0}.say{margin:8px 0 2px;min-height:2.9em;font-size:15px}.\
say>*,.code>*{display:block}.code{min-height:2.9em;margin:0;overflow:hidden;color:var(--soft);font:12px/1.45 var(--jp-co\
de-font-family, ui-monospace, Menlo, Consolas, monospace)}.code>*{white-space:pre;overflow:hidden;text-overflow:ellipsis\
}.code strong{color:var(--ink);font-weight:400}.aloud{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:i\
nset(50%);white-space:nowrap}.track{height:48px;margin:2px 0 4px;border-radius:6px;cursor:pointer;touch-action:none;outl\
ine-offset:1px}.track svg{display:block;width:100%;height:100%}.track text{font-size:11px;fill:var(--soft)}.track .span{\
font-size:12.5px}.track .here{fill:var(--ink);font-weight:700}.rail{fill:none;stroke:var(--line);stroke-width:5}.rail.c{\
stroke-dasharray:5 4}.rail.m{stroke-dasharray:9 2}.rail.end{stroke-width:1.5}.rail.past{stroke:var(--soft)}.mark{fill:no\
ne;stroke:var(--soft);stroke-width:1.5}.thumb{fill:var(--ink);stroke:var(--paper);stroke-width:2}.locked{opacity:.4}.bar\
{display:flex;flex-wrap:wrap;gap:8px;align-items:center}button,select{min-width:40px;min-height:36px;padding:4px 12px;bo\
rder:1px solid var(--soft);border-radius:8px;background:var(--paper);color:var(--ink);font:inherit;cursor:pointer}button\
:hover:enabled{background:var(--band)}button:disabled{color:var(--soft);border-color:var(--line);cursor:default}button[a\
ria-pressed=true],button[aria-pressed=true]:hover:enabled{background:var(--ink);color:var(--paper)}.play{min-width:112px\
;min-height:44px;border-color:var(--ink);background:var(--ink);color:var(--paper);font-size:16px;font-weight:600}.play:h\
over:enabled{background:var(--soft)}.play:disabled{border-color:var(--line);background:var(--band);color:var(--soft)}.sp\
eed{padding:4px 6px}.where{margin-left:4px;color:var(--soft)}.more{margin-left:auto}.panel{display:flex;flex-wrap:wrap;g\
ap:10px 20px;padding:12px 0 4px}.panel>div{display:flex;gap:4px;align-items:center}.panel span{margin-right:4px;color:va\
r(--soft)}.keys{columns:2 260px;margin:8px 0 0;padding:0;list-style:none}kbd{padding:0 5px;border:1px solid var(--line);\
border-radius:4px;font:12px var(--jp-code-font-family, ui-monospace, monospace)}.narrow .where{display:none}.narrow butt\
on,.narrow select{min-width:44px;min-height:44px}.narrow .bar{gap:6px}.narrow .play{min-width:100px}.narrow.low:has(>.pa\
nel[hidden])>:is(.code,details){display:none}.narrow.low .say{font-size:14px}.narrow.low :is(button,select){min-height:3\
6px}details{margin-top:6px}summary{width:max-content;color:var(--soft);cursor:pointer}.narrow summary{padding:10px 0}.ta\
ble{max-height:420px;overflow:auto}table{margin-top:6px;border-collapse:collapse;font-size:12px}th,td{padding:3px 7px;bo\
rder:1px solid var(--faint);text-align:left;vertical-align:top;white-space:pre-line}th{position:sticky;left:0;background\
:var(--paper);font-weight:600}slot{display:none}:host(:fullscreen){max-width:none;overflow:auto;background:var(--jp-layo\
ut-color0, Canvas)}:host(:fullscreen) .frame{max-width:882px;margin:0 auto;border-color:transparent}@media print{.frame{\
display:none}slot{display:block}}';function W(e,o,n){let s=p("button",{type:"button",...n},e);return s.addEventListener("click",o),s}function ee(){let{body:e,documentElement:o}=document;if(e.dataset.jpThemeLight)return e.dataset.jpThemeLight==="false";let[
,n]=e.className.match(/vscode-(dark|light|high-contrast-light|high-contrast)/)??[];return n?!n.endsWith("light"):o.getAttribute(
"theme")?o.getAttribute("theme")==="dark":matchMedia("(prefers-color-scheme: dark)").matches}function te(e,o,n){let s=new MutationObserver(
()=>e.isConnected?r():s.disconnect());function r(){o.classList.toggle("dark",ee()),e.style.colorScheme=ee()?"dark":"ligh\
t"}function i(){s.disconnect(),s.observe(document.body,{attributes:!0,attributeFilter:["data-jp-theme-light","class"]}),
r()}return n(matchMedia("(prefers-color-scheme: dark)"),"change",r),{watch:i,leave:()=>s.disconnect()}}var[be,ve,we]=[[91,155,234],[238,238,242],[247,183,51]];function oe(e){let o=e<0?be:we,n=A(Math.abs(e),0,1);return`rgb(${ve.
map((s,r)=>Math.round(s+n*(o[r]-s))).join(" ")})`}var y=e=>e!==0&&Math.abs(e)<.001?e.toExponential(0):String(+e.toPrecision(
3)),ne=e=>Math.abs(e)<10?String(+e.toFixed(2)):y(e);function _(e){return e<1e-12?"none":e>=.01?`${+(100*e).toPrecision(2)}\
 %`:`${y(e)}`}function re(e,o){let{k:n,values:s,apart:r,off:i,calls:t}=e.stops[o],[h,l]=[Math.min(...s),Math.max(...s)].
map(y),g=h===l?`Every rank holds ${h}`:`Values range from ${h} to ${l}`;if(!o)return`At the start: ${g.toLowerCase()}; t\
he mean is ${y(e.mean)}.`;let w=t.filter(([,,M])=>!M).length,C=i>.001&&r<.001?` They agree, but not on the mean, which i\
s ${y(e.mean)}.`:"",$=w?` ${w} of ${t.length} messages were lost.`:"";return`After round ${n}: ${g.toLowerCase()}; ${_(i)}\
 of the initial error remains.${$}${C}`}function N(e,o,n,s){let[r,i]=[e.places[o],e.places[n]],t=r.map((h,l)=>{let g=i[l]-
h;return e.wraps&&Math.abs(g)>e.wraps[l]/2+1e-6?g-Math.sign(g)*e.wraps[l]:g});return s<.5?r.map((h,l)=>h+t[l]*s):i.map((h,l)=>h-
t[l]*(1-s))}var se=".scenery{align-items:center;container-type:inline-size}.graph{flex:3 1 300px;min-width:0;max-height:350px}.fall{\
flex:2 1 260px;min-width:0;max-height:300px}.tie{fill:none;stroke:var(--line);stroke-width:1.5}.node circle{stroke:var(-\
-ink);stroke-width:1.2}.node text{font-size:13px;font-weight:600;fill:#141416}.node .who{font-size:11px;font-weight:400;\
fill:var(--soft);stroke:var(--paper);stroke-width:4px;paint-order:stroke}.mail{fill:var(--ink);stroke:var(--paper);strok\
e-width:1.5}.mail.lost{fill:var(--paper);stroke:var(--bad);stroke-width:2}.axis{fill:none;stroke:var(--line)}.fall text{\
font-size:12px;fill:var(--soft)}.fall .tick{text-anchor:end}.curve{fill:none;stroke:var(--soft);stroke-width:1.5;stroke-\
dasharray:3 4}.curve.past{stroke:var(--ink);stroke-width:3;stroke-dasharray:none}.now{fill:var(--ink);stroke:var(--paper\
);stroke-width:2}input[type=range]{width:100%;min-height:32px;margin:0;accent-color:var(--soft);cursor:pointer}@containe\
r (max-width: 580px){.fall{display:none}.graph{max-height:230px;overflow:visible}.node text{font-size:18px}.node .who{fo\
nt-size:16px}}";var D=500,ye=800,L=380,q=40;function Me(e,o){let{stops:n,places:s}=o,r=n.length-1,i=matchMedia("(prefers-reduced-motion:\
 reduce)"),t={s:0,playing:!1,elapsed:0},h=([a,f])=>[q+a*(L-2*q),q+f*(L-2*q)],l=A(150/Math.sqrt(s.length)/2,6,24),g=m("g",
{}),w=s.map((a,f)=>{let[x,k]=h(a),u=m("g",{class:"node"},m("title",{},""),m("circle",{cx:x,cy:k,r:l}));l>17&&u.append(v(
"",x,k+4.5,""));let b=o.wraps?x:x+32*(a[0]-.5);return s.length<=16&&u.append(v("who",b,k<L/2?k-l-5:k+l+13,`rank ${f}`)),
u}),C=o.ties.map(([a,f])=>{let x=(k,u)=>[N(o,k,u,0),N(o,k,u,.4999)].map(b=>h(b).join(" "));return`M${x(a,f).join("L")}M${x(
f,a).join("L")}`}),$=m("svg",{class:"graph",viewBox:`0 0 ${L} ${L}`,role:"img"});$.append(m("path",{class:"tie",d:C.join(
"")}),g,...w);let M=Ee(o),c={say:p("p",{class:"say"}),track:p("input",{type:"range",min:0,max:r,step:1,value:0,"aria-lab\
el":"Round"}),back:W("←",()=>z(-1),{"aria-label":"Back"}),play:W("",V,{class:"play"}),forward:W("→",()=>z(1),{"aria-\
label":"Forward"}),where:p("span",{class:"where"}),table:p("div",{class:"table",tabindex:0,role:"region","aria-label":"T\
able of the rounds"}),live:p("div",{class:"aloud",role:"status","aria-live":"polite"})},O=p("details",{},p("summary",{},
"All rounds as a table"),c.table),d=p("div",{class:"bar"},c.back,c.play,c.forward,c.where),E=p("div",{class:"scenery"},$,
M.root),S=p("div",{class:"frame"},E,c.say,c.track,d,O,c.live),X=e.shadowRoot??e.attachShadow({mode:"open"});X.replaceChildren(
p("style",{},Q+se),S,p("slot",{})),Object.entries({tabindex:0,role:"group","aria-label":o.name}).forEach(a=>e.setAttribute(
...a));function G(a){let{values:f,calls:x}=n[a<1?t.s-1:t.s];w.forEach((u,b)=>{u.querySelector("circle").setAttribute("fi\
ll",oe((f[b]-o.mean)/o.far)),u.querySelector("title").textContent=`rank ${b}: ${y(f[b])}`;let j=u.querySelector("text:no\
t(.who)");j&&(j.textContent=ne(f[b]))});let k=a<1?n[t.s].calls:[];return g.replaceChildren(...k.map(([u,b,j])=>{let[ae,ie]=h(
N(o,u,b,j?a:Math.min(a,.45)));return m("circle",{class:I("mail",{lost:!j}),cx:ae,cy:ie,r:l>10?6:3.5})})),M.draw(t.s),x}function P(a){
let f=re(o,t.s);c.say.textContent=f,a&&(c.live.textContent=f),$.setAttribute("aria-label",`${o.name}. ${f}`),c.where.textContent=
t.s?`round ${n[t.s].k} of ${o.rounds}`:"start",c.track.value=t.s,c.track.setAttribute("aria-valuetext",c.where.textContent),
c.back.disabled=!t.s,c.forward.disabled=t.s===r,c.play.disabled=!r,c.play.textContent=t.playing?"❚❚ Pause":t.s===r&&
r?"↻ Replay":"▶︎ Play",Object.assign(e.dataset,{step:t.s,steps:r,playing:t.playing})}let B=0,Y=0;function R(a,{aloud:f=!1,
jump:x=!1}={}){let k=A(a,0,r),u=!x&&!i.matches&&k===t.s+1;t.s=k,t.elapsed=u?0:D,G(u?0:1),P(f),cancelAnimationFrame(B),!(!u&&
!t.playing)&&(Y=performance.now(),B=requestAnimationFrame(U))}function U(a){if(!e.isConnected)return void(t.playing=!1);
let f=t.elapsed;if(t.elapsed+=Math.min(100,a-Y),Y=a,f<D&&G(Math.min(1,t.elapsed/D)),t.playing&&t.elapsed>=ye)return t.s<
r?R(t.s+1):(t.playing=!1,P());(t.playing||t.elapsed<D)&&(B=requestAnimationFrame(U))}function z(a){t.playing=!1,R(t.s+a,
{aloud:!0})}function V(){t.playing=!t.playing,t.playing?R(t.s===r?0:t.s+1,{jump:t.s===r}):P()}let T=a=>{t.playing=!1,R(a,
{aloud:!0,jump:!0})},Z={ArrowRight:()=>z(1),ArrowLeft:()=>z(-1)," ":V,Home:()=>T(0),End:()=>T(r)};return e.addEventListener(
"keydown",a=>{F(a)||!Z[a.key]||a.key===" "&&X.activeElement?.matches("button, summary")||(Z[a.key](),a.preventDefault())}),
c.track.addEventListener("input",()=>T(+c.track.value)),O.addEventListener("toggle",()=>c.table.firstChild??c.table.append(
Ae(o))),J(e),te(e,S,(a,f,x)=>a.addEventListener(f,x)).watch(),G(1),P(),{go:T}}function Ee({stops:e,rounds:o}){let[n,s,r,
i]=[300,300,52,40],t=Math.min(-1,...e.map(({off:d})=>Math.max(-16,Math.floor(Math.log10(Math.max(d,1e-16)))))),h=d=>r+d/
Math.max(1,o)*(n-r-14),l=d=>26+Math.max(t,Math.log10(Math.max(d,1e-16)))/t*(s-i-26),g=e.map(({k:d,off:E})=>`${h(d).toFixed(
1)} ${l(E).toFixed(1)}`),w=Math.ceil(-t/4),C=Array.from({length:Math.floor(-t/w)+1},(d,E)=>-E*w),$=m("svg",{class:"fall",
viewBox:`0 0 ${n} ${s}`,"aria-hidden":"true"}),M=m("path",{class:"curve past"}),c=m("circle",{class:"now",r:6});$.append(
v("",n/2,13,"consensus error"),...C.map(d=>v("tick",r-6,l(10**d)+4,d<-4?`1e${d}`:(10**d).toFixed(-d))),m("path",{class:"\
axis",d:C.map(d=>`M${r} ${l(10**d)}H${n-14}`).join("")}),v("",r,s-18,"0"),v("",n-18,s-18,`${o}`),v("",(n+r)/2,s-18,"roun\
ds"),m("path",{class:"curve",d:`M${g.join("L")}`}),M,c);function O(d){M.setAttribute("d",`M${g.slice(0,d+1).join("L")}`);
let[E,S]=g[d].split(" ");c.setAttribute("cx",E),c.setAttribute("cy",S)}return{root:$,draw:O}}function Ae({stops:e}){let o=e[0].
values.length<=8,n=o?e[0].values.map((i,t)=>`rank ${t}`):["minimum","maximum"],s=(i,t)=>p("tr",{},p("th",{},i[0]),...i.slice(
1).map(h=>p(t,{},h))),r=e.map(({k:i,values:t,off:h})=>{let l=o?t:[Math.min(...t),Math.max(...t)];return s([i?`round ${i}`:
"start",_(h),...l.map(y)],"td")});return p("table",{},s(["","error",...n],"th"),...r)}return he(Ce);})();
