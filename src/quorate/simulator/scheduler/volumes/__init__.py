"""Volume binding: which nodes can satisfy a pod's claims, and the wait until they are bound."""
