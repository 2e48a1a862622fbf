"""A live rehearsal, with a simulated cluster as the real one: so what it observes must be what it predicts."""

import signal
from dataclasses import replace

import pytest
from tests.rehearse.live.staged import SHORT, Killed, Stage

from quorate.drills.members import has_power, zone_of
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.names import CONTROL_PLANE, ZONE
from quorate.kube.objects import created_at, name_of
from quorate.kube.pod import node_of
from quorate.kube.times import parse_time
from quorate.rehearse.live.game_day import check_namespace
from quorate.rehearse.live.journal import NAME
from quorate.rehearse.live.result import LiveError
from quorate.sources.cluster.connection import RequestError
from quorate.system.signals import interrupted_by_signals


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


@pytest.mark.parametrize("member", ["leader", "follower"])
def test_the_prediction_knows_whether_a_dns_server_fails_with_the_node(member):
    stage = Stage()
    day = stage.game_day("node-crash")
    pods, leader = stage.application.member_pods(), stage.application.leader
    node = next(pod["spec"]["nodeName"] for name, pod in pods.items() if (name == leader) == (member == "leader"))
    metadata = {"name": "coredns", "namespace": "kube-system", "labels": {"k8s-app": "kube-dns"}}
    spec = {"nodeName": node, "containers": [{"name": "coredns", "image": "coredns"}]}
    stage.client.create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    assert day.run().drills[0].conditions.dns_fails is (member == "leader")


def test_members_are_spread_unless_a_zone_has_none_while_they_share_another():
    stage = Stage()
    group = stage.game_day("pod-delete").group
    assert group.is_spread()
    first, second = (stage.world.reader.get("nodes", "", node_of(pod)) for pod in [*group.pods.values()][:2])
    stage.client.patch("nodes", "", name_of(second), {"metadata": {"labels": {ZONE: zone_of(first)}}})
    assert not group.is_spread()


def test_a_drill_waits_until_the_dns_cache_has_forgotten_the_last_pods():
    stage = Stage()
    day = stage.game_day("pod-delete")
    day.conditions = replace(day.conditions, dns_cache=10 * MINUTE)
    newest = max(parse_time(created_at(pod)) for pod in day.group.pods.values())
    assert stage.world.now < newest + 5 * MINUTE
    day.run()
    assert max(parse_time(created_at(pod)) for pod in day.group.pods.values()) > newest + 10 * MINUTE


def test_a_fault_that_has_no_effect_is_no_pass():
    stage = Stage()
    stage.begin = lambda *_: None
    result = stage.game_day("leader-hangs").run()
    assert "had no effect: etcd-" in result.stopped
    assert (result.drills[0].observed, result.exit_code()) == (None, 2)


def test_a_zone_loses_neither_its_control_plane_nor_a_node_that_is_down_already():
    stage = Stage()
    own = stage.client.get("nodes", "", node_of(stage.application.member_pods()[stage.application.leader]))
    other = next(
        name_of(n) for n in stage.client.list("nodes") if zone_of(n) == zone_of(own) and name_of(n) != name_of(own)
    )
    stage.client.patch("nodes", "", other, {"metadata": {"labels": {CONTROL_PLANE[0]: ""}}})
    assert stage.game_day("zone-loss").run().drills[0].skipped == f"{other} belongs to the control plane"
    stage.begin("power-off", [other])
    stage.wait(MINUTE)
    assert stage.game_day("zone-loss").run().drills[0].observed
    assert not has_power(stage.client.get("nodes", "", other))


def test_a_lost_volume_is_only_that_of_a_claim_template():
    stage = Stage()
    day = stage.game_day("volume-loss", options=replace(SHORT, allow_data_loss=True, timeout=MINUTE))
    leader, refresh = stage.application.leader, day.group.refresh

    def with_another_claim():
        refresh()
        if pod := day.group.pods.get(leader):
            pod["spec"]["volumes"].append({"name": "b", "persistentVolumeClaim": {"claimName": f"backups-of-{leader}"}})

    spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
    meta = {"name": f"backups-of-{leader}", "namespace": "default"}
    stage.client.create(
        "persistentvolumeclaims", {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec}
    )
    day.group.refresh = with_another_claim
    day.run()
    assert [w.rpartition("/")[2] for w in stage.writes if "/persistentvolumeclaims/" in w] == [f"data-{leader}"]


@pytest.mark.parametrize(
    ("resource", "name", "patch"),
    [("configmaps", NAME, {"data": {"holder": "other"}}), ("namespaces", "default", {"metadata": {"labels": None}})],
)
def test_a_drill_does_not_begin_once_the_lock_or_the_label_is_gone(resource, name, patch):
    stage = Stage()
    day, wait = stage.game_day("restart-all"), stage.wait
    namespace = "default" * (resource == "configmaps")
    stage.wait = lambda by: (wait(by), stage.has_data and stage.client.patch(resource, namespace, name, patch))
    assert day.run().exit_code() == 2
    assert not [request for request in stage.writes if "/pods/etcd" in request]


def test_a_group_that_does_not_recover_after_the_last_step_fails():
    stage = Stage()
    day = stage.game_day("pod-delete", options=replace(SHORT, timeout=MINUTE))
    day.plan([replace(drill := day.rehearsal.drills[0].drill, steps=drill.steps[:1])])

    def cordon_all(request):
        for node in stage.client.list("nodes") if "/pods/etcd" in request else ():
            stage.client.patch("nodes", "", name_of(node), {"spec": {"unschedulable": True}})

    stage.before = cordon_all
    assert day.run().drills[0].observed.verdict == "fail"


def test_a_signal_and_a_short_outage_of_the_api_server_do_not_end_the_restoring():
    stage = Stage()
    before, day, request = stage.state(), stage.game_day("node-drain"), stage.request
    failures = iter(range(3))

    def failing(method, path, *rest):
        if any("/eviction" in write for write in stage.writes) and (failure := next(failures, None)) is not None:
            if failure == 0:
                raise KeyboardInterrupt
            signal.raise_signal(signal.SIGINT)
            raise RequestError("connection refused")
        return request(method, path, *rest)

    stage.request = failing
    with interrupted_by_signals():
        result = day.run()
    stage.world.run_for(3 * MINUTE)
    assert (result.exit_code(), result.left, stage.state()) == (130, (), before)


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


def test_a_kill_that_has_no_effect_is_no_pass():
    stage = Stage()
    stage.supported, stage.begin = ("kill",), lambda *_: None
    result = stage.game_day("leader-killed").run()
    assert "the kill had no effect" in result.stopped
    assert result.exit_code() == 2
