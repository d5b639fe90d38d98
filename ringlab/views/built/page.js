(()=>{var R=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function k(t){let e=new AbortController,{signal:n}=e,
s=(o,r)=>t.addEventListener(o,r,{signal:n}),a=o=>t.toggleAttribute("data-lm-suppress-shortcuts",!R(o));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),s("focusin",()=>window.addEventListener("keydown",a,{capture:!0,signal:n})),s("focusout",
()=>window.removeEventListener("keydown",a,!0));for(let o of["mousedown","focusin"])s(o,r=>r.stopPropagation());for(let o of[
"keydown","keypress","keyup"])s(o,r=>R(r)||r.stopPropagation());return()=>e.abort()}var H={ArrowLeft:-1,ArrowDown:-1,ArrowRight:1,ArrowUp:1,Home:-1/0,End:1/0},D=!1;function K(){if(D)return;D=!0;let t=document.
getElementsByClassName("slider-group"),e=()=>[...t].forEach(n=>n.hasAttribute("tabindex")||ft(n));e(),new MutationObserver(
e).observe(document.body,{childList:!0,subtree:!0})}function ft(t){let e=t.closest(".js-plotly-plot"),n=[...e.getElementsByClassName(
"slider-group")].indexOf(t),s=()=>e.layout.sliders[n];function a(){let{active:o=0,steps:r,currentvalue:l}=s();t.setAttribute(
"aria-label",l?.prefix?.replace(/:\s*$/,"")||"Step"),t.setAttribute("aria-valuemax",r.length-1),t.setAttribute("aria-val\
uenow",o),t.setAttribute("aria-valuetext",r[o].label)}t.setAttribute("tabindex","0"),t.setAttribute("role","slider"),t.setAttribute(
"aria-valuemin","0"),a(),k(t),t.addEventListener("focus",a),t.addEventListener("keydown",o=>{if(!(o.key in H)||o.ctrlKey||
o.metaKey||o.altKey)return;o.preventDefault();let{active:r=0,steps:l}=s();gt(t,Math.min(Math.max(r+H[o.key],0),l.length-
1)),a()})}function gt(t,e){let{x:n,y:s,width:a}=t.getElementsByClassName("slider-tick-rect")[e].getBoundingClientRect(),
o={bubbles:!0,cancelable:!0,view:window,clientX:n+a/2,clientY:s},r=t.querySelector(".slider-rail-touch-rect");for(let l of[
"mousedown","mouseup"])r.dispatchEvent(new MouseEvent(l,o))}var mt={displayModeBar:!1,responsive:!0},ht=7.2,bt=5.8,yt=60;function wt({text:t}){if(!Array.isArray(t?.[0]))return 0;let e=Math.
max(...t.flat().map(n=>`${n??""}`.length));return yt+t[0].length*(bt*e+4)}function xt(t,{title:e,xaxis:n}){let s=Math.max(
...`${e?.text??""}`.split("<br>").map(a=>a.length));return Math.max(ht*s+20,...t.map(wt),n?.domain?.[1]<.9?640:0)}function vt(t){
let{data:e,layout:n,frames:s}=JSON.parse(t.querySelector("script").textContent),a=document.createElement("div");a.className=
"plot",a.style.minWidth=`${Math.min(xt(e,n),880)}px`,t.prepend(a);let{Plotly:o}=window;o.newPlot(a,{data:e,layout:n,frames:s,
config:mt}).then(()=>t.classList.add("drawn"))}function _(){if(!("Plotly"in window))return;K();let t=new IntersectionObserver(
e=>{for(let{isIntersecting:n,target:s}of e)n&&(t.unobserve(s),vt(s))},{rootMargin:"800px"});for(let e of document.querySelectorAll(
".figure"))t.observe(e)}function F(){let{katex:t}=window;if(t)for(let e of document.querySelectorAll("[data-tex]")){let n={displayMode:e.classList.
contains("display"),strict:!1,maxSize:50},s=e.getAttribute("data-tex"),a=n.displayMode&&!s.includes("\\tag")?[s.split(/\\qquad\b/)]:
[];for(let o of[...a,[s]])try{e.innerHTML=o.map(r=>t.renderToString(r,n)).join("");break}catch{continue}}}async function M(t){let e=await t.widget_manager?.get_model(t.get("own"));if(!e?.comm)return null;let n=Object.getPrototypeOf(
Object.getPrototypeOf(e));return e.comm.on_msg(n._handle_comm_msg.bind(e)),t.send("again"),e}var Et=0;function $t({model:t,el:e}){e.classList.add("ringlab-guess");let n=k(e),s=document.createElement("p");s.id=`rin\
glab-asked-${Et+=1}`,s.textContent=t.get("question");let a=document.createElement("div");a.className="ringlab-choices",a.
setAttribute("role","group"),a.setAttribute("aria-labelledby",s.id);let o=t.get("labels").map((m,w)=>{let h=document.createElement(
"button");h.type="button";let g=document.createElement("span");return g.className="ringlab-mark",h.append(g,m),h.addEventListener(
"click",()=>p(w)),a.append(h),h}),r=document.createElement("p");r.className="ringlab-status",r.setAttribute("role","stat\
us"),e.append(s,a,r);let l=-1,u=()=>l>=0&&!t.get("answer")?l:t.get("guess");function p(m){t.get("answer")||(l=m,t.set("c\
licked",m),t.save_changes(),c())}function c(){let[m,w,h,g]=[u(),t.get("right"),t.get("answer"),t.get("labels")];o.forEach(
(f,d)=>{f.setAttribute("aria-disabled",h!==""),f.setAttribute("aria-pressed",d===m),f.classList.toggle("ringlab-right",d===
w),f.classList.toggle("ringlab-wrong",h!==""&&d===m&&d!==w);let y=d===w?"✓ ":d!==m?"":h?"✗ ":"● ";f.firstChild.textContent=
y});let i=m>=0?`You said ${g[m]}`:"No guess this time";h?r.textContent=m>=0&&m===w?`${i}, and that is the answer.`:`${i}\
. The answer: ${h}.`:m>=0?r.textContent=`${i}. You can change your guess until you run the answer cell.`:r.textContent=t.
get("urged")?"Make a guess to see the answer.":""}a.addEventListener("keydown",m=>{let w=o.indexOf(document.activeElement),
h={ArrowRight:1,ArrowDown:1,ArrowLeft:-1,ArrowUp:-1}[m.key];h&&w>=0&&(o[(w+h+o.length)%o.length].focus(),m.preventDefault())});
let b=()=>(l=-1,c());return t.on("change:guess",b),t.on("change:right change:answer change:urged",c),c(),()=>{n(),t.off(
"change:guess",b),t.off("change:right change:answer change:urged",c)}}var W={initialize:({model:t})=>{M(t)},render:$t};var B=new Map;function L(t){try{return localStorage.getItem(`ringlab ${t}`)??B.get(t)??null}catch{return B.get(t)??null}}
function A(t,e){B.set(t,e);try{e===null?localStorage.removeItem(`ringlab ${t}`):localStorage.setItem(`ringlab ${t}`,e)}catch{}}function S(t,e){let n=[];return{model:{get:o=>t[o],set:(o,r)=>t[o]=r,on:(o,r)=>n.push(r),off:()=>{},save_changes:()=>e()},
change:o=>{Object.assign(t,o),n.forEach(r=>r())}}}var G=(t,e)=>e?t.setAttribute("hidden","until-found"):t.removeAttribute("hidden");function kt(t,{question:e,labels:n,right:s,
answer:a},o){let r={question:e,labels:n,clicked:-1,guess:-1,right:-1,answer:"",urged:!1},{model:l,change:u}=S(r,()=>o(n[r.
clicked]));return W.render({model:l,el:t}),p=>u({guess:n.indexOf(p),right:s,answer:a})}function At(t,{question:e,typed:n,
answer:s},a){let[o,r,l]=["form","label","p"].map(c=>document.createElement(c)),u=document.createElement("input"),p=document.
createElement("button");return o.className="ringlab-guess typed",u.className="ringlab-number",r.textContent=e,Object.assign(
u,{autocomplete:"off",placeholder:n}),p.textContent="That is my guess",l.setAttribute("role","status"),r.append(u),o.append(
r,p,l),t.append(o),o.addEventListener("submit",c=>{c.preventDefault(),u.value.trim()&&!p.disabled&&a(u.value.trim())}),c=>{
Object.assign(u,{value:c,readOnly:!0}),p.disabled=!0,l.textContent=`${c?`You said ${c}`:"No guess this time"}. The answe\
r: ${s}.`}}function z(t){let e=[...t.querySelectorAll(":scope > .cell")],n=new Map,s=[],a=new Map,o=new Set,r=!1,l=i=>[...i.
querySelectorAll("[data-question]")].map(f=>f.dataset.number).filter(f=>n.has(f));function u(i){if(a.has(i))return a.get(
i);let f=Object.assign(document.createElement("div"),{className:"gate"}),d=Object.assign(document.createElement("button"),
{type:"button",textContent:"Skip this question"});return f.append("Answer the question above to continue.",d),d.addEventListener(
"click",()=>{let y=t.querySelector(`[data-number="${i}"]`);c(i,""),p(),y.tabIndex=-1,y.focus()}),a.set(i,f).get(i)}function p(){
let i=!1;for(let f of a.values())f.remove();for(let f of e)if(i&&=!o.has(f),G(f,i),!i)for(let d of f.querySelectorAll(":\
scope > .outputs > *"))G(d,i),!(i||r||!n.has(d.dataset.number))&&(f.append(u(d.dataset.number)),i=!0)}function c(i,f){n.
get(i)(f),n.delete(i)}function b(){r=!0,p()}function m(i){let f=i.closest(".cell");if(!f)return;let d=e.indexOf(f),y=e.slice(
d).flatMap(v=>v.dataset.answers?.split(" ")??[]);for(let v of e.slice(0,d).flatMap(l))y.includes(v)&&c(v,"");o.add(f),r=
!1,p()}for(let i of t.querySelectorAll("[data-question]")){let f=JSON.parse(i.dataset.question),d=i.dataset.number,y=x=>{
A(f.question,x),c(d,x),p()};i.replaceChildren(),n.set(d,(f.typed?At:kt)(i,f,y)),s.push(f.question);let v=L(f.question);v!==
null&&(f.typed||f.labels.includes(v))&&c(d,v)}let w=document.getElementById("again");w.hidden=s.length===0,w.addEventListener(
"click",()=>{for(let i of s)A(i,null);location.reload()});let h=()=>location.hash.length>1&&document.getElementById(decodeURIComponent(
location.hash.slice(1)));function g(){let i=h();!i||!i.closest("[hidden]")||(m(i),i.scrollIntoView())}return document.addEventListener(
"beforematch",i=>m(i.target)),addEventListener("hashchange",g),p(),g(),{open:b,readFrom:m}}var Lt=["ArrowRight","PageDown","Enter"," "],Mt=["ArrowLeft","PageUp"];function U(t,{open:e,readFrom:n}){let s=document.
getElementById("projector"),a=document.getElementById("steps"),[o,r,l]=a.querySelectorAll("button"),u=a.querySelector("s\
pan"),p=[...t.querySelectorAll(":scope > .text, :scope > .code > :not(.gate)")],c=-1;function b(g){c=Math.max(0,Math.min(
g,p.length-1)),p.forEach((y,v)=>{y.classList.toggle("later",v>c),y.classList.toggle("now",v===c)}),u.textContent=`${c+1}\
 of ${p.length}`;let{top:i,height:f}=p[c].getBoundingClientRect(),d=innerHeight-80;scrollBy({top:f>d/2?i-16:i+f-d,behavior:"\
instant"})}function m(){let g=p[c].getBoundingClientRect().bottom-(innerHeight-60);g>8?scrollBy({top:Math.min(g,.8*innerHeight),
behavior:"smooth"}):b(c+1)}function w(){let g=p.findIndex(i=>!i.closest("[hidden]")&&i.getBoundingClientRect().bottom>60);
e(),document.body.classList.add("projected"),a.hidden=!1,b(g)}function h(){document.body.classList.remove("projected"),a.
hidden=!0;for(let g of p)g.classList.remove("later","now");n(p[c]),p[c].scrollIntoView({block:"center"}),c=-1,s.focus({preventScroll:!0})}
s.addEventListener("click",w),o.addEventListener("click",()=>b(c-1)),r.addEventListener("click",m),l.addEventListener("c\
lick",h),addEventListener("keydown",g=>{let{key:i,target:f}=g,d=f instanceof Element&&f.closest("button, input, summary,\
 a, select");if(!(c<0||g.ctrlKey||g.metaKey||g.altKey)){if(i==="Escape")h();else if(Mt.includes(i))b(c-1);else if(Lt.includes(
i)&&!(d&&["Enter"," "].includes(i)))m();else return;g.preventDefault()}})}var[j,T]=[420,260],[C,O,V,X]=[52,20,16,42],[Q,Z]=[360,260];function tt(t,e){let n=2*Math.PI*t/e-Math.PI/2;return[50+34*Math.
cos(n),50+36*Math.sin(n)]}function Y(t){let e=10**Math.floor(Math.log10(t/6)),n=[1,2,5,10].map(s=>s*e).find(s=>t/s<=6);return Array.
from({length:Math.ceil(t/n)+1},(s,a)=>+(a*n).toPrecision(6))}function q({rank:t,original:e}){return`rank ${t}${e===t?"":
e===null?" (new)":` (was ${e})`}`}function St(t){let e=t.filter(n=>n.alive).sort((n,s)=>n.rank-s.rank).map(n=>t.indexOf(
n));return e.length<2?[]:e.map((n,s)=>[n,e[(s+1)%e.length]])}function Ct(t,e){let[[n,s],[a,o]]=t.map(u=>tt(u,e)).map(([u,
p])=>[u*Q/100,p*Z/100]),[r,l]=[Math.hypot(a-n,o-s),180/Math.PI*Math.atan2(o-s,a-n)];return`<path class="ringlab-link" tr\
ansform="translate(${n} ${s}) rotate(${l})" d="M0 -7H${r}M${r/2-4} -12l9 5l-9 5"/>`}function Ot(t,e){let n=t.filter(([,u])=>Number.
isFinite(u)),s=Y(e>1?Math.max(e,5):100),a=Y(Math.max(0,...n.map(([,u])=>u))||2.5),o=u=>C+(j-C-V)*u/s.at(-1),r=u=>O+(T-O-
X)*(1-u/a.at(-1));return{path:n.map(([u,p],c)=>`${c?"L":"M"}${o(u).toFixed(1)} ${r(p).toFixed(1)}`).join(""),x:o,y:r,across:s,
up:a}}function It(t,e,n){let{path:s,x:a,y:o,across:r,up:l}=Ot(t,n),[u,p]=[T-X,j-V];return[...l.map(c=>`<path class="ring\
lab-grid" d="M${C} ${o(c)}H${p}"/>
      <text x="${C-6}" y="${o(c)+4}" text-anchor="end">${c}</text>`),...r.map(c=>`<path class="ringlab-axis" d="M${a(c)}\
 ${u}v4"/>
      <text x="${a(c)}" y="${u+17}" text-anchor="middle">${c}</text>`),...e.map(c=>`<path class="ringlab-death" d="M${a(
c)} ${O}V${u}"/><text x="${a(c)}" y="${O-4}">✗</text>`),`<path class="ringlab-axis" fill="none" d="M${C} ${O}V${u}H${p}\
"/>
    <text x="${(C+p)/2}" y="${T-6}" text-anchor="middle">training step</text>
    <text transform="translate(14 ${(O+u)/2}) rotate(-90)" text-anchor="middle">training loss</text>
    <path class="ringlab-loss" d="${s}"/>`].join("")}function J(t,e,n){let s=document.createElementNS("http://www.w3.org\
/2000/svg","svg");return s.setAttribute("viewBox",`0 0 ${t} ${e}`),n.append(s),s}function $(t,e,n){let s=document.createElement(
t);return s.className=e,n?.append(s),s}function qt({model:t,el:e}){e.classList.add("ringlab-team");let n=k(e),s=$("div",
"ringlab-controls",e),a=Object.assign($("button","",s),{type:"button",textContent:"Start"}),o=$("span","",s);a.addEventListener(
"click",()=>{t.get("running")||(o.textContent="Starting the processes…",t.set("starts",t.get("starts")+1),t.save_changes())});
let r=$("div","ringlab-both",e),l=$("div","ringlab-ring",r);l.setAttribute("role","group"),l.setAttribute("aria-label","\
The ring: press a rank to kill its process");let u=J(Q,Z,l);u.setAttribute("aria-hidden","true");let p=J(j,T,r);p.setAttribute(
"role","img");let c=$("p","ringlab-heard",e);c.setAttribute("role","status");let b=$("ol","ringlab-log",e);b.tabIndex=0,
b.setAttribute("aria-label","Event log");let m=new Map;function w(d){if(m.has(d))return m.get(d);let y=$("button","",l);
return y.type="button",y.addEventListener("click",()=>{y.getAttribute("aria-disabled")!=="true"&&(y.setAttribute("aria-d\
isabled","true"),t.set("kill",[d,t.get("kill")[1]+1]),t.save_changes())}),m.set(d,y),y}function h(){let[d,y]=[t.get("car\
ds"),t.get("running")];for(let[x,N]of m)N.hidden=!d.some(E=>E.process===x);d.forEach((x,N)=>{let E=w(x.process),[dt,pt]=tt(
N,d.length);E.style.left=`${dt}%`,E.style.top=`${pt}%`,E.replaceChildren(),$("strong","",E).textContent=q(x),$("small","",
E).textContent=x.alive?y?"kill":"":"✗ dead",E.classList.toggle("ringlab-dead",!x.alive),E.setAttribute("aria-label",x.
alive?y?`Kill ${q(x)}`:q(x):`${q(x)}, dead`),E.setAttribute("aria-disabled",!(y&&x.alive))}),u.innerHTML=St(d).map(x=>Ct(
x,d.length)).join("");let v=d.filter(x=>x.alive).length;a.setAttribute("aria-disabled",y),o.textContent=y?`Training on ${v}\
 ${v===1?"rank":"ranks"}. Press a rank to kill its process.`:"No processes are running."}function g(){let d=t.get("losse\
s");p.innerHTML=It(d,t.get("deaths"),t.get("steps"));let[y,v]=d.at(-1)??[0,0];p.setAttribute("aria-label",d.length?`The \
loss after ${y} steps: ${v.toFixed(3)}`:"No loss yet")}function i(){let d=t.get("lines");c.textContent=d.at(-1)??"",b.replaceChildren(
...d.map(y=>Object.assign(document.createElement("li"),{textContent:y}))),b.hidden=!d.length,h(),b.scrollTop=b.scrollHeight}
let f={cards:h,running:h,losses:g,deaths:g,steps:g,lines:i};for(let d in f)t.on(`change:${d}`,f[d]);for(let d of[h,g,i])
d();return()=>{n();for(let d in f)t.off(`change:${d}`,f[d])}}var et={initialize:({model:t})=>{M(t)},render:qt};var nt=4,ot=100;function st(t){let e=JSON.parse(t.dataset.recording),n=e.at(-1).seconds,s=g=>Object.assign({},e[0],...e.
filter(i=>i.seconds<=g)),{model:a,change:o}=S({...s(n),running:!1},()=>{}),[r,l,u]=["div","span","div"].map(g=>document.
createElement(g)),p=document.createElement("button"),c=document.createElement("input"),b=null;function m(g){c.value=`${g}`,
l.textContent=`${g.toFixed(0)} of ${n.toFixed(0)} s, at ${nt}×`,o(s(g))}function w(g){clearInterval(b),b=g?setInterval(
h,ot):null,p.textContent=g?"Pause":"Play the recording"}function h(){let g=Math.min(n,c.valueAsNumber+nt*ot/1e3);m(g),g===
n&&w(!1)}r.className="playback",p.type="button",Object.assign(c,{type:"range",min:0,max:n,step:.1,ariaLabel:"Time in the\
 recording, in seconds"}),p.addEventListener("click",()=>{c.valueAsNumber>=n&&m(0),w(b===null)}),c.addEventListener("inp\
ut",()=>m(c.valueAsNumber)),r.append(p,c,l),t.replaceChildren(r,u),et.render({model:a,el:u}),u.querySelector(".ringlab-c\
ontrols").remove(),u.querySelector(".ringlab-ring").toggleAttribute("inert",!0),w(!1),m(n)}var Tt=t=>t.toLowerCase().split(/\s+/).filter(Boolean);function Nt(t,e){let n=(o,r)=>o.toLowerCase().includes(r),s=t.filter(
({title:o,text:r})=>e.every(l=>n(`${o} ${r}`,l))),a=({title:o})=>e.filter(r=>n(o,r)).length;return s.sort((o,r)=>a(r)-a(
o))}function Bt(t,e){let n=e.map(l=>t.toLowerCase().indexOf(l)).filter(l=>l>=0),s=Math.max(0,Math.min(...n,t.length)-90),
a=s&&t.indexOf(" ",s)+1,o=t.slice(a,a+270),r=new RegExp(`(${e.map(l=>l.replace(/[\\^$.*+?()[\]{}|/]/g,"\\$&")).join("|")}\
)`,"giu");return o.split(r).map((l,u)=>[l,u%2===1])}function rt(t){let e=document.getElementById("search"),n=document.getElementById(
"found"),s=document.getElementById("count");function a({page:r,anchor:l,title:u,text:p},c){let[b,m,w]=["li","a","p"].map(
h=>document.createElement(h));m.href=`${r}#${l}`,m.textContent=u;for(let[h,g]of Bt(p,c)){let i=document.createElement(g?
"mark":"span");i.textContent=String(h),w.append(i)}return b.append(m,w),b}function o(){let r=Tt(e.value),l=r.length?Nt(t,
r):[];n.replaceChildren(...l.slice(0,30).map(p=>a(p,r)));let u=l.length>30?", the first 30 shown":"";s.textContent=r.length?
`${l.length||"No"} ${l.length===1?"place":"places"}${u}`:""}e.value=new URLSearchParams(location.search).get("q")??"",e.
addEventListener("input",o),e.form.addEventListener("submit",r=>r.preventDefault()),o()}var Pt=0;function Rt({model:t,el:e}){e.classList.add("ringlab-guess");let n=k(e),s=Pt+=1,a=document.createElement("p");a.
textContent=t.get("title");let o=t.get("texts").map((u,p)=>{let c=document.createElement("fieldset"),b=document.createElement(
"legend");b.textContent=`${p+1}. ${u}`,c.append(b);let m=document.createElement("div"),w=t.get("choices").map((h,g)=>{let i=document.
createElement("label"),f=document.createElement("input");return f.type="radio",f.name=`ringlab-question-${s}-${p}`,f.addEventListener(
"change",()=>{t.set("picked",t.get("picked").map((d,y)=>y===p?g:d)),t.save_changes()}),i.append(f,h),m.append(i),f});return c.
append(m),e.append(c),w}),r=document.createElement("p");r.className="ringlab-status",r.setAttribute("role","status"),e.prepend(
a),e.append(r);function l(){let u=t.get("picked");o.forEach((c,b)=>c.forEach((m,w)=>{m.checked=u[b]===w}));let p=u.filter(
c=>c<0).length;r.textContent=[t.get("note"),p?`${p} to go.`:"All answered."].filter(Boolean).join(" ")}return t.on("chan\
ge:picked change:note",l),l(),()=>{n(),t.off("change:picked change:note",l)}}var at={initialize:({model:t})=>{M(t)},render:Rt};function ct(t,e){for(let n of t.querySelectorAll("tbody tr")){let s=n.querySelector("th")?.textContent;e.includes(s)&&["\
before","after"].forEach((a,o)=>n.querySelectorAll("td")[o].textContent=L(`${a} ${s}`)??"-")}}function Ht(t,e){let n=[...t.
querySelectorAll("table")].find(o=>e.includes(o.querySelector("tbody th")?.textContent));if(!n)return;let[s,a]=["details",
"summary"].map(o=>document.createElement(o));a.textContent="What you said, and what the course found",n.replaceWith(s),s.
append(a,n)}function it(t){for(let e of t.querySelectorAll("[data-survey]")){let{when:n,title:s,texts:a,choices:o}=JSON.
parse(e.dataset.survey),r=a.map(c=>`${n} ${c}`),l={title:s,texts:a,choices:o,note:"",picked:r.map(c=>o.indexOf(L(c)))},{
model:u,change:p}=S(l,()=>{l.picked.forEach((c,b)=>A(r[b],o[c]??null)),p({}),ct(t,a)});e.replaceChildren(),at.render({model:u,
el:e}),Ht(t,a),ct(t,a),document.getElementById("again").addEventListener("click",()=>r.forEach(c=>A(c,null)))}}var lt=matchMedia("(prefers-color-scheme: dark)"),P=()=>(L("theme")??(lt.matches?"dark":"light"))==="dark";function I(){
document.body.dataset.jpThemeLight=`${!P()}`;let t=document.getElementById("theme");t&&(t.textContent=P()?"Light":"Dark")}
function ut(){lt.addEventListener("change",I),document.getElementById("theme").addEventListener("click",()=>{A("theme",P()?
"light":"dark"),I()}),I()}function Kt(){for(let t of document.querySelectorAll("pre, table, .figure, .formula.display, .html, .text"))t.scrollWidth>
t.clientWidth?t.setAttribute("tabindex","0"):t.removeAttribute("tabindex")}function _t(){for(let t of document.querySelectorAll(
".outputs pre"))t.classList.toggle("sentences",!/\S {2,}\S/.test(t.textContent))}I();addEventListener("DOMContentLoaded",
()=>{ut();let t=document.querySelector("main.lesson"),e=document.querySelector("details.contents");e&&e.toggleAttribute(
"open",innerWidth>=1200),_t(),F(),document.querySelectorAll("[data-recording]").forEach(st),t&&(it(t),U(t,z(t)));let{ringlabParts:n}=window;
n&&rt(n),new ResizeObserver(Kt).observe(document.body)});addEventListener("load",_);})();
