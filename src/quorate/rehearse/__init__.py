"""`quorate rehearse`: simulate failures against manifests, and test fixes."""
