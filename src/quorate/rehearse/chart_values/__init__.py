"""Fixes as values of Helm charts: which values set the fields that a fix changes."""
