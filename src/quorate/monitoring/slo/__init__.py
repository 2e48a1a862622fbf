"""Service level objectives: their files, their windows, and the rules that Prometheus needs for them."""
