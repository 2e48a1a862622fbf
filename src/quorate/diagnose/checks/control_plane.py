"""Whether the controller manager and the scheduler renew their Leases, and the state of the manager's pods."""

from typing import Any

from quorate.diagnose.case import Case, plural, verb
from quorate.diagnose.controllers import MANAGER, SCHEDULER, leader_of, peers
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.pod import is_ready, phase
from quorate.kube.times import human_duration
from quorate.model.events import instant

Obj = dict[str, Any]

ID = "control-plane"


def observe(case: Case) -> Observation:
    read = (
        "leases kube-controller-manager and kube-scheduler in kube-system",
        "pods kube-controller-manager-... in kube-system",
    )
    lines, signals, has_lease = [], [], False
    for component in (MANAGER, SCHEDULER):
        leader = leader_of(case, component)
        if leader is None:
            lines.append(f"{component}: no Lease (some clusters hide their control plane)")
            continue
        has_lease = True
        if leader.is_healthy:
            lines.append(f"{component}: {leader.holder} leads")
        else:
            age = (
                human_duration(case.now - leader.renewed) if leader.renewed is not None else "a time that is not known"
            )
            lines.append(f"{component}: {leader.holder or 'no instance'} leads, not renewed for {age}")
            if leader.renewed is not None:
                signals.append(Signal(leader.renewed, f"the last renewal of {component}", case.now))
    for pod in _managers(case):
        name, ready = pod["metadata"]["name"], is_ready(pod)
        restarts = [c for c in (pod.get("status") or {}).get("containerStatuses") or () if c.get("restartCount")]
        restart_text = f", restarted {restarts[0]['restartCount']} times" if restarts else ""
        lines.append(f"{name}: {'ready' if ready else phase(pod) + ', not ready'}{restart_text}")
        if not ready or restarts:
            lines.append(f"its log: kubectl logs -n kube-system {name} --tail=100")
        for status in restarts:
            terminated = (status.get("lastState") or {}).get("terminated") or {}
            at = instant(terminated.get("finishedAt"))
            if at is not None:
                signals.append(Signal(at, f"{name} ended with code {terminated.get('exitCode')}"))
    waiting = peers(case).waiting
    if waiting:
        lines.append(
            f"{plural(len(waiting), 'other object')} of this kind {verb(len(waiting), 'is')} not observed "
            f"either: {', '.join(waiting[:3])}"
        )
    return Observation(read, tuple(lines), tuple(signals), has_lease, "" if has_lease else "no Leases were read")


def _managers(case: Case) -> list[Obj]:
    """Return the pods of the controller manager. Managed clusters hide them."""
    pods = case.evidence.list("pods", "kube-system")
    return [p for p in pods if p["metadata"]["name"].startswith(f"{MANAGER}-")]
