"""Sites: a ring inside each of them, a star across, and it goes on when a site does not answer.

This file imports nothing. Ranks 0 to g - 1 are site 0, the next g site 1, and so on; the first rank of a site speaks
for it, and rank 0 is the hub as well. With 6 ranks in 3 sites (g = 2)

    collect    a ring in each site: 01, 23, 45     2 > 0, 4 > 0      the hub adds
    hand_out   0 > 2, 0 > 4                        0 > 1, 2 > 3, 4 > 5

so 2 messages leave a site or enter it, where a flat star has 2 for every rank that is not in the hub's site. That is
edge aggregation: each site adds up at home, and the wide area carries its sum only.

Sites only ever call the hub, which answers: it works where nobody else can be called, behind a NAT or a firewall. A hub
that speaks first needs an open line: `call_hub`.

`present` are the sites that take part, by default all; the hub's own always does. When the hub waits for a site in vain
it gets None and leaves the site out: give each rank its number of samples beside its numbers, and the sum is still the
sum over those who are in it.
"""


def call_hub(chunks, rank, send, recv, group=1):
    """Send an empty message from every site to the hub, so that it can reply through a NAT. No chunk changes."""
    if rank == 0:
        for speaker in range(group, len(chunks), group):
            recv(speaker)
    elif rank % group == 0:
        send(chunks[:0], 0)
    return chunks


def collect(chunks, rank, send, recv, group=1, present=None):
    """Return the sum over all sites that answered on rank 0, and the sum over a rank's own site elsewhere."""
    p = len(chunks)
    site, place = divmod(rank, group)
    if present is not None and site and site not in present:
        return chunks
    sites, first = p // group, rank - place
    after, before = first + (place + 1) % group, first + (place - 1) % group
    for k in range(2 * (group - 1)):  # both halves of a ring: send on what came, first adding and then copying
        mine, theirs = (place - k) % group * sites, (place - k - 1) % group * sites
        send(chunks[mine : mine + sites], after)
        part = recv(before)
        for i in range(sites):
            chunks[theirs + i] = chunks[theirs + i] + part[i] if k < group - 1 else part[i]
    if rank and not place:
        send(chunks[:], 0)
    for other in range(1, sites) if rank == 0 else ():
        if present is None or other in present:
            parcel = recv(other * group)
            if parcel is not None:  # None: nothing came before the deadline
                for i in range(p):
                    chunks[i] = chunks[i] + parcel[i]
    return chunks


def hand_out(chunks, rank, send, recv, group=1, present=None):
    """Return rank 0's chunks on every rank of the participating sites."""
    p = len(chunks)
    site, place = divmod(rank, group)
    if present is not None and site and site not in present:
        return chunks
    for other in range(1, p // group) if rank == 0 else ():
        if present is None or other in present:
            send(chunks[:], other * group)
    if rank:
        parcel = recv(rank - 1 if place else 0)
        if parcel is not None:  # None: the hub has given up on this site
            for i in range(p):
                chunks[i] = parcel[i]
    if place < group - 1:
        send(chunks[:], rank + 1)
    return chunks


def sites_allreduce(chunks, rank, send, recv, group=None):
    """Return the sum over all ranks, on every rank, using a ring within each site and a star across sites."""
    p = len(chunks)
    if group is None:
        group = p // max(sites for sites in range(1, p + 1) if p % sites == 0 and sites * sites <= p)
    if p % group:
        raise ValueError(f"sites of {group} ranks do not make {p} ranks")
    collect(chunks, rank, send, recv, group)
    return hand_out(chunks, rank, send, recv, group)


# Lending is safe as in a ring and in a star, but what a site hands on it may add into before the last one has read it.
call_hub.lends = collect.lends = hand_out.lends = sites_allreduce.lends = False
collect.postcondition, hand_out.postcondition = "reduce", "broadcast"
