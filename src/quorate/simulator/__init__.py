"""A Kubernetes control plane with simulated nodes, on virtual time. Only `server` does I/O."""
