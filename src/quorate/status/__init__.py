"""quorate status: roles, lag and failure tolerance of running workloads, as their members report them."""
