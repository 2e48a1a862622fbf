"""quorate watch notify: try the destinations of --notify."""

import sys
from typing import Annotated

import typer

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Argument

EPILOG = """\
Examples:
  quorate watch notify env:SLACK_URL                       a test ticket, and its end
  quorate watch notify page=mailto:oncall@example.com      a test page, through $QUORATE_SMTP_URL

Exit code: 0 sent, 1 a destination did not take it, 2 one is written wrongly. docs/notify.md has more.
"""


def notify(
    destinations: Annotated[
        list[str],
        Argument(
            help="As for --notify: a URL, slack:URL, mailto:ADDRESS, env:NAME, file:PATH or -.", metavar="DESTINATION"
        ),
    ],
) -> None:
    """Send a test message to destinations of --notify. It needs no cluster."""
    from quorate.watch.notify.delivering import send_trial
    from quorate.watch.notify.destinations import parse_destination
    from quorate.watch.notify.notifications import DeliveryError, PartlyDeliveredError

    try:
        parsed = [parse_destination(text) for text in destinations]
    except ValueError as error:
        raise UsageError(str(error)) from None
    has_failed = False
    for destination in parsed:
        try:
            send_trial(destination)
            print(f"{destination.label}: sent")
        except (DeliveryError, PartlyDeliveredError) as error:
            print(f"{destination.label}: {error}", file=sys.stderr)
            has_failed = True
    raise typer.Exit(int(has_failed))
