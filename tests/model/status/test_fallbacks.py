"""Roles and positions from elsewhere. The series are those of real exporters: see tests/cluster/test_status_metrics.py."""

import pytest
import yaml
from tests.recorded_members import LOADER, SCRAPES, replay, summary
from tests.status.reports import evidence_of, report_of, running

from quorate.kube.clock import SECOND
from quorate.kube.times import time_text
from quorate.model.status.answers import Answer
from quorate.model.status.fallbacks import metrics_query, with_fallbacks
from quorate.model.status.group import GroupStatus
from quorate.software.operator_entry import operators
from quorate.software.queries import MemberState
from quorate.status.screen import status_formats

FORBIDDEN = Answer("forbidden", detail='User "ann" cannot get resource "pods/exec"')


def scraped(name):
    recording = yaml.load((SCRAPES / f"{name}.yaml").read_text(), LOADER)
    for one in recording["series"]:
        one["values"] = [(time, float(value)) for time, value in one["values"]]
    return recording, *replay(recording)


def status(evidence, application, series, answers=None):
    return GroupStatus(application, with_fallbacks(evidence, [application], answers or {}, series))


@pytest.mark.parametrize("name", sorted(file.stem for file in SCRAPES.glob("*.yaml")))
def test_real_metrics(name):
    recording, evidence, application = scraped(name)
    group = status(evidence, application, recording["series"])
    assert recording["status"].items() <= summary(group).items() and group.sources == ("prometheus",)
    assert all(one["metric"]["__name__"] in metrics_query([application]) for one in recording["series"])


def test_old_samples_are_not_taken_for_the_present():
    recording, evidence, application = scraped("etcd.healthy")
    series = recording["series"]
    later = max(one["values"][-1][0] for one in series) + 5
    up = next(one for one in series if (one["metric"]["__name__"], one["metric"]["pod"]) == ("up", "etcd-0"))
    up["values"].append((later, 0.0))
    restarted = {"running": {"startedAt": time_text(round(later) * SECOND)}}
    application.pods["etcd-1"]["status"]["containerStatuses"] = [{"name": "etcd", "state": restarted}]
    assert [*summary(status(evidence, application, series))["roles"]] == ["etcd-2"]


@pytest.mark.parametrize("own", [Answer("timeout"), Answer("down"), Answer(state=MemberState("learner"))])
def test_nothing_replaces_what_a_member_has_shown_itself(own):
    recording, evidence, application = scraped("etcd.healthy")
    group = status(evidence, application, recording["series"], {(application.namespace, "etcd-0"): [own]})
    assert group.members[0].answers == [own] and group.members[1].answer.source == "prometheus"


def workload(objects, **answers):
    given = {("prod", f"db-{n}"): [answers.get(f"db_{n}", FORBIDDEN)] for n in range(3)}
    report = report_of(evidence_of(objects, answers=given))
    return report, report.workloads[0]


def labelled(*leaders):
    objects = running("db", "patroni:4")
    for ordinal in leaders:
        objects[1 + ordinal]["metadata"]["labels"]["role"] = "primary"
    return objects


def test_a_label_gives_roles_but_no_health():
    report, found = workload(labelled(1))
    assert (found.leaders, found.verdict, report.exit_code) == (["db-1"], "ready, members not asked", 2)
    assert (found.group.writable, found.group.can_lose, {m.in_sync for m in found.group.members}) == (
        None,
        None,
        {None},
    )
    text = status_formats(report).render("text")
    assert "According to role labels" in text and "--user=ann" in text


def test_labels_prove_no_split_brain():
    leader = Answer(state=MemberState("primary", leads=True))
    assert workload(labelled(1), db_0=leader)[1].leaders == ["db-0"]
    assert workload(labelled(0, 1))[1].issues == ()


def test_a_lock_names_the_leader():
    spec = {"holderIdentity": "db-2", "renewTime": time_text(0), "leaseDurationSeconds": 15}
    meta = {"name": "db", "namespace": "prod"}
    lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": meta, "spec": spec}
    found = workload([*labelled(), lease])[1]
    assert (found.leaders, found.group.sources) == (["db-2"], ("lock",))


MEMBERS = {
    "db-0": {"name": "db-0.db:27017", "stateStr": "SECONDARY"},
    "db-2": {"name": "db-2.db:27017", "stateStr": "PRIMARY"},
}


@pytest.mark.parametrize(
    ("group", "kind", "reported"),
    [
        ("postgresql.cnpg.io", "Cluster", {"currentPrimary": "db-2"}),
        ("k8s.mariadb.com", "MariaDB", {"currentPrimary": "db-2"}),
        ("psmdb.percona.com", "PerconaServerMongoDB", {"replsets": {"rs0": {"members": MEMBERS}, "cfg": {}}}),
    ],
)
def test_an_operator_counts_before_labels_and_its_failure_is_a_problem(group, kind, reported):
    operator = operators()[group, kind]
    objects = running("db", "example.org/db", **operator.labels, **{operator.name_label: "db"})
    objects[1]["metadata"]["labels"]["role"] = "primary"
    failed = {"conditions": [{"type": "Ready", "status": "False", "message": "cannot archive"}]}
    meta, version = {"name": "db", "namespace": "prod"}, f"{group}/{operator.versions[0]}"
    found = workload([*objects, {"apiVersion": version, "kind": kind, "metadata": meta, "status": reported | failed}])[
        1
    ]
    assert (found.leaders, found.group.sources) == (["db-2"], ("operator",))
    assert [issue.text for issue in found.issues] == ["the operator reports a failure: Ready is False: cannot archive"]


def test_a_pod_that_does_not_run_is_down_without_a_query():
    objects = labelled(0)
    objects[1]["status"]["containerStatuses"][0]["state"] = {"waiting": {"reason": "CrashLoopBackOff"}}
    found = workload(objects)[1]
    assert (found.leaders, found.issues[0].text) == ([], "member down (db-0): CrashLoopBackOff")
