"""Which alerts would fire in each drill: Prometheus' engine evaluates the rules on samples of the world's metrics."""
