"""Finds the values of a Helm chart that make a change of its objects: reads its templates, and renders it again."""
