"""What is on the volumes of a simulated cluster, which itself knows no data."""

from typing import Any

from quorate.change.copy_jobs import OF_SET
from quorate.kube.objects import labels_of, name_of, uid_of
from quorate.kube.pod import is_finished, phase
from quorate.simulator.apiserver.store import Change
from quorate.simulator.world import World

Obj = dict[str, Any]


class Disks:
    """A running member writes at each change of the cluster. A copy has what its source had when its pod was created.

    data      by volume: the last write that it has
    written   by PVC of a member: its last write
    faults    each start of a member on a volume that lacks a write, or while a copy may write to that volume
    """

    def __init__(self, world: World) -> None:
        self.world, self.count = world, 0
        self.data: dict[str, int] = {}
        self.written: dict[str, int] = {}
        self.faults: list[str] = []
        self.running: dict[str, dict[str, str]] = {}
        self.copies: dict[str, tuple[list[str], list[int]]] = {}
        self.most_stopped, self.members = 0, len(world.reader.list("pods", "shop"))
        for pod in world.reader.list("pods", "shop"):
            self._on_member(pod, is_gone=False)
        world.subscribe(self.on_change)

    def volume_of(self, claim: str) -> str:
        return (self.world.get("persistentvolumeclaims", "shop", claim) or {"spec": {}})["spec"].get("volumeName", "")

    def on_change(self, change: Change) -> None:
        obj, is_gone = change.new, change.type == "DELETED"
        self._write()
        if change.resource == "persistentvolumes" and is_gone:
            self.data.pop(name_of(obj), None)
        elif change.resource == "pods":
            (self._on_copy if OF_SET in labels_of(obj) else self._on_member)(obj, is_gone=is_gone)

    def _write(self) -> None:
        self.count += 1
        for volumes in self.running.values():
            for claim, volume in volumes.items():
                self.data[volume] = self.written[claim] = self.count

    def _on_member(self, pod: Obj, *, is_gone: bool) -> None:
        if is_gone or is_finished(pod):
            self.running.pop(uid_of(pod), None)
            self.most_stopped = max(self.most_stopped, self.members - len(self.running))
        elif phase(pod) == "Running" and uid_of(pod) not in self.running:
            volumes = self.running[uid_of(pod)] = {claim: self.volume_of(claim) for claim in _claims(pod)}
            copied = {self.volume_of(claim) for claims, _ in self.copies.values() for claim in claims}
            for claim, volume in volumes.items():
                if self.data.get(volume) != self.written.get(claim) or volume in copied:
                    self.faults.append(f"{name_of(pod)} started on {volume} without its writes")
            self._write()

    def _on_copy(self, pod: Obj, *, is_gone: bool) -> None:
        targets = [claim for claim in _claims(pod) if claim.startswith("quorate-move-")]
        if uid_of(pod) not in self.copies and not (is_gone or is_finished(pod)):
            sources = (self.volume_of(claim.removeprefix("quorate-move-")) for claim in targets)
            self.copies[uid_of(pod)] = targets, [self.data.get(source, 0) for source in sources]
        elif (is_gone or is_finished(pod)) and (copy := self.copies.pop(uid_of(pod), None)):
            is_complete = phase(pod) == "Succeeded" and pod["spec"]["containers"][0]["env"][0].get("value") != "prepare"
            self.data |= {
                self.volume_of(claim): write if is_complete else -1 for claim, write in zip(*copy, strict=True)
            }


def _claims(pod: Obj) -> list[str]:
    return [v["persistentVolumeClaim"]["claimName"] for v in pod["spec"]["volumes"] if "persistentVolumeClaim" in v]
