"""The inventory of stateful workloads, which is the first day of a seven-day plan, and the commands for the other days."""
