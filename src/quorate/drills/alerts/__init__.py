"""Which alerts fire in a drill: its metrics are sampled, and Prometheus' own engine evaluates the rules on them."""
