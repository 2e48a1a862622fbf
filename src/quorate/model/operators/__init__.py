"""Custom resources, and the workloads that their operators create from them."""
