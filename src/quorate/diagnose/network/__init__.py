"""Who calls whom: addresses in the settings of workloads, the Services behind them, DNS, and NetworkPolicies."""
