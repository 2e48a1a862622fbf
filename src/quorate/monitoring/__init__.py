"""Metrics compatible with kube-state-metrics, and the alerting rules, SLOs, routes and dashboards that build on them."""
