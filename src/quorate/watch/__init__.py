"""Monitors a cluster over time: the state of each stateful workload, its error budget, its alerts, and notifications.

changes of objects -> Monitor -> Workloads -> the page, the history, notifications
"""
