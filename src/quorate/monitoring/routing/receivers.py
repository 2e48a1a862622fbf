"""Where Alertmanager sends notifications. Secrets stay in files that it reads itself, and errors never repeat a destination."""

from collections.abc import Iterable
from dataclasses import dataclass
from urllib.parse import urlsplit

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex

FORMS = "https://HOST/PATH, webhook:/FILE, slack:/FILE[#CHANNEL], pagerduty:/FILE or mailto:ADDRESS"
WATCH_PATH = "/api/alerts"
TITLE = (
    '{{ if eq .Status "resolved" }}Resolved: {{ end }}'
    "{{ with .GroupLabels.cluster }}{{ . }} {{ end }}{{ with .GroupLabels.namespace }}{{ . }}{{ end }}"
    "{{ with .GroupLabels.statefulset }}/{{ . }}{{ end }}{{ if or .GroupLabels.cluster .GroupLabels.namespace }}: {{ end }}"
    "{{ with .CommonLabels.alertname }}{{ . }}{{ else }}"
    "{{ range $i, $a := or .Alerts.Firing .Alerts }}{{ if $i }}, {{ end }}{{ $a.Labels.alertname }}{{ end }}{{ end }}"
)
DIAGNOSE = (
    "{{ with .GroupLabels.statefulset }}quorate diagnose statefulset/{{ . }} -n {{ $.GroupLabels.namespace }}{{ end }}"
)
TEXT = (
    "{{ range .Alerts.Firing }}{{ or .Annotations.description .Annotations.summary .Labels.alertname }}"
    "{{ with .Annotations.runbook_url }} {{ . }}{{ end }}\n{{ end }}{{ if .Alerts.Firing }}" + DIAGNOSE + "{{ end }}"
)
_ADDRESS = lazy_regex(r"[^\s@,{}]+@[^\s@,{}]+")
_SERVER = lazy_regex(r"[^\s@/]+:[0-9]+")


@dataclass(frozen=True, slots=True)
class MailServer:
    """`address` is HOST:PORT. Alertmanager insists on TLS."""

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
        raise ValueError("write the address as http://HOST:9747, without the token")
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
                raise ValueError("Slack's address is a secret: put it into a file, and write slack:/FILE")
            if _has_secret(text):
                raise ValueError(
                    "a login or a query may be a secret: put the address into a file, and write webhook:/FILE"
                )
            return "webhook_configs", {"url": text}
        case "webhook":
            return "webhook_configs", {"url_file": _file(rest, "the address")}
        case "slack":
            file, _, channel = rest.partition("#")
            config = {"api_url_file": _file(file, "the address"), "title": TITLE, "text": TEXT}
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
        raise ValueError("--smtp-user and --smtp-password-file need each other")
    config = {"from": server.sender, "smarthost": server.address}
    if server.user:
        config |= {"auth_username": server.user, "auth_password_file": _file(server.password_file, "the password")}
    return config


def _file(path: str, secret: str) -> str:
    # A path from the root cannot be mistaken for the secret itself.
    if not path.startswith("/") or path.startswith("//"):
        raise ValueError(f"put {secret} into a file, and give its absolute path on Alertmanager's machine")
    return path


def is_url(text: str) -> bool:
    """Whether it is an address of HTTP with a host, and with a valid port, if any."""
    try:
        url = urlsplit(text)
        return url.scheme in ("http", "https") and bool(url.hostname) and url.port != 0 and len(text.split()) == 1
    except ValueError:
        return False


def _has_secret(text: str) -> bool:
    url = urlsplit(text)
    return bool("@" in url.netloc or url.query or url.fragment)
