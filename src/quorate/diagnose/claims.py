"""Claims that are not bound, with their storage classes and events."""

from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment
from quorate.kube import Obj
from quorate.kube.claims import has_class, storage_class_name, waits_for_consumer
from quorate.kube.clock import Instant
from quorate.model.events import Event, instant

CLASSES = "storageclasses.storage.k8s.io"
NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""The provisioner of a class whose volumes people create."""


@dataclass(frozen=True, slots=True)
class PendingClaim:
    """A claim that is not bound. `storage_class` is None if it does not exist or was not read, or if the claim names none."""

    obj: Obj
    class_name: str
    storage_class: Obj | None
    events: list[Event]
    since: Instant | None

    @property
    def name(self) -> str:
        return str(self.obj["metadata"]["name"])

    @property
    def label(self) -> str:
        return f"PersistentVolumeClaim/{self.name}"

    @property
    def volume_name(self) -> str:
        """The volume that the claim names, or "". Such a claim binds to no other volume and is not provisioned."""
        return str(self.obj["spec"].get("volumeName") or "")

    def newest_event(self, *reasons: str) -> Event | None:
        """Return the newest event with one of these reasons."""
        return next((t for t in reversed(self.events) if t.reason in reasons), None)

    @property
    def delayed(self) -> bool:
        """Whether its class binds claims only when a pod is scheduled (WaitForFirstConsumer)."""
        return waits_for_consumer(self.storage_class) or self.newest_event("WaitForFirstConsumer") is not None


def pending_claims(case: Case) -> list[PendingClaim]:
    """Return the claims of the case that are not bound, by name."""
    out = []
    for claim in case.pending_claims:
        name = storage_class_name(claim)
        found = case.evidence.get(CLASSES, "", name) if name else None
        since = instant(claim["metadata"].get("creationTimestamp"))
        out.append(PendingClaim(claim, name, found, case.events_of(claim), since))
    return out


OFTEN = 4


def repeated_provisioning(claim: PendingClaim) -> Event | None:
    """Return the event of a provisioner that has started repeatedly: a successful one starts only once."""
    event = claim.newest_event("Provisioning")
    return event if event is not None and event.count >= OFTEN else None


def has_class_name(claim: Obj) -> bool:
    return has_class(claim) and bool(storage_class_name(claim))


def waits_for_node(case: Case, claim: PendingClaim) -> bool:
    """Whether the claim waits for its pod to be scheduled, which is normal for its class."""
    if not claim.delayed or claim.volume_name:
        return False
    return not (claim.obj["metadata"].get("annotations") or {}).get("volume.kubernetes.io/selected-node")


def assess(claim: PendingClaim, weight: float, text: str) -> Assessment:
    return Assessment().supports(weight, text, f"{claim.label} status.phase", claim.since)


def concerned_objects(case: Case, claims: list[PendingClaim]) -> list[str]:
    users = [p.label for f in claims for p in case.pods_using(f.obj)]
    return [*(f.label for f in claims), *users]


def list_names(claims: list[PendingClaim], max_: int = 3) -> str:
    shown = ", ".join(f.name for f in claims[:max_])
    return shown + (f" and {len(claims) - max_} more" if len(claims) > max_ else "")
