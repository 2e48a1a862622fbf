"""quorate watch routes: the configuration of an Alertmanager."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Any

from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Option

EPILOG = """\
Examples:
  quorate watch routes --page pagerduty:/etc/alertmanager/key \\
    --ticket slack:/etc/alertmanager/hook > alertmanager.yml          pages apart from tickets
  quorate watch routes --page https://example.com/page \\
    --mute 'sat 02:00-04:00 Europe/Berlin'                            with a maintenance window
  quorate watch routes --page https://example.com/page -o operator    for the Prometheus operator

DEST is https://HOST/PATH or webhook:/FILE for a webhook, slack:/FILE[#CHANNEL], pagerduty:/FILE or mailto:ADDRESS. A FILE has the
secret address or key; Alertmanager reads it, not this command.

TIMES is [DAYS] [HH:MM-HH:MM] [ZONE], e.g. 'sat,sun', 'mon-fri 22:00-07:00 Europe/Berlin'; without a zone UTC. A lost quorum pages
at any time. docs/routing.md explains the routes.
"""
FORMATS = ("alertmanager", "operator")
SECRET = "quorate-routes"


def routes(
    page: Annotated[list[str] | None, Option(help="Where critical alerts go. Repeatable.", metavar="DEST")] = None,
    ticket: Annotated[list[str] | None, Option(help="Where all others go. Repeatable.", metavar="DEST")] = None,
    watch: Annotated[str, Option(help="A quorate watch that gets a copy of each alert.", metavar="URL")] = "",
    watch_token_file: Annotated[
        str, Option(help="The file from which Alertmanager reads its token.", metavar="FILE")
    ] = "",
    mute: Annotated[
        list[str] | None,
        Option(
            help="A maintenance window: no tickets, and no pages that planned work causes. Repeatable.", metavar="TIMES"
        ),
    ] = None,
    quiet_nights: Annotated[
        list[str] | None, Option(help="When tickets wait; pages do not. Repeatable.", metavar="TIMES")
    ] = None,
    smtp: Annotated[str, Option(help="The mail server for mailto:.", metavar="HOST:PORT")] = "",
    smtp_from: Annotated[str, Option(help="The sender of e-mails.", metavar="ADDRESS")] = "",
    smtp_user: Annotated[str, Option(help="The login at the mail server.", metavar="NAME")] = "",
    smtp_password_file: Annotated[
        str, Option(help="The file from which Alertmanager reads its password.", metavar="FILE")
    ] = "",
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="alertmanager (its configuration file) or operator (a Secret with that file).",
            metavar="FORMAT",
            autocompletion=one_of(*FORMATS),
        ),
    ] = "alertmanager",
    name: Annotated[str, Option(help="Name of the Secret.")] = SECRET,
    namespace: Annotated[str, Option("--namespace", "-n", help="Namespace of the Secret.")] = "",
) -> None:
    """Print a configuration for Alertmanager: pages apart from tickets, one group for each incident."""
    from quorate.kube import go_yaml
    from quorate.monitoring.routing.receivers import MailServer, receiver, watch_receiver
    from quorate.monitoring.routing.routes import configuration, gaps, operator_secret

    check_format(output, FORMATS)
    if output != "operator" and (namespace or name != SECRET):
        raise UsageError("--name and --namespace are for -o operator")
    if watch_token_file and not watch:
        raise UsageError("--watch-token-file is for --watch URL")
    mail = MailServer(smtp, smtp_from, smtp_user, smtp_password_file)
    with _about("--page"):
        pages = receiver("page", page or (), mail)
    with _about("--ticket"):
        tickets = receiver("ticket", ticket or (), mail)
    with _about("--watch"):
        copies = watch_receiver(watch, watch_token_file) if watch else None
    times = _intervals("--mute", mute or []), _intervals("--quiet-nights", quiet_nights or [])
    text = go_yaml.dump(configuration(pages, tickets, copies, *times))
    if gap := gaps(pages, tickets, copies):
        text = f"# Warning: {gap}\n{text}"
    print(go_yaml.dump(operator_secret(text, name, namespace)) if output == "operator" else text, end="", flush=True)
    if gap:
        print(f"quorate: warning: {gap}", file=sys.stderr)


@contextmanager
def _about(option: str) -> Iterator[None]:
    try:
        yield
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None


def _intervals(option: str, texts: list[str]) -> list[dict[str, Any]]:
    from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

    from quorate.monitoring.routing.mute_times import time_intervals

    out = []
    for text in texts:
        with _about(f"{option} {text!r}"):
            out += time_intervals(text)
            zone = out[-1]["location"]
            try:
                if zone != "UTC":
                    ZoneInfo(zone)
            except (OSError, ValueError, ZoneInfoNotFoundError):
                raise ValueError(f"this machine knows no time zone {zone}: write it like Europe/Berlin") from None
    return out
