"""A live cluster, reached as kubectl reaches it."""
