"""What an all-reduce costs: computed, measured, forecast, compared.

    closed_forms.py, collectives.py, cost.py      formulas, and `rl.cost` that asks them
    hosts.py                                      the same where links inside a host are faster than between hosts
    measuring.py, measured.py, fit.py, nccl.py    alpha, beta and gamma, of this machine or of a cluster's log
    logs/                                         the parsers behind nccl.py
    cluster.py, channels.py                       NCCL's parallel rings, trees and protocols
    calibration.py, cluster_fit.py                that model fitted to logs
    comparison.py, curves.py, panel_model.py      what follows from them
    circle.py                                     what follows where ranks share cables
    bench/                                        our speed beside MPI and Gloo

Simulated time itself is made in `wires/virtual`.
"""
