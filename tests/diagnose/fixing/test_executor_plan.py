"""Actions that no remedy may execute."""

from typing import Any

import pytest

from quorate.diagnose.fixing.executor import forbidden_reason
from quorate.model.fix import Action, Create, Delete, Evict, ObjectRef, Patch, Wait
from quorate.sources.cluster.writer import ClusterWriter

POD, SET = ObjectRef("Pod", "prod", "db-0"), ObjectRef("StatefulSet", "prod", "db")
CLAIM, VOLUME = (ObjectRef("PersistentVolumeClaim", "prod", "data-db-0"), ObjectRef("PersistentVolume", "", "pv"))

REFUSED: list[tuple[str, Action]] = [
    ("finalizers by merge", Patch(POD, {"metadata": {"finalizers": []}})),
    ("finalizers by null", Patch(POD, {"metadata": {"finalizers": None}})),
    ("finalizers by json", Patch(POD, [{"op": "remove", "path": "/metadata/finalizers/0"}], "json")),
    ("all metadata by json", Patch(POD, [{"op": "replace", "path": "/metadata", "value": {}}], "json")),
    ("the whole object by json", Patch(POD, [{"op": "replace", "path": "", "value": {}}], "json")),
    ("a claim", Delete(CLAIM)),
    ("a volume", Delete(VOLUME)),
    ("a set with its pods", Delete(SET)),
    ("an object of another controller", Create(SET, {"metadata": {"ownerReferences": [{"kind": "Kafka"}]}})),
]


@pytest.mark.parametrize("do", [d for _, d in REFUSED], ids=[i for i, _ in REFUSED])
def test_forbidden(do: Action) -> None:
    assert forbidden_reason(do)


ALLOWED: list[Action] = [
    Delete(POD),
    Evict(POD),
    Delete(SET, orphan=True),
    Patch(SET, [{"op": "replace", "path": "/spec/template", "value": {}}], "json"),
    Patch(SET, {"metadata": {"resourceVersion": "1"}, "spec": {"replicas": 3}}),
    Wait(POD, "gone", "uid"),
    Create(SET, {"metadata": {"name": "db"}}),
]


@pytest.mark.parametrize("do", ALLOWED)
def test_allowed(do: Action) -> None:
    assert forbidden_reason(do) is None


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
