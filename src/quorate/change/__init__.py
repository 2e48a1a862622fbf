"""The state machines that change live StatefulSets, one step at a time.

Each machine is a pure function: what is stored in the cluster (record.py) and what is seen now (view.py) give the next step
(machine.py). So an interrupted change can be resumed from any point, by any process. run.py executes the steps.
"""
