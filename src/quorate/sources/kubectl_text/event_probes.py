"""The probes of pods whose specification was not pasted: the messages of failed ones say what they ask."""

import re
from collections.abc import Iterable

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED_CONTAINER
from quorate.sources.kubectl_text.fields import statuses_of

_FAILED = lazy_regex(
    r"(?P<which>Readiness|Liveness|Startup) probe failed: (?:"
    r"Get \"?(?P<scheme>https?)://(?:\[[^\]]*\]|[^/:\"\s]+)(?::(?P<port>\d+))?(?P<path>/[^\"\s]*?)?\"?:"
    r"|(?P<status>HTTP probe failed with statuscode)"
    r"|dial tcp (?:\[[^\]]*\]|[^/:\s]+):(?P<socket>\d+):)"
)


def add_probes(objects: Iterable[Obj]) -> None:
    """Give pods with one container that is not known the probes that the kubelet speaks of."""
    objects = list(objects)
    found: dict[tuple[str, str], dict[str, Obj]] = {}
    for event in objects:
        about = event.get("involvedObject") or {}
        match = _FAILED.match(str(event.get("message"))) if about.get("kind") == "Pod" else None
        probe = _probe(match) if match is not None else None
        if match is not None and probe is not None:
            key = str(about.get("namespace") or "default"), str(about.get("name"))
            found.setdefault(key, {})[f"{match['which'].lower()}Probe"] = probe
    for pod in objects:
        meta = pod["metadata"]
        probes = found.get((meta.get("namespace") or "default", meta["name"])) if pod["kind"] == "Pod" else None
        if not probes:
            continue
        statuses = statuses_of(pod)
        containers = (pod.get("spec") or {}).get("containers") or []
        if len(statuses) > 1 or any(c["name"] != UNNAMED_CONTAINER for c in (*statuses, *containers)):
            continue
        pod.setdefault("spec", {})["containers"] = [{"name": UNNAMED_CONTAINER, **next(iter(containers), {}), **probes}]


def _probe(match: re.Match[str]) -> Obj | None:
    if match["socket"]:
        return {"tcpSocket": {"port": int(match["socket"])}}
    if match["status"]:
        return None  # neither its port nor its path is known
    scheme = match["scheme"].upper()
    port = int(match["port"] or (443 if scheme == "HTTPS" else 80))
    return {"httpGet": {"scheme": scheme, "port": port, "path": match["path"] or "/"}}
