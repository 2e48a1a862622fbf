"""Measures the indicators M1 to M15: from the objects of a cluster, or from the series of Prometheus."""
