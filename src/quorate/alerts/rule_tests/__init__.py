"""Tests of alerting rules: Prometheus' engine plays each one on the metrics of drills and of good changes.

rules -> the metrics that they read -> drills in simulated worlds -> the engine -> a verdict for each rule, and unit tests
"""
