"""Where the members of an application may run: their scheduling rules, and the nodes of a live cluster."""
