"""The options that name a live cluster, as kubectl has them."""

from pathlib import Path
from typing import Annotated

from quorate.cli import diagnose_complete
from quorate.cli.parameters import Option

Kubeconfig = Annotated[Path | None, Option(help="Kubeconfig; by default $KUBECONFIG or ~/.kube/config.")]
Context = Annotated[str | None, Option(help="Context of the kubeconfig.", autocompletion=diagnose_complete.context)]
