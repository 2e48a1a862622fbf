"""Generate an Alertmanager configuration: receivers, routes for pages and tickets, inhibition and mute times."""

from collections.abc import Iterable, Sequence
from copy import deepcopy
from dataclasses import dataclass
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex

# Weekly times such as "sat 02:00-04:00 Europe/Berlin", as Alertmanager's time intervals.

DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
FORM = "write it as [DAYS] [HH:MM-HH:MM] [ZONE], e.g. 'sat 02:00-04:00 Europe/Berlin'"
_MIDNIGHT = 24 * 60
_HOURS = lazy_regex(r"([01]?[0-9]|2[0-3]):([0-5][0-9])-([01]?[0-9]|2[0-3]|24(?=:00)):([0-5][0-9])")


def time_intervals(text: str) -> list[Obj]:
    """Parse days ("sat,sun", "mon-fri"), hours, or both, and a time zone; by default UTC. Raises ValueError.

    Hours that go past midnight begin on the named days.
    """
    words = text.split()
    zone = words.pop() if words and ("/" in words[-1] or words[-1] == "UTC") else "UTC"
    hours = words.pop() if words and words[-1][0].isdigit() else ""
    if len(words) > 1 or not (words or hours):
        raise ValueError(FORM)
    try:
        if zone != "UTC":
            ZoneInfo(zone)
    except (OSError, ValueError, ZoneInfoNotFoundError):
        raise ValueError(f"unknown time zone {zone}: write it like Europe/Berlin") from None
    days = _days(words[0]) if words else set(range(7))
    start, end = _minutes(hours) if hours else (0, _MIDNIGHT)
    if start < end:
        return [_interval(days, start, end, zone)]
    # Alertmanager rejects hours that end before they start.
    return [_interval(days, start, _MIDNIGHT, zone), _interval({(day + 1) % 7 for day in days}, 0, end, zone)]


def _days(text: str) -> set[int]:
    days: set[int] = set()
    for part in text.split(","):
        first, dash, last = part.partition("-")
        start, end = _day(first), _day(last if dash else first)
        days.update((start + n) % 7 for n in range((end - start) % 7 + 1))
    return days


def _day(word: str) -> int:
    for number, name in enumerate(DAYS):
        if word.lower() in (name, name[:3]):
            return number
    raise ValueError(f"{word!r} is not a day: {FORM}")


def _minutes(text: str) -> tuple[int, int]:
    found = _HOURS.fullmatch(text)
    if found is None:
        raise ValueError(FORM)
    start, end = int(found[1]) * 60 + int(found[2]), int(found[3]) * 60 + int(found[4])
    if start == end:
        raise ValueError("start and end are equal: for whole days omit the hours")
    return start, end or _MIDNIGHT


def _interval(days: set[int], start: int, end: int, zone: str) -> Obj:
    # Single days: Alertmanager's week begins on Sunday, so it rejects the range "saturday:sunday".
    weekdays = {"weekdays": [DAYS[day] for day in sorted(days)]} if len(days) < 7 else {}
    return {**weekdays, "times": [{"start_time": _clock(start), "end_time": _clock(end)}], "location": zone}


def _clock(minutes: int) -> str:
    return f"{minutes // 60:02}:{minutes % 60:02}"


# Where Alertmanager sends notifications. Secrets stay in files that it reads itself, and errors never repeat a destination.

FORMS = "https://HOST/PATH, webhook:/FILE, slack:/FILE[#CHANNEL], pagerduty:/FILE or mailto:ADDRESS"
WATCH_PATH = "/api/alerts"
TITLE = (
    '{{ if eq .Status "resolved" }}Resolved: {{ end }}{{ with .GroupLabels.cluster }}{{ . }} {{ end }}'
    "{{ with .GroupLabels.lost_node }}Node {{ . }} is NotReady{{ else }}{{ .GroupLabels.namespace }}"
    "{{ with .GroupLabels.statefulset }}/{{ . }}{{ end }}{{ if or .GroupLabels.cluster .GroupLabels.namespace }}: {{ end }}"
    "{{ with .CommonLabels.alertname }}{{ . }}{{ else }}"
    "{{ range $i, $a := or .Alerts.Firing .Alerts }}{{ if $i }}, {{ end }}{{ $a.Labels.alertname }}{{ end }}{{ end }}{{ end }}"
)
DIAGNOSE = (
    "{{ with .GroupLabels.statefulset }}quorate diagnose statefulset/{{ . }} -n {{ $.GroupLabels.namespace }}{{ end }}"
    "{{ with .GroupLabels.lost_node }}quorate diagnose node/{{ . }}{{ end }}"
)
TEXT = (
    "{{ range .Alerts.Firing }}{{ or .Annotations.description .Annotations.summary .Labels.alertname }}"
    "{{ with .Annotations.runbook_url }} {{ . }}{{ end }}\n{{ end }}{{ if .Alerts.Firing }}" + DIAGNOSE + "{{ end }}"
)
_ADDRESS = lazy_regex(r"[^\s@,{}]+@[^\s@,{}]+")
_SERVER = lazy_regex(r"[^\s@/]+:[0-9]+")


@dataclass(frozen=True, slots=True)
class MailServer:
    """`address` is HOST:PORT. Alertmanager requires TLS."""

    address: str = ""
    sender: str = ""
    user: str = ""
    password_file: str = ""


def receiver(name: str, destinations: Iterable[str], mail: MailServer) -> Obj:
    """Return the receiver "page" or "ticket" for destinations in one of the FORMS. Raises ValueError."""
    out: Obj = {"name": name}
    for text in destinations:
        key, config = _integration(text, name, mail)
        out.setdefault(key, []).append({**config, "send_resolved": True})
    return out


def watch_receiver(url: str, token_file: str) -> Obj:
    """Return the receiver for the `quorate watch` at this address. Raises ValueError."""
    if not is_url(url) or _has_secret(url):
        raise ValueError("write the URL as http://HOST:9747, without the token")
    if not token_file:
        raise ValueError("add --watch-token-file FILE, from which Alertmanager reads the token")
    config = {
        "url": url.rstrip("/").removesuffix(WATCH_PATH) + WATCH_PATH,
        "http_config": {"authorization": {"credentials_file": _file(token_file, "the token")}},
        "send_resolved": True,
    }
    return {"name": "watch", "webhook_configs": [config]}


def _integration(text: str, name: str, mail: MailServer) -> tuple[str, Obj]:
    kind, _, rest = text.partition(":")
    match kind:
        case "http" | "https" if is_url(text):
            if urlsplit(text).hostname == "hooks.slack.com":
                raise ValueError("a Slack webhook URL is a secret: put it in a file and use slack:/FILE")
            if _has_secret(text):
                raise ValueError(
                    "a URL with credentials or a query may be a secret: put it in a file and use webhook:/FILE"
                )
            return "webhook_configs", {"url": text}
        case "webhook":
            return "webhook_configs", {"url_file": _file(rest, "the URL")}
        case "slack":
            file, _, channel = rest.partition("#")
            config = {"api_url_file": _file(file, "the URL"), "title": TITLE, "text": TEXT}
            return "slack_configs", {**config, **({"channel": f"#{channel}"} if channel else {})}
        case "pagerduty":
            return "pagerduty_configs", {
                "routing_key_file": _file(rest, "the integration key"),
                "description": TITLE,
                "severity": "critical" if name == "page" else "warning",
                "details": {"diagnose": DIAGNOSE},
            }
        case "mailto" if all(_ADDRESS.fullmatch(address.strip()) for address in rest.split(",")):
            # Mail programs would show the default HTML, which lacks the command, instead of the text.
            content = {"headers": {"Subject": TITLE}, "text": TEXT, "html": ""}
            return "email_configs", {"to": rest, **_mail(mail), **content}
    raise ValueError(f"write a destination as {FORMS}")


def _mail(server: MailServer) -> Obj:
    if (
        not _SERVER.fullmatch(server.address)
        or not is_url(f"http://{server.address}")
        or not _ADDRESS.fullmatch(server.sender)
    ):
        raise ValueError("mailto: needs --smtp HOST:PORT and --smtp-from ADDRESS")
    if bool(server.user) != bool(server.password_file):
        raise ValueError("--smtp-user and --smtp-password-file must be used together")
    config = {"from": server.sender, "smarthost": server.address}
    if server.user:
        config |= {"auth_username": server.user, "auth_password_file": _file(server.password_file, "the password")}
    return config


def _file(path: str, secret: str) -> str:
    # An absolute path cannot be mistaken for the secret itself.
    if not path.startswith("/") or path.startswith("//"):
        raise ValueError(f"put {secret} in a file, and give its absolute path on the Alertmanager host")
    return path


def is_url(text: str) -> bool:
    """Whether it is an HTTP URL with a host and, if any, a valid port."""
    try:
        url = urlsplit(text)
        return url.scheme in ("http", "https") and bool(url.hostname) and url.port != 0 and len(text.split()) == 1
    except ValueError:
        return False


def _has_secret(text: str) -> bool:
    url = urlsplit(text)
    return bool("@" in url.netloc or url.query or url.fragment)


# Alertmanager's routes and inhibition. The order of routes and what they inherit: dispatch/route.go.

NEVER_SILENCED = (
    "QuorateQuorumLost",
    "QuorateClaimLost",
    "QuorateMemberOnLostNode",
    "QuorateVolumeNotAttached",
    "QuorateSplitBrain",
    "QuorateWritesRefused",
)
"""A successful planned change never raises these alerts, so Quorate's silences and mute times exclude them."""
_INHIBITING = ("QuorateQuorumLost", "QuorateMemberOnLostNode", "QuorateSplitBrain", "QuorateWritesRefused")
MAINTENANCE, NIGHTS = "maintenance", "nights"
"""The names of the time intervals."""
_HAS_STATEFULSET = 'statefulset =~ ".+"'
_STATEFULSET_LABELS = ("cluster", "namespace", "statefulset")


def configuration(
    page: Obj, ticket: Obj, watch: Obj | None = None, maintenance: Sequence[Obj] = (), nights: Sequence[Obj] = ()
) -> Obj:
    """Return a whole configuration with these receivers. Pages go to the destinations of tickets if they have none of their own.

    maintenance   time intervals without tickets, and without those pages about StatefulSets that planned work can cause
    nights        time intervals without tickets
    """
    intervals = {name: list(given) for name, given in ((MAINTENANCE, maintenance), (NIGHTS, nights)) if given}
    routes = [
        # kube-prometheus has these two, which always fire.
        {"receiver": "null", "matchers": ['alertname =~ "Watchdog|InfoInhibitor"']},
        *([_to_watch()] if watch else []),
        _pages(muted=bool(maintenance)),
        _tickets(list(intervals)),
    ]
    out: Obj = {
        "route": {"receiver": "ticket", "group_by": ["cluster", "namespace", "alertname"], "routes": routes},
        "inhibit_rules": [
            {
                # One rule, and only over tickets: with a rule for each source, the two would inhibit each other.
                "source_matchers": [f'alertname =~ "{"|".join(_INHIBITING)}"'],
                # A label in `equal` that both alerts lack counts as equal.
                "target_matchers": ['severity =~ "warning|info"', _HAS_STATEFULSET],
                "equal": list(_STATEFULSET_LABELS),
            }
        ],
        "receivers": [
            page if sends(page) else {**deepcopy(ticket), "name": "page"},
            ticket,
            *([watch] if watch else []),
            {"name": "null"},
        ],
    }
    if intervals:
        out["time_intervals"] = [{"name": name, "time_intervals": given} for name, given in intervals.items()]
    return out


def sends(receiver: Obj) -> bool:
    return any(key.endswith("_configs") for key in receiver)


def gaps(page: Obj, ticket: Obj, watch: Obj | None) -> str:
    """Return a line about the alerts that are not delivered, or to the wrong receiver; "" if there are none."""
    if not sends(page) and not sends(ticket):
        who = "only quorate watch gets the alerts" if watch else "NO ALERT IS DELIVERED, not even a lost quorum"
        return f"{who}: add --page DEST and --ticket DEST"
    if not sends(page):
        return "critical alerts go to the ticket receiver: add --page DEST"
    return "" if sends(ticket) else "non-critical alerts are not delivered: add --ticket DEST"


def _to_watch() -> Obj:
    waits = {"group_wait": "10s", "group_interval": "1m", "repeat_interval": "1h"}
    return {"receiver": "watch", "continue": True, **waits, "routes": [_by_statefulset()]}


def _pages(*, muted: bool) -> Obj:
    """Return the route of critical alerts: one group for each lost node, and one for each StatefulSet's other alerts.

    QuorateQuorumLost never has the label `lost_node`, so it is never a mere update of a node's open incident.
    """
    # Alertmanager sends "resolved" only at a group_interval, and until then a second outage does not open an incident.
    waits = {"group_wait": "30s", "group_interval": "1m", "repeat_interval": "4h"}
    groups: list[Obj] = [{"matchers": ['lost_node =~ ".+"'], "group_by": ["cluster", "lost_node"]}, _by_statefulset()]
    for group in groups if muted else ():
        # Each route has its own groups. So the second is active only while the first is muted, or an incident would page twice.
        group["routes"] = [
            {"mute_time_intervals": [MAINTENANCE], "continue": True},
            {"matchers": [f'alertname =~ "{"|".join(NEVER_SILENCED)}"'], "active_time_intervals": [MAINTENANCE]},
        ]
    return {"receiver": "page", "matchers": ['severity =~ "critical|page"'], **waits, "routes": groups}


def _tickets(intervals: Sequence[str]) -> Obj:
    """Return the route of all other alerts, whatever their severity."""

    def muted(route: Obj) -> Obj:  # Mute times are not inherited, and the root route takes none.
        return {**route, "mute_time_intervals": list(intervals)} if intervals else route

    # The first wait gives QuorateMemberOnLostNode the time to inhibit them.
    waits = {"group_wait": "5m", "group_interval": "30m", "repeat_interval": "24h"}
    return {**muted({"receiver": "ticket", **waits}), "routes": [muted(_by_statefulset())]}


def _by_statefulset() -> Obj:
    return {"matchers": [_HAS_STATEFULSET], "group_by": list(_STATEFULSET_LABELS)}


def operator_secret(text: str, name: str, namespace: str) -> Obj:
    """Return the Secret that `spec.configSecret` of the Prometheus operator's Alertmanager names.

    An AlertmanagerConfig would not do: the operator limits its routes and inhibition to the alerts of its own namespace.
    """
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"alertmanager.yaml": text}}
