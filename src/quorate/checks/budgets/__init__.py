"""Checks of PodDisruptionBudgets."""
