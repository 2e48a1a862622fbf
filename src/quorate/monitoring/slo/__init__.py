"""Service level objectives (SLOs): file formats, burn-rate windows and Prometheus rules."""
