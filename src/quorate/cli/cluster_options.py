"""The options that name a live cluster, as kubectl has them."""

from pathlib import Path
from typing import Annotated

import typer

from quorate.cli import diagnose_complete

Kubeconfig = Annotated[Path | None, typer.Option(help="Kubeconfig; by default $KUBECONFIG or ~/.kube/config.")]
Context = Annotated[
    str | None, typer.Option(help="Context of the kubeconfig.", autocompletion=diagnose_complete.context)
]
