"""Warnings that Kubernetes sends with every response about a deprecated kind."""

DEPRECATION_WARNINGS = {
    "endpoints": "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
    "componentstatuses": "v1 ComponentStatus is deprecated in v1.19+",
}
"""By resource."""
