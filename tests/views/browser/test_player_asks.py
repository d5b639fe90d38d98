"""The player asks: a rank's sends are questions, and the future is locked."""

import pytest
from playing import NARRATION, opening, traced  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.browser


def test_asking_leads_rank_1_through_all_six_sends(show):
    shown = show(rl.show(traced(), ask=1), clock=True)
    assert shown.say() == "You are rank 1.\nRound 0: which chunk do you send? Click it in your buffer."
    assert not shown[".play"].is_visible()
    assert shown.button("Forward").is_disabled()
    for chunk in (1, 0, 3, 2, 1, 0):
        shown[f'.choice[data-hit="cell 1 {chunk}"]'].click()
        assert shown.say().startswith(f"Right: c{chunk} goes to rank 2.")
        shown.page.clock.run_for(12_000)
    assert shown.say() == NARRATION[-1] + "\nYou found 6 of 6 on the first try."
    assert shown[".play"].is_visible()


def test_a_miss_says_where_that_chunk_came_from_then_how_then_which(show):
    shown = show(rl.show(traced(), ask=1), clock=True)
    shown.press("1")
    shown.page.clock.run_for(1800)
    assert shown.say().endswith("Round 1: which chunk do you send now?")
    shown.press("3")
    assert shown.say().startswith("Not c3: it still holds only your own contribution. Try again.")
    shown.press("1")
    assert shown.say().startswith(
        "Not c1: you sent it to rank 2 in round 0 already. Hint: forward the chunk you just received."
    )
    shown.press("2")
    assert "It is c0: it came from rank 0 in round 0." in shown.say()
    assert shown[".frameof"].count() == 1
    shown.press("0")
    assert shown.say().startswith("Right: c0")
    shown.page.clock.run_for(1800)
    shown.press("0")
    assert shown.say().startswith("Not c0: you sent it to rank 2 in round 1 already.")


def test_a_miss_before_anything_has_come_in_tells_the_chunks_apart(show):
    shown = show(rl.show(traced(), ask=1))
    told = []
    for _ in range(3):
        shown.press("3")
        told.append(shown.say().split("\n")[0].removeprefix("Not c3: "))
    why = "each chunk starts at the rank with its number, so c3 starts at rank 3."
    assert told == [
        f"{why} Try again.",
        f"{why} Hint: start with the chunk whose index is your rank.",
        f"{why} It is c1: you are rank 1.",
    ]


def test_a_reason_that_also_fits_the_right_chunk_is_not_given(show):
    def shifted(chunks, rank, send, recv):
        send(chunks[(rank + 1) % 4], (rank + 1) % 4)
        chunks[rank] += recv((rank - 1) % 4)
        return chunks

    shown = show(rl.show(traced(shifted), ask=0))
    shown.press("3")
    assert shown.say().startswith("Not c3: in this round it goes from rank 2 to rank 3.")


def test_who_is_asked_sees_no_line_of_source_unless_the_lesson_wants_it(show):
    for source, lines in ((None, 0), (True, 2)):
        shown = show(rl.show(traced(), ask=1, source=source), reduced_motion="reduce", clock=True)
        for chunk in "103210":
            shown.press(chunk)
            shown.page.clock.run_for(12_000)
        shown.press("ArrowLeft")
        assert shown[".code:visible > span"].count() == lines


def test_the_future_is_locked_while_a_question_is_open(show):
    shown = show(rl.show(traced(), ask=1))
    shown.press("End", "p", "ArrowRight")
    assert shown.step() == 0
    assert shown.say().startswith("First choose a chunk.")
    box = shown.host.get_by_role("slider").bounding_box()
    shown.page.mouse.click(box["x"] + box["width"] - 20, box["y"] + 24)
    assert shown.step() == 0
    shown.open_table()
    assert shown["tbody tr"].count() == 0
    assert shown[".arrow, .pill, .follow"].count() == 0  # what goes first is the answer
    shown['[data-hit="cell 2 2"]'].first.click()
    assert "choose in your own buffer" in shown.say()
    shown.press("1")
    shown.page.wait_for_function("document.querySelector('.ringlab-player').dataset.step == 1")
    assert shown["tbody tr"].count() == 1


def test_questions_by_arrows_and_by_tab(show):
    shown = show(rl.show(traced(), ask=1), clock=True)
    shown.press("ArrowDown", "ArrowDown", "Enter")
    assert shown.say().startswith("Right: c1")
    shown.page.clock.run_for(1800)
    shown.host.focus()
    shown.page.keyboard.press("Tab")  # to the first chunk of the column, c0
    assert shown.page.evaluate("document.activeElement.shadowRoot.activeElement.getAttribute('aria-label')") == (
        "c0 on rank 1: ranks 0, 1; 2, 3 missing"
    )
    shown.page.keyboard.press("Enter")
    assert shown.say().startswith("Right: c0")


def test_a_rank_that_seldom_sends_is_asked_only_then(show):
    shown = show(rl.show(traced(rl.star_allreduce), ask=2), reduced_motion="reduce", clock=True)
    assert shown.say().endswith("You are rank 2: you send in round 1.")
    shown.press("ArrowRight")
    assert shown.say().endswith("Round 1: which chunk do you send? Click it in your buffer.")
    shown.press("3")
    shown.page.clock.run_for(30_000)
    assert shown.step() == 8
    assert shown.say().endswith("You found 1 of 1 on the first try.")


def test_a_rank_that_sends_nothing_is_told_so(show):
    shown = show(rl.show(traced(ranks=1), ask=0))
    shown.press("End")
    assert shown.say().endswith("You had nothing to send.")


def test_the_keys_still_work_after_an_answer_by_mouse(show):
    shown = show(rl.show(traced(), ask=1), clock=True)
    shown['.choice[data-hit="cell 1 1"]'].click()
    shown.page.clock.run_for(1800)
    assert shown.page.evaluate("document.activeElement.className") == "ringlab-player"
    shown.page.keyboard.press("0")
    assert shown.say().startswith("Right: c0")


def test_chunks_too_thin_to_click_are_asked_for_in_the_matrix(show):
    shown = show(rl.show(traced(ranks=8), ask=5), size=(375, 800))
    assert min(choice.bounding_box()["height"] for choice in shown[".choice"].all()) >= 24
    shown['.choice[data-hit="cell 5 5"]'].click()
    assert shown.say().startswith("Right: c5")
