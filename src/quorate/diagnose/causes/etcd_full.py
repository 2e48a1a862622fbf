"""etcd has raised the alarm NOSPACE: its database has reached its quota, so the API server can write nothing more."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.control_plane import control_plane_pods
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import kubectl
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.lines import parse_lines

ID = "etcd-full"
TITLE = "The database of etcd is full"
NEEDS = ("pods", "events")
EXPLAINS = (
    "server-full",
    "logged-error",
    "crash-application",
    "crash-signal",
    "not-ready",
    "slow-start",
    "creation-refused",
    "controller-down",
    "controller-backlogged",
    "liveness-probe-wrong",
    "startup-probe-wrong",
    "readiness-probe-wrong",
    "progress-deadline",
)

_FULL = lazy_regex(
    r"database space exceeded|alarm\W+NOSPACE|NOSPACE\W+alarm|alarm raised.*NOSPACE|quota-backend-bytes.*exceed", re.I
)
_SOLVED = lazy_regex(r"alarm disarmed|disarmed.*NOSPACE", re.I)


def detect(case: Case) -> Hypothesis | None:
    servers = control_plane_pods(case.evidence, "etcd")
    is_server = any(s is case.obj for s in servers)
    if not is_server and not case.unhealthy_pods and not case.missing_count and not case.unobserved:
        return None
    text, where = _said(case)
    if not text:
        return None
    assessment = Assessment().supports(0.93, text, where)
    at = str(servers[0]["metadata"]["name"]) if servers else ""
    label = f"Pod/{at}" if at else "etcd"
    folder = "/etc/kubernetes/pki/etcd"
    login = (f"--cacert={folder}/ca.crt", f"--cert={folder}/server.crt", f"--key={folder}/server.key")
    etcdctl = kubectl("exec", at, n="kube-system").running("etcdctl", "--endpoints=https://127.0.0.1:2379", *login)
    advice = Fix(
        "Save a snapshot first. Then compact the history, defragment one member after the other, and disarm the alarm (etcdctl compact, defrag, alarm "
        "disarm). See what fills it, such as events or Secrets of old releases; --quota-backend-bytes may be at most 8 GiB",
        (etcdctl.followed_by("endpoint", "status", "-w", "table"), etcdctl.followed_by("alarm", "list")) if at else (),
        "a member does not answer while it is defragmented; a restart or a change of the API server does not help",
    )
    by = None if is_server or not at else ObjectRef("Pod", "kube-system", at)
    objects = [label, case.label] if at else [case.label]
    sentence = f"{label} takes no more writes, as its database has reached its quota: {text}"
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=by)


def _said(case: Case) -> tuple[str, str]:
    """Return what a log of its pods or an event about it says of the alarm, if that still holds, and where."""
    for pod in case.pods if case.template or case.kind == "Pod" else ():
        for container in pod.pod["spec"].get("containers") or ():
            for previous in (False, True):
                lines = parse_lines(case.evidence.timed_log(pod.pod, container["name"], previous))
                last = next((w for w in reversed(lines) if _FULL.search(w.text) or _SOLVED.search(w.text)), None)
                if last is not None and not _SOLVED.search(last.text):
                    return last.text, f"log of {pod.label}, container {container['name']}"
    event = next((e for e in reversed(case.events) if e.warning and _FULL.search(e.message)), None)
    return (event.message, f"event on {event.regarding}") if event is not None else ("", "")
