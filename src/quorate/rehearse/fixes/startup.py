"""Add a startup probe: a liveness probe kills a member that needs longer to start than it tolerates, again and again."""

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.workload import title_of
from quorate.rehearse.fixes import Fix, ManifestChange, change_pod_spec, snippet_of

RANK = 11
KINDS = ("StatefulSet", "Deployment")
TOLERATED = 60
"""Seconds. A liveness probe that waits this long was probably chosen with the start in mind."""
PERIOD, FAILURES = 10, 60
"""The new probe allows ten minutes."""
HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    containers = stateful_set["spec"]["template"]["spec"]["containers"]
    probes = {c["name"]: _startup_probe(c["livenessProbe"]) for c in containers if _is_killed_early(c)}
    if not probes:
        return None
    new = [{**c, "startupProbe": probes[c["name"]]} if c["name"] in probes else c for c in containers]
    snippet = [{"name": name, "startupProbe": probe} for name, probe in probes.items()]
    fields = {"spec": {"template": {"spec": {"containers": snippet}}}}
    changed = change_pod_spec(position, stateful_set, {"containers": new}).new
    return Fix(
        "startup",
        RANK,
        title_of(stateful_set),
        "Give the members time to start",
        "without a startup probe the liveness probe kills a member that reads a long log, and it begins again",
        (ManifestChange(position, changed, snippet_of(stateful_set, fields)),),
    )


def _is_killed_early(container: Obj) -> bool:
    probe = container.get("livenessProbe")
    if not probe or container.get("startupProbe"):
        return False
    tolerated = (probe.get("failureThreshold") or 3) * (probe.get("periodSeconds") or 10)
    return bool(tolerated + (probe.get("initialDelaySeconds") or 0) < TOLERATED)


def _startup_probe(liveness: Obj) -> Obj:
    handler = {k: v for k, v in liveness.items() if k in HANDLERS}
    return {**handler, "periodSeconds": PERIOD, "failureThreshold": FAILURES}
