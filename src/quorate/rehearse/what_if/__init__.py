"""`quorate rehearse --what-if`: simulate one failure, drain or deletion against the current state of a cluster."""
