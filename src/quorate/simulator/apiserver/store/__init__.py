"""The store of committed objects."""
