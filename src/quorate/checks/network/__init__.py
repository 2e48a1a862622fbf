"""Checks of Services, and of the names by which members find each other."""
