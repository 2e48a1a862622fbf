"""quorate version."""

import platform
from typing import Annotated

from quorate import __version__
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

KUBERNETES = "1.36"
"""The version that simulated clusters behave as."""
EPILOG = "Example:\n  quorate version -o json"


def version(output: Annotated[str, Option("--output", "-o", help="text, json or yaml.")] = "text") -> None:
    """Print the versions of quorate, of the Kubernetes that it behaves as, and of Python."""
    versions = {"quorate": __version__, "kubernetes": KUBERNETES, "python": platform.python_version()}
    match output:
        case "text":
            print(version_line())
        case "json":
            import json

            print(json.dumps(versions, indent=2))
        case "yaml":
            print("\n".join(f'{name}: "{value}"' for name, value in versions.items()))
        case _:
            raise UsageError(f"no output {output} (text, json, yaml)")


def version_line() -> str:
    return f"quorate {__version__} (Kubernetes {KUBERNETES}, Python {platform.python_version()})"
