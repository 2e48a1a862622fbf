"""Faults that can be injected into a simulated cluster, each a function with `@fault`. `injector` starts and ends them."""
