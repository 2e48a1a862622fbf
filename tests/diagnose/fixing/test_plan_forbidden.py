"""Actions that no remedy may execute."""

from typing import Any

import pytest

from quorate.diagnose.fixing.plan import forbidden_reason
from quorate.model.fix import Action, Create, Delete, Evict, ObjectRef, Patch, Wait
from quorate.sources.cluster.writer import ClusterWriter

POD, SET = ObjectRef("Pod", "prod", "db-0"), ObjectRef("StatefulSet", "prod", "db")
CLAIM, VOLUME = (ObjectRef("PersistentVolumeClaim", "prod", "data-db-0"), ObjectRef("PersistentVolume", "", "pv"))

REFUSED: list[tuple[str, str, Action]] = [
    ("finalizers by merge", "undo", Patch(POD, {"metadata": {"finalizers": []}})),
    ("finalizers by null", "undo", Patch(POD, {"metadata": {"finalizers": None}})),
    ("finalizers by json", "undo", Patch(POD, [{"op": "remove", "path": "/metadata/finalizers/0"}], "json")),
    ("all metadata by json", "undo", Patch(POD, [{"op": "replace", "path": "/metadata", "value": {}}], "json")),
    ("the whole object by json", "undo", Patch(POD, [{"op": "replace", "path": "", "value": {}}], "json")),
    ("a claim", "delete-pod", Delete(CLAIM)),
    ("a volume", "remove-claim", Delete(VOLUME)),
    ("a set with its pods", "recreate", Delete(SET)),
    (
        "an object of another controller",
        "recreate",
        Create(SET, {"metadata": {"ownerReferences": [{"kind": "Kafka"}]}}),
    ),
]


@pytest.mark.parametrize(("remedy", "do"), [(r, d) for _, r, d in REFUSED], ids=[i for i, _, _ in REFUSED])
def test_forbidden(remedy: str, do: Action) -> None:
    assert forbidden_reason(remedy, do)


ALLOWED: list[tuple[str, Action]] = [
    ("delete-pod", Delete(POD)),
    ("drain", Evict(POD)),
    ("recreate", Delete(SET, orphan=True)),
    ("remove-claim", Delete(CLAIM)),
    ("undo", Patch(SET, [{"op": "replace", "path": "/spec/template", "value": {}}], "json")),
    ("scale", Patch(SET, {"metadata": {"resourceVersion": "1"}, "spec": {"replicas": 3}})),
    ("drain", Wait(POD, "gone", "uid")),
    ("recreate", Create(SET, {"metadata": {"name": "db"}})),
]


@pytest.mark.parametrize(("remedy", "do"), ALLOWED)
def test_allowed(remedy: str, do: Action) -> None:
    assert forbidden_reason(remedy, do) is None


class Recorded:
    def __init__(self) -> None:
        self.bodies: list[bytes] = []

    def request(
        self, method: str, path: str, query: dict[str, str], content_type: str, body: bytes
    ) -> tuple[int, bytes]:
        self.bodies.append(body)
        return 200, b"{}"

    def now(self) -> int:
        return 0

    def wait(self, by: int) -> None:
        raise AssertionError(by)


def test_deletions_have_no_grace_period() -> None:
    line = Recorded()
    hand = ClusterWriter(line)
    sent: list[Any] = [Delete(POD), Delete(SET, orphan=True), Evict(POD)]
    for do in sent:
        hand.send(do, "uid", "1", False)
    assert len(line.bodies) == 3
    assert all(b"gracePeriod" not in body for body in line.bodies)
