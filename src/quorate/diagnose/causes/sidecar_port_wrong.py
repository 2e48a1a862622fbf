"""A sidecar passes requests on to a port of its own pod on which the application does not listen."""

import json
import re
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.listening import ASIDE
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.helper_containers import is_proxy, only_watches
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.probing import LISTENS, OF_SERVER
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix, patch_template
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, may_say
from quorate.model.pod_state import PodState

ID = "sidecar-port-wrong"
TITLE = "A sidecar expects the application on a port on which it does not listen"
NEEDS = ("pods", "replicasets.apps")
EXPLAINS = (
    "liveness-probe-wrong",
    "readiness-probe-wrong",
    "startup-probe-wrong",
    "slow-start",
    "not-ready",
    "crash-application",
    "crash-signal",
    "localhost-refused",
    "logged-error",
    "requests-fail",
    "progress-deadline",
    "unhealthy-surge",
)

_WAITS = lazy_regex(r"wait\w* (?:on|for) (?:the )?(?:app\w* )?(?:on |to listen on )?port (?P<port>\d{2,5})\b", re.I)
_REFUSED = lazy_regex(
    r"(?:127\.0\.0\.1|localhost|\[::1\]):(?P<port>\d{2,5})\b.{0,80}(?:refused|\b111\b)"
    r"|(?:refused|\b111\b).{0,300}(?:127\.0\.0\.1|localhost|\[::1\]):(?P<other>\d{2,5})\b",
    re.I,
)
"""What proxies, kube-rbac-proxy, oauth2-proxy and nginx say when nothing listens behind them."""


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("crashing", "unready", "ready")[:2]:
        containers, template = pod.pod["spec"].get("containers") or (), case.template.get("spec") or {}
        for sidecar in [c for c in containers if is_proxy(c, template)] if len(containers) > 1 else ():
            for port, line in _missed(case, pod, sidecar):
                finding = _assess(case, pod, sidecar, port, line)
                if finding is not None:
                    return finding
    return None


def _missed(case: Case, pod: PodState, sidecar: Obj) -> Iterator[tuple[int, LogLine]]:
    """Yield the ports of the pod on which a container reaches nobody, by its last lines about them."""
    if not may_say(case.evidence, pod.pod, sidecar["name"], ("port ", "refused", "111")):
        return
    last = {}
    for line in log_of(case.evidence, pod.pod, sidecar["name"]):
        if match := _WAITS.search(line.text) or _REFUSED.search(line.text):
            last[int(match["port"] or match["other"])] = line
    yield from last.items()


def _assess(case: Case, pod: PodState, sidecar: Obj, port: int, line: LogLine) -> Hypothesis | None:
    others = [c for c in pod.pod["spec"]["containers"] if c is not sidecar and not only_watches(c)]
    listening = {n: c["name"] for c in others for n in _ports(case, pod, c)}
    if not listening or port in listening or any(str(port) in json.dumps(c) for c in others):
        return None  # It may be slow to listen there.
    right, name = next(iter(listening.items()))
    assessment = Assessment()
    where = f"log of {pod.label} ({sidecar['name']})"
    assessment.supports(0.7, f"{sidecar['name']} says: {line.text[:300]}", where, line.at)
    assessment.supports(0.7, f"{name} listens on {right}, not on {port}", f"{pod.label} spec.containers[{name}]")
    place, advice = _correct(case, pod, sidecar, port, right if len(listening) == 1 else 0)
    sentence = f"{pod.name}: container {sidecar['name']} expects the application on port {port}{place}, and {name} listens on {right}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, pod.label], since=pod.since, advice=advice)


def _ports(case: Case, pod: PodState, container: Obj) -> list[int]:
    """Return the ports on which a container serves: by its log or, if that does not say so, as it declares."""
    lines = [w.text for w in log_of(case.evidence, pod.pod, container["name"])]
    own = (w for w in lines if not (ASIDE.search(w) or OF_SERVER.search(w)))
    logged = list(dict.fromkeys(int(m[1]) for w in own for m in LISTENS.finditer(w)))
    declared = [p for p in container.get("ports") or () if not ASIDE.search(str(p.get("name") or ""))]
    return logged or [int(p["containerPort"]) for p in declared]


def _correct(case: Case, pod: PodState, sidecar: Obj, port: int, right: int) -> tuple[str, Fix]:
    """Return where the sidecar has the port from, and how to correct it. Injected ones have it from an annotation."""
    annotations = pod.pod["metadata"].get("annotations") or {}
    key = next((k for k, v in annotations.items() if str(v) == str(port) and "port" in k.lower()), "")
    if key:
        summary = f"Set the annotation {key} of the template to {right or 'the port of the application'}"
        if case.kind not in REVISION_RESOURCES or not right:
            return f", as annotation {key} says", Fix(summary)
        command = patch_template(case.ref, {"metadata": {"annotations": {key: str(right)}}})
        return f", as annotation {key} says", Fix(summary, (command,), "its pods are replaced")
    number = re.compile(rf"(?<![\d.]){port}(?!\d)")
    setting = next((s for s in settings_of(case.evidence, case.obj) if number.search(s.value)), None)
    if setting is not None:
        place = f", as {setting.place} of {setting.holder} says"
        return place, correct_setting(case, setting, str(port), str(right or ""))
    return "", Fix(f"Give {sidecar['name']} the port on which the application listens")
