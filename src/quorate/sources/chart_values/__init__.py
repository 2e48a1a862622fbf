"""Find the Helm values that produce a change in a chart's objects, by reading its templates and rendering it again."""
