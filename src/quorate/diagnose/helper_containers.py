"""Ordinary containers that help others and never end by themselves: proxies, log shippers, servers that a test needs."""

import re

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.software.servers import has_data

_HELPERS = lazy_regex(
    r"proxy|sidecar|envoy|istio|linkerd|consul|mesh|cloud-?sql|pgbouncer|vault|agent|fluent|filebeat|promtail|vector|logging|"
    r"log-?shipper|otel|opentelemetry|collector|jaeger|datadog|newrelic|exporter|statsd|dapr|dind|docker|selenium|tunnel|stunnel|vpn|"
    r"gcsfuse|wireguard|tailscale|csi|squid|haproxy|traefik|nginx|reloader|refresher|watcher|forwarder|shipper|relay"
)
"""Words in names and images of such containers."""


_WATCHES = lazy_regex(
    r"exporter|metrics|agent|fluent|filebeat|promtail|logging|log-?shipper|collector|statsd|datadog|newrelic"
)
"""Words of those that only watch the others: nobody sends them requests."""

_ENDLESS = lazy_regex(
    r"\btail (?:\S+ ){0,3}-\w*[fF]\b|\bsleep (?:inf\w*|\d+d|\d{5,})|\bwhile (?:true|:) ?;(?!.*\b(?:break|exit)\b)|"
    r"--(?:watch|daemon|forever|follow|loop)\b|--listen\b",
    re.S,
)


def is_proxy(container: Obj, template: Obj) -> bool:
    """Whether a container passes requests on to others of its pod: it is called so, or was injected into the pod."""
    text = f"{container.get('name')} {str(container.get('image') or '').rpartition('/')[2]}".lower()
    injected = bool(template) and container.get("name") not in {c.get("name") for c in template.get("containers") or ()}
    return (injected or _HELPERS.search(text) is not None) and _WATCHES.search(text) is None


def only_watches(container: Obj) -> bool:
    return _WATCHES.search(f"{container.get('name')} {container.get('image')}".lower()) is not None


def why_it_never_ends(container: Obj, template: Obj) -> tuple[float, str] | None:
    """Return how certainly the container never ends by itself, and why; None if it may.

    `template` is the spec of the pod template: what admission has added to it is a proxy or an agent.
    """
    name, image = str(container.get("name")), str(container.get("image") or "").rpartition("/")[2]
    if template and name not in {c.get("name") for c in template.get("containers") or ()}:
        return 0.8, f"{name} was injected into the pod, and is not in its template"
    if found := _HELPERS.search(name.lower()) or _HELPERS.search(image.lower()):
        return (
            0.75,
            f"{name}{f' ({image})' if image else ''} is a helper ({found[0]}), which serves until it is stopped",
        )
    command = " ".join(map(str, (*(container.get("command") or ()), *(container.get("args") or ()))))
    if found := _ENDLESS.search(command):
        return 0.8, f"the command of {name} does not end by itself: {found[0]}"
    if not command and has_data(container):
        return 0.75, f"{name} ({image}) is a server, which runs until it is stopped"
    if container.get("ports") or any(container.get(f"{p}Probe") for p in ("liveness", "readiness")):
        return 0.65, f"{name} has ports or probes: it is a server, which runs until it is stopped"
    return None
