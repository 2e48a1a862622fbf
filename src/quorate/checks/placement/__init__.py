"""Checks of where pods can be scheduled."""
