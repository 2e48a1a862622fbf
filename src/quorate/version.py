"""The version. Modules import it from here: to a type checker, `quorate` itself depends on all of them."""

__version__ = "0.2.0"
