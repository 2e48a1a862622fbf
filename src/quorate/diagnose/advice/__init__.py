"""What advice is made of, and how it is fitted to the workload, to its source and to the quorum."""
