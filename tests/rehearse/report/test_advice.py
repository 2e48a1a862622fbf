"""The last line of a report: what to do."""

from dataclasses import replace

import pytest

from quorate.drills.verdict import Outcome
from quorate.model.application import applications_of
from quorate.model.workload import Workload
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import FixEvaluation
from quorate.rehearse.report.advice import what_to_do


def report(image: str, command: str = "", claims: bool = True, replicas: int = 3) -> Report:
    """A report in which pod-delete fails for the members of a StatefulSet db."""
    container = {"name": "db", "image": image, "command": command.split()}
    stateful_set = {
        "kind": "StatefulSet",
        "metadata": {"name": "db"},
        "spec": {
            "replicas": replicas,
            "template": {"spec": {"containers": [container]}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}] if claims else [],
        },
    }
    specs = applications_of([Workload(stateful_set)])
    outcome = Outcome("db", "pod-delete", "fail", 1.0, 0, 0, 0, 0, "")
    return Report(0, tuple(specs), (), (outcome,), ("db.yaml:1",))


@pytest.mark.parametrize(
    ("given", "sentence", "is_there"),
    [
        (report("etcd", claims=False), "db keeps its data in its pods", True),
        (report("etcd"), "in its pods", False),
        (report("memcached", claims=False), "in its pods", False),
        (report("mysql", "sh -c super-read-only"), "db-0 has no failover", True),
        (report("zookeeper", replicas=1), "a cluster of three members, as the manual of ZooKeeper says.", True),
        (report("zookeeper"), "form a group", False),
        (
            report("redis", "redis-server --sentinel down-after-milliseconds main 60000"),
            "try --assume down-after=30s,",
            True,
        ),
        (report("redis", "redis-server --sentinel down-after-milliseconds main 40000"), "down after", False),
        (report("redis", "redis-server --sentinel"), "down after", False),
        (report("redis", "redis-server --sentinel"), "preStop hook", False),
        (
            report("redis", "redis-server --sentinel --port 7000"),
            "does not work with the command of container db.",
            True,
        ),
    ],
)
def test_what_no_fix_changes(given: Report, sentence: str, is_there: bool) -> None:
    assert (sentence in what_to_do(given)) == is_there


@pytest.mark.parametrize(
    ("image", "text"),
    [("postgres", "change the architecture as described below"), ("patroni", "read each drill's reason")],
)
def test_what_to_do_if_no_fix_helps(image: str, text: str) -> None:
    assert text in what_to_do(replace(report(image), fix_evaluation=FixEvaluation())).splitlines()[0]


def test_a_second_member_is_the_remedy_where_no_data_has_to_be_copied(etcd, rehearse) -> None:
    etcd.container.update({"image": "haproxy:3.2", "command": []})
    etcd.spec["replicas"] = 1
    assert "had no data that matters: if it may run twice" in what_to_do(rehearse(etcd, "pod-delete"))
    etcd.without_claims()
    advice = what_to_do(rehearse(etcd, "pod-delete"))
    assert (
        "etcd has no data to lose: if it may run twice, a second replica avoids the outage. Try --replicas etcd=2."
        in advice
    )
    etcd.spec["replicas"] = 2
    assert "--replicas" not in what_to_do(rehearse(etcd, "pod-delete"))


def test_what_the_others_can_miss_needs_no_second_member(etcd, rehearse) -> None:
    """Two jobs that dump the same database are no remedy."""
    etcd.container.update({"image": "postgres:17", "command": ["sh", "-c", "pg_dump -h db > /dumps/db.sql; sleep 1d"]})
    etcd.spec["replicas"] = 1
    report = rehearse(etcd, "node-crash")
    assert report.outcomes[0].verdict == "degraded" and "--replicas" not in what_to_do(report)


def test_nobody_gives_up_a_node_for_members_without_data(etcd, rehearse) -> None:
    """The others go on."""
    etcd.without_spread().without_claims().container.update({"image": "memcached:1.6", "command": []})
    assert "taint" not in what_to_do(rehearse(etcd, "node-crash"))


@pytest.mark.parametrize("change", [{"replicas": 1}, {"replicas": 2}])
def test_a_node_is_given_up_only_when_its_machine_is_off(etcd, rehearse, change) -> None:
    """The only member, or a fixed primary, has no failover."""
    etcd.spec.update(change)
    if etcd.spec["replicas"] > 1:
        etcd.container.update({"image": "postgres:17", "command": ["sh", "-c", "pg_basebackup -R; exec postgres"]})
    advice = what_to_do(rehearse(etcd, "node-crash"))
    assert advice.index("make sure that its machine is off") < advice.index("kubectl taint nodes")


@pytest.mark.parametrize("apart", [False, True])
def test_copies_of_a_fixed_primary_belong_on_other_nodes(etcd, rehearse, apart: bool) -> None:
    """Nobody takes over, so the drill fails all the same, but a copy is left that a person can promote."""
    etcd.container.update({"image": "postgres:17", "command": ["sh", "-c", "pg_basebackup -R; exec postgres"]})
    if not apart:
        etcd.without_spread()
    assert ("All members of etcd can be on one node" in what_to_do(rehearse(etcd, "node-crash"))) != apart
    report = rehearse(etcd, "node-crash", prove=True)
    assert "All members of etcd can be on one node" not in what_to_do(report)
    assert [(f.proposal.id, c.before, c.after) for f in report.fix_evaluation.fixes for c in f.improvements] == (
        [] if apart else [("spread", "fail (no replica left to promote)", "fail (a replica left to promote)")]
    )


def test_two_voters_need_a_third_also_if_replicas_do_not_add_one(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 2
    etcd.container.update({"command": ["etcd"], "args": [], "env": []})
    assert "etcd needs both of its members. Add a third" in what_to_do(rehearse(etcd, "pod-delete"))
