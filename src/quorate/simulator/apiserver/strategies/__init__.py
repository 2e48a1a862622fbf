"""What differs from kind to kind in a write (Kubernetes: the strategies in pkg/registry).

strategy.py    the base, which serves kinds with nothing of their own
registry.py    the strategy of each resource: plain facts in its table, rules as methods; custom resources: ../custom/strategy.py
"""
