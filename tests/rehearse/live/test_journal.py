"""The record of changes as a lock, and as input that others can write."""

import json

import pytest
from tests.change.cluster import NAMESPACE, Writer, view, world_with_set
from tests.rehearse.live.staged import Stage

from quorate.engine.ownership import managers_of
from quorate.rehearse.live.journal import NAME, Change, Journal
from quorate.rehearse.live.result import LiveError


def left_by_another(stage: Stage, *changes: object) -> None:
    meta, data = {"name": NAME, "namespace": "default"}, {"holder": "other", "changes": json.dumps(changes)}
    stage.client.create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data})


def test_a_rehearsal_that_still_renews_its_lock_is_left_alone():
    stage = Stage()
    left_by_another(stage, {"kind": "replicas", "name": "etcd", "value": 5})
    stage.wait = lambda _: stage.client.patch("configmaps", "default", NAME, {"data": {"renewed": "now"}})
    with pytest.raises(LiveError, match="another rehearsal is running"), stage.journal().held(print):
        pass
    assert stage.client.get("configmaps", "default", NAME)["data"]["holder"] == "other"


def test_one_that_has_lost_its_lock_changes_nothing_more():
    stage = Stage()
    with (journal := stage.journal()).held(print):
        stage.client.patch("configmaps", "default", NAME, {"data": {"holder": "other"}})
        with pytest.raises(LiveError, match="another rehearsal is running"):
            journal.record(Change("cordon", "node-1"))
    assert stage.client.get("configmaps", "default", NAME)["data"]["changes"] == "[]"


def test_a_fault_stays_recorded_until_its_source_can_end_it():
    stage = Stage()
    left_by_another(stage, {"kind": "fault", "name": "cut", "value": ["node-1"], "source": stage.name})
    with (journal := stage.journal(faults=False)).held(print):
        journal.restore()
    assert journal.left == ["the fault cut of node-1: only the stage can end it: call again with that"]
    with (journal := stage.journal()).held(print):
        journal.restore()
    assert (journal.restored, journal.exists) == (["the fault cut of node-1"], False)


def test_a_forged_record_neither_sets_a_command_nor_passes_options():
    stage = Stage()
    forged = {"kind": "fault", "name": "cut", "value": ["--help"], "source": stage.name}
    left_by_another(stage, {"kind": "command", "name": "etcd", "value": ["echo"]}, forged)
    with (journal := stage.journal()).held(print):
        journal.restore()
    assert len(journal.left) == 1
    assert all("/configmaps/" in request for request in stage.writes)


def test_a_forged_record_neither_scales_nor_ends_the_cordon_of_another():
    stage = Stage()
    stage.client.patch("nodes", "", "node-1", {"spec": {"unschedulable": True}})
    left_by_another(stage, {"kind": "replicas", "name": "etcd", "value": 0}, {"kind": "cordon", "name": "node-1"})
    with (journal := stage.journal()).held(print):
        journal.restore()
    assert all("/configmaps/" in request for request in stage.writes)
    assert (journal.restored, len(journal.warnings)) == ([], 2)


def test_an_undone_change_leaves_the_field_to_its_manager():
    world = world_with_set()
    before = managers_of(view(world).obj)
    with (journal := Journal(Writer(world), None, NAMESPACE, ())).held(print):
        journal.make(Change("replicas", "db", 3), lambda _: {"replicas": 4})
        journal.restore()
    after = managers_of(view(world).obj)
    assert [(e["manager"], e["fieldsV1"]) for e in after] == [(e["manager"], e["fieldsV1"]) for e in before]
