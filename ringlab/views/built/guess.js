async function b(t){let a=await t.widget_manager?.get_model(t.get("own"));if(!a?.comm)return null;let g=Object.getPrototypeOf(
Object.getPrototypeOf(a));return a.comm.on_msg(g._handle_comm_msg.bind(a)),t.send("again"),a}var m=t=>t.ctrlKey||t.metaKey||t.altKey||t.key==="Enter"&&t.shiftKey;function y(t){let a=new AbortController,{signal:g}=a,
o=(n,r)=>t.addEventListener(n,r,{signal:g}),c=n=>t.toggleAttribute("data-lm-suppress-shortcuts",!m(n));t.toggleAttribute(
"data-lm-suppress-shortcuts",!0),o("focusin",()=>window.addEventListener("keydown",c,{capture:!0,signal:g})),o("focusout",
()=>window.removeEventListener("keydown",c,!0));for(let n of["mousedown","focusin"])o(n,r=>r.stopPropagation());for(let n of[
"keydown","keypress","keyup"])o(n,r=>m(r)||r.stopPropagation());return()=>a.abort()}var L=0;function C({model:t,el:a}){a.classList.add("ringlab-guess");let g=y(a),o=document.createElement("p");o.id=`ringl\
ab-asked-${L+=1}`,o.textContent=t.get("question");let c=document.createElement("div");c.className="ringlab-choices",c.setAttribute(
"role","group"),c.setAttribute("aria-labelledby",o.id);let n=t.get("labels").map((e,i)=>{let s=document.createElement("b\
utton");s.type="button";let p=document.createElement("span");return p.className="ringlab-mark",s.append(p,e),s.addEventListener(
"click",()=>E(i)),c.append(s),s}),r=document.createElement("p");r.className="ringlab-status",r.setAttribute("role","stat\
us"),a.append(o,c,r);let h=-1,k=()=>h>=0&&!t.get("answer")?h:t.get("guess");function E(e){t.get("answer")||(h=e,t.set("c\
licked",e),t.save_changes(),l())}function l(){let[e,i,s,p]=[k(),t.get("right"),t.get("answer"),t.get("labels")];n.forEach(
(d,u)=>{d.setAttribute("aria-disabled",s!==""),d.setAttribute("aria-pressed",u===e),d.classList.toggle("ringlab-right",u===
i),d.classList.toggle("ringlab-wrong",s!==""&&u===e&&u!==i);let A=u===i?"✓ ":u!==e?"":s?"✗ ":"● ";d.firstChild.textContent=
A});let f=e>=0?`You said ${p[e]}`:"No guess this time";s?r.textContent=e>=0&&e===i?`${f}, and that is the answer.`:`${f}\
. The answer: ${s}.`:e>=0?r.textContent=`${f}. You can change your guess until you run the answer cell.`:r.textContent=t.
get("urged")?"Make a guess to see the answer.":""}c.addEventListener("keydown",e=>{let i=n.indexOf(document.activeElement),
s={ArrowRight:1,ArrowDown:1,ArrowLeft:-1,ArrowUp:-1}[e.key];s&&i>=0&&(n[(i+s+n.length)%n.length].focus(),e.preventDefault())});
let w=()=>(h=-1,l());return t.on("change:guess",w),t.on("change:right change:answer change:urged",l),l(),()=>{g(),t.off(
"change:guess",w),t.off("change:right change:answer change:urged",l)}}var P={initialize:({model:t})=>{b(t)},render:C};export{P as default};
