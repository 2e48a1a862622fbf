"""What a live rehearsal has changed. Each change is recorded in a ConfigMap before it is made, so that any later call can undo it.

The ConfigMap is also the namespace's lock: its holder renews it, and another call takes it over only if that has ceased.
Whoever can write it can name changes. So there are only a few kinds, and a change of an object is undone only if that object has
the annotation which was set together with the change.
"""

import hashlib
import re
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, Literal
from uuid import uuid4

import msgspec

from quorate.engine.ownership import hand_back_now
from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import annotations_of, name_of, spec_of, uid_of
from quorate.kube.pod import phase
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.fix import Create, Delete, ObjectRef, Patch
from quorate.model.redaction import sanitize
from quorate.model.status.unfinished import JOURNAL
from quorate.rehearse.live import probe
from quorate.rehearse.live.faults import ENDINGS, Faults
from quorate.rehearse.live.result import LiveError
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Send
from quorate.system.signals import signals_postponed

NAME = JOURNAL
RENEWAL: Duration = 3 * SECOND
PATIENCE: Duration = 60 * SECOND
"""For so long `restore` tries again while the API server does not answer."""
MARK = "quorate.dev/rehearsal-"
BAD_COMMAND = ["/quorate-bad-update"]
"""No image has this program, so a member with it never touches its data."""


class Change(msgspec.Struct, frozen=True):
    """`name` is that of a node, a StatefulSet or a fault. `value`: the former replicas or command; of a fault, its arguments."""

    kind: Literal["cordon", "taint", "replicas", "command", "fault", "probe"]
    name: str
    value: int | tuple[str, ...] | None = None
    source: str = ""

    @property
    def text(self) -> str:
        where = self.value[0] if isinstance(self.value, tuple) and self.value else ""
        texts = {
            "cordon": f"the cordon of node {self.name}",
            "taint": f"the out-of-service taint of node {self.name}",
            "replicas": f"the replicas of statefulset/{self.name} ({self.value} before)",
            "command": f"the bad update of statefulset/{self.name}",
            "fault": f"the freeze of a member on {where}"
            if self.name == "freeze"
            else f"the fault {self.name} of {where}",
            "probe": f"the probe pod {self.name}",
        }
        return sanitize(texts[self.kind])


class Journal:
    """Methods raise QuorateError.

    restored, left   the changes that were undone, and those that `restore` could not undo
    warnings         what may be left, although no later call can undo it
    """

    def __init__(self, writer: ClusterWriter, send: Send, namespace: str, faults: Sequence[Faults]) -> None:
        self._writer, self._send, self._namespace, self.faults = writer, send, namespace, faults
        self._ref, self._holder, self._lock = ObjectRef("ConfigMap", namespace, NAME), uuid4().hex, threading.Lock()
        self.changes: list[Change] = []
        self.restored: list[str] = []
        self.left: list[str] = []
        self.warnings: list[str] = []

    @property
    def exists(self) -> bool:
        return self._writer.read(self._ref) is not None

    @contextmanager
    def held(self, on_progress: Callable[[str], None]) -> Iterator[None]:
        """Hold the lock meanwhile. `changes` begins with those of a call that was killed."""
        self._acquire(on_progress)
        done = threading.Event()
        renewing = threading.Thread(target=self._renew, args=(done,), daemon=True)
        renewing.start()
        try:
            yield
        finally:
            done.set()
            renewing.join()
            if not self.changes:
                with suppress(QuorateError):  # the next call takes it over
                    self._writer.send(Delete(self._ref), "", self._save(), False)

    def _acquire(self, on_progress: Callable[[str], None]) -> None:
        if (found := self._writer.read(self._ref)) is None:
            meta = {"name": NAME, "namespace": self._namespace}
            self._write(
                Create(self._ref, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": self._data()})
            )
            return
        try:
            self.changes = msgspec.json.decode((found.get("data") or {}).get("changes", ""), type=list[Change])
        except msgspec.MsgspecError as error:
            raise LiveError(f"configmap/{NAME} in {self._namespace} is not a record of changes: {error}") from None
        on_progress(f"checking whether the rehearsal of configmap/{NAME} still runs")
        self._writer.wait(4 * RENEWAL)
        self._write(Patch(self._ref, {"data": self._data()}), found["metadata"]["resourceVersion"])

    def _renew(self, done: threading.Event) -> None:
        while not done.wait(RENEWAL / SECOND):
            with suppress(QuorateError):  # the next change notices it
                self._save()

    def _data(self) -> dict[str, str]:
        changes = msgspec.json.encode(self.changes).decode()
        return {"holder": self._holder, "renewed": str(self._writer.now), "changes": changes}

    def _save(self) -> str:
        """Return the new resourceVersion."""
        with self._lock:
            is_own = {"op": "test", "path": "/data/holder", "value": self._holder}
            return self._write(
                Patch(self._ref, [is_own, {"op": "replace", "path": "/data", "value": self._data()}], "json")
            )

    def _write(self, do: Patch | Create, version: str = "") -> str:
        try:
            return str(self._writer.send(do, "", version, False)["metadata"]["resourceVersion"])
        except RequestError as error:
            if error.code in (404, 409, 422):
                raise LiveError(f"another rehearsal is running in the namespace {self._namespace}") from None
            raise

    def record(self, change: Change) -> None:
        """Call it before the change. Of several changes to one thing the first counts, as it has the original value."""
        if not any(_key(one) == _key(change) for one in self.changes):
            self.changes.append(change)
            self._save()

    def make(self, change: Change, patch: Callable[[Obj], Obj]) -> None:
        """Record a change of a node or a StatefulSet, and make it as `edit` does."""
        self.record(change)
        first = next(one for one in self.changes if _key(one) == _key(change))
        self.edit(self._object_of(change), patch, {MARK + change.kind: self._mark(first)})

    def _object_of(self, change: Change) -> ObjectRef:
        is_of_node = change.kind in ("cordon", "taint")
        return (
            ObjectRef("Node", "", change.name) if is_of_node else ObjectRef("StatefulSet", self._namespace, change.name)
        )

    def _mark(self, change: Change) -> str:
        return f"{self._namespace} {hashlib.sha256(msgspec.json.encode(change)).hexdigest()[:32]}"

    def check(self) -> None:
        """Raise LiveError if another call has taken the lock over."""
        self._save()

    def undo(self, kind: str, name: str = "") -> None:
        """Undo the changes of this kind, by default whatever their name is."""
        for change in [one for one in self.changes if one.kind == kind and name in ("", one.name)]:
            self._undo(change)
            self._forget(change)

    def _forget(self, change: Change) -> None:
        self.changes.remove(change)
        self._save()

    def restore(self) -> None:
        """Undo all changes: faults first, the probe last, as it needs the group to remove its data.

        Nothing is raised, but a signal that arrives meanwhile is handled afterwards.
        """
        self.left, deadline = [], self._writer.now + PATIENCE
        with signals_postponed():
            for change in sorted(self.changes, key=lambda one: (one.kind != "fault", one.kind == "probe")):
                try:
                    self._undo_patiently(change, deadline)
                    self._forget(change)
                except QuorateError as error:
                    self.left.append(f"{change.text}: {error}")

    def _undo_patiently(self, change: Change, deadline: Instant) -> None:
        while True:
            try:
                # Else the changes are another call's now. But a fault may be why the API server does not answer.
                with suppress(*[RequestError] * (change.kind == "fault")):
                    self.check()
                self._undo(change)
                return self.check()
            except RequestError as error:
                if 0 < error.code < 500 or self._writer.now > deadline:
                    raise
                self._writer.wait(SECOND)

    def _undo(self, change: Change) -> None:
        ref, mark = self._object_of(change), MARK + change.kind
        if change.kind == "fault":
            self._end_fault(change)
        elif change.kind == "probe":
            self._delete_probe()
        elif annotations_of(self._writer.read(ref) or {}).get(mark) == self._mark(change):
            if change.kind == "command":
                self._revert(ref, change.value)
            self.edit(ref, partial(_undone, change), {mark: None})
        else:  # it was never made, or the annotation was removed
            self.warnings.append(f"check {change.text}: it was left as it is, as its annotation {mark} is missing")
            return
        self.restored.append(change.text)

    def edit(self, ref: ObjectRef, patch: Callable[[Obj], Obj], annotations: Obj | None = None) -> None:
        """Merge what `patch` returns for an object's current spec into it. An object that is gone stays so."""
        for attempts_left in reversed(range(10)):
            if (found := self._writer.read(ref)) is None:
                return
            try:
                body = {"spec": patch(spec_of(found)), "metadata": {"annotations": annotations} if annotations else {}}
                patched = self._writer.send(Patch(ref, body), "", found["metadata"]["resourceVersion"], False)
                hand_back_now(self._writer, found, patched)
                return
            except RequestError as error:
                if error.code != 409 or not attempts_left:
                    raise

    def revert_template(self, name: str, command: Any) -> None:
        def reverted(spec: Obj) -> Obj:
            containers = spec["template"]["spec"]["containers"]
            restored = [{**c, "command": command} if c.get("command") == BAD_COMMAND else c for c in containers]
            return {"template": {"spec": {"containers": restored}}}

        self.edit(ObjectRef("StatefulSet", self._namespace, name), reverted)

    def _revert(self, workload: ObjectRef, command: Any) -> None:
        """The controller does not replace a pod that never became ready."""
        self.revert_template(workload.name, command)
        for _ in range(5):  # the controller may create one more from its cache
            self._writer.wait(2 * SECOND)
            if not (bad := [pod for pod in self._writer.list("pods", self._namespace) if is_bad(pod)]):
                return
            for pod in bad:
                delete(self._writer, pod)

    def _end_fault(self, change: Change) -> None:
        source = next((source for source in self.faults if source.name == change.source), None)
        if source is None:
            raise LiveError(f"only {sanitize(change.source)} can end it: call again with that")
        arguments = change.value if isinstance(change.value, tuple) else ()
        if change.name not in ENDINGS or not all(re.fullmatch(r"\w[\w./-]*", word) for word in arguments):
            raise LiveError(f"configmap/{NAME} names it in a way that Quorate does not")
        source.end(change.name, arguments)

    def _delete_probe(self) -> None:
        ref, deadline = (
            ObjectRef("Pod", self._namespace, probe.NAME),
            self._writer.now + (3 * probe.PATIENCE + 45) * SECOND,
        )
        if pod := self._writer.read(ref):
            try:
                if phase(pod) not in ("Pending", "Succeeded"):  # an abandoned probe removes its data, and ends
                    probe.Probe(self._send, self._namespace, lambda: self._writer.now).remove_data()
            except LiveError as error:
                self.warnings.append(
                    f"the table or key quorate_probe may be left; a later rehearsal removes it: {error}"
                )
            delete(self._writer, pod)
        while self._writer.read(ref):
            if self._writer.now > deadline:
                raise LiveError("it is still terminating")
            self._writer.wait(SECOND // 2)


def _undone(change: Change, spec: Obj) -> Obj:
    """Return the merge patch of a spec that undoes the change."""
    if change.kind == "taint":
        return {"taints": [t for t in spec.get("taints") or () if t["key"] != OUT_OF_SERVICE] or None}
    patches: dict[str, Obj] = {"cordon": {"unschedulable": None}, "replicas": {"replicas": change.value}}
    return patches.get(change.kind, {})


def _key(change: Change) -> object:
    return change if change.kind == "fault" else (change.kind, change.name)


def is_bad(pod: Obj) -> bool:
    return any(container.get("command") == BAD_COMMAND for container in spec_of(pod)["containers"])


def delete(writer: ClusterWriter, obj: Obj) -> None:
    """Delete this very object, unless it is gone or was replaced."""
    try:
        writer.send(Delete(ObjectRef(obj["kind"], obj["metadata"]["namespace"], name_of(obj))), uid_of(obj), "", False)
    except RequestError as error:
        if error.code not in (404, 409):
            raise
