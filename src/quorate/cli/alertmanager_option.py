"""The options of the commands that silence alerts while they run."""

import sys
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.assemble.silencing import Silencer

AlertmanagerOption = Annotated[
    str,
    Option(
        "--alertmanager",
        envvar="ALERTMANAGER_URL",
        help="The Alertmanager in which alerts are silenced meanwhile; a lost quorum never is.",
        metavar="URL",
    ),
]
ClusterLabelOption = Annotated[
    str | None,
    Option(
        "--cluster-label",
        envvar="QUORATE_CLUSTER_LABEL",
        help="The label `cluster` of these alerts, if several clusters share the Alertmanager.",
        metavar="VALUE",
    ),
]


def silencer_for(url: str, cluster_label: str | None, author: str) -> "Silencer":
    """Return a Silencer that warns on stderr. Nothing is sent yet. Raises UsageError."""
    from quorate.assemble.silencing import Silencer
    from quorate.edge.alertmanager import Alertmanager
    from quorate.edge.alerts import InputError

    try:
        return Silencer(
            Alertmanager(url), lambda line: print(f"quorate: {line}", file=sys.stderr), cluster_label, author
        )
    except InputError as error:
        raise UsageError(str(error)) from None
