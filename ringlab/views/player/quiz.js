// Asking: the rounds in which a rank sends are questions, and nothing after the first open one can be seen.

import { chunkName } from "./run.js";
import { chunkText, lastChange } from "./words.js";

/** @import { Run } from "./types" */

/** @param {Run} run @param {number} rank */
export function makeQuiz(run, rank) {
  const sends = (t) => run.rounds[t].moves.find((m) => m.src === rank);
  const questions = run.stops
    .map(({ kind, t }, s) => ({ kind, t, s, misses: 0 }))
    .filter(({ kind, t }) => kind === "round" && sends(t));
  const everyOwn = run.rounds[0]?.moves.every((m) => m.chunks.length === 1 && m.chunks[0] === m.src);
  let answered = 0;

  const open = () => questions[answered] ?? null;
  // The last stop that may be seen.
  const last = () => (open() ? open().s - 1 : run.stops.length - 1);

  function question() {
    const { t } = open();
    if (answered) return `Round ${t}: which chunk do you send now?`;
    return `Round ${t}: which chunk do you send? Click it in your buffer.`;
  }

  const ahead = () => `You are rank ${rank}: you send in round ${open().t}.`;

  // { right, text, reveal }: a miss says where that chunk came from, then how to think, then which one it is.
  function choose(c) {
    const asked = open();
    const m = sends(asked.t);
    const name = chunkText(run, m.chunks);
    if (m.chunks.includes(c)) {
      answered++;
      return { right: true, text: `Right: ${name} goes to rank ${m.dst}.` };
    }
    asked.misses++;
    const help = Math.min(asked.misses, 3) - 1;
    const first = asked.t === 0 && everyOwn;
    const [chosen, origin, right] = [chunkName(run, c), originOf(c, asked.t), originOf(m.chunks[0], asked.t)];
    // A reason that is just as true of the right chunk explains nothing. What the other ranks send tells them apart.
    const other = origin === right ? senderOf(c, asked.t) : origin;
    const why = first ? `each chunk starts at the rank with its number, so ${chosen} starts at rank ${c}` : other;
    const reason = first ? `you are rank ${rank}` : origin === right ? `rank ${m.dst} expects it` : right;
    const helps = ["Try again.", hint(m), `It is ${name}: ${reason}.`];
    return {
      right: false,
      text: `Not ${chosen}: ${why}. ${helps[help]}`,
      reveal: help === 2 ? m.chunks[0] : null,
    };
  }

  function originOf(c, t) {
    const came = lastChange(run, rank, c, t - 1);
    const since = came ? came.land.t : -1;
    const sent = run.moves.find((m) => m.src === rank && m.t > since && m.t < t && m.chunks.includes(c));
    if (sent) return `you sent it to rank ${sent.dst} in round ${sent.t} already`;
    if (run.masked) return "your code sends another chunk";
    if (came) return `it came from rank ${came.src} in round ${since}`;
    return "it still holds only your own contribution";
  }

  function senderOf(c, t) {
    const other = run.rounds[t].moves.find((m) => m.chunks.includes(c));
    return other ? `in this round it goes from rank ${other.src} to rank ${other.dst}` : "nobody sends it in this round";
  }

  function hint(m) {
    const came = lastChange(run, rank, m.chunks[0], m.t - 1);
    if (came?.land.t === m.t - 1) return "Hint: forward the chunk you just received.";
    return m.chunks[0] === rank
      ? "Hint: start with the chunk whose index is your rank."
      : `Hint: it goes to rank ${m.dst}.`;
  }

  function score() {
    const found = questions.filter((x) => !x.misses).length;
    return questions.length ? `You found ${found} of ${questions.length} on the first try.` : "You had nothing to send.";
  }

  function forget() {
    answered = 0;
    for (const asked of questions) asked.misses = 0;
  }
  return { rank, open, last, question, ahead, choose, score, forget };
}
