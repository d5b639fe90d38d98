var walk=(()=>{var E=Object.defineProperty;var Z=Object.getOwnPropertyDescriptor;var J=Object.getOwnPropertyNames;var Q=Object.prototype.hasOwnProperty;var tt=(t,e)=>{for(var n in e)E(t,n,{get:e[n],enumerable:!0})},et=(t,e,n,r)=>{if(e&&typeof e=="object"||typeof e=="funct\
ion")for(let s of J(e))!Q.call(t,s)&&s!==n&&E(t,s,{get:()=>e[s],enumerable:!(r=Z(e,s))||r.enumerable});return t};var ot=t=>et(E({},"__esModule",{value:!0}),t);var xt={};tt(xt,{mountWalk:()=>gt});var L=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function j(t){let e=new AbortController,{signal:n}=e,
r=(i,d)=>t.addEventListener(i,d,{signal:n}),s=i=>t.toggleAttribute("data-lm-suppress-shortcuts",!L(i));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),r("focusin",()=>window.addEventListener("keydown",s,{capture:!0,signal:n})),r("focusout",
()=>window.removeEventListener("keydown",s,!0));for(let i of["mousedown","focusin"])r(i,d=>d.stopPropagation());for(let i of[
"keydown","keypress","keyup"])r(i,d=>L(d)||d.stopPropagation());return()=>e.abort()}function A(t,e,n){for(let[r,s]of Object.entries(e))s!=null&&t.setAttribute(r,s);return t.append(...n.filter(r=>r!=null)),
t}var a=(t,e,...n)=>A(document.createElement(t),e,n);var v=(t,e,n)=>Math.min(n,Math.max(e,t));var P=':host{display:block;outline:none;max-width:882px}*{box-sizing:border-box}[hidden]{display:none!important}.frame{-\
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
display:none}slot{display:block}}';function w(t,e,n){let r=a("button",{type:"button",...n},t);return r.addEventListener("click",e),r}function R(){let{body:t,documentElement:e}=document;if(t.dataset.jpThemeLight)return t.dataset.jpThemeLight==="false";let[
,n]=t.className.match(/vscode-(dark|light|high-contrast-light|high-contrast)/)??[];return n?!n.endsWith("light"):e.getAttribute(
"theme")?e.getAttribute("theme")==="dark":matchMedia("(prefers-color-scheme: dark)").matches}function z(t,e,n){let r=new MutationObserver(
()=>t.isConnected?s():r.disconnect());function s(){e.classList.toggle("dark",R()),t.style.colorScheme=R()?"dark":"light"}
function i(){r.disconnect(),r.observe(document.body,{attributes:!0,attributeFilter:["data-jp-theme-light","class"]}),s()}
return n(matchMedia("(prefers-color-scheme: dark)"),"change",s),{watch:i,leave:()=>r.disconnect()}}var F=":host{max-width:700px}.drawing svg{display:block;width:100%;height:auto}text{text-anchor:start}.bar{margin-top:6p\
x}.bar [type=range]{flex:1 1 160px;min-height:32px;margin:0;accent-color:var(--soft);cursor:pointer}p{margin:8px 0 0;min\
-height:2.9em}pre{overflow-x:auto;font-size:12px}";var lt={" ":"none",i:"lost",o:"lost"},dt={" ":"",i:"1",o:"0"},[ft,ht,pt]=[1100,320,8],ut=2e4;function mt(t){let e=atob(t.
src.split(",")[1]);return new TextDecoder().decode(Uint8Array.from(e,n=>n.charCodeAt(0)))}function gt(t,{frames:e,start:n,
zoom:r,table:s}){let i=e.length-1,d=a("div",{class:"drawing"});d.innerHTML=mt(t.querySelector("img"));let f=o=>[...d.querySelectorAll(
o)],[I,W,H]=[f(".dot"),f(".said"),f(".bits").map(o=>[...o.children])],N=f("[data-small]").map(o=>[o,o.getAttribute("tran\
sform")]),D=f("[data-magnified]").map(o=>[o,o.textContent]),$=w("",K,{class:"play"}),h=a("input",{type:"range",min:0,max:i,
"aria-label":"ranks that the sum has passed"}),g=a("input",{type:"checkbox"}),y=a("p",{}),x=a("div",{class:"bar"});x.append(
w("←",()=>O(-1),{"aria-label":"Back"}),$),x.append(w("→",()=>O(1),{"aria-label":"Forward"}),h),r&&x.append(a("label",
{},g,` ${r}`));let q=a("details",{},a("summary",{},"The same as a table"),a("pre",{tabindex:0},s)),C=a("div",{class:"fra\
me"},d,x,y,q);(t.shadowRoot??t.attachShadow({mode:"open"})).replaceChildren(a("style",{},P+F),C,a("slot",{}));let[c,p]=[
0,0];function k(o,l=!0){c=v(o,0,i);let{said:M,bits:Y,heard:B,at:X,wide:_}=e[c];I.forEach((u,m)=>u.classList.toggle("in",
m<=c)),f(".parcel")[0].setAttribute("transform",X),f(".who")[0].textContent=`rank ${c}`,f(".shown")[0].setAttribute("wid\
th",_),W.forEach((u,m)=>u.textContent=M[m]),H.forEach((u,m)=>u.forEach((U,V)=>G(U,Y[m][V]))),h.value=c,h.setAttribute("a\
ria-valuetext",`rank ${c}`),y.setAttribute("aria-live",l?"polite":"off"),y.textContent=B}function G(o,l){o.setAttribute(
"class",lt[l]??"kept"),o.lastChild.textContent=dt[l]??l}function b(){clearTimeout(p),p=0,$.textContent="▶︎ Play"}function S(){
if(!t.isConnected||c===i)return b();k(c+1,!1),p=setTimeout(S,c<pt?ft:Math.min(ht,ut/i))}function K(){if(p)return b();$.textContent=
"❚❚ Pause",c===i&&k(0,!1),p=setTimeout(S,300)}function T(o){b(),k(o)}let O=o=>T(c+o);h.addEventListener("input",()=>T(
+h.value)),g.addEventListener("change",()=>{N.forEach(([o,l])=>o.setAttribute("transform",g.checked?o.dataset.small:l)),
D.forEach(([o,l])=>o.textContent=g.checked?o.dataset.magnified:l)}),j(t),z(t,C,(o,l,M)=>o.addEventListener(l,M)).watch(),
b(),k(n)}return ot(xt);})();
