"""One reader for each source of evidence: a live cluster, a dump, manifests, Prometheus, kubectl's output."""
