"""Metrics with the names, labels and values of kube-state-metrics, and alerting rules for them.

metrics.py    renders all metrics in Prometheus' text format
kinds.yaml    the metrics of each kind; samples.py has those that take a function
change_metrics.py   metrics that follow from changes
indicators.py the indicators M1 to M15
alerting.py   alerting rules for Prometheus
"""
