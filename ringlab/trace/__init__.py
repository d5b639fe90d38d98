"""What happened in a run: pure functions of what was recorded.

    events.py, trace.py     one message; a run as a plain list of them
    _tables.py              a run as text
    _assessment.py          what is known about its result
    saved.py, perfetto.py   as a file: ours, and the format of ui.perfetto.dev
    order.py, source.py     in which order a chunk was added up, and which line of source did it
    spans.py, critical_path.py   when each rank sent, waited and added, and what everything waited for

Nothing here runs an algorithm (`runs`) or draws (`views`).
"""
