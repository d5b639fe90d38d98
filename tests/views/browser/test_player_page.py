"""The player in a browser: stepped, played, scrubbed and looked at closely, by mouse and by keyboard."""

import re

import numpy as np
import pytest
from playing import NARRATION, Shown, killed, opening, traced  # noqa: F401

import ringlab as rl
from ringlab.trace.trace import Trace

pytestmark = pytest.mark.browser


def test_it_opens_paused_with_one_sentence_and_one_row_of_controls(show):
    shown = show(rl.show(traced()))
    assert (shown.step(), shown.host.get_attribute("data-playing")) == (0, "false")
    assert shown.say() == (
        "Each of the 4 ranks (processes) has a buffer of 4 chunks. Every chunk must end as 1 + 10 + 100 + 1000 = 1111."
    )
    assert [name.strip() for name in shown["button:visible"].all_inner_texts()] == ["←", "▶\ufe0e Play", "→", "More"]
    assert shown["select:visible option:checked, .follow option:checked"].inner_text() == "All chunks"
    assert shown.host.get_by_role("slider").count() == 1
    assert shown.terms(1, 0) == "1"
    assert not shown["img"].is_visible()


@pytest.mark.parametrize("hand", ["mouse", "keyboard"])
def test_steps_by_hand_tell_the_story(show, hand):
    shown = show(rl.show(traced()))
    told = []
    for _ in NARRATION:
        if hand == "mouse":
            shown.button("Forward").click()
        else:
            shown.press("ArrowRight")
        told.append(shown.say())
    assert told == NARRATION
    assert shown.button("Forward").is_disabled()
    for _ in NARRATION:
        if hand == "mouse":
            shown.button("Back").click()
        else:
            shown.press("ArrowLeft")
    assert (shown.step(), shown.button("Back").is_disabled()) == (0, True)


def test_a_step_by_hand_is_read_out_with_its_sender_and_playing_is_not(show):
    shown = show(rl.show(traced()), clock=True)
    shown.press("ArrowRight")
    assert "Rank 1 receives c0 from rank 0: 10 + 1 = 11" in shown.aloud()
    shown.button("▶\ufe0e Play").click()
    shown.page.clock.run_for(reading(NARRATION[1]) + 100)
    assert shown.step() == 3
    assert "receives c0" in shown.aloud()


def test_the_chunk_itself_travels_and_joins_what_is_there(show):
    shown = show(rl.show(traced()), clock=True)
    shown.press("ArrowRight")
    message = shown[".parcel:has-text('add c0') > g"]
    assert (shown.parcels(), centre(message)) == (4, pytest.approx(centre(shown.cell(0, 0).locator(".bar")), abs=1))
    shown.page.clock.run_for(800)
    assert shown.terms(1, 0) == "1"
    assert centre(shown.cell(0, 0))[0] < centre(message)[0] < centre(shown.cell(1, 0))[0]
    shown.page.clock.run_for(720)
    assert centre(message) == pytest.approx(centre(shown.cell(1, 0).locator(".bar")), abs=1)
    assert message.locator(".bar").evaluate("bar => bar.style.opacity") == "0", "both sets of segments show"
    shown.page.clock.run_for(200)
    assert (shown.parcels(), shown.terms(1, 0)) == (0, "01")


def centre(locator):
    box = locator.bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def test_a_copy_wipes_out_what_the_receiver_held(show):
    shown = show(rl.show(traced()), clock=True)
    shown.press("p", "ArrowRight")
    old = shown.cell(1, 1).locator("> g")
    shown.page.clock.run_for(1300)
    assert (shown[".parcel:has-text('copy c1')"].count(), old.evaluate("bar => bar.style.opacity")) == (1, "0")
    shown.press("ArrowLeft")
    assert (shown.terms(1, 1), old.evaluate("bar => bar.style.opacity")) == ("1", "")


def test_following_a_chunk_shows_its_relay_alone(show):
    shown = show(rl.show(traced(), follow=2), clock=True)
    assert shown[".cell .name"].all_text_contents() == ["c2"] * 4
    height = shown.host.bounding_box()["height"]
    shown.press("ArrowRight", "ArrowRight")
    assert shown[".parcel .tag"].all_text_contents() == ["add c2"]
    assert shown.say().startswith("Round 1, reduce-scatter. Rank 0 receives c2 from rank 3: 1 + 1100 = 1101,")
    shown.press("End")
    assert shown.say().startswith("Every rank holds the complete c2, after 6 hops.")
    shown.host.get_by_label("Chunk to follow").select_option("All chunks")
    assert (shown[".cell"].count(), shown.say(), shown.host.bounding_box()["height"]) == (16, NARRATION[-1], height)
    shown.press("f", "f")
    assert shown[".follow option:checked"].inner_text() == "Follow c1"


def test_a_key_in_mid_flight_finishes_the_move_at_once(show):
    shown = show(rl.show(traced()), clock=True)
    shown.press("ArrowRight")
    shown.page.clock.run_for(100)
    assert shown.terms(1, 0) == "1"
    shown.press("ArrowRight")
    assert (shown.step(), shown.terms(1, 0)) == (2, "01")
    shown.press("m")
    shown.press("End")
    assert (shown.parcels(), shown.step()) == (0, 8)


def reading(sentence):
    """Milliseconds that a sentence stands there: 25 letters a second."""
    return max(2200, 40 * len(sentence))


def test_it_plays_at_reading_speed_to_the_end_and_again(show):
    shown = show(rl.show(traced()), clock=True)
    shown.press(" ")
    for number, sentence in enumerate(NARRATION, 1):
        assert (shown.step(), shown.say()) == (number, sentence)
        shown.page.clock.run_for(reading(sentence) - 500)
        assert shown.step() == number, "who reads is not interrupted"
        shown.page.clock.run_for(540)  # a little longer, since a step waits for the next frame
    assert shown.host.get_attribute("data-playing") == "false"
    assert shown.button("↻ Replay").is_visible()
    shown.button("↻ Replay").click()
    assert (shown.step(), shown.host.get_attribute("data-playing")) == (0, "true")
    shown.press(" ")
    assert shown.host.get_attribute("data-playing") == "false"


def test_speed_changes_how_long_a_round_takes(show):
    shown = show(rl.show(traced()), clock=True)
    shown.more()
    speed = shown.host.get_by_label("Speed")
    speed.select_option("½×")
    shown.press(" ")
    shown.page.clock.run_for(2 * reading(NARRATION[0]) - 200)
    assert shown.step() == 1
    shown.page.clock.run_for(400)
    assert shown.step() == 2
    speed.select_option("4×")
    shown.page.clock.run_for(reading(NARRATION[1]) / 4 + 100)
    assert shown.step() == 3


def test_the_scrubber_goes_anywhere_and_says_where(show):
    shown = show(rl.show(traced()))
    slider = shown.host.get_by_role("slider")
    box = slider.bounding_box()
    shown.page.mouse.click(box["x"] + box["width"] / 2 + 2, box["y"] + 24)
    assert slider.get_attribute("aria-valuetext") == "reduce-scatter finished"
    shown.page.mouse.move(box["x"] + box["width"] / 2, box["y"] + 24)
    shown.page.mouse.down()
    shown.page.mouse.move(box["x"] + box["width"] - 2, box["y"] + 24)
    shown.page.mouse.up()
    assert (shown.step(), slider.get_attribute("aria-valuenow")) == (8, "8")
    assert (slider.get_attribute("aria-valuemin"), slider.get_attribute("aria-valuemax")) == ("0", "8")


def test_all_keys_do_what_the_help_says(show):
    shown = show(rl.show(traced()))
    shown.press("End")
    assert shown.step() == 8
    shown.press("Home")
    assert shown.step() == 0
    shown.press("p")
    assert shown.say() == NARRATION[3]
    shown.press("p", "p")
    assert shown.step() == 0
    shown.press("ArrowDown")
    assert shown.host.get_attribute("data-focus") == "2"
    shown.press("ArrowUp", "ArrowUp", "ArrowUp")
    assert shown.host.get_attribute("data-focus") == "0"
    shown.press("ArrowRight")
    assert "Rank 0 receives c3: 1 + 1000 = 1001, the inputs of ranks 0 and 3." in shown.say()
    shown.press("t")
    assert shown.say() == "Use rl.show(run, times=True) to include timings."
    shown.press("?")
    assert shown[".keys"].is_visible()
    shown.press("Escape")
    assert not shown[".keys"].is_visible()
    shown.press("Escape")
    assert shown.page.evaluate("document.activeElement === document.body")


def test_no_key_reaches_the_notebook_but_tab_leaves(show):
    shown = show(rl.show(traced()))
    shown.page.evaluate("""() => {
        window.heard = [];
        for (const kind of ["keydown", "keypress", "keyup"])
            document.addEventListener(kind, (event) => heard.push(event.key));
    }""")
    assert shown.host.get_attribute("data-lm-suppress-shortcuts") is not None
    shown.press("d", "d", "x", "a", "m", "ArrowDown", " ", "Enter", "Escape")
    assert shown.page.evaluate("heard") == []
    shown.press("Shift+Enter", "Control+s")
    assert "Enter" in shown.page.evaluate("heard")
    assert "s" in shown.page.evaluate("heard")
    shown.host.focus()
    for _ in range(10):
        shown.page.keyboard.press("Tab")
        if shown.page.evaluate("document.activeElement.id") == "after":
            break
    assert shown.page.evaluate("document.activeElement.id") == "after"


# -- looking closer -------------------------------------------------------------------------------------------------


def test_pointing_at_a_chunk_names_who_is_in(show):
    shown = show(rl.show(traced()))
    shown.press("ArrowRight", "ArrowRight", "ArrowRight")
    shown.press("ArrowLeft")
    shown['[data-hit="cell 0 2"]'].first.hover()
    assert shown[".tip"].inner_text() == "c2 on rank 0: ranks 0, 2, 3; 1 missing"
    shown['[data-hit="rank 3"] .title'].hover()
    assert shown[".tip"].inner_text().split() == (
        "Rank 3 so far: sent 2 messages, 32 bytes; received 2 messages, 32 bytes.".split()
    )
    shown[".pill"].first.hover()
    assert re.match(r"Round 1: c\d from rank \d to rank \d, 16 bytes\.", shown[".tip"].inner_text())


@pytest.mark.parametrize("ranks", [4, 8])
def test_what_is_said_about_a_chunk_hides_none_of_its_rank(show, ranks):
    shown = show(rl.show(traced(ranks=ranks)))
    for chunk in range(ranks):
        shown[f'[data-hit="cell 2 {chunk}"]'].first.hover()
        tip = shown[".tip"].bounding_box()
        card = shown['.card[data-hit="rank 2"]'].bounding_box()
        assert tip["y"] + tip["height"] <= card["y"] or tip["y"] >= card["y"] + card["height"]
    shown.page.mouse.move(2, 2)
    assert not shown[".tip"].is_visible()


def test_a_click_tells_the_history_and_draws_the_path(show):
    shown = show(rl.show(traced()))
    shown.press("ArrowRight", "ArrowRight", "ArrowRight", "ArrowLeft")
    shown['[data-hit="cell 0 2"]'].first.click()
    first, second = shown.say().split("\n")
    assert first == "c2 on rank 0: ranks 0, 2, 3; 1 missing"
    assert second == "(100 + 1000) + 1 = 1101, via rank 2 → 3 → 0. Next: sent to rank 1 in round 2."
    assert shown[".way"].count() == 2
    shown.press("ArrowRight")
    assert (shown.say(), shown[".way"].count()) == (NARRATION[2], 0)


def test_history_by_keyboard(show):
    shown = show(rl.show(traced()))
    shown.press("ArrowRight", "ArrowRight", "Enter")
    assert shown.say().startswith("c3 on rank 1: ranks 0, 1, 3; 2 missing\n(1000 + 1) + 10 = 1011, via rank 3 → 0 → 1.")
    shown.press("ArrowLeft", "ArrowUp")
    assert "c2 on rank 0" in shown.aloud()
    shown.press("Escape")
    assert shown.say() == NARRATION[1]


def test_the_line_of_source_has_no_shift_by_nothing(show):
    shown = show(rl.show(traced(), source=True))
    shown.press("ArrowRight", "ArrowRight")
    assert [line.split("  ", 1)[1].strip() for line in shown[".code > span"].all_inner_texts()] == [
        "send(chunks[(1 - 1) % 4], (1 + 1) % 4)   send(chunks[(rank - k) % p], (rank + 1) % p)",
        "chunks[(1 - 1 - 1) % 4] += recv((1 - 1) % 4)   chunks[(rank - k - 1) % p] += recv((rank - 1) % p)",
    ]


def test_the_line_of_source_stands_there_with_numbers_in(show):
    def my_ring(chunks, me, send, recv):
        size = len(chunks)
        for step in range(size - 1):
            send(chunks[(me - step) % size], (me + 1) % size)
            chunks[(me - step - 1) % size] += recv((me - 1) % size)
        for step in range(1, size):
            send(chunks[(me - step + 2) % size], (me + 1) % size)
            chunks[(me - step + 1) % size] = recv((me - 1) % size)
        return chunks

    shown = show(rl.show(traced(my_ring)))
    shown.press("ArrowRight", "ArrowRight")
    assert shown[".code strong"].all_inner_texts() == [
        "send(chunks[(1 - 1) % 4], (1 + 1) % 4)",
        "chunks[(1 - 1 - 1) % 4] += recv((1 - 1) % 4)",
    ]
    shown.press("End", "ArrowLeft")
    assert shown[".code strong"].all_inner_texts()[0] == "send(chunks[(1 - 3 + 2) % 4], (1 + 1) % 4)"


def test_numbers_that_do_not_lead_to_the_recorded_chunk_are_left_out(show):
    def odd(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(p - 1):
            k = 7 - k
            send(chunks[(rank - k) % p], (rank + 1) % p)
            chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
        return chunks

    shown = show(rl.show(traced(odd)))
    shown.press("ArrowRight")
    assert shown[".code strong"].first.inner_text() == "send(chunks[(1 - k) % 4], (1 + 1) % 4)"


def test_the_segments_of_a_chunk_are_the_digits_of_its_value(show):
    shown = show(rl.show(traced()))
    shown.press("p")
    cell = shown.cell(0, 2)
    slots = sorted(cell.locator(".slot").all(), key=centre)
    assert [slot.get_attribute("fill") for slot in slots] == ["var(--r3)", "var(--r2)", "var(--r0)"]
    digits = sorted(cell.locator(".digit, .zero").all(), key=centre)
    assert "".join(digit.text_content() for digit in digits) == "1101"
    assert [centre(digits[i])[0] for i in (0, 1, 3)] == pytest.approx([centre(slot)[0] for slot in slots], abs=1)
    assert (shown[".cell"].count(), shown[".cell .tick"].count()) == (16, 4), "half way, it must not look finished"


@pytest.mark.filterwarnings("ignore")  # of the infinite input
def test_other_inputs_have_their_values_beside_the_segments(show):
    inputs = [np.full(3, x) for x in (0.25, np.inf, -3e30)]
    shown = show(rl.show(rl.run("ring", inputs, wire="virtual")))
    assert [shown.cell(rank, 0).locator(".number").text_content() for rank in range(3)] == ["0.25", "∞", "-3e30"]


def test_direction_phase_cost_and_completion_are_visible(show):
    shown = show(rl.show(traced()), reduced_motion="reduce")
    assert shown[".link .head"].count() == 4
    phases, sent = [], []
    for _ in NARRATION:
        shown.press("ArrowRight")
        phases.append(shown[".phase"].text_content())
        sent.append(float(re.search(r"each rank sent (\S+) × its buffer", shown[".where"].inner_text())[1]))
    assert phases == ["reduce-scatter"] * 4 + ["all-gather"] * 3 + ["all-reduce"]
    assert sent == [rounds / 4 for rounds in (1, 2, 3, 3, 4, 5, 6, 6)]
    assert (shown[".cell .tick"].count(), shown["progress"].count()) == (16, 0)
    shown.more()
    assert [meter.split("\n")[-1] for meter in shown[".meters label"].all_inner_texts()] == ["16 of 16", "96 of 96"]
    shown.button("matrix").click()
    assert (shown[".cell"].count(), shown["path.shade.full"].count()) == (0, 1)
    assert "all 4" in shown[".legend"].inner_text()


def test_a_selected_toggle_keeps_its_fill_under_the_pointer(show):
    shown = show(rl.show(traced()))
    shown.button("More").click()
    toggle, fill = shown.button("buffers"), "node => getComputedStyle(node).backgroundColor"
    before = toggle.evaluate(fill)
    toggle.hover()
    assert toggle.evaluate(fill) == before


def test_a_double_count_is_marked_without_relying_on_colour(show):
    def twice(chunks, rank, send, recv):
        return rl.ring_allreduce(rl.ring_allreduce(chunks, rank, send, recv), rank, send, recv)

    shown = show(rl.show(traced(twice)))
    shown.press("End")
    cell = shown['.cells > [data-hit="cell 2 1"]'].first
    assert (cell.locator(".times").text_content(), cell.locator(".digit").all_text_contents()) == ("×4", ["4"] * 4)
    assert cell.locator(".tick").count() == 0
    assert shown.say().endswith("Every input was counted 4 times.")
    cell.hover()
    assert "ranks 0, 1, 2 and 3 are counted 4 times" in shown[".tip"].inner_text()


def test_the_mixed_numbering_bug_ends_equal_and_incomplete(show):
    shown = show(rl.show(traced(rl.bugs.mixed_numbering)))
    shown.press("End")
    assert shown.say().endswith("0 of 16 chunks are complete.")
    assert (shown[".tick"].count(), shown[".phase"].text_content()) == (0, "")
    assert {shown.terms(rank, 2) for rank in range(4)} == {"2"}


def test_a_failing_run_plays_up_to_the_failure_and_marks_it(show):
    shown = show(rl.show(killed(traced(), rank=2, round=1)))
    shown.press("End")
    assert shown.say() == "Rank 3 waits for c1 from rank 2, which died in round 1."
    assert shown[".card.dead .note"].text_content() == "died"
    assert shown[".missing"].count() == 3


def test_a_wrong_ring_is_shown_up_to_the_step_that_goes_wrong(show):
    def replaces(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(2 * p - 2):
            send(chunks[(rank - k) % p], (rank + 1) % p)
            chunks[(rank - k - 1) % p] = recv((rank - 1) % p)
        return chunks

    verdict = rl.check(replaces)
    shown = show(rl.show(verdict))
    assert shown.say().split("\n")[1].endswith("every copy of c3 holds only rank 3's input.")
    assert shown[".cells > .wrong"].count() == 1
    assert shown[".card.off .note"].text_content() == "goes wrong"


def test_as_it_happened_shows_who_is_behind_and_what_queues(show):
    trace = rl.run(rl.ring_allreduce, ranks=4).trace
    shown = show(rl.show(trace, times=True))
    shown.press("t")
    assert shown.say().startswith("As it happened, after 0 µs")
    for _ in range(7):
        shown.press("ArrowRight")
    assert re.search(r"\d+ messages? under way\. (Rank \d is \d rounds? behind rank \d|All ranks)", shown.say())
    assert "measured" in shown[".track"].text_content()
    shown.press("End")
    assert shown.say().startswith("As it happened: over after")
    assert shown.terms(3, 0) == "0123"
    shown.press("t", "Home")
    assert shown.step() == 0


def test_early_parcels_queue_before_their_receiver_and_hide_nothing(show):
    trace = rl.run(rl.ring_allreduce, wire="virtual", network=rl.Network(1, 0)).trace
    data = trace.to_dict()
    for program in data["programs"]:
        for event, _ in program:
            if event[0] == 2 and event[1] == "recv":
                event[8], event[9] = 99.0, 100.0  # rank 2 asks for everything late
    shown = show(rl.show(Trace.from_dict(data), times=True))
    shown.press("t", *["ArrowRight"] * 6)  # all that the others receive, a second a round
    assert shown[".parcels > *"].count() == 6
    assert sorted(shown[".parcels text"].all_text_contents()) == ["c0", "c0", "c1", "c1", "c2", "c3"]
    assert shown.say().endswith("Rank 2 is 6 rounds behind rank 0.")


def test_the_star_has_its_links_and_its_root_begins_with_its_own_part(show):
    shown = show(rl.show(traced(rl.star_allreduce)), reduced_motion="reduce")

    assert (shown[".link"].count(), shown[".cell"].count()) == (3, 4), "a block stands for a whole buffer"
    seen = [shown.terms(0, 0)]
    for _ in range(4):
        shown.press("ArrowRight")
        seen.append(shown.terms(0, 0))
    assert seen == ["0", "01", "012", "0123", "0123"]


def test_in_a_low_window_the_picture_shrinks_until_the_player_fits(show):
    shown = show(rl.show(traced()), size=(960, 460))
    assert shown.host.bounding_box()["height"] <= 460
    shown.page.set_viewport_size({"width": 960, "height": 800})
    shown.page.wait_for_function("document.querySelector('.ringlab-player').offsetHeight > 480")


def test_in_a_narrow_and_low_window_the_source_waits_behind_more(show):
    shown = show(rl.show(traced(), source=True), size=(460, 430))
    assert not shown[".code"].is_visible()
    shown.more()
    assert shown[".code"].is_visible()


def test_a_full_screen_is_filled(show):
    shown = show(rl.show(traced()), size=(1280, 720))
    shown.button("More").click()
    shown.button("Full screen").click()
    shown.page.wait_for_function("document.fullscreenElement?.matches('.ringlab-player')")
    shown.page.wait_for_function(
        "document.querySelector('.ringlab-player').shadowRoot.querySelector('.frame').style.zoom > 1.2"
    )
    box = shown[".frame"].bounding_box()
    assert box["height"] <= 721
    assert box["width"] > 1000


def test_two_runs_go_round_by_round(show):
    shown = show(rl.show(traced(), beside=traced(rl.pass_around_allreduce)))
    assert shown["figcaption b"].all_inner_texts() == ["ring_allreduce", "pass_around_allreduce"]
    shown.press("ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight")
    first, second = shown.say().split("\n")
    assert first.startswith("ring_allreduce: Round 3, all-gather.")
    assert second == "pass_around_allreduce: Complete after 3 rounds and 12 messages."


@pytest.mark.parametrize(("size", "winner"), [(8, 0), (80_000, 1)])
def test_two_timed_runs_race_on_one_clock(show, size, winner):
    network = rl.Network(1e-6, 1 / 12.5e9)
    runs = [rl.run(name, ranks=8, size=size, wire="virtual", network=network) for name in ("tree", "ring")]
    first, second = runs[winner], runs[1 - winner]
    shown = show(rl.show(runs[0], beside=runs[1], times=True), clock=True)
    assert "simulated" in shown[".track"].text_content()
    tree, ring = (shown[".stage"].nth(i).locator(".block").first.bounding_box() for i in (0, 1))
    assert tree["width"] * tree["height"] == pytest.approx(8 * ring["width"] * ring["height"], rel=0.01)
    bars = [bar.evaluate("bar => bar.getBBox().width") for bar in shown[".time:not(.past)"].all()]
    assert bars[0] / bars[1] == pytest.approx(runs[0].seconds / runs[1].seconds, rel=0.02)
    shown.press(" ")
    shown.page.clock.run_for(round(24_000 * first.seconds / second.seconds) + 500)
    assert shown.say().endswith(f"{second.trace.algorithm} is still running.")
    shown.press("End")
    assert shown.say().startswith(f"{first.trace.algorithm} finishes after {first.seconds * 1e6:.3g} µs, ")
    assert f"{second.seconds / first.seconds:.2g} times as fast" in shown.say()
    assert ("(latency)", "(bandwidth)")[winner] in shown.say()


def test_two_players_on_a_page_keep_apart(show):
    one = show(rl.show(traced()), rl.show(traced(rl.star_allreduce)))
    two = Shown(one.page, 1)
    two.press("ArrowRight")
    assert (one.step(), two.step()) == (0, 1)
    assert two.say().startswith("Round 0, reduce. Rank 1 sends a buffer to rank 0.")
