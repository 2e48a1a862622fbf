"""The columns that `kubectl get` prints, one module per group of kinds, each with PRINTERS by resource."""
