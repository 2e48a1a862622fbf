"""Diagnose workloads from API objects: what is wrong, since when, why, how certain that is, and which commands fix it."""
