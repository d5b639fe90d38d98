"""The checker's hints for every family of mistakes.

A learner sees them one at a time: the headline says what came out wrong, the first hint where to look, the second what
is wrong there, and the third how to fix it. Only the third may give away an index.
"""

from ...utils.wording import times

REQUESTS = ("pending_receive", "never_waited", "arrival_order")  # these show neither in a trace nor in a table
# family -> (what is wrong, how to fix it); {placeholders} are filled in from `Finding.fill`
FAMILIES = {
    # -- not written yet
    "not_written_allreduce": (
        "A ring has two phases of P-1 rounds each: a reduce-scatter, then an all-gather. Neither is written yet.",
        (
            "Start with one round: send one chunk to (rank + 1) % p and add (+=) what you receive from (rank - 1) % "
            "p, where p = len(chunks). Then put it in a loop."
        ),
    ),
    "not_written_within": (
        "An all-reduce sums each chunk on some rank, then distributes the sums to all ranks. Neither is written yet.",
        (
            "Start with one round: choose a partner for each rank, send it some chunks, and add (+=) what it sends "
            "back. The fewer rounds you are allowed, the more data each must carry."
        ),
    ),
    "not_written_reduce_scatter": (
        "A ring reduce-scatter takes P-1 rounds and leaves one complete chunk on each rank.",
        (
            "Start with one round: send one chunk to (rank + 1) % p and add (+=) what you receive from (rank - 1) % "
            "p, where p = len(chunks). Then put it in a loop."
        ),
    ),
    "not_written_all_gather": (
        "A ring all-gather takes P-1 rounds. Each rank starts with one complete chunk.",
        (
            "Start with one round: send the complete chunk to (rank + 1) % p and store (=) what you receive from "
            "(rank - 1) % p, where p = len(chunks). Then put it in a loop."
        ),
    ),
    "blank": (
        "One of the blanks has not been filled in.",
        "Work out what belongs there for one rank of a small case, and then write it for every rank.",
    ),
    "copying_missing": (
        "The reduce-scatter is correct: each rank has one complete chunk. No all-gather runs after it.",
        "Pass the complete chunks around the ring for P-1 more rounds, and store (=) each one you receive.",
    ),
    "adding_missing": (
        "The chunks are passed around but never summed: the reduce-scatter is missing.",
        "Add (+=) what you receive for P-1 rounds, then store (=) what you receive for P-1 rounds.",
    ),
    # -- the ring
    "added_in_copying": (
        "Chunks received in the all-gather are already complete. Adding one to a partial sum counts some ranks twice.",
        "In the all-gather, overwrite the chunk: chunks[...] = recv(...) instead of +=.",
    ),
    "overwrote_in_adding": (
        "Chunks received in the reduce-scatter are partial sums. Storing one with = discards this rank's contribution.",
        "In the reduce-scatter, accumulate: chunks[...] += recv(...) instead of =.",
    ),
    "adds_too_long": (
        (
            "The reduce-scatter runs too long. After P-1 rounds each rank has a complete chunk, so further additions "
            "count some ranks twice."
        ),
        "The reduce-scatter takes P-1 rounds: range(p - 1).",
    ),
    "adds_too_short": (
        "The reduce-scatter stops too early, before any chunk is complete.",
        "The reduce-scatter takes P-1 rounds: range(p - 1).",
    ),
    "copies_too_short": (
        "The all-gather stops too early, before every chunk has reached every rank.",
        "Each rank has one complete chunk and needs the other P-1: loop over range(p - 1).",
    ),
    "copies_incomplete": (
        "The all-gather starts from a chunk that is not complete on that rank, so a partial sum is distributed.",
        (
            "Start the all-gather with the chunk that the last addition completed. If both phases count k from 0, "
            "send chunk (rank - k + 1) % p."
        ),
    ),
    "stale_send": (
        "A rank sends a different chunk from the one it has just added to.",
        (
            "Forward in round k + 1 the chunk you received in round k. With k counted from 0, send chunk (rank - k) %"
            " p and add into chunk (rank - k - 1) % p."
        ),
    ),
    "stale_copy": (
        "A rank sends a different chunk from the one it has just received.",
        (
            "The all-gather also forwards the chunk just received. With k counted from 0, send chunk (rank - k + 1) %"
            " p and store into chunk (rank - k) % p."
        ),
    ),
    "sent_as_it_came": (
        "Each message carries only one rank's contribution: the partial sum is never forwarded.",
        "Add first, then send the updated chunks[...] rather than the array that recv returned.",
    ),
    "misplaced": (
        "The received data is added to the wrong chunk: sender and receiver disagree on the index.",
        (
            "Substitute rank - 1 into the sender's index. If each rank sends chunk rank - k, you receive chunk (rank "
            "- k - 1) % p."
        ),
    ),
    "misplaced_copy": (
        "The received data is stored in the wrong chunk: sender and receiver disagree on the index.",
        (
            "Substitute rank - 1 into the sender's index. If each rank sends chunk rank - k + 1, you receive chunk "
            "(rank - k) % p."
        ),
    ),
    "against": (
        "The messages travel one way around the ring, but the chunk indices assume the other.",
        "Send to (rank + 1) % p and receive from (rank - 1) % p.",
    ),
    "wrong_neighbour": (
        "The ranks do not send to their immediate neighbours, so some inputs never reach some ranks.",
        "In a ring, every rank sends to (rank + 1) % p and receives from (rank - 1) % p.",
    ),
    # -- any algorithm
    "result": (
        "The run does not show which line is at fault.",
        "Find the first value in the table that you did not expect, and follow its names back to where they are set.",
    ),
    "twice": (
        "The two partial sums added there both contain the same rank's input.",
        (
            "Add each input once. When a complete sum arrives, store it (=) rather than adding it (+=). Also check "
            "what is sent, and how often. A receive's buffer must not be the chunk that you add it to."
        ),
    ),
    "dropped": (
        "An assignment there overwrote a partial sum with one that lacks an input.",
        "Accumulate (+=) partial sums. Overwrite (=) a chunk only if the message already includes everything in it.",
    ),
    "foreign": (
        "Data from one chunk was written into a different chunk.",
        "Use the same chunk index on the sender and the receiver. Check the index that is read, too.",
    ),
    "strange": (
        "A constant that is not part of any input was added to every element.",
        "Add only the received data. If a receive fills a buffer that you pass, ignore what it returns.",
    ),
    "reordered": (
        "Every chunk is complete, but they are returned in the wrong order.",
        "Return the chunks in their original order: return chunks",
    ),
    "shifted": (
        "Every chunk is complete, but each is stored at the wrong index.",
        "Store each received chunk at the index it had on the sender.",
    ),
    "never": (
        "No message containing this input is ever added to or stored in that chunk.",
        "Follow this input from rank to rank: at each hop it must be sent, and then added or stored.",
    ),
    "ignored": (
        "The message received there never ends up in `chunks`.",
        "Write every message into `chunks`: add (+=) a partial sum, and store (=) a complete one.",
    ),
    "too_early": (
        "The message was sent before that input had reached its sender.",
        "Receive a contribution before forwarding it, and run enough rounds for the last one to arrive.",
    ),
    "no_way": (
        "No chain of messages leads from the first rank to the second.",
        "Every input needs a path to every other rank.",
    ),
    "forgot_own": (
        "Each of these sums lacks the input of the rank that computed it.",
        "Start from the rank's own data and add to it: use chunks[i] += ... rather than an assignment.",
    ),
    "counted": (
        "A complete sum was reduced again, as if it were one rank's input.",
        "All-reduce only once. A second all-reduce multiplies the sum by the number of ranks.",
    ),
    "sum_not_mean": (
        "Every rank holds the sum, but the mean is required.",
        "Divide by the number of ranks once, at the end: chunks[i] /= p on every rank.",
    ),
    "mean_not_sum": (
        "Every rank holds the mean, but the sum is required.",
        "Remove the division.",
    ),
    "divided": (
        "All inputs have the same weight, but the result is scaled by the wrong factor.",
        "For a mean, divide once by the number of ranks. For a sum, do not divide.",
    ),
    "weighed": (
        "The result does not give every input the weight that it should have.",
        "Each input has to be added once. Any division applies once, to every element.",
    ),
    "subtracted": (
        "An input is subtracted where it should be added.",
        "Use += to accumulate.",
    ),
    "floor": (
        "A chunk is divided with //, which rounds down, or is overwritten with zeros.",
        "Divide with /, and only once, at the end.",
    ),
    "zeros": (
        "A chunk ends as zeros, with no input left in it.",
        "Find the first line at which the table shows a zero.",
    ),
    "not_one_each": (
        "After a reduce-scatter, each rank must own a different complete chunk.",
        "Accumulating around the ring for P-1 rounds leaves the complete chunk r + 1 on rank r.",
    ),
    "mixed": (
        "An all-gather only distributes complete chunks. Nothing should be added to them.",
        "Overwrite the chunk: chunks[...] = recv(...).",
    ),
    "wrong_start": (
        "The first chunk that each rank sends is not the complete one it started with.",
        (
            "Rank r starts with the complete chunk r + 1 - shift (shift is 0 unless the check sets it). Send that one"
            " first, then forward the chunk you have just received."
        ),
    ),
    # -- code that did not finish
    "signature": (
        "An all-reduce is called with four arguments: the chunks, the rank, and the functions send and recv.",
        "def {name}(chunks, rank, send, recv):",
    ),
    "adapter": (
        "The checker calls f(chunks, rank, send, recv), and this function expects a communication library.",
        "Leave the function as it is, and wrap it in rl.interop.from_torch or rl.interop.from_mpi4py.",
    ),
    "not_checked": (
        "The code could not run here, so it may well be correct.",
        "{mend}",
    ),
    "pending_receive": (
        "Until its wait, a receive's buffer may hold the old values, the message, or a part of each.",
        "Wait for the receive before you use its buffer. To send meanwhile, send from a separate buffer.",
    ),
    "arrival_order": (
        "A receive without a source takes whichever message comes first, and any rank may be the fastest.",
        "Name the source of each receive, or find out who sent the message before you use it.",
    ),
    "never_waited": (
        "A non-blocking call is complete only after its wait. Until then, the caller may not reuse its buffer.",
        "Keep each request, and wait for it before you return. Wait for a send only after posting the receive.",
    ),
    "blocking_send": (
        "A send does not complete until its receive is posted: always in Gloo, and for large messages in MPI.",
        "Start a non-blocking send, then receive, and only then wait for the send. In MPI, Sendrecv does all three.",
    ),
    "unfinished_send": (
        "A non-blocking call may use its buffer until its wait. Gloo also abandons a send whose handle is destroyed.",
        (
            "Keep each handle, and wait for it after posting the receive, before you change its buffer or return."
            " Give each receive a separate buffer."
        ),
    ),
    "real_library": (
        "It passes on ringlab's stand-in, but fails on the real library.",
        "Wait once for every non-blocking call before you use its buffer, and let no send depend on buffering.",
    ),
    "barrier": (
        "A barrier returns only when every rank has called it.",
        "Remove the barrier: each receive already waits for its sender.",
    ),
    "tag": (
        "A receive accepts only a message with the same tag.",
        "Use a tag that is the same on both ranks, such as the number of the round.",
    ),
    "raised": (
        "That line cannot complete: {error}.",
        "{mend}",
    ),
    "waits_for_itself": (
        "The rank has not sent anything to itself, so this message never arrives.",
        "Receive from another rank, or send to this one first.",
    ),
    "nobody_sends": (
        "This is a circular wait: each of these ranks blocks in recv before it has sent anything.",
        "Send before you receive. Here send is buffered, so it does not wait for the receiver.",
    ),
    "waits_for_another": (
        "A rank is waiting for one sender while a message from a different sender goes unread.",
        "Receive from the rank that sends to you: if every rank sends to rank + 1, receive from (rank - 1) % p.",
    ),
    "sent_elsewhere": (
        "The expected sender sent its message to a different rank, which never receives it.",
        "Send to the rank that receives from you: if every rank receives from rank - 1, send to (rank + 1) % p.",
    ),
    "one_receive_too_many": (
        "This is a circular wait: each of these ranks waits for a message that has not been sent.",
        "Check the order: in each round, some rank must send before it receives. Then match every recv with a send.",
    ),
    "peer_finished": (
        "One rank has returned while another is still waiting for a message from it.",
        (
            "Every rank must run the same number of rounds. Look for an early return or a range(...) that depends on "
            "the rank."
        ),
    ),
    "unread": (
        "A message was sent but never received. The next collective would receive it by mistake.",
        "Match every send with a recv: both sides need the same number of rounds.",
    ),
    "left_early": (
        "One rank returns before it has received all the messages sent to it.",
        (
            "Every rank must run the same number of rounds. Look for an early return or a range(...) that depends on "
            "the rank."
        ),
    ),
    "returned": (
        "The return value is used as the result, and the function returns {returned}.",
        "Return all the chunks, in order.",
    ),
    "no_result": (
        "The result is read from the array that the function is given to fill, or from one that it returns.",
        "Join all the chunks into one array, even after a reduce-scatter, and return that.",
    ),
    "generator": (
        "A function that contains yield, or is declared async, does not run when it is called.",
        "Write a plain function that calls send and recv.",
    ),
    "exited": (
        "Exiting terminates the rank's process and leaves the other ranks waiting for it.",
        "Return from the function instead.",
    ),
    "killed": (
        "The rank's process was terminated by a signal.",
        "Signal 9 usually means out of memory: look for arrays that keep growing. Signal 11 is a segmentation fault.",
    ),
    "stalled": (
        "The check timed out before the function returned.",
        "Look for an infinite loop, a sleep, or a blocking call other than recv.",
    ),
    "endless": (
        "This rank calls send and recv more often than any all-reduce needs to.",
        "Check the loop's termination condition.",
    ),
    # -- only seen with numbers
    "bits": (
        (
            "The ranks add the inputs in different orders, and floating-point addition is not associative. "
            "Replicas that differ in even one bit can drift apart."
        ),
        "Complete each chunk on one rank, and have the other ranks copy that result.",
    ),
    "only_here": (
        "It works on equal chunks of zeros and ones, so the mistake depends on the values or the lengths. {why}",
        "Make sure that no step depends on the length of a chunk or on the values in it.",
    ),
    "lost_extreme": (
        "The result is one of the inputs, but another rank's should have replaced it.",
        "Combine with the operation that was asked for, and check that every rank's value reaches every chunk.",
    ),
    "other_operation": (
        "The result is none of the ranks' inputs, which a maximum or a minimum always is.",
        "Combine with the operation that was asked for. Start from the rank's own values: zeros can win a comparison.",
    ),
    "rounded": (
        "The values lost precision along the way.",
        "Every array that a value passes through needs the dtype of the chunks.",
    ),
    # -- correct, but too expensive
    "over": (
        "The result is correct, but it takes more communication than is allowed.",
        "{mend}",
    ),
}


def since(round):
    """', since round 3', or nothing when it was so from the start."""
    return "" if round is None else f", since round {round}"


def symptom(fault):
    """What is wrong, in one sentence: whose gradient, in which chunk, on which rank, since when."""
    place = f"c{fault.slot} on rank {fault.rank}"
    if fault.kind == "twice":
        count = times(fault.times)
        return f"rank {fault.whose}'s input is in c{fault.slot} {count} on rank {fault.rank}{since(fault.round)}"
    if fault.kind == "dropped":
        when = "before the first message" if fault.round is None else f"in round {fault.round}"
        return f"rank {fault.whose}'s input is lost from {place} {when}"
    if fault.kind == "foreign":
        return f"{place} holds data from c{fault.whose}{since(fault.round)}"
    if fault.kind == "strange":
        return f"a value that is not part of any input was added to {place}{since(fault.round)}"
    if fault.kind == "never":
        return f"rank {fault.whose}'s input never reaches {place}"
    if fault.kind == "mixed":
        return f"rank {fault.whose}'s data was added to the complete {place}{since(fault.round)}"
    if fault.after == ():
        return f"{place} is all zeros{since(fault.round)}"
    return f"{place} no longer holds a sum of inputs{since(fault.round)}"
