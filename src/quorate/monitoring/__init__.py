"""Metrics with the names, labels and values of kube-state-metrics, and alerting rules for them.

metrics.py    renders all metrics in Prometheus' text format
family.py     metric families, and functions that create the common ones
kinds/        the metrics of each kind
joined.py     metrics of several objects; change_metrics.py: those that follow from changes
indicators.py the indicators M1 to M15
alerting.py   alerting rules for Prometheus
"""
