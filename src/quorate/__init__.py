"""Audit, rehearse, diagnose and safely change stateful workloads on Kubernetes.

`audit`, `rehearse`, `status` and `diagnose` read manifests, a dump or a cluster as the commands do. They print and change nothing.
Calls from several threads run one after another.
"""

import sys
from importlib import import_module
from types import ModuleType

from quorate.version import __version__ as __version__

# They are imported from quorate.api when they are first used. Type checkers read __init__.pyi.
__all__ = [
    "Finding",
    "NotJudged",
    "Observed",
    "QuorateError",
    "Result",
    "Simulated",
    "Unknown",
    "audit",
    "diagnose",
    "rehearse",
    "status",
]


def __getattr__(name: str) -> object:
    if name not in __all__:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    value = getattr(import_module("quorate.api"), name)
    if (
        name.islower()
    ):  # The function hides a subpackage, and has its attributes: `import quorate.audit.engine as engine`.
        value.__dict__ = vars(import_module(f"quorate.{name}"))
    return value


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})


class _Package(ModuleType):
    def __setattr__(self, name: str, value: object) -> None:
        """Importing the subpackage quorate.audit would replace the function quorate.audit."""
        if not (name in __all__ and isinstance(value, ModuleType)):
            super().__setattr__(name, value)


sys.modules[__name__].__class__ = _Package
