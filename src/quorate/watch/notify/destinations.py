"""Where notifications go: the values of `--notify`. URLs are secrets, so no error and no label contains more than a host."""

import hashlib
import os
import re
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal
from urllib.parse import SplitResult, parse_qs, unquote, urlsplit

from quorate.kube.regexes import lazy_regex

SMTP_VARIABLE = "QUORATE_SMTP_URL"
SMTP_PORTS = {"smtp": 587, "smtps": 465, "smtp+plain": 25}
"""By scheme: with STARTTLS, with TLS from the start, without encryption."""
FORMS = "https://HOST/PATH, slack:https://HOST/PATH, mailto:ADDRESS, env:NAME, file:PATH or -"
_ADDRESS = lazy_regex(r"[A-Za-z0-9.!#$%&'*+/=^_`{|}~-]+@[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?")


@dataclass(frozen=True, slots=True)
class MailServer:
    scheme: str
    host: str
    port: int
    sender: str
    user: str = ""
    password: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class Destination:
    """One receiver of notifications.

    label   its name in logs and on the page, without secrets
    key     its name in the outbox. It stays the same when the secret in a variable or a file is replaced
    """

    kind: Literal["webhook", "slack", "mail", "stdout"]
    label: str
    key: str = ""
    routes: tuple[str, ...] = ("page", "ticket")
    url: str = field(default="", repr=False)
    recipients: tuple[str, ...] = ()
    server: MailServer | None = None


def parse_destination(text: str) -> Destination:
    """Parse "[page=|ticket=]DESTINATION"; variables and files are read now. Raises ValueError."""
    route, _, rest = text.partition("=")
    destination = replace(_parse(rest), routes=(route,)) if route in ("page", "ticket") else _parse(text)
    return replace(destination, key=hashlib.sha256(os.fsencode(text)).hexdigest()[:16])


def _parse(text: str) -> Destination:
    source = text.removeprefix("slack:")
    if not source.startswith(("env:", "file:")):
        return _parse_literal(text)
    value = _read(source)
    try:
        found = _parse_literal(value if source == text else f"slack:{value.removeprefix('slack:')}")
    except ValueError as error:
        raise ValueError(f"{source}: {error}") from None
    return replace(found, label=f"{found.label} ({source})")


def _read(source: str) -> str:
    kind, _, name = source.partition(":")
    if kind == "env" and not re.fullmatch(r"[A-Za-z_]\w*", name):
        raise ValueError("env: takes the name of a variable, not its value, e.g. env:SLACK_URL")
    if kind == "file" and re.match(r"(slack:)?https?:", name):
        raise ValueError("file: takes the path of a file with the URL, not the URL, e.g. file:/run/secrets/hook")
    try:
        if kind == "env":
            value = os.environ.get(name, "")
        else:  # Path.expanduser raises RuntimeError for a user who does not exist.
            value = Path(os.path.expanduser(name)).read_text(errors="replace")
    except OSError as error:
        raise ValueError(f"{source}: {error.strerror}") from None
    if not value.strip():
        raise ValueError(f"{source}: {'not set' if kind == 'env' else 'empty'}; put the URL in it")
    return value.strip()


def _parse_literal(text: str) -> Destination:
    if text == "-":
        return Destination("stdout", "standard output")
    if text.startswith("mailto:"):
        recipients = tuple(_address(part.strip(), "mailto:") for part in text.removeprefix("mailto:").split(","))
        return Destination("mail", f"mail to {', '.join(recipients)}", recipients=recipients, server=_mail_server())
    if _ADDRESS.fullmatch(text) and "/" not in text:
        raise ValueError(f"for e-mail use mailto:{text}")
    address = text.removeprefix("slack:")
    url = _split(address)
    if url is None or url.scheme not in ("http", "https"):
        raise ValueError(f"a destination is one of {FORMS}, after an optional page= or ticket=")
    # Slack refuses any other format.
    is_slack = address != text or (url.hostname == "hooks.slack.com" and url.path.startswith("/services/"))
    host = url.netloc.rpartition("@")[2]
    if is_slack:
        return Destination("slack", f"Slack at {host}", url=address)
    return Destination("webhook", f"webhook at {host}", url=address)


def _split(text: str) -> SplitResult | None:
    """Return None unless it is a URL with a host and a valid port, if any."""
    try:
        url = urlsplit(text)
        return url if url.hostname and url.port != 0 and re.fullmatch(r"[!-~]+", text) else None
    except ValueError:
        return None


def _address(text: str, where: str) -> str:
    if not _ADDRESS.fullmatch(text):
        raise ValueError(f"{where} takes an address such as oncall@example.com, not {text!r}")
    return text


def _mail_server() -> MailServer:
    example = "smtp://USER:PASSWORD@HOST:587?from=quorate@example.com"
    if not (text := os.environ.get(SMTP_VARIABLE, "").strip()):
        raise ValueError(f"mailto: needs a mail server: set {SMTP_VARIABLE}={example}")
    url = _split(text)
    if url is None or url.scheme not in SMTP_PORTS or url.path.strip("/") or url.fragment:
        raise ValueError(f"{SMTP_VARIABLE} must be like {example}; in the password write / as %2F, ? as %3F, # as %23")
    user, password = unquote(url.username or ""), unquote(url.password or "")
    if user and url.scheme == "smtp+plain":
        raise ValueError(f"{SMTP_VARIABLE}: a password is not sent without encryption; use smtp:// or smtps://")
    if not (user + password).isascii():
        raise ValueError(f"{SMTP_VARIABLE}: the user and the password must be ASCII")
    sender = parse_qs(url.query.replace("+", "%2B")).get("from", [user if "@" in user else ""])[0]
    if not sender:
        raise ValueError(f"{SMTP_VARIABLE} has no sender: append ?from=quorate@example.com")
    port = url.port or SMTP_PORTS[url.scheme]
    return MailServer(url.scheme, url.hostname or "", port, _address(sender, f"{SMTP_VARIABLE}: from="), user, password)
