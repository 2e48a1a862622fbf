"""A pod outside of the service mesh calls pods within it that take only encrypted connections from the mesh."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, patch_template, restart
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, may_say
from quorate.model.pod_state import PodState

ID = "mesh-sidecar-missing"
TITLE = "It has no sidecar of the mesh, and the others take no connections from outside of it"
NEEDS = ("pods", "replicasets.apps")
EXPLAINS = (
    "requests-fail",
    "logged-error",
    "server-unavailable",
    "crash-application",
    "not-ready",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "slow-start",
    "progress-deadline",
    "unhealthy-surge",
)

PROXIES = ("istio-proxy",)
"""Proxies that reset plain connections when mTLS is strict."""
POLICY = "peerauthentications.security.istio.io"
_RESET = lazy_regex(r"reset by peer|ECONNRESET|connection reset|socket hang up", re.I)
TIMES = 3
"""Single connections are reset everywhere."""
STILL = 12
SWITCH = "sidecar.istio.io/inject"


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("ready", "unready", "crashing")[:1]:
        if _is_meshed(pod.pod):
            return None
        for container in pod.pod["spec"].get("containers") or ():
            resets = _resets(case, pod, container["name"])
            if len(resets) >= TIMES:
                return _assess(case, pod, container["name"], resets)
    return None


def _is_meshed(pod: Obj) -> bool:
    spec = pod["spec"]
    return any(c.get("name") in PROXIES for c in (*(spec.get("containers") or ()), *(spec.get("initContainers") or ())))


def _resets(case: Case, pod: PodState, container: str) -> list[LogLine]:
    """Return the lines of a log about connections that were reset; none if the log has gone on without them."""
    if not may_say(case.evidence, pod.pod, container, ("reset", "socket hang up")):
        return []
    lines = [w for w in log_of(case.evidence, pod.pod, container) if not w.is_frame or _RESET.search(w.text)]
    found = [(i, w) for i, w in enumerate(lines) if _RESET.search(w.text)]
    return [w for _, w in found] if found and len(lines) - found[-1][0] <= STILL else []


def _assess(case: Case, pod: PodState, container: str, resets: list[LogLine]) -> Hypothesis | None:
    meshed = [p for p in case.evidence.list("pods", case.namespace) if _is_meshed(p)]
    if not meshed:
        return None
    assessment = Assessment().supports(
        0.45,
        f"its log says {len(resets)} times: {resets[-1].text[:300]}",
        f"log of {pod.label} ({container})",
        resets[-1].at,
    )
    assessment.supports(0.3, f"{names([pod])} has no sidecar, and {len(meshed)} other pods have one", pod.label)
    policy = _strict(case)
    if policy:
        assessment.supports(0.8, f"{policy} allows only encrypted connections of the mesh (STRICT)", policy)
    elif case.evidence.list(POLICY):
        return None
    sentence = f"{pod.name} has no sidecar of the mesh, and the servers that it calls reset its plain connections"
    if policy:
        sentence += f", as {policy} demands mTLS (STRICT)"
    meta = pod.pod["metadata"]
    switched_off = "false" in (str((meta.get(f) or {}).get(SWITCH)) for f in ("annotations", "labels"))
    if switched_off:
        sentence += f"; {SWITCH} of its template is false"
        assessment.supports(0.4, f"{SWITCH} is false", pod.label)
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, pod.label, *([policy] if policy else [])],
        advice=_advice(case, switched_off),
    )


def _strict(case: Case) -> str:
    """Return the policy that demands mTLS in the namespace or the whole mesh; "" if none does."""
    places = (case.namespace, "istio-system")
    for policy in sorted(case.evidence.list(POLICY), key=lambda p: p["metadata"].get("namespace") != case.namespace):
        mode = ((policy.get("spec") or {}).get("mtls") or {}).get("mode")
        if policy["metadata"].get("namespace") in places and not (policy.get("spec") or {}).get("selector"):
            return f"PeerAuthentication/{policy['metadata']['name']}" if mode == "STRICT" else ""
    return ""


def _advice(case: Case, switched_off: bool) -> Fix:
    risk = "do not set mTLS to PERMISSIVE for all only because of one client"
    if switched_off:
        summary = f"Let it have a sidecar: remove {SWITCH} from its template"
        field = "annotations"
        command = patch_template(case.ref, {"metadata": {field: {SWITCH: None}}})
        return advice_with_rollback(case, summary, *((command,) if case.kind in ROLLED_OUT else ()), risk=risk)
    summary = (
        "Let it have a sidecar: its namespace needs the label istio-injection=enabled (or istio.io/rev), and its pods have to be "
        "created after that"
    )
    restarts = (restart(case.ref),) if case.kind in ROLLED_OUT else ()
    return Fix(summary, (get("namespace", case.namespace, show_labels=True), *restarts), risk)
