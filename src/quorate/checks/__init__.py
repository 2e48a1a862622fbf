"""The known mistakes of stateful workloads, by subject.

    a Scope (one namespace) -> a check -> findings, each observed or with a simulation that proves it (trial.py)

`check.py` says how to write one. examples/audit/ID has what it finds, and what it must not.
"""
