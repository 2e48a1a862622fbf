"""A live rehearsal, with a simulated cluster as the real one: so what it observes must be what it predicts."""

from dataclasses import replace

import pytest
from tests.rehearse.live.staged import SHORT, Killed, Stage

from quorate.kube.clock import SECOND
from quorate.rehearse.live.game_day import check_namespace
from quorate.rehearse.live.result import LiveError


@pytest.mark.parametrize(
    "drill", ["pod-delete", "rolling-update", "bad-update", "scale-down-up", "node-drain", "node-crash", "leader-hangs"]
)
def test_it_observes_what_the_same_drill_does_in_a_simulation_and_leaves_nothing(drill):
    stage = Stage()
    before = stage.state()
    result = stage.game_day(drill).run()
    [one] = result.drills
    assert (one.skipped, result.stopped, result.left, result.exit_code()) == ("", "", (), 0)
    assert one.observed.verdict == one.predicted.verdict
    assert one.observed.longest_outage == pytest.approx(one.predicted.longest_outage, abs=SECOND)
    assert one.observed.lost_writes == 0 < one.observed.acknowledged_writes
    assert one.observed.recovery > 10 * SECOND
    stage.wait(30 * SECOND)
    assert stage.state() == before


def test_a_plan_changes_nothing_and_names_why_a_drill_cannot_run():
    stage = Stage()
    plan = stage.game_day("volume-loss", "node-crash", "disk-full", "pod-delete", faults=False).rehearsal
    assert [(one.drill.name, one.skipped) for one in plan.drills] == [
        ("node-crash", "it needs a --fault-command with the action power-off"),
        ("disk-full", "the step fill-disk exists only in a simulation"),
        ("pod-delete", ""),
        ("volume-loss", "it deletes volumes: it needs --allow-data-loss"),
    ]
    assert plan.drills[0].drill.steps[1].arguments == {"duration": "10s"}
    assert not stage.writes


def test_a_scale_down_that_deletes_the_pvc_needs_the_flag():
    stage = Stage()
    policy = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}
    stage.client.patch("statefulsets.apps", "default", "etcd", {"spec": policy})
    assert (
        stage.game_day("scale-down-up").rehearsal.drills[0].skipped == "it deletes volumes: it needs --allow-data-loss"
    )


def test_only_a_labelled_namespace_is_accepted():
    stage = Stage()
    check_namespace(stage.writer, "default")
    with pytest.raises(LiveError, match=r"kubectl label namespace kube-system quorate\.dev/rehearse=allowed"):
        check_namespace(stage.writer, "kube-system")


def test_a_node_with_volumes_of_another_namespace_is_not_powered_off():
    stage = Stage()
    day = stage.game_day("node-crash")
    node = stage.application.member_pods()[stage.application.leader]["spec"]["nodeName"]
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
    spec = {"nodeName": node, "containers": [{"name": "main", "image": "postgres"}], "volumes": [volume]}
    stage.client.create(
        "pods",
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db", "namespace": "kube-public"}, "spec": spec},
    )
    assert "pods with volumes of the namespace kube-public" in day.run().drills[0].skipped
    assert "power-off true" not in stage.writes


def test_an_unhealthy_group_gets_no_fault():
    stage = Stage()
    day = stage.game_day("pod-delete", options=replace(SHORT, timeout=60 * SECOND))
    stage.begin("freeze", ["etcd-1"])
    result = day.run()
    assert result.stopped.startswith("pod-delete: the group is not healthy: ")
    assert result.exit_code() == 2
    assert not [request for request in stage.writes if "/pods" in request]


def test_a_long_outage_ends_the_fault_and_the_rehearsal():
    stage = Stage()
    before = stage.state()
    stage.before = lambda change: change.startswith("freeze") and setattr(stage, "is_silent", change == "freeze true")
    result = stage.game_day("leader-hangs", "pod-delete", options=replace(SHORT, max_sleep=60 * SECOND)).run()
    assert result.stopped.startswith("leader-hangs was worse than predicted: no writes for 1")
    assert result.drills[0].observed.longest_outage < 20 * SECOND
    assert result.drills[1].skipped == "the rehearsal has stopped"
    assert (result.exit_code(), stage.state()) == (1, before)


@pytest.mark.parametrize(
    ("lost", "verdict", "why", "code"),
    [
        ([0, 1], "fail", "2 acknowledged writes were lost, also the oldest", 1),
        ([-1], "degraded", "1 acknowledged writes were lost", 1),
        (None, "fail", "the writes could not be read back: the probe cannot read: no leader", 2),
    ],
)
def test_writes_that_are_missing_or_unread_are_no_pass_and_stop_it(lost, verdict, why, code):
    stage = Stage()
    stage.lost = lost
    result = stage.game_day("pod-delete", "rolling-update").run()
    assert (result.drills[0].observed.verdict, result.exit_code()) == (verdict, code)
    assert why in result.drills[0].observed.why
    assert result.drills[1].observed is None


@pytest.mark.parametrize("ending", [Killed, KeyboardInterrupt])
@pytest.mark.parametrize(
    ("drill", "last"),
    [
        ("node-drain", "/eviction"),
        ("node-crash", "PATCH /api/v1/nodes"),
        ("bad-update", "/statefulsets/etcd"),
        ("scale-down-up", "/statefulsets/etcd"),
        ("leader-hangs", "freeze true"),
    ],
)
def test_all_is_restored_after_ctrl_c_and_by_a_second_call_after_sigkill(drill, last, ending):
    stage = Stage()
    before, day, wait = stage.state(), stage.game_day(drill), stage.wait

    def end_after_the_change(by):
        wait(by)
        if any(last in request for request in stage.writes):
            wait(8 * SECOND)
            assert stage.state()[:4] != before[:4]
            stage.wait, stage.is_dead = wait, ending is Killed
            raise ending

    stage.wait = end_after_the_change
    if ending is Killed:
        with pytest.raises(Killed):
            day.run()
        stage.is_dead, journal = False, stage.journal()
        with journal.held(print):
            journal.restore()
        assert journal.restored[1:] and not journal.left
    else:
        assert day.run().exit_code() == 130
    stage.world.run_for(180 * SECOND)
    assert stage.state() == before
