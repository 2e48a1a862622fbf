"""The option that chooses a running world: for quorate clock, fault and snapshot."""

from pathlib import Path
from typing import Annotated

from quorate.cli.parameters import Option

Kubeconfig = Annotated[
    Path | None,
    Option(help="Kubeconfig of the world; by default $KUBECONFIG, else the only world that runs.", dir_okay=False),
]
