"""The options of the commands that silence alerts while they run."""

import sys
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.watch.silencing import Silencer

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
    from quorate.sources.alertmanager import Alertmanager
    from quorate.sources.alerts import InputError
    from quorate.watch.silencing import Silencer

    try:
        return Silencer(
            Alertmanager(url), lambda line: print(f"quorate: {line}", file=sys.stderr), cluster_label, author
        )
    except InputError as error:
        raise UsageError(str(error)) from None
