"""Verdicts and reasons for variants of examples/etcd.yaml."""

import copy

import pytest

from quorate.drills.cluster import ClusterOptions
from quorate.drills.drill_file import default_drills, parse_drill
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.manifests import Manifest
from quorate.model.workload import Judgement
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.report.advice import what_to_do

PLANNED = ("node-drain", "rolling-update", "bad-update", "scale-down-up", "pod-delete")

CONSENSUS = Judgement(software="consensus")
"""Its members join by themselves on an empty disk."""


def verdicts(report):
    return {o.drill: o.verdict for o in report.outcomes}


def why(report, drill=None):
    return next(o.why for o in report.outcomes if drill in (None, o.drill))


def not_passed(report):
    return {drill: verdict for drill, verdict in verdicts(report).items() if verdict != "pass"}


def test_the_good_example_passes_every_drill_that_needs_no_manual_step(etcd, rehearse) -> None:
    report = rehearse(etcd)
    assert not_passed(report) == {"volume-loss": "degraded"}
    assert list(verdicts(report)) == [d.name for d in default_drills()]
    assert all(0.9 < o.availability <= 1 and o.longest_outage < 5 * SECOND for o in report.outcomes)
    assert why(report, "node-drain") == "the PDB delayed evictions until they were safe"
    crash = next(o for o in report.outcomes if o.drill == "node-crash")
    assert crash.recovery is not None and 15 * MINUTE < crash.recovery < 17 * MINUTE
    assert crash.at_risk > 15 * MINUTE, "one member was away all that time"


def test_unavailable_members_are_named(etcd, rehearse) -> None:
    report = rehearse(etcd.without_spread().without_budget(), "node-drain", "zone-loss")
    assert why(report, "node-drain").startswith("no writes for 3"), "until the DNS cache of 30 s has expired"
    assert "etcd-0, etcd-1 and etcd-2 down (evicted); 2 of 3 must serve" in why(report, "node-drain")
    assert "etcd-0, etcd-1 and etcd-2 down (node-0 failed)" in why(report, "zone-loss")


def test_the_zone_with_too_many_members_is_lost(etcd, rehearse) -> None:
    """Four members need three, and one of three zones has two, which need not be that of the leader."""
    etcd.spec["replicas"] = 4
    assert {verdicts(rehearse(etcd, "zone-loss", seed=seed))["zone-loss"] for seed in range(3)} == {"fail"}


def test_a_member_waits_for_the_only_node_of_its_zone(etcd, rehearse) -> None:
    """Its volume cannot leave the zone, so it returns with the node, as on a real cluster."""
    (outcome,) = rehearse(etcd, "node-crash", cluster=ClusterOptions(nodes=3)).outcomes
    assert outcome.verdict == "pass" and outcome.recovery > 25 * MINUTE


def test_a_zone_is_named_if_several_of_its_nodes_fail(etcd, rehearse) -> None:
    etcd.pod["nodeSelector"] = {"topology.kubernetes.io/zone": "eu-1b"}
    report = rehearse(etcd, "zone-loss")
    assert "etcd-0, etcd-1 and etcd-2 down (eu-1b failed)" in why(report)


def test_two_nodes_are_drained_even_if_leader_and_follower_share_one(etcd, rehearse) -> None:
    """A node has room for two members. The drained follower is the one on the other node."""
    etcd.without_spread().without_budget()
    etcd.container["resources"] = {"requests": {"cpu": "3"}}
    report = rehearse(etcd, "node-drain")
    assert "etcd-0, etcd-1 and etcd-2 down" in why(report)


def test_a_tight_budget_blocks_a_drain_without_an_outage(etcd, rehearse) -> None:
    etcd.budget["spec"] = {"minAvailable": "100%", "selector": etcd.budget["spec"]["selector"]}
    (outcome,) = rehearse(etcd, "node-drain").outcomes
    assert outcome.verdict == "fail" and outcome.availability == 1 and outcome.recovery == 0
    assert outcome.why.startswith("the drain still waits for etcd-")
    assert outcome.why.endswith("and would forever: PodDisruptionBudget etcd requires all 3 pods")


def test_two_budgets_for_a_pod_block_a_drain(etcd, rehearse) -> None:
    etcd.more.append({**etcd.budget, "metadata": {"name": "again"}})
    (outcome,) = rehearse(etcd, "node-drain").outcomes
    assert outcome.verdict == "fail"
    assert (
        "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support" in outcome.why
    )


def test_without_a_probe_the_next_member_stops_too_early(etcd, rehearse) -> None:
    report = rehearse(etcd.without_probe(), "rolling-update", "bad-update", "pod-delete")
    assert verdicts(report) == {"rolling-update": "fail", "bad-update": "fail", "pod-delete": "pass"}
    assert "(replaced by the update)" in why(report, "rolling-update")
    assert "down (updated to a revision that never serves)" in why(report, "bad-update")


def test_a_revert_is_blocked_under_ordered_ready(etcd, rehearse) -> None:
    etcd.spec["podManagementPolicy"] = "OrderedReady"
    report = rehearse(etcd, "bad-update", prove=True)
    assert verdicts(report) == {"bad-update": "degraded"}
    assert why(report) == "the revert was blocked: etcd-2 had to be deleted manually"
    assert [p.proposal.id for p in report.fix_evaluation.fixes] == ["parallel"]
    assert "fail" not in {outcome.verdict for outcome in report.outcomes}


# -- workloads to which a drill does not apply, or not as it stands


def test_scale_down_is_skipped_for_one_member(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 1
    (outcome,) = rehearse(etcd, "scale-down-up").outcomes
    assert (outcome.verdict, outcome.facts) == ("skipped", ())
    assert outcome.why == "the workload has only one member"


def test_a_member_in_each_of_two_sets(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 1
    container = etcd.container | {"image": "elasticsearch:8.17.0"}
    container.pop("command", None)
    etcd.pod["containers"] = [container]
    other = copy.deepcopy(etcd.set)
    other["metadata"]["name"] = "more"
    report = rehearse([*etcd.docs(), other], "scale-down-up")
    assert why(report) == "etcd has only one member; the others are in other StatefulSets"


def test_a_single_server_loses_what_it_had_not_saved(etcd, rehearse) -> None:
    """Its volume is still there."""
    etcd.spec["replicas"] = 1
    etcd.container.update({"image": "redis:8", "command": []})
    (outcome,) = rehearse(etcd.without_budget().without_probe(), "leader-killed").outcomes
    assert (outcome.lost_writes, outcome.lost_newest > 0) == (0, True)
    assert outcome.why.endswith("its last snapshot can be 5m old")


def test_the_first_member_begins_as_the_primary_that_others_copy(etcd, rehearse) -> None:
    """So the seed does not decide whether a drill removes the leader."""
    synchronous = [{"name": "POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS", "value": "1"}]
    etcd.container.update({"image": "postgresql-repmgr:17", "command": [], "env": synchronous})
    reports = [rehearse(etcd, "scale-down-up", "pod-delete", seed=seed) for seed in range(4)]
    assert {(r.outcomes[0].best.why, r.outcomes[0].condition) for r in reports} == {("no outage", "if etcd-2 leads")}
    assert all("until failover: etcd-0 down" in why(r, "pod-delete") for r in reports)


def test_one_member_has_no_follower(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 1
    etcd.budget["spec"] = {"maxUnavailable": 1, "selector": etcd.budget["spec"]["selector"]}
    report = rehearse(etcd, "node-drain", "pod-delete")
    assert verdicts(report) == {"node-drain": "degraded", "pod-delete": "degraded"}
    assert "etcd-0 down (evicted); a single server without failover" in why(report, "node-drain")


def test_updates_are_skipped_if_the_partition_keeps_all_members(etcd, rehearse) -> None:
    etcd.spec["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 3}}
    report = rehearse(etcd, "rolling-update", "bad-update", "pod-delete")
    assert verdicts(report) == {"rolling-update": "skipped", "bad-update": "skipped", "pod-delete": "pass"}
    assert "partition 3 keeps every member at its revision" in why(report)


@pytest.mark.parametrize("start", [0, 7])
def test_a_partition_leaves_the_lowest_members_alone(etcd, rehearse, start: int) -> None:
    etcd.spec["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    etcd.spec["ordinals"] = {"start": start}
    report = rehearse(etcd, "rolling-update", "bad-update")
    assert set(verdicts(report).values()) == {"pass"}
    kept = f"partition 2 keeps etcd-{start} and etcd-{start + 1} at the old revision"
    assert kept in why(report, "rolling-update")
    # One pod is replaced, not three.
    assert next(o.recovery for o in report.outcomes if o.drill == "rolling-update") < 40 * SECOND


@pytest.mark.parametrize("probed", [True, False])
def test_on_delete_pods_are_deleted_manually(etcd, rehearse, probed: bool) -> None:
    etcd.spec["updateStrategy"] = {"type": "OnDelete"}
    if not probed:
        etcd.without_probe()
    report = rehearse(etcd, "rolling-update", "bad-update")
    assert verdicts(report) == {"rolling-update": "pass" if probed else "fail", "bad-update": "pass"}
    if probed:
        assert "each pod was deleted manually (OnDelete)" in why(report, "rolling-update")
    assert all(o.recovery is not None for o in report.outcomes)


# -- manifests of other shapes


def test_ordinals_may_start_anywhere(etcd, rehearse) -> None:
    etcd.spec["ordinals"] = {"start": 5}
    report = rehearse(etcd)
    assert not_passed(report) == {"volume-loss": "degraded"}
    assert any(o.longest_outage for o in report.outcomes), "a leader was hit"
    etcd.without_spread()
    assert "etcd-5, etcd-6 and etcd-7 down" in why(rehearse(etcd, "node-crash"))


def test_a_set_may_be_in_any_namespace(etcd, rehearse) -> None:
    for doc in etcd.docs():
        doc["metadata"]["namespace"] = "prod"
    report = rehearse(etcd, "node-drain", "bad-update")
    assert set(verdicts(report).values()) == {"pass"}
    assert {o.workload for o in report.outcomes} == {"prod/etcd"}


def test_without_claims_a_member_must_be_sent_everything(etcd, rehearse) -> None:
    report = rehearse(etcd.without_claims(), "rolling-update", "pod-delete", "zone-loss", judgement=CONSENSUS)
    assert set(verdicts(report).values()) == {"pass"}
    deleted = next(o for o in report.outcomes if o.drill == "pod-delete")
    assert deleted.at_risk > 30 * SECOND


def test_etcd_admits_no_member_that_has_lost_its_disk(etcd, rehearse) -> None:
    assert "manual step: remove the member" in why(rehearse(etcd, "volume-loss"))
    report = rehearse(etcd.without_claims(), "pod-delete", prove=True)
    assert report.outcomes[0].recovery is None and "needs manual intervention: remove the member" in why(report)
    assert [f.proposal.id for f in report.fix_evaluation.fixes] == ["storage"]


def test_without_claims_and_spread_a_dead_node_takes_the_data(etcd, rehearse) -> None:
    report = rehearse(etcd.without_claims().without_spread(), "node-crash", prove=True)
    (outcome,) = report.outcomes
    assert outcome.verdict == "fail" and outcome.lost_writes > 0
    assert outcome.why == f"{outcome.lost_writes} acknowledged writes were lost with the pods, which have no volumes"
    assert report.fix_evaluation.fixes[0].proposal.id == "spread+storage"


def test_whenscaled_delete_costs_a_resync(etcd, rehearse) -> None:
    kept = rehearse(etcd, "scale-down-up", judgement=CONSENSUS).outcomes[0]
    etcd.spec["persistentVolumeClaimRetentionPolicy"] = {"whenScaled": "Delete", "whenDeleted": "Retain"}
    gone = rehearse(etcd, "scale-down-up", judgement=CONSENSUS).outcomes[0]
    assert kept.recovery is not None and gone.recovery is not None
    assert gone.recovery > kept.recovery + 10 * SECOND


def test_sidecars_init_containers_and_min_ready_seconds(etcd, rehearse) -> None:
    etcd.pod["initContainers"] = [
        {"name": "log", "image": "log:1", "restartPolicy": "Always"},
        {"name": "id", "image": "id:1"},
    ]
    etcd.pod["containers"].append({"name": "metrics", "image": "metrics:1"})
    etcd.spec["minReadySeconds"] = 20
    report = rehearse(etcd)
    assert not_passed(report) == {"volume-loss": "degraded"}
    rolled = next(o for o in report.outcomes if o.drill == "rolling-update")
    assert rolled.recovery is not None and rolled.recovery > 70 * SECOND, "39 s, and two waits"


def test_immediate_binding(etcd, rehearse) -> None:
    etcd.spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] = "standard"
    assert not_passed(rehearse(etcd)) == {"volume-loss": "degraded"}


def test_five_members_and_several_sets(etcd, rehearse) -> None:
    other = etcd.__class__()
    etcd.spec["replicas"] = 5
    # Five members in three zones: a zone may hold two.
    for doc in other.docs():
        doc["metadata"]["name"] = "other"
    other.container.update(image="example.org/other:1", command=["other"], env=[])
    docs = [*etcd.docs(), *[d for d in other.docs() if d["kind"] == "StatefulSet"]]
    docs[-1]["spec"]["selector"] = {"matchLabels": {"app": "other"}}
    docs[-1]["spec"]["template"]["metadata"]["labels"] = {"app": "other"}
    report = rehearse(docs, "node-drain", "zone-loss")
    got = {(o.workload, o.drill): o.verdict for o in report.outcomes}
    assert got["etcd", "node-drain"] == got["etcd", "zone-loss"] == "pass"
    assert set(got) == {(w, d) for w in ("etcd", "other") for d in ("node-drain", "zone-loss")}


def test_daemon_pods_do_not_hold_up_a_drain(etcd, rehearse) -> None:
    labels = {"app": "agent"}
    etcd.more.append(
        {
            "apiVersion": "apps/v1",
            "kind": "DaemonSet",
            "metadata": {"name": "agent"},
            "spec": {
                "selector": {"matchLabels": labels},
                "template": {
                    "metadata": {"labels": labels},
                    "spec": {"containers": [{"name": "a", "image": "agent:1"}]},
                },
            },
        }
    )
    assert verdicts(rehearse(etcd, "node-drain")) == {"node-drain": "pass"}


# -- the quorum


def test_the_quorum_can_be_set(etcd, rehearse) -> None:
    etcd.without_budget()
    assert verdicts(rehearse(etcd, "node-drain")) == {"node-drain": "fail"}
    assert verdicts(rehearse(etcd, "node-drain", quorum=1)) == {"node-drain": "pass"}
    etcd.set["metadata"]["annotations"] = {"quorate.dev/quorum": "1"}
    report = rehearse(etcd, "node-drain")
    assert verdicts(report) == {"node-drain": "pass"} and report.workloads[0].needed == 1
    # The command line takes precedence over the manifest.
    assert rehearse(etcd, "node-drain", quorum=3).workloads[0].needed == 3


def test_all_must_serve_if_the_quorum_is_all(etcd, rehearse) -> None:
    (outcome,) = rehearse(etcd, "pod-delete", quorum=3).outcomes
    assert outcome.verdict == "fail" and outcome.why.endswith("down (deleted); 3 of 3 must serve")


def test_failover_delays_the_election(etcd, rehearse) -> None:
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "failover=31s"}
    report = rehearse(etcd, "node-crash", "node-drain", "pod-delete", "rolling-update")
    assert verdicts(report) == {
        "node-crash": "degraded",
        "node-drain": "pass",
        "pod-delete": "pass",
        "rolling-update": "pass",
    }
    assert why(report, "node-crash").startswith("no writes for 31") and "failed" in why(report, "node-crash")


# -- members that find each other through their Service


def test_members_that_cannot_find_each_other_never_recover(etcd, rehearse) -> None:
    etcd.without_spread()
    del etcd.service["spec"]["publishNotReadyAddresses"]
    report = rehearse(etcd, "zone-loss", "rolling-update", prove=True)
    assert verdicts(report) == {"zone-loss": "fail", "rolling-update": "pass"}
    lost = report.outcomes[0]
    assert lost.recovery is None and "the members cannot find each other: Service etcd" in lost.why
    assert any("publishes only ready pods" in w for w in report.warnings)


@pytest.mark.parametrize("spread", [True, False])
def test_members_find_each_other_at_the_first_start_with_the_fixes(etcd, rehearse, spread: bool) -> None:
    """Also if the drills that were chosen pass without that."""
    if not spread:
        etcd.without_spread()
    del etcd.service["spec"]["publishNotReadyAddresses"]
    report = rehearse(etcd, "zone-loss", prove=True)
    evaluation = report.fix_evaluation
    assert {f.proposal.id for f in evaluation.fixes} == ({"publish"} if spread else {"publish", "spread"})
    publish = next(f for f in evaluation.fixes if f.proposal.id == "publish")
    assert ("restart-all", "never recovers", "pass") in [(c.drill, c.before, c.after) for c in publish.improvements]
    assert any(c.new["kind"] == "Service" and c.new["spec"]["publishNotReadyAddresses"] for c in evaluation.changes)
    assert what_to_do(report).startswith("To do: apply") and "first start" not in what_to_do(report)


@pytest.mark.parametrize(("publishes", "recovers"), [(True, True), (False, False)])
def test_brokers_that_vote_must_find_each_other(etcd, rehearse, publishes: bool, recovers: bool) -> None:
    """The probe of Kafka's client port fails until the broker has found a controller."""
    etcd.service["spec"]["publishNotReadyAddresses"] = publishes
    etcd.container.update({"image": "apache/kafka:4.0.0", "readinessProbe": {"tcpSocket": {"port": 9092}}})
    etcd.container["env"].append({"name": "KAFKA_PROCESS_ROLES", "value": "broker,controller"})
    restarted, deleted = rehearse(etcd, "restart-all", "pod-delete").outcomes
    assert (restarted.recovery is not None) == recovers and deleted.recovery is not None


def test_under_ordered_ready_members_get_ready_by_themselves(etcd, rehearse) -> None:
    """Otherwise the next member would never be created."""
    etcd.without_spread().spec["podManagementPolicy"] = "OrderedReady"
    del etcd.service["spec"]["publishNotReadyAddresses"]
    lost, drained = rehearse(etcd.without_budget(), "zone-loss", "node-drain").outcomes
    assert lost.verdict == drained.verdict == "fail"
    assert lost.recovery is not None and drained.recovery is not None


def test_the_service_does_not_matter_if_members_do_not_use_its_names(etcd, rehearse) -> None:
    etcd.without_spread()
    del etcd.service["spec"]["publishNotReadyAddresses"]
    etcd.container["command"] = ["etcd", "--discovery-srv=somewhere.else"]
    report = rehearse(etcd, "zone-loss")
    assert report.outcomes[0].recovery is not None and report.warnings == ()


def test_a_follower_is_a_member_that_is_ready(etcd) -> None:
    """Not the former leader, whose new pod still starts."""
    drill = parse_drill("steps: [delete-pod: leader, sleep: 4s, hang: follower, sleep: 8s]", "a.yaml", "a")
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "start=10s"}
    manifests = [Manifest(f"a.yaml:{i}", d) for i, d in enumerate(etcd.docs())]
    (outcome,) = rehearse_manifests(manifests, [drill], seed=1, prove=False, jobs=1).outcomes
    assert outcome.longest_outage == 8 * SECOND


def test_a_single_server_has_no_group_to_form(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 1
    etcd.container.update({"image": "mysql:8", "command": ["mysqld"]})
    del etcd.container["livenessProbe"]  # it would restart the server
    (outcome,) = rehearse(etcd, "leader-hangs").outcomes
    assert (outcome.verdict, outcome.longest_outage) == ("fail", MINUTE)
