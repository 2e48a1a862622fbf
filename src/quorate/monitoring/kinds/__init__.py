"""The metrics of each kind. Each module defines METRICS (kube-state-metrics: internal/store).

Metrics that kube-state-metrics exports only with an allow-list (labels and annotations of objects) are omitted. Metrics
that start with quorate_ are Quorate's own.
"""
