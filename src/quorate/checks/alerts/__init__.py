"""The alerting rules that concern a workload, and whether they fire in a drill."""
