"""The checks of `quorate audit`, by subject.

    a Scope (one namespace) -> a check -> findings, each observed or with a simulation that proves it (trial.py)

`check.py` says how to write one. examples/audit/ID has a failing and a passing example of each.
"""
