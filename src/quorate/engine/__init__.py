"""The one way to change a cluster: simulate, show, confirm, lock, run, report.

A change is a pure function: what is stored in the cluster (record.py) and what is seen now (view.py) give the next step
(steps.py). So an interrupted change can be resumed from any point, by any process. runner.py executes the steps.
"""
