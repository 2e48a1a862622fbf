"""quorate version."""

import platform

from quorate import __version__
from quorate.cli.options import text_output
from quorate.cli.parsing import command
from quorate.report.output import echo, print_data

KUBERNETES = "1.36"
"""The version that simulated clusters behave as."""


@command("Example:\n  quorate version -o json")
@text_output
def version(output: str) -> None:
    """Print the versions of quorate, of the Kubernetes that it behaves as, and of Python."""
    if output == "text":
        echo(f"quorate {__version__} (Kubernetes {KUBERNETES}, Python {platform.python_version()})")
    else:
        print_data({"quorate": __version__, "kubernetes": KUBERNETES, "python": platform.python_version()}, output)
