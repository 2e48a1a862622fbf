"""What differs from kind to kind in a write (Kubernetes: the strategies in pkg/registry).

strategy.py    the base, which serves kinds with nothing of their own
registry.py    the strategy of each resource: what is a plain fact about a kind stands in its table
built_in.py    rules, as methods of classes; custom resources: ../custom/strategy.py
"""
