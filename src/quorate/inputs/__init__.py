"""What a command reads, whichever way it is called: manifests, a dump or a live cluster."""
