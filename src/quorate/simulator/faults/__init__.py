"""Faults that can be injected into a world, one module each. `injection/` starts and ends them.

A module has the name of its fault (node_down.py is "node-down") and defines:

    PARAMETERS                               its parameters, in the order of the command line
    EXAMPLES                                 command lines
    inject(world, rng, **arguments) -> Any   starts the fault and returns what `undo` needs, as picklable data
    undo(world, undo_data) -> None           reverts the changes of `inject`, as far as the objects still exist

The first line of its docstring says what happens, the rest which real problem it simulates. `inject` raises FaultError before it
changes anything.
"""
