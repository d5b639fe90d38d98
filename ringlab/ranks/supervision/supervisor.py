"""One call, supervised: send it to the ranks, wait for every answer, or say exactly what went wrong.

The kernel waits on the ranks' lines and looks at the record every few milliseconds: who is dead, who waits for whom,
who has not moved. Nothing depends on a rank's cooperation. When something is wrong it lets the others come to rest
for a moment, so that the verdict can say who was waiting for what, and then gives up the whole call.
"""

import math
import time

from ...verdicts import Closed, Interrupted
from ...verdicts.given import Limits
from ...verdicts.waits import hopeless
from ...wires.record import BACKGROUND, CALL, CURRENT, EVENTS, INSIDE, LENDING, MOVED, RECEIVING, THREADED
from ...wires.virtual.rounds import clocks_of
from .._deadline import Deadline
from ..interfaces import FailurePolicy
from ..launching.forked import load_libraries
from ..launching.process import here
from ..output import show_prints
from ..progress import Progress
from ..remarks import ThreadEnded
from ..serialization.shipping import ANY, OURS, Parcel
from ..worker import LINES_CLOSED
from . import reports
from .monitor import SETTLE, Sight, settle
from .silence import Silence, Watch
from .whereabouts import awaited, were_doing

TICK = 0.02  # seconds between two looks at the record
START_UP = 30.0  # seconds that a rank may take, beyond the time limit, to load its function and what that imports


class _DiedIdle(Exception):
    """A rank had died before the call reached it."""


class Supervisor:
    """Carries one call on `ranks` ranks of `world`.

    limits: Limits, or the timeout in seconds from which they follow.  story: what the probe foretold
    (`reports.Story`), to name rounds and chunks.  quiet: do not show what ranks print.  virtual: how many ranks the one
    process plays, when it plays all of them.  bar: show one when the call takes long.  free_steps: how many steps
    such a process may take before the default deadline applies.
    """

    def __init__(self, world: FailurePolicy, ranks, limits, story=None, quiet=False, virtual=0, bar=True, free_steps=0):
        self._free_steps = free_steps
        self.world = world
        self._limits = limits if isinstance(limits, Limits) else Limits.of(limits)
        self.timeout, self.deadline = self._limits.silence, self._limits.whole
        self.story, self.quiet, self.virtual = story or reports.Story(None), quiet, virtual
        self.members = range(ranks)
        self.replies: dict = {}
        self.raised: dict = {}
        self.events: list = []  # per rank (events, how many more were not kept), once the call is over
        self.logs: list = []  # per rank a copy of its call log, likewise
        self.values: list = []  # per rank its value log, likewise
        self.lines: list = []  # per rank the source line of its last call, likewise
        self.begin = time.monotonic()
        self._last_states = None
        self._bar, self._shows_bar = None, bar and not quiet
        self._were_doing: list = []  # in a sentence, when the call was interrupted

    def call(self, commands, collect=None):
        """The answers of all ranks to `commands`, in rank order. Raises the one verdict that fits, else.

        commands: one per rank, or a function that makes them for the group when its ranks are up. collect(group,
        answers) is called while the ranks still stand.
        """
        try:
            with self.world.turn():
                for self._may_repeat in (True, True, False):
                    try:
                        return self._call(commands, collect)
                    except _DiedIdle:  # nobody's fault, and fresh ranks are on their way
                        continue
        except KeyboardInterrupt as error:
            if isinstance(error, Interrupted):
                raise
            raise _interrupted(*self._were_doing, "the next call starts new processes") from None

    def _call(self, commands, collect):
        world = self.world
        self.group = group = _ready(world, len(self.members))
        self.ranks = group.ranks[: len(self.members)]
        self.blocks = group.blocks[: len(self.members)]
        self.sight = Sight(self.blocks)
        world.calls += 1
        if callable(commands):
            commands = commands(group)
        parcels = [part for command in commands for part in command.values() if isinstance(part, Parcel)]
        code = max((parcel.code for parcel in parcels), default=OURS)
        more = {"call": world.calls, "group": group.id, "code": code, **({"here": here()} if code == ANY else {})}
        started, group.busy = False, True
        self.begin, self._watch = time.monotonic(), Watch()
        self._silence = Silence(self.ranks, self._watch)
        try:
            for rank, command in zip(self.ranks, commands, strict=True):
                rank.channel.queue({**command, **more})
            loaded = code == OURS and all(block.state[CALL] for block in self.blocks)  # it has all it needs by now
            self._await("ready", self.timeout + (0 if loaded else START_UP), math.inf)
            for rank in self.ranks:
                rank.channel.queue("go")
            started = True
            with self._progress() as self._bar:
                self._await("done", self.timeout, self.deadline)
            self._show_prints()
            self._copy_records()
            unread = self.sight.unread()
            if collect is not None:
                collect(group, [self.replies[rank] for rank in self.members])
            group.busy = False
            self._keep_clean(unread, code)
            return [self.replies[rank] for rank in self.members], unread
        except BaseException as error:
            try:  # before the ranks go, and their record with them
                if isinstance(error, KeyboardInterrupt):
                    self._see_who_was_at_it()
                if started:
                    self._copy_records()
            finally:
                world.invalidate()
            raise

    def _copy_records(self):
        self.events = [block.copy_events() for block in self.blocks]
        self.logs = [block.copy_log() for block in self.blocks]
        self.values = [block.copy_values() for block in self.blocks]
        self.lines = [block.last_line() for block in self.blocks]

    def _await(self, word, limit, longest):
        self._limit, self._longest, self._began = limit, longest, self._watch.seconds
        ranks = self.ranks  # a closure over `self` would keep the results alive until a garbage collection
        self._default_deadline = Deadline(longest, lambda: [rank.process.pid for rank in ranks])
        pending = set(self.members)
        next_look = time.monotonic() + TICK
        while pending:
            self.group.poll(TICK)
            self._watch.look()
            for rank in sorted(pending):
                message = self.ranks[rank].channel.receive()
                if message is None or message["say"] == "ack":  # a slow rank confirms its links only now
                    continue
                pending.discard(rank)
                if message["say"] == word:
                    self.replies[rank] = message
                else:
                    self.raised[rank] = message
            if self.raised or any(not rank.channel.open for rank in self.ranks):
                self._give_up()
            if pending and time.monotonic() >= next_look:
                self._look(pending)
                if self._bar is not None and self._shows_bar:
                    stuck = {} if self.virtual else self.sight.stuck(self._last_states)
                    self._bar.reach(self._steps() - self._bar_start, awaited(pending, stuck))
                next_look = time.monotonic() + TICK

    def _progress(self):
        self._bar_start = self._steps()
        ranks = f"{self.virtual} virtual ranks" if self.virtual else f"{len(self.members)} ranks"
        total = None if self.virtual else self.story.events
        return Progress(f"{self.story.name or 'a call'} on {ranks}", total, "steps" if self.virtual else "events")

    def _see_who_was_at_it(self):
        pending = [rank for rank in self.members if rank not in self.replies or self.replies[rank]["say"] != "done"]
        found = were_doing(self.ranks, self.blocks, pending, self.sight.stuck(self.sight.states()))
        self._were_doing = [found] if found else []

    def _steps(self):
        """What there is to count: events, or all that moves where one process plays all ranks."""
        word = MOVED if self.virtual else EVENTS
        return sum(block.state[word] for block in self.blocks)

    def _look(self, pending):
        """Look at the record: deaths, deadlock, stalls."""
        if any(not rank.alive for rank in self.ranks):
            self._give_up()
        done = self._finished()  # before the waits are read: who is done by now has sent all that it will send
        states = self.sight.states()
        unmoved = self.sight.unmoved(self._last_states, states) if self._last_states is not None else {}
        if hopeless({rank: wait for rank, wait in unmoved.items() if not self._may_go_on(rank, unmoved, done)}, done):
            self._report_deadlock()
        self._last_states = states
        self._check_stall(states, pending)
        if self._is_overdue():
            self._report_too_long()

    def _is_overdue(self):
        """A deadline that was asked for is in wall-clock time. The default one stretches on a busy machine."""
        late = self._watch.seconds - self._began > self._longest
        if self._limits.strict:
            return late
        return self._default_deadline.expired() and late and self._goes_round()

    def _may_go_on(self, rank, waits, done):
        """Whether another thread of a rank that waits may still send: it has the whole time limit for that."""
        state = self.blocks[rank].state
        if state[INSIDE] and waits[rank].peer in done:  # no thread can complete that collective
            return False
        # A program that runs beside its asynchronous collective can only help a rank in a point-to-point call.
        awaited = any(wait.peer == rank and not self.blocks[other].state[INSIDE] for other, wait in waits.items())
        return (state[THREADED] or (state[BACKGROUND] and awaited)) and self._silence.of(rank) < self._limit

    def _report_deadlock(self):
        """These waits cannot end; let the others come to rest, so that the words are the same in every run."""
        settle(self.group, self.ranks, self.sight, self.raised)
        if self.raised or any(not rank.alive for rank in self.ranks):
            self._give_up()  # these come first
        before, end = self.sight.states(), time.monotonic() + SETTLE
        stuck, done = {}, set()
        while not hopeless(stuck, done) and time.monotonic() < end:
            self.group.poll(TICK / 4)
            done = self._finished()  # first, as in `_look`
            stuck = self.sight.unmoved(before, self.sight.states())
        unwinding = {rank: report for rank in stuck if (report := self.blocks[rank].unwinding())}
        if unwinding and hopeless(stuck, done):  # an exception cannot leave `comm.lending`, and is the real cause
            self.raised.update(unwinding)
            self._give_up()
        programs = [block.copy_events()[0] for block in self.blocks]
        clocks = clocks_of([mine["kind"].tolist() for mine in programs], [mine["peer"].tolist() for mine in programs])
        stuck = {rank: wait._replace(round=clocks[rank]) for rank, wait in stuck.items()}
        verdict = reports.out_of_step(self.blocks, stuck, done, self.seconds)
        verdict = verdict or reports.deadlock(stuck, done, self.story, seconds=self.seconds)
        if verdict is not None:
            self._report(verdict)

    def _finished(self):
        return self.sight.done() - self.raised.keys()

    def _round(self, rank):
        return self.story.round(rank, self.blocks[rank].state[EVENTS])

    @property
    def seconds(self):
        """Since the call began."""
        return time.monotonic() - self.begin

    def _check_stall(self, states, pending):
        stuck = self.sight.stuck(states)
        self._silence.note(states, stuck)
        quiet = [rank for rank in sorted(pending) if self._silence.too_long(rank, self._limit, rank in stuck)]
        busy = [rank for rank in quiet if rank not in stuck]
        # who waits for its reader, which has taken what was lent, is not to blame as long as that one is at work
        busy = [rank for rank in busy if states[rank][0] != LENDING or states[rank][1] not in pending]
        acting = [rank for rank in busy if states[rank][0] != RECEIVING]
        if acting:
            self._report_stall(acting[0], stuck)
        for rank in busy:  # its message was begun, and has not come
            sender = states[rank][1]
            if sender in pending and sender not in quiet:
                continue
            for one in (rank, sender):  # the message may wait for who was to read it
                if one in pending and self.ranks[one].where() is None:
                    self._report_stall(one, stuck)
            what = "never came, or not all of it"
            self._report(reports.bad_frame(sender, rank, what, self._round(rank), self._waiting(stuck), self.seconds))

    def _report_stall(self, rank, stuck):
        where = self.ranks[rank].where()
        current = self.blocks[rank].state[CURRENT]
        verdict = reports.stall(
            current if current >= 0 else rank,
            where,
            self.timeout,
            loading=self._limit - self.timeout,
            line=self.blocks[rank].last_line(),
            round=self._round(rank),
            waiting=self._waiting(stuck),
            seconds=self.seconds,
        )
        self._report(verdict)

    def _goes_round(self):
        """Whether ranks still make events, and more of them than the probe foretold; the silent are for others here."""
        if self._free_steps and self._steps() - self._bar_start <= self._free_steps:
            return False
        made, foretold = sum(block.state[EVENTS] for block in self.blocks), self.story.events
        shortest = min(map(self._silence.of, self.members))
        return shortest < self._limit and (foretold is None or made > foretold)

    def _runaways(self):
        """The ranks with more events than the probe foretold. On a busy machine, healthy ranks may still move too."""
        foretold = () if self.virtual or self.story.probe is None else self.story.probe.kinds
        return [rank for rank, kinds in enumerate(foretold) if self.blocks[rank].state[EVENTS] > len(kinds)]

    def _report_too_long(self):
        stuck = self.sight.stuck(self.sight.states())
        moving = self._runaways() or self._silence.latest(within=3 * TICK)
        busy = [rank for rank in moving if rank not in stuck] or moving
        where = {rank: self.ranks[rank].where() for rank in busy}
        facts = {"virtual": self.virtual, "seconds": self.seconds, "waiting": self._waiting(stuck)}
        lines = {rank: self.blocks[rank].last_line() for rank in busy}
        self._report(reports.too_long(where, self.deadline, lines=lines, **facts))

    def _report(self, verdict):
        """Raise the verdict on a call that does not end, with what may be the reason: a thread that has gone."""
        self._show_prints()
        remarks = [(rank, *remark) for rank in self.members for remark in self.blocks[rank].copy_remarks()]
        gone = [f"on rank {rank} {text}" for rank, category, text in remarks if category == ThreadEnded.__name__]
        verdict.lines = (*verdict.lines[:1], *gone[:1], *verdict.lines[1:])
        raise verdict

    def _waiting(self, stuck):
        """(rank, peer, chunk) of the ranks that wait, with the chunk the probe foretold."""
        return [
            (wait.rank, wait.peer, self.story.chunk(wait.rank, self.blocks[wait.rank].state[EVENTS]))
            for wait in stuck.values()
        ]

    def _give_up(self):
        """A rank died or raised: say which, and who was waiting."""
        if self.world.closed:
            raise Closed("the world was closed while this call was under way", "your inputs are unchanged")
        died_idle = any(
            block.state[CALL] != self.world.calls and not (rank.alive and rank.channel.open)
            for rank, block in zip(self.ranks, self.blocks, strict=True)
        )
        if died_idle and self._may_repeat:
            raise _DiedIdle
        stuck = settle(self.group, self.ranks, self.sight, self.raised)
        dead = {rank: self.ranks[rank].process.exitcode for rank in self.members if not self.ranks[rank].alive}
        if not dead and not self.raised:  # the line closed before the system knew of the death
            self.ranks[0].process.join(1)
            for rank in self.members:
                if not self.ranks[rank].channel.open:
                    self.ranks[rank].process.join(1)
                    dead[rank] = self.ranks[rank].process.exitcode
        self._show_prints()
        if (fate := self.group.fate()) is not None:
            raise fate
        waiting = [wait for wait in self._waiting(stuck) if wait[0] not in dead and wait[0] not in self.raised]
        facts = {"waiting": waiting, "seconds": self.seconds, "ranks": self.virtual or len(self.members)}
        verdicts = []
        for rank, code in sorted(dead.items()):
            current = self.blocks[rank].state[CURRENT]
            who = current if current >= 0 else rank
            if code == LINES_CLOSED or self.ranks[rank].alive:
                verdicts.append(reports.cut_off(who, **facts))
                continue
            verdicts.append(reports.death(who, code, self.story, self.blocks[rank].state[EVENTS], **facts))
        for rank, message in sorted(self.raised.items()):
            verdicts.append(reports.raised(rank, message, self.story, self.blocks[rank].state[EVENTS], **facts))
        raise reports.first(verdicts)

    def _keep_clean(self, unread, code):
        """Replace ranks that the next call must not meet: with messages on their links, or changed, as far as we know.

        Where a fresh rank costs a fresh Python, one that ran such code stays as long as no change of it is seen.
        """
        replies = self.replies.values()
        if unread or any(reply.get("dirty") for reply in replies):
            self.world.invalidate()
            return
        if self.group.disposable and code == ANY:
            self.world.retire_used()
        for reply in replies:
            self.group.modules.update(reply.get("modules", {}))
            load_libraries(reply.get("libraries", ()))

    def _show_prints(self):
        if not self.quiet:
            show_prints(self.blocks, self.virtual)


def _ready(world, ranks):
    """The group of `world`, when it is up; an interrupt gives up the wait, and they go on starting."""
    try:
        return world.ready(ranks)
    except KeyboardInterrupt:
        raise _interrupted("the ranks were still starting") from None


def _interrupted(*what):
    return Interrupted("the call was interrupted; your inputs are unchanged", *what)
