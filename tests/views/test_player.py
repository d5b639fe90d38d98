"""The player's Python side: what travels to the browser, how much of it, and that no learner's text is markup."""

import base64
import hashlib
import json
import re
import subprocess
import sys
import xml.etree.ElementTree as ET
import zlib
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.trace.trace import Trace
from ringlab.views.player.encoding import encode

ALGORITHMS = sorted(rl.ALGORITHMS.items())
VIEWS = Path(rl.__file__).parent / "views"


def traced(algorithm, ranks, **options):
    return rl.run(algorithm, ranks=ranks, wire="virtual", **options).trace


def with_text(trace, text):
    """The same trace, wherever a learner's text can stand."""
    data = trace.to_dict()
    data["algorithm"] = text
    data["source"] = [[number, line + text] for number, line in data["source"]]
    data["failure"] = {"verdict": text, "rank": 2, "round": 1, "text": text, "waiting": [(3, 2, 1)]}
    return Trace.from_dict(data)


def unpacked(html):
    """(program, data, options) of a player's HTML."""
    packed = re.search(r'atob\("([A-Za-z0-9+/=]+)"\)', html)[1]
    return json.loads(zlib.decompress(base64.b64decode(packed)))


def picture(html):
    return base64.b64decode(re.search(r"data:image/svg\+xml;base64,([A-Za-z0-9+/=]+)", html)[1]).decode()


def replayed(data):
    """Who holds whose gradients at the end, from the data alone, as texts: rank by chunk."""
    held = [data["terms"][number] for number in data["init"]]
    landings = [(move[1], move[7]) for move in data["moves"] if move[7]]
    for rank, (_, _, _, changes) in sorted(landings, key=lambda landing: (landing[1][0], landing[1][1])):
        for chunk, number in changes:
            held[rank * data["C"] + chunk] = data["terms"][number]
    return held


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 5, 8, 9])
@pytest.mark.parametrize(("name", "algorithm"), ALGORITHMS)
def test_the_data_lead_to_everybody_complete(name, algorithm, ranks):
    data = encode(traced(algorithm, ranks))
    everybody = f"0-{ranks - 1}" if ranks > 1 else "0"
    assert set(replayed(data)) == {everybody}


def test_the_browsers_own_tests_read_what_is_written_today():
    """tests/views/front tests the player's modules with this run, without lines of source, which move."""
    data = encode(traced(rl.ring_allreduce, 3))
    data["source"] = None
    for move in data["moves"]:
        move[6] = move[7][2] = 0
    assert data == json.loads((Path(__file__).parent / "front" / "ring_of_three.json").read_text())


def test_a_wrong_ring_is_drawn_wrong():
    data = encode(traced(rl.bugs.mixed_numbering, 4))
    assert replayed(data) == ["0", "1", "2", "3"] * 4


def test_terms_counted_twice_say_so():
    def twice(chunks, rank, send, recv):
        return rl.ring_allreduce(rl.ring_allreduce(chunks, rank, send, recv), rank, send, recv)

    assert set(replayed(encode(traced(twice, 2)))) == {"0x2,1x2"}


def test_a_landing_is_never_earlier_than_the_one_before_it():
    for _, algorithm in ALGORITHMS:
        data = encode(traced(algorithm, 5))
        for rank in range(5):
            landings = sorted(move[7][1::-1] for move in data["moves"] if move[1] == rank)
            rounds = [landed for _, landed in landings]
            assert rounds == sorted(rounds)


def test_half_chunks_are_called_alike_in_tables_and_pictures():
    trace = traced(rl.two_way_ring_allreduce, 2)
    assert [line.split()[0] for line in trace.state(-1).splitlines()[1:]] == ["c0a", "c0b", "c1a", "c1b"]
    assert "c0a 0·" in trace.table(round=0)
    assert ">c1b</text>" in picture(rl.show(trace)._repr_html_())


def test_repr_is_one_fixed_line():
    run = rl.run(rl.ring_allreduce, wire="virtual")
    assert repr(rl.show(run)) == "player: ring_allreduce, 4 ranks, 6 rounds, 24 messages"
    star = rl.run(rl.star_allreduce, wire="virtual")
    both = "player: ring_allreduce, 4 ranks, 6 rounds, 24 messages beside star_allreduce, 4 ranks, 6 rounds, 6 messages"
    assert repr(rl.show(run, beside=star)) == both
    assert "\n" not in repr(rl.show(with_text(run.trace, "a\nb")))


def test_the_same_run_gives_the_same_bytes(tmp_path):
    first, second = (traced(rl.ring_allreduce, 4) for _ in range(2))
    first.save(tmp_path / "run.json")
    loaded = rl.load(tmp_path / "run.json")
    assert rl.show(first)._repr_html_() == rl.show(second)._repr_html_() == rl.show(loaded)._repr_html_()


def test_real_times_travel_only_when_asked_for():
    slow, fast = (traced(rl.ring_allreduce, 3, network=rl.Network(alpha, 1e-9)) for alpha in (1e-3, 1e-6))
    assert rl.show(slow)._repr_html_() == rl.show(fast)._repr_html_()
    assert rl.show(slow, times=True)._repr_html_() != rl.show(fast, times=True)._repr_html_()


@pytest.mark.slow
@pytest.mark.parametrize(("name", "algorithm"), ALGORITHMS)
def test_a_player_of_eight_ranks_stays_below_62_kB(name, algorithm):
    assert len(rl.show(traced(algorithm, 8), ask=1)._repr_html_()) <= 62_000


def test_lines_of_source_travel_unless_a_question_is_asked_or_they_are_not_wanted():
    assert rl.show(traced(rl.ring_allreduce, 4)).data()["source"] is None  # a file that the reader has not seen
    trace = traced(doubled, 4)
    sources = [
        unpacked(rl.show(trace, **options)._repr_html_())[1]["source"]
        for options in ({}, {"source": False}, {"ask": 1}, {"ask": 1, "source": True})
    ]
    lines = [list(line) for line in trace.source]
    assert sources == [lines, None, None, lines]


def test_the_still_picture_of_a_question_shows_the_start_only():
    trace = traced(rl.ring_allreduce, 4)
    shown, asked = (picture(player._repr_html_()) for player in (rl.show(trace), rl.show(trace, ask=1)))
    assert ">round 2, reduce-scatter<" in shown and ">add c2<" in shown
    assert ">at the start<" in asked and "add" not in asked and ">round" not in asked


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"follow": 4}, "follow=4 is not a chunk"),
        ({"follow": "c1"}, "not a chunk"),
        ({"round": 6}, "round=6 is not a round"),
        ({"round": float("nan")}, "not a round"),
        ({"follow": 0, "ask": 1}, "only one of them"),
    ],
)
def test_a_chunk_or_round_must_be_in_the_run(options, words):
    with pytest.raises(rl.verdicts.BadInput, match=words):
        rl.show(traced(rl.ring_allreduce, 4), **options)


def test_html_has_one_script_no_ids_and_no_address():
    html = rl.show(traced(rl.ring_allreduce, 4))._repr_html_()
    program, data, options = unpacked(html)
    assert html.count("<script>") == 1
    assert not re.search(r"\bid=|https?:|//", re.sub(r'"[A-Za-z0-9+/=]{99,}"|base64,[^"]+', "", html))
    assert set(re.findall(r"https?://[^\s\"'`]+", program)) == {"http://www.w3.org/2000/svg"}
    assert (data["name"], options) == ("ring_allreduce", {})


PAYLOADS = [
    "</script><script>alert(1)</script>",
    "<!--<script>",
    '"><img src=x onerror=alert(1)>',
    "]]><svg onload=alert(1)>",
    "\ud800 lone",
    "\x00\x07",
]


@pytest.mark.parametrize("payload", PAYLOADS)
def test_texts_of_learners_are_no_markup(payload):
    html = rl.show(with_text(traced(rl.ring_allreduce, 4), payload))._repr_html_()
    html.encode()
    assert html.count("<script>") == html.count("</script>") == html.count("<img") == 1
    assert "<!--" not in html
    assert "<svg" not in html
    svg = ET.fromstring(picture(html))
    assert {element.tag.split("}")[1] for element in svg.iter()} <= {
        "svg",
        "style",
        "defs",
        "tspan",
        "g",
        "path",
        "rect",
        "text",
        "use",
    }
    assert unpacked(html)[1]["name"] == payload


def test_a_failed_run_carries_who_waits_for_what():
    data = encode(with_text(traced(rl.ring_allreduce, 4), "oh"))
    assert data["failure"] == {"verdict": "oh", "rank": 2, "round": 1, "text": "oh", "waiting": [[3, 2, 1]]}


def test_a_message_of_a_dead_rank_is_known_from_its_receiver():
    trace = traced(rl.ring_allreduce, 4)
    programs = [list(trace.by_rank(rank)) for rank in range(4)]
    programs[2] = []
    data = encode(Trace(programs, 4, trace.rounds, "ring_allreduce"))
    assert len(data["moves"]) == 24
    assert [move[7] for move in data["moves"] if move[1] == 2] == [None] * 6


def without_numbers(trace):
    """The trace as a release before 0.6 would read it."""
    return Trace.from_dict(trace.to_dict() | {"numbers": None})


@pytest.mark.parametrize("value", [float("nan"), float("inf"), None, 1j, 0.1, 2.0**24])
def test_the_player_adds_up_only_small_whole_numbers_itself(value):
    trace = without_numbers(traced(rl.ring_allreduce, 2))
    trace.values = [[-3.0, 2.0], [1.0, 1.0]]
    assert encode(trace)["values"] == [[-3, 2], 1]
    trace.values[0][0] = value
    assert encode(trace)["values"] is None


def halved(chunks, rank, send, recv):
    for chunk in rl.ring_allreduce(chunks, rank, send, recv):
        chunk /= 2
    return chunks


def doubled(chunks, rank, send, recv):
    return rl.ring_allreduce(rl.ring_allreduce(chunks, rank, send, recv), rank, send, recv)


@pytest.mark.parametrize(
    ("algorithm", "inputs", "shown"),
    [
        ("ring", [1.0, 10.0, 100.0], True),
        (doubled, [1.0, 10.0, 100.0], True),  # wrong, and what the terms say
        (rl.bugs.mixed_numbering, [1.0, 10.0, 100.0], True),
        (halved, [1.0, 10.0, 100.0], False),  # 55.5, not 111
        ("ring", [1e16, -1e16, 1.0], False),  # 1, 0 and 0
        ("ring", [np.nan, np.inf, 1.0], False),
        ("ring", np.array([100, 100, 100], np.int8), False),  # 44
    ],
)
@pytest.mark.filterwarnings("ignore")  # of numbers that are lost
def test_numbers_are_shown_where_adding_them_gives_what_came_out(algorithm, inputs, shown):
    run = rl.run(algorithm, [np.full(3, x) for x in inputs], wire="virtual")
    assert (encode(without_numbers(run.trace))["values"] is not None) == shown


def test_the_player_knows_what_the_run_says_of_a_wrong_result():
    runs = [rl.run(algorithm, wire="virtual") for algorithm in ("ring", halved)]
    assert [rl.show(run).data().get("wrong") for run in runs] == [None, "ranks agree on a wrong result"]
    assert rl.show(runs[0], beside=runs[1]).options()["beside"]["wrong"] == "ranks agree on a wrong result"


def test_the_buffer_is_known_from_the_messages():
    assert [encode(traced(algorithm, 4))["buffer"] for _, algorithm in ALGORITHMS] == [64] * len(ALGORITHMS)


def test_more_than_64_ranks_send_counters_only():
    trace = traced(rl.star_allreduce, 80)
    data = encode(trace)
    assert (data["moves"], data["counters"][:2]) == ([], [trace.rounds, 158])
    assert len(rl.show(trace)._repr_html_()) < 50_000


def test_a_run_without_provenance_keeps_its_messages():
    trace = traced(rl.ring_allreduce, 3)
    programs = [[(event._replace(terms=None, chunks=()), ()) for event, _ in trace.by_rank(rank)] for rank in range(3)]
    data = encode(Trace(programs, 3, trace.rounds, "ring_allreduce"))
    assert data["init"] is None
    assert len(data["moves"]) == 12
    assert "not known" in picture(rl.show(Trace(programs, 3, trace.rounds, "x"))._repr_html_())


@pytest.mark.parametrize("wrong", [4, -1, "1", 1.5])
def test_ask_wants_a_rank(wrong):
    with pytest.raises(rl.verdicts.BadInput, match="not a rank of this run"):
        rl.show(traced(rl.ring_allreduce, 4), ask=wrong)


def test_ask_wants_chunks_to_choose_from():
    sums = rl.launch(lambda comm: comm.allreduce(1), ranks=2)
    with pytest.raises(rl.verdicts.BadInput, match="does not know whose terms"):
        rl.show(sums, ask=1)


def test_show_wants_a_run():
    with pytest.raises(rl.verdicts.BadInput, match="needs a run or a trace, not list"):
        rl.show([1, 2])


def test_showing_loads_neither_widgets_nor_plotly():
    code = (
        "import sys, ringlab as rl; rl.show(rl.run(rl.ring_allreduce, wire='virtual'))._repr_html_();"
        "print(sorted({'plotly', 'ipywidgets', 'anywidget', 'IPython'} & set(sys.modules)))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout == "[]\n"


def test_a_live_player_shares_its_step_and_has_a_fixed_line():
    from ringlab.views.player.live import live

    run = rl.run(rl.ring_allreduce, wire="virtual")
    widget = live(run, ask=2)
    try:
        assert repr(widget) == "live player: ring_allreduce, 4 ranks, 6 rounds, 24 messages"
        assert widget.data == rl.show(run).data() and widget.data["source"] is None, (
            "the source would answer the question"
        )
        assert (widget.options, widget.step, widget.focus) == ({"ask": 2}, 0, 2)
        assert "as default" in widget._esm
        widget.step = 5
        widget.show(traced(rl.star_allreduce, 2))
        assert (widget.data["name"], widget.options, widget.step, widget.focus) == ("star_allreduce", {}, 0, 1)
        assert repr(widget) == "live player: star_allreduce, 2 ranks, 2 rounds, 2 messages"
    finally:
        widget.close()


def texts_of(svg):
    return [text.text for text in ET.fromstring(svg).iter("{http://www.w3.org/2000/svg}text") if text.text]


def test_a_saved_frame_is_the_step_that_the_player_shows(tmp_path):
    from ringlab.views.player.live import live

    run, file = rl.run("ring", wire="virtual"), tmp_path / "ring.svg"
    rl.show(run).save(file, frame=3)
    third = file.read_text(encoding="utf-8")
    assert "Round 2, reduce-scatter. Rank 1 receives c2: 10 + 1101 = 1111, complete." in texts_of(third)
    assert third.count('class="tick"') == 4 and "<style" not in third
    widget = live(run)
    widget.step = 3
    widget.save(file)
    widget.close()
    assert file.read_text(encoding="utf-8") == third
    for frame in (-1, 9):
        with pytest.raises(rl.verdicts.BadInput, match="not a step"):
            rl.show(run).save(file, frame)


@pytest.mark.parametrize(
    "make",
    [
        lambda: rl.show(traced("ring", 1)),
        lambda: rl.show(traced("two_way_ring", 3), follow=5),
        lambda: rl.show(traced("ring", 12), follow=11),
        lambda: rl.show(traced("star", 80)),
        lambda: rl.show(traced("ring", 3), beside=traced("star", 80), follow=1),
        lambda: rl.show(traced("ring", 3), beside=traced("tree", 5), times=True),
        lambda: rl.show(with_text(traced(doubled, 4), PAYLOADS[0] + PAYLOADS[-1] + ' class="box"')),
    ],
)
def test_every_frame_of_an_animation_is_an_svg_of_one_size(make):
    player = make()
    frames = [player._svg_at(seconds) for seconds in np.linspace(0, player._duration(), 23)]
    assert len({ET.fromstring(frame).get("viewBox") for frame in frames}) == 1


@pytest.mark.parametrize("name", ["ring", "tree", "rabenseifner", "two_way_ring"])
def test_the_empty_chunks_are_those_without_elements(name):
    data = rl.show(rl.run(name, ranks=4, size=3, wire="virtual")).data()
    parts = [half for chunk in np.array_split(np.ones(3), 4) for half in np.array_split(chunk, data["C"] // 4)]
    assert data["empty"] == [c for c, part in enumerate(parts) if not part.size]


def test_the_scripts_are_made_from_the_modules_as_they_are():
    """Without Node this sees only that a module changed; `npm test` compares every byte."""
    digest = hashlib.sha256()
    for folder in ("page", "player", "scenes", "widgets"):
        for file in sorted((VIEWS / folder).iterdir()):
            if file.suffix in (".js", ".css"):
                digest.update(file.read_text(encoding="utf-8").encode())
    assert (VIEWS / "built" / "made_from.txt").read_text().strip() == digest.hexdigest(), "run: npm run build"


def test_a_player_saved_without_plans_gets_them_when_it_is_exported():
    from ringlab.classroom.site.strangers import player_again
    from ringlab.views.player.player import loader

    ring, star = (traced(name, 4) for name in ("ring", "star"))
    _, data, options = unpacked(player_again(loader("player.mountRing", encode(ring), {"beside": encode(star)})))
    assert (data["shape"], options["beside"]["shape"]) == ("ring", "star")
    assert player_again(loader("player.mountRing", {"P": 4}, {})) == ""


@pytest.mark.parametrize("named", [{}, {"code": ""}, {"code": None}])
def test_no_line_is_marked_when_the_verdict_names_none(named, tmp_path):
    def forgets_to_return(chunks, rank, send, recv):
        send(chunks[0], (rank + 1) % len(chunks))
        chunks[0] += recv((rank - 1) % len(chunks))

    trace = rl.check(forgets_to_return, ranks=3).trace
    trace.failure = {name: value for name, value in trace.failure.items() if name != "code"} | named
    player = rl.show(trace)
    player.save(tmp_path / "a.svg")
    assert not player.data()["failure"].get("code")
    assert "recv(" not in (tmp_path / "a.svg").read_text(encoding="utf-8")
