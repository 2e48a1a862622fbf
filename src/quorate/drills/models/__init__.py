"""Models of the applications in the pods, as pure simulations on virtual time."""
