"""The path from a pod to its data: PVC, StorageClass, PersistentVolume, attachment and mount. `causes/volumes.py` walks it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.hypothesis import Assessment, Concerned, Severity
from quorate.kube import Obj
from quorate.kube.claims import SELECTED_NODE, storage_class_name, volume_name, volume_of, waits_for_consumer
from quorate.kube.clock import Duration, Instant
from quorate.kube.objects import annotations_of, name_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event, created_at
from quorate.model.fix import Fix, ObjectRef, Step
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text

CLASSES = "storageclasses.storage.k8s.io"
ATTACHMENTS = "volumeattachments.storage.k8s.io"
_EXTERNAL = lazy_regex(r"external provisioner [\"']([^\"']+)[\"']")
_NOT_FOUND = lazy_regex(r'persistentvolumeclaim "([^"]+)" not found')


@dataclass(frozen=True, slots=True)
class Break:
    """A broken link, with its evidence.

    row, values  its words in volumes.yaml, by default those of its rule; `steps` follow the commands there
    message      what a component has reported: a known phrase in it gives the meaning and the advice
    driver       the storage driver to ask next: it may be down, or log why
    """

    seen: Assessment
    row: str = ""
    values: Mapping[str, str] = field(default_factory=dict)
    steps: tuple[Step, ...] = ()
    message: str = ""
    driver: str = ""
    pod: PodState | None = None
    advice: Fix | None = None
    suspect: ObjectRef | None = None
    severity: Severity = "problem"
    waits_for: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class WaitingPod:
    """A pod that waits for its volumes, and the events about them, newest last."""

    pod: PodState
    attach: list[Event]
    mount: list[Event]

    @property
    def newest(self) -> Event | None:
        return max([*self.attach, *self.mount], key=lambda event: event.last, default=None)


@per_case
def pods_waiting_for_volumes(case: Case) -> list[WaitingPod]:
    """Return the pods with failures to attach or mount that no success has followed."""
    found = []
    for pod in case.in_stage("creating", "init"):
        successes = case.events_of(pod.pod, "SuccessfulAttachVolume", "Pulling", "Pulled")
        success = max((event.last for event in successes), default=0)
        attach = [e for e in case.events_of(pod.pod, "FailedAttachVolume") if e.last >= success]
        mount = [e for e in case.events_of(pod.pod, "FailedMount", "FailedMapVolume") if e.last >= success]
        if attach or mount:
            found.append(WaitingPod(pod, attach, mount))
    return found


class VolumePath:
    """A PVC with the pods that use it and what it leads to. An object is empty if it does not exist or was not read.

    `name` is "" for a pod whose PVCs are not known: only the scheduler and the kubelet tell of its volumes then.
    """

    def __init__(self, case: Case, name: str, pods: list[PodState]) -> None:
        self.case, self.name, self.pods = case, name, pods
        self.label = f"PersistentVolumeClaim/{name}"
        self.claim: Obj = (case.obj if case.label == self.label else case.claim_named(name)) or {}
        self.spec: Obj = self.claim.get("spec") or {}
        self.class_name = storage_class_name(self.claim) if self.claim else ""
        self.storage_class: Obj = case.class_named(self.class_name) or {}
        self.volume_name = volume_name(self.claim) if self.claim else ""
        self.volume: Obj = case.volume_named(self.volume_name) or {}
        self.events = case.events_of(self.claim) if self.claim else []
        self.since: Instant | None = created_at(self.claim) if self.claim else None
        self.phase: str = (self.claim.get("status") or {}).get("phase", "Pending") if self.claim else ""
        if self.phase == "Pending" and is_from_text(self.claim) and any(pod.node for pod in pods):
            self.phase = "Bound"  # Its pod has been scheduled since the text told of it.

    def event(self, *reasons: str) -> Event | None:
        """Return the newest event on the PVC with one of these reasons."""
        return next((event for event in reversed(self.events) if event.reason in reasons), None)

    def is_older(self, than: Duration) -> bool:
        return self.since is None or self.case.now - self.since >= than

    @property
    def needs_volume(self) -> bool:
        """Whether it is Pending, and names no volume of its own."""
        return self.phase == "Pending" and not self.volume_name

    @property
    def source(self) -> Obj:
        """The snapshot or PVC from which it is to be filled."""
        return self.spec.get("dataSource") or self.spec.get("dataSourceRef") or {}

    @property
    def attachments(self) -> list[Obj]:
        return [
            a for a in self.case.evidence.list(ATTACHMENTS) if self.volume_name and volume_of(a) == self.volume_name
        ]

    @property
    def waiting(self) -> WaitingPod | None:
        return next(
            (w for w in pods_waiting_for_volumes(self.case) if any(w.pod.name == p.name for p in self.pods)), None
        )

    @property
    def driver(self) -> str:
        """The provisioner of its class, or the one that it waits for."""
        named = (match[1] for event in self.events if (match := _EXTERNAL.search(event.message)))
        annotation = self.claim and annotations_of(self.claim).get("volume.kubernetes.io/storage-provisioner")
        return str(self.storage_class.get("provisioner") or annotation or next(named, ""))

    def scheduler_says(self, words: str) -> Assessment | None:
        pod = next((p for p in self.pods if p.stage == "unscheduled" and words in p.message), None)
        return self.assess().proves(pod.message, f"{pod.label} condition PodScheduled", pod.since) if pod else None

    def assess(self, *others: Concerned) -> Assessment:
        """Begin an assessment that concerns the PVC, its pods and the others."""
        assessment = Assessment(self.label if self.name else None, *self.pods, *others)
        if self.phase == "Pending":
            text = f"claim {self.name} is Pending{self.case.lasting(self.since)}"
            assessment.notes(text, f"{self.label} status.phase", self.since)
        return assessment


@per_case
def volume_paths(case: Case) -> list[VolumePath]:
    """Return a path for each PVC, and for each pod that has not started and names none."""
    users: dict[str, list[PodState]] = {name_of(claim): [] for claim in case.claims}
    unknown = []
    for pod in case.pods:
        names = claim_names(pod.pod) or (_NOT_FOUND.findall(pod.message) if is_from_text(pod.pod) else [])
        for name in dict.fromkeys(names):
            users.setdefault(name, []).append(pod)
        if not names and pod.stage in ("unscheduled", "creating", "config", "init"):
            unknown.append(VolumePath(case, "", [pod]))
    return [*(VolumePath(case, name, pods) for name, pods in users.items()), *unknown]


def pending_claims(case: Case) -> list[VolumePath]:
    return [path for path in volume_paths(case) if path.phase == "Pending"]


def waits_for_node(path: VolumePath) -> bool:
    """Whether the PVC waits for its pod to be scheduled, which is normal for its class (WaitForFirstConsumer)."""
    is_delayed = waits_for_consumer(path.storage_class or None) or path.event("WaitForFirstConsumer") is not None
    return is_delayed and path.needs_volume and not annotations_of(path.claim).get(SELECTED_NODE)
