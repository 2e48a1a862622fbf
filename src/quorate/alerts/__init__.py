"""`quorate alerts`: the subcommands that read workloads. `quorate.monitoring` generates the rules, routes and dashboards."""
