"""A verdict of the judge, or the error of a run, played: it stops at the wrong step, and what is wrong is marked."""

import pytest
from bank import wrong
from playing import opening  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.browser


def test_it_opens_on_the_guilty_line_and_the_blamed_ranks_arithmetic(show):
    shown = show(rl.show(rl.check(wrong.adds_in_copying, ranks=4)))
    assert shown.say() == "Round 3. Rank 0 receives c0 from rank 3: 1 + 1111 = 1112, but rank 0 is counted twice."
    assert (shown[".phase"].text_content(), shown.host.get_attribute("data-focus")) == ("1 + 1111 = 1112", "0")
    (marked,) = shown[".code mark"].all_inner_texts()
    assert marked.endswith("chunks[(rank - k - 1) % p] += came")
    assert "wrong" in shown['.cells > [data-hit="cell 0 0"]'].first.get_attribute("class").split()
    assert "wrong" not in shown['.cells > [data-hit="cell 0 1"]'].first.get_attribute("class").split()
    assert shown[".card .note"].first.text_content() == "goes wrong"
    assert shown[".card.dead"].count() == 0  # nobody died


def test_no_line_is_marked_unless_it_is_proven_wrong(show):
    def forgets_to_return(chunks, rank, send, recv):
        rl.ring_allreduce(chunks, rank, send, recv)

    assert show(rl.show(rl.check(forgets_to_return, ranks=4)))[".code mark"].locator("visible=true").count() == 0
    assert not show(rl.show(rl.check(wrong.adds_in_copying, ranks=4), source=False))[".code"].is_visible()


def test_a_deadlock_shows_who_waits_for_whom(show):
    shown = show(rl.show(rl.check(wrong.receives_first, ranks=4)))
    assert "recv(" in shown[".code mark"].first.inner_text()
    assert shown.say().startswith("Deadlock: rank 0 waits for rank 3")
    assert shown[".missing"].count() == 4
    assert {shown[".card .note"].nth(i).text_content() for i in range(4)} == {"waits"}


def test_the_error_of_a_run_shows_how_far_it_came(show):
    with pytest.raises(rl.verdicts.RankKilled) as caught:
        rl.run(rl.ring_allreduce, wraps=[rl.faults.crash(rank=2, round=1)])
    shown = show(rl.show(caught.value))
    shown.press("ArrowRight")
    assert shown.say().endswith("Rank 1 receives c0: 10 + 1 = 11, the inputs of ranks 0 and 1.")
    shown.press("End")
    assert shown.say() == "Rank 3 waits for c1 from rank 2, which died in round 1."
    assert shown[".card.dead .note"].text_content() == "died"
    assert shown[".card.dead .title"].text_content() == "rank 2"


def test_code_that_raises_is_shown_with_what_it_said(show):
    def too_warm(chunks, rank, send, recv):
        send(chunks[rank], (rank + 1) % len(chunks))
        if rank == 2:
            raise ValueError("too <b>warm")
        chunks[rank - 1] += recv((rank - 1) % len(chunks))
        chunks[rank - 2] += recv((rank - 1) % len(chunks))

    with pytest.raises(rl.verdicts.RankException) as caught:
        rl.run(too_warm, wire="virtual")
    shown = show(rl.show(caught.value))
    shown.press("End")
    assert shown.say().startswith("Rank 2 raised ValueError: too <b>warm. Rank 3 waits for ")
    assert shown.terms(1, 0) == "01"
    assert shown[".card.dead .note"].text_content() == "error"


def test_the_wait_graph_of_a_verdict_is_a_picture_that_says_itself(show):
    graph = rl.wait_graph(rl.check(wrong.receives_first, ranks=4))
    page = show(html=graph._repr_html_()).page
    assert "a cycle of 4: 0 > 3 > 2 > 1 > 0" in page.locator("img").get_attribute("alt")


def one_loop_with_long_names(chunks, rank, send, recv):
    number_of_ranks = len(chunks)
    for communication_step in range(2 * number_of_ranks - 2):
        index_of_the_chunk_to_send = (rank - communication_step) % number_of_ranks
        send(chunks[index_of_the_chunk_to_send], (rank + 1) % number_of_ranks)
        chunks[(index_of_the_chunk_to_send - 1) % number_of_ranks] += recv((rank - 1) % number_of_ranks)
    return chunks


def two_loops(chunks, rank, send, recv):
    for k in range(3):
        send(chunks[rank - k], (rank + 1) % 4)
        chunks[rank - k - 1] += recv((rank - 1) % 4)
    for k in range(3):
        send(chunks[rank - k], (rank + 1) % 4)
        chunks[rank - k - 1] = recv((rank - 1) % 4)
    return chunks


@pytest.mark.parametrize(("ring", "across"), [(two_loops, 3), (one_loop_with_long_names, 6)])
def test_the_table_of_a_failed_check_fits_a_small_laptop(show, ring, across):
    page = show(html=f'<div style="width:768px">{rl.check(ring, ranks=4)._report.html()}</div>').page
    assert page.locator("table").bounding_box()["width"] <= 768
    rounds = page.get_by_role("columnheader").all()
    assert [one.inner_text() for one in rounds] == [f"round {k}" for k in range(6)]
    assert len({one.bounding_box()["x"] for one in rounds}) == across
