"""The VolumeSnapshot that outlives a PVC, and the watch for pods that could write after it was taken.

An earlier snapshot is never used in its place: a pod may have written since, and readyToUse stays true after the storage
has lost the data.
"""

import re
from dataclasses import dataclass
from itertools import chain, count

from quorate.change.backups import content_ref, until_snapshot_ready
from quorate.change.restored_pod import new_object
from quorate.engine.steps import Do, Stop, Wait
from quorate.kube import Obj, quantity
from quorate.kube.claims import capacity, storage_class_name, volume_mode
from quorate.kube.clock import MINUTE
from quorate.kube.objects import is_terminating, labels_of, name_of, namespace_of, non_empty, status_of, uid_of
from quorate.kube.pod import claim_names, is_finished
from quorate.kube.stateful_sets import PODS
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import GROUP, KIND, SNAPSHOTS, bound_content
from quorate.model.command import describe
from quorate.model.events import about_of
from quorate.model.evidence import Evidence
from quorate.model.fix import Create, ObjectRef
from quorate.model.redaction import sanitize
from quorate.model.storage.claim_usage import EVENTS, Claim
from quorate.sources.cluster.writer import ClusterWriter

SAVED_CLAIM = "quorate.dev/claim"
"""Label of a VolumeSnapshot whose content is retained: the uid of the PVC."""


@dataclass(frozen=True, slots=True)
class SnapshotView:
    """A VolumeSnapshot and its content, as far as they exist."""

    snapshot: Obj | None
    content: Obj | None


@dataclass(frozen=True, slots=True)
class ClaimBackup:
    """A planned VolumeSnapshot of a PVC, whose data outlives the PVC and its namespace."""

    claim: Claim
    name: str
    class_name: str

    @classmethod
    def new(cls, claim: Claim, seen: Evidence, class_name: str) -> "ClaimBackup":
        """Return a backup with a name that no VolumeSnapshot has."""
        stem = f"{name_of(claim.obj)[:230]}-{re.sub('[^0-9]', '', time_text(seen.now))}"
        taken = set(map(name_of, seen.list(SNAPSHOTS, namespace_of(claim.obj))))
        names = chain([stem], (f"{stem}-{number}" for number in count(2)))
        return cls(claim, next(name for name in names if name not in taken), class_name)

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef(KIND, namespace_of(self.claim.obj), self.name, SNAPSHOTS)

    @property
    def label(self) -> str:
        return f"volumesnapshot/{self.name}"

    def read(self, writer: ClusterWriter) -> SnapshotView:
        """Read the VolumeSnapshot and its content. Raises RequestError."""
        snapshot = writer.read(self.ref)
        content = bound_content(snapshot or {})
        return SnapshotView(snapshot, writer.read(content_ref(content)) if content else None)

    def next_step(self, seen: SnapshotView) -> Do | Wait | Stop | None:
        """Return the next step; None while the snapshot is ready and retained."""
        if seen.snapshot is None:
            return Do(f"create {self.label}", self._creation())
        if is_terminating(seen.snapshot) or (seen.content is not None and is_terminating(seen.content)):
            return Stop(f"another client is deleting {self.label}, so it cannot be restored: run the command again")
        if seen.content is not None and seen.content["spec"]["deletionPolicy"] != "Retain":
            retained = {"spec": {"deletionPolicy": "Retain"}}
            return Do.patch(f"set deletionPolicy: Retain for {self.label}", seen.content, retained)
        hint = f"see {describe('volumesnapshot', self.name, n=self.ref.namespace)}"
        if waiting := until_snapshot_ready(seen.snapshot, hint):
            return waiting
        if seen.content is None:
            return Wait(f"until the content of {self.label} exists", 2 * MINUTE, hint, about=(seen.snapshot,))
        return None

    def restored_claim(self, snapshot: Obj | None) -> Obj:
        """Return the manifest of the PVC that gets the data back.

        Below the snapshot's restoreSize it would stay Pending. A PVC that was expanded without a pod reports less than that.
        """
        old = self.claim.obj
        sizes = [self.claim.size, str(status_of(snapshot or {}).get("restoreSize") or "0")]
        if self.claim.volume is not None:
            sizes.append(capacity(self.claim.volume))
        return {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": non_empty(name=name_of(old), namespace=namespace_of(old), labels=labels_of(old)),
            "spec": {
                "accessModes": old["spec"]["accessModes"],
                **non_empty(storageClassName=storage_class_name(old)),
                "volumeMode": volume_mode(old),
                "resources": {"requests": {"storage": max(sizes, key=quantity.parse)}},
                "dataSource": {"apiGroup": GROUP, "kind": KIND, "name": self.name},
            },
        }

    def _creation(self) -> Create:
        labels = {"app.kubernetes.io/managed-by": "quorate", SAVED_CLAIM: uid_of(self.claim.obj)}
        spec = {
            "source": {"persistentVolumeClaimName": name_of(self.claim.obj)},
            "volumeSnapshotClassName": self.class_name,
        }
        fields = {"apiVersion": f"{GROUP}/v1", "metadata": {"labels": labels}, "spec": spec}
        return Create(*new_object(KIND, SNAPSHOTS, self.ref.namespace, self.name, **fields))


class UseWatch:
    """Notices pods that use a PVC from now on. `use` describes the first one. Methods raise RequestError."""

    def __init__(self, writer: ClusterWriter, claim: Obj) -> None:
        self.use: str | None = None
        self._writer = writer
        self._claim = claim
        earlier = set(self._pods_in_events())
        pods = writer.list(PODS, namespace_of(claim))
        self._finished = {uid_of(pod) for pod in pods if is_finished(pod)}
        self._known = earlier | set(map(uid_of, pods))

    def poll(self, *, with_events: bool) -> None:
        """Read the pods. Events also show those that came and went between two polls, but not their volumes."""
        claim = name_of(self._claim)
        started = self._pods_in_events() if with_events else {}
        for pod in self._writer.list(PODS, namespace_of(self._claim)):
            self._known.add(uid_of(pod))
            if claim in claim_names(pod) and uid_of(pod) not in self._finished:
                self.use = self.use or f"pod/{name_of(pod)} has used PVC {claim}"
        for uid, name in started.items():
            if uid not in self._known:
                self.use = self.use or f"pod/{name}, which is gone, may have used PVC {claim}"

    def _pods_in_events(self) -> dict[str, str]:
        """Return the names of the pods that have started, by uid."""
        events = self._writer.list_if_allowed(EVENTS, namespace_of(self._claim))
        subjects = (about_of(event) for event in events if event.get("reason") == "Started")
        return {s["uid"]: sanitize(s.get("name") or "") for s in subjects if s.get("kind") == "Pod" and s.get("uid")}
