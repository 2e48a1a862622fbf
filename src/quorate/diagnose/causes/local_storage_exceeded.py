"""A pod writes more to its node's disk than its own limit allows, so the kubelet evicts it, and its successor after it."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.model.command import describe, placeholder
from quorate.model.events import instant
from quorate.model.fix import Fix, Step, patch_pod_spec, set_resources
from quorate.model.wording import plural

ID = "local-storage-exceeded"
TITLE = "A pod writes more to the disk of its node than its limit allows"
NEEDS = ("pods", "events")
EXPLAINS = ("evicted", "not-ready", "progress-deadline", "unhealthy-surge")

_LIMIT = lazy_regex(
    r'Usage of EmptyDir volume "(?P<volume>[^"]+)" exceeds the limit "(?P<size>[^"]+)"|'
    r"ephemeral local storage usage exceeds the total limit of containers (?P<total>\w+)|"
    r'(?:Container (?P<container>[a-z0-9-]+) )?exceeded its local ephemeral storage limit "(?P<own>[^"]+)"'
)
"""How the kubelet names the limit that was exceeded. It says otherwise when the node itself runs short."""


def detect(case: Case) -> Hypothesis | None:
    evicted = [p for p in case.in_stage("failed") if p.reason == "Evicted" and _LIMIT.search(p.message)]
    if not evicted:
        return None
    is_over = len(evicted) == 1 and case.was_replaced(evicted[0])
    last = evicted[-1]
    match = _LIMIT.search(last.message)
    assert match is not None
    times = [instant((condition(p.pod, "DisruptionTarget") or {}).get("lastTransitionTime")) for p in evicted]
    assessment = Assessment().supports(
        0.9,
        last.message.strip(),
        f"{last.label} status.message",
        min((t for t in times if t is not None), default=None),
    )
    if len(evicted) > 1:
        assessment.supports(0.5, f"{plural(len(evicted), 'pod')} ended like this", f"{last.label} status.reason")
    size = match["size"] or match["total"] or match["own"]
    what = f"emptyDir {match['volume']}" if match["volume"] else "its containers' files"
    advice = Fix(
        f"Find out what it writes there and does not delete. If it needs that much, raise the limit ({size}) or give it a claim",
        _raise(case, match["volume"] or "", match["container"] or ""),
        "what it wrote there is lost with each pod",
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{names(evicted)} {'was' if len(evicted) == 1 else 'were'} evicted: {what} grew beyond {size}",
        objects=[case.label, *(p.label for p in evicted)],
        severity="notice" if is_over else "problem",
        advice=advice,
    )


def _raise(case: Case, volume: str, container: str) -> tuple[Step, ...]:
    """Return the command that sets another limit. Pods without a template cannot be changed so."""
    if case.kind not in ROLLED_OUT:
        return (describe(case.resource, n=case.namespace),)
    if not volume:
        return (set_resources(case.obj, container, limits={"ephemeral-storage": placeholder("size")}),)
    return (patch_pod_spec(case.ref, volumes=[{"name": volume, "emptyDir": {"sizeLimit": placeholder("size")}}]),)
