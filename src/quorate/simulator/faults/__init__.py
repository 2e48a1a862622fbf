"""Faults that can be injected into a world, each a function with `@fault`. `injector` starts and ends them."""
