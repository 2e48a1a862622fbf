from typing import Any

import pytest

from quorate.simulator.controllers.statefulset import pods
from quorate.simulator.controllers.statefulset.pods import ClaimOwners
from quorate.simulator.runtime.controller import Create, RecordEvent, Update

SET = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "set-uid", "controller": True}
POD = {"apiVersion": "v1", "kind": "Pod", "name": "web-1", "uid": "pod-uid", "controller": True}
OTHER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "x", "uid": "x-uid"}
POLICIES = [("Retain", "Retain"), ("Retain", "Delete"), ("Delete", "Retain"), ("Delete", "Delete")]


def owners(make: Any, policy: tuple[str, str], wanted: bool = True, pod_uid: str = "pod-uid") -> ClaimOwners:
    return ClaimOwners(make(policy=policy, templates=["data"]), "web-1", pod_uid, 1, wanted)


def claim(*refs: dict[str, Any]) -> dict[str, Any]:
    return {"kind": "PersistentVolumeClaim", "metadata": {"name": "data-web-1", "ownerReferences": list(refs)}}


@pytest.mark.parametrize("policy", POLICIES)
@pytest.mark.parametrize("wanted", [True, False])
@pytest.mark.parametrize("before", [(), (SET,), (POD,), (SET, POD), (OTHER, SET), ({**SET, "controller": False},)])
def test_claim_owners_follow_the_retention_policy(
    make: Any, policy: tuple[str, str], wanted: bool, before: Any
) -> None:
    """The owner is the condemned pod, else the StatefulSet; foreign owners stay."""
    claim_owners = owners(make, policy, wanted)
    held = {"data-web-1": claim(*before)}
    for action in pods.update_claim_owners(claim_owners, held):
        assert isinstance(action, Update)
        held["data-web-1"] = action.obj
    uids = {ref["uid"] for ref in held["data-web-1"]["metadata"].get("ownerReferences", [])}
    by_pod = policy[0] == "Delete" and not wanted
    expected = ({"pod-uid"} if by_pod else set()) | ({"set-uid"} if policy[1] == "Delete" and not by_pod else set())
    assert uids == expected | ({"x-uid"} if OTHER in before else set())
    assert pods.claim_owners_match(claim_owners, held)
    assert pods.update_claim_owners(claim_owners, held) == []


def test_owner_references_must_be_controllers(make: Any) -> None:
    (action,) = pods.update_claim_owners(owners(make, ("Delete", "Retain"), wanted=False), {"data-web-1": claim()})
    assert isinstance(action, Update)
    assert action.obj["metadata"]["ownerReferences"] == [{**POD, "blockOwnerDeletion": True}]


@pytest.mark.parametrize("policy", POLICIES)
@pytest.mark.parametrize("stale", [{**SET, "uid": "gone"}, {**POD, "uid": "gone"}])
def test_claims_of_earlier_owners_are_left_alone(make: Any, policy: tuple[str, str], stale: Any) -> None:
    claim_owners = owners(make, policy)
    assert pods.claim_owners_match(claim_owners, {"data-web-1": claim(stale)})
    assert not [
        a for a in pods.update_claim_owners(claim_owners, {"data-web-1": claim(stale)}) if isinstance(a, Update)
    ]


def test_a_foreign_controller_is_reported_and_kept(make: Any) -> None:
    foreign = {**OTHER, "controller": True}
    claim_owners = owners(make, ("Retain", "Delete"))
    (event,) = pods.update_claim_owners(claim_owners, {"data-web-1": claim(foreign)})
    assert isinstance(event, RecordEvent)
    assert (event.type, event.reason) == ("Warning", "ConflictingController")
    assert event.message.startswith("PersistentVolumeClaim data-web-1 has a conflicting OwnerReference")
    _, update = pods.update_claim_owners(claim_owners, {"data-web-1": claim(foreign, SET)})
    assert isinstance(update, Update)
    assert update.obj["metadata"]["ownerReferences"] == [foreign]


def test_a_foreign_controller_is_irrelevant_with_retain(make: Any) -> None:
    assert (
        pods.update_claim_owners(
            owners(make, ("Retain", "Retain")), {"data-web-1": claim({**OTHER, "controller": True})}
        )
        == []
    )


@pytest.mark.parametrize(
    ("policy", "ref", "stale"),
    [
        (("Delete", "Retain"), {**POD, "uid": "earlier"}, True),
        (("Retain", "Delete"), {**POD, "uid": "earlier"}, False),
        (("Delete", "Retain"), SET, False),
        (("Delete", "Retain"), {**POD, "name": "web-2"}, False),
    ],
)
def test_a_claim_of_an_earlier_pod_is_stale(make: Any, policy: Any, ref: Any, stale: bool) -> None:
    assert pods.has_stale_claim(owners(make, policy, pod_uid=""), {"data-web-1": claim(ref)}) is stale


def test_missing_claims_are_created_from_every_template(make: Any) -> None:
    found = make(templates=["data", "logs"])
    found["spec"]["volumeClaimTemplates"][1]["metadata"] |= {
        "labels": {"a": "1", "app": "x"},
        "annotations": {"n": "v"},
    }
    actions, message = pods.create_missing_claims(found, "web-1", 1, {}, "Create")
    made = [action.obj for action in actions if isinstance(action, Create)]
    assert message == ""
    assert [m["metadata"] for m in made] == [
        {"name": "data-web-1", "namespace": "default", "labels": {"app": "web"}},
        {"name": "logs-web-1", "namespace": "default", "labels": {"a": "1", "app": "web"}, "annotations": {"n": "v"}},
    ]
    assert made[0]["kind"] == "PersistentVolumeClaim"


def test_existing_claims_are_used_and_terminating_ones_are_errors(make: Any) -> None:
    found = make(templates=["a", "b", "c"])
    going = {"metadata": {"name": "a-web-1", "deletionTimestamp": "2026-01-01T00:00:00Z"}}
    actions, message = pods.create_missing_claims(found, "web-1", 1, {"a-web-1": going, "b-web-1": claim()}, "Create")
    assert [a.obj["metadata"]["name"] for a in actions if isinstance(a, Create)] == ["c-web-1"]
    assert message == "pvc a-web-1 is being deleted"
    _, message = pods.create_missing_claims(found, "web-1", 1, {"a-web-1": going, "b-web-1": going}, "Create")
    assert message == "[pvc a-web-1 is being deleted, pvc b-web-1 is being deleted]"
