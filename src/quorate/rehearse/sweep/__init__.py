"""Many rehearsals of the same manifests: with many seeds, and with several values of some parameters."""
