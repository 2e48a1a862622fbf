"""Fault injection: the catalogue of faults, the injector that starts and ends them, and helpers for fault modules."""
