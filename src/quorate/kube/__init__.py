"""The language of the Kubernetes API: pure data and functions."""
