"""`quorate resize --replicas`: members leave and join their group, one at a time."""
