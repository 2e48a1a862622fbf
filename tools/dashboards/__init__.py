"""The Grafana dashboards, described with Grafana's Foundation SDK. `python -m tools.dashboards` writes their JSON."""
