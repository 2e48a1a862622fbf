"""Checks of where the members may run."""
