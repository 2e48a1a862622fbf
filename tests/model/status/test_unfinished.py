"""An unfinished change is a problem for `status`, `diagnose` and `watch`, with the command that resumes it."""

import json

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from tests.watch.monitored import Monitored

import quorate
from quorate.change import adopt, drain
from quorate.change.scale import steps as scale
from quorate.kube.clock import MINUTE
from quorate.kube.stateful_sets import FROZEN, LOCK_LABEL, RECORD_LABEL, RECORD_PREFIX
from quorate.kube.times import time_text
from quorate.model.kubectl import shell_lines
from quorate.model.status.health import NOT_ASKED
from quorate.rehearse.live import journal

SETS = "statefulsets.apps"
RESUME_RESIZE = "quorate resize resume statefulset/db -n prod"
SELECTIONS = {
    "by name": (("statefulset/db",), {"namespace": NAMESPACE}),
    "namespace": ((), {"namespace": NAMESPACE}),
    "cluster": ((), {"all_namespaces": True}),
}


@pytest.fixture
def cluster():
    cluster = ScenarioCluster(2)
    cluster.statefulset()
    return cluster


def dump_of(cluster, folder):
    objects = cluster.world.store.objects
    items = [obj for resource in objects.resources() for obj in objects.list(resource)]
    dump = folder / "dump.json"
    dump.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    return dump


@pytest.fixture
def reports(cluster, tmp_path):
    def of_dump(selection="by name"):
        dump = dump_of(cluster, tmp_path)
        targets, options = SELECTIONS[selection]
        return [command(*targets, dump=dump, **options) for command in (quorate.status, quorate.diagnose)]

    return of_dump


def record(cluster, kind, label=RECORD_LABEL):
    metadata = {"labels": {label: kind}}
    cluster.create("configmaps", "v1", "ConfigMap", f"{RECORD_PREFIX}db", {}, metadata=metadata, data={})


def freeze(cluster):
    cluster.client.patch(SETS, NAMESPACE, "db", {"spec": {"updateStrategy": {"rollingUpdate": {"partition": FROZEN}}}})
    cluster.run(MINUTE)


def assert_resumed_by(reports, command):
    for report in reports:
        assert report.exit_code == 1
        assert {(f.check, *shell_lines(f.fix.steps)) for f in report.findings} == {("change-unfinished", command)}
        assert command in report.render("text")


@pytest.mark.parametrize("kind", ["rollout", "resize", scale.KIND, adopt.KIND])
def test_a_recorded_change_is_resumed_and_its_partition_is_left_alone(cluster, reports, kind):
    record(cluster, kind)
    freeze(cluster)
    assert_resumed_by(reports(), RESUME_RESIZE.replace("resize", "rollout") if kind == "rollout" else RESUME_RESIZE)


@pytest.mark.parametrize("selection", SELECTIONS)
@pytest.mark.parametrize("propagation", ["Orphan", "Background"])
def test_a_resize_has_deleted_the_stateful_set(cluster, reports, selection, propagation):
    record(cluster, "resize")
    cluster.client.delete(SETS, NAMESPACE, "db", propagation=propagation)
    cluster.run(MINUTE)
    assert_resumed_by(reports(selection), RESUME_RESIZE)


@pytest.mark.parametrize("selection", SELECTIONS)
def test_a_drain_is_unfinished_until_its_node_is_uncordoned(cluster, reports, selection):
    node = cluster.world.get("pods", NAMESPACE, "db-0")["spec"]["nodeName"]
    begun = drain.Record((node,), time_text(cluster.world.now), drain.DrainOptions())
    cluster.client.patch("nodes", "", node, drain.cordon(cluster.world.get("nodes", "", node), begun).action.body)
    assert_resumed_by(reports(selection), f"quorate drain resume {node}")
    cluster.client.patch("nodes", "", node, {"spec": {"unschedulable": None}})
    assert not any(report.findings for report in reports(selection))


def test_the_diagnosis_of_a_drained_node_does_not_lead_to_itself(cluster, tmp_path):
    node = cluster.world.get("pods", NAMESPACE, "db-0")["spec"]["nodeName"]
    begun = drain.Record((node,), time_text(cluster.world.now), drain.DrainOptions())
    cluster.client.patch("nodes", "", node, drain.cordon(cluster.world.get("nodes", "", node), begun).action.body)
    text = quorate.diagnose(f"node/{node}", dump=dump_of(cluster, tmp_path)).render("text")
    assert f"quorate drain resume {node}" in text
    assert "quorate diagnose node/" not in text


def test_a_live_rehearsal_has_left_a_change(cluster, reports):
    changes = json.dumps([{"kind": "replicas", "name": "db", "value": 5}])
    cluster.create("configmaps", "v1", "ConfigMap", journal.NAME, {}, data={"changes": changes})
    assert_resumed_by(reports(), "quorate rehearse --live -n prod")


def test_a_lock_is_no_unfinished_change(cluster, reports):
    record(cluster, "drain", LOCK_LABEL)
    cluster.create("configmaps", "v1", "ConfigMap", journal.NAME, {}, data={"changes": "[]"})
    assert not any(report.findings for report in reports())


def test_a_partition_without_a_record_is_reported_and_reset(cluster, reports):
    freeze(cluster)
    status, diagnosis = reports()
    assert [f.check for f in (*status.findings, *diagnosis.findings)] == ["partition-forgotten"] * 2
    assert Monitored(cluster)["db"].health == "degraded"
    [patch] = diagnosis.findings[0].fix.actions
    cluster.client.patch(SETS, NAMESPACE, "db", patch.body)
    cluster.run(MINUTE)
    assert not any(report.findings for report in reports())


def test_watch_reports_a_change_once_it_has_stalled(cluster):
    watched = Monitored(cluster)
    record(cluster, "resize")
    watched.run(10 * MINUTE)
    assert (watched["db"].state, watched["db"].problem) == ("changing", None)
    watched.run(15 * MINUTE)
    assert watched["db"].state == "problem"
    assert shell_lines(watched["db"].problem.fix.steps)[0].startswith(RESUME_RESIZE)
    cluster.client.delete("configmaps", NAMESPACE, f"{RECORD_PREFIX}db")
    watched.step()
    assert watched["db"].state == NOT_ASKED


def test_watch_finds_a_stateful_set_that_was_deleted_before_it_started(cluster):
    record(cluster, "resize")
    cluster.client.delete(SETS, NAMESPACE, "db", propagation="Orphan")
    cluster.run(30 * MINUTE)
    shown = Monitored(cluster)["db"]
    assert (shown.state, shown.ready, shown.problem.check) == ("problem", 3, "change-unfinished")


def test_an_upgrade_behind_a_leftover_partition_is_no_canary(cluster, reports):
    freeze(cluster)
    cluster.annotate_template(SETS, "db", **{"ready-after": "1s"})
    cluster.run(MINUTE)
    assert [(report.exit_code, report.findings[0].check) for report in reports()] == [(1, "partition-forgotten")] * 2
