"""Pods that wait for their volumes, with the events about attaching and mounting them."""

import re
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, get, grep, placeholder
from quorate.model.events import Event
from quorate.model.fix import Fix
from quorate.model.pod_state import PodState

MULTI_ATTACH = lazy_regex(
    r"Multi-Attach error|already (?:exclusively )?attached to (?:one|another) node|already used by pod|attached to (?:a )?different node"
    r"|RESOURCE_IN_USE_BY_ANOTHER_RESOURCE|is already being used by|already attached to (?:node|an instance)|VolumeInUse|vol-\w+ is not 'available'",
    re.I,
)
_HOLDER = lazy_regex(
    r"(?:attached to (?:a )?different node |already attached to node[ (\"']*|being used by '?[^\s']*/instances/)([a-z0-9][\w.-]*\w)",
    re.I,
)
DENIED = lazy_regex(r"permission denied|operation not permitted|access denied|EACCES|applyFSGroup failed", re.I)
TIMED_OUT = lazy_regex(r"^Unable to (?:attach or )?mount volumes|timeout expired waiting for volumes", re.I)
"""What the kubelet says besides, while it waits: it does not tell why."""
UNREGISTERED = lazy_regex(
    r"driver name (\S+) not found in the list of registered CSI drivers|CSINode \S+ does not contain driver (\S+)"
)
MISSING_OBJECT = lazy_regex(r"(configmap|secret)s? \"|references non-existent", re.I)


@dataclass(frozen=True, slots=True)
class WaitingPod:
    """A pod that waits for its volumes, and the events about them, newest last."""

    pod: PodState
    attach: list[Event]
    mount: list[Event]

    @property
    def newest(self) -> Event | None:
        return max([*self.attach, *self.mount], key=lambda t: t.last, default=None)


def holder_in(message: str) -> str:
    """Return the node to which a volume is still attached according to an event; "" if it does not name it."""
    found = _HOLDER.search(message)
    return found[1] if found is not None else ""


def unregistered_driver(message: str) -> str:
    """Return the CSI driver that is not registered on the node according to an event; "" if it says no such thing."""
    found = UNREGISTERED.search(message)
    return (found[1] or found[2]) if found is not None else ""


def start_driver(node: str, driver: str) -> Fix:
    """Return the advice for a driver that does not run on a node."""
    on = node or "the node"
    return Fix(
        f"Let the node plugin of {driver} run on {on}: its DaemonSet must tolerate the taints of the node and fit on it",
        (
            get("csinode", node or placeholder("node"), o="yaml"),
            get("daemonsets", A=True) | grep("csi", i=True),
            describe("node", node),
        ),
    )


def pods_waiting_for_volumes(case: Case) -> list[WaitingPod]:
    out = []
    for pod in case.in_stage("creating", "init"):
        attach = case.events_of(pod.pod, "FailedAttachVolume")
        mount = case.events_of(pod.pod, "FailedMount", "FailedMapVolume")
        successes = case.events_of(pod.pod, "SuccessfulAttachVolume", "Pulling", "Pulled")
        last_success = max((t.last for t in successes), default=0)
        # Failures before the last success no longer matter.
        attach = [t for t in attach if t.last >= last_success]
        mount = [t for t in mount if t.last >= last_success]
        if attach or mount:
            out.append(WaitingPod(pod, attach, mount))
    return out
