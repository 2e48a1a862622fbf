"""`rehearse --live`: drills on a real cluster, observed by a probe pod and compared with their simulation."""
