"""The commands that change live workloads. Each is a state machine, which `quorate.engine` runs."""
