"""Who calls whom: addresses in the configuration of workloads, the Services behind them, and the policies between them."""
