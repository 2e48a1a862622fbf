"""Custom resources, and the workloads that their operators make of them."""
