"""Audits and rehearsals of operators' resources, from the manifests to the fix."""

import re
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import statefulset
from tests.model.operators.resources import cluster, crunchy, kafka, manifests, pool, resource, translation_of, zalando

from quorate.audit.api import run_audit
from quorate.checks.operators import misconfigurations_in
from quorate.drills.drill_file import drill_named
from quorate.errors import ConfigError
from quorate.kube import Obj
from quorate.model.finding import Finding
from quorate.model.fix import apply_actions
from quorate.rehearse.api import Report, rehearse_manifests
from quorate.software import operator_entry
from quorate.sources.manifests.reader import evidence_of
from quorate.sources.software_dir import read_operators

APART = {"podAntiAffinityType": "required"}
PAGE = Path(__file__).parents[2] / "docs" / "guides" / "unknown-software.md"


def findings(*objects: Obj) -> dict[str, Finding]:
    result = run_audit(evidence_of(manifests(*objects)), jobs=1)
    assert not result.undecided
    return {f.check: f for f in result.findings if f.severity != "note"}


def rehearsed(objects: list[Obj], *names: str, prove: bool = False) -> Report:
    drills = [drill for name in names if (drill := drill_named(name))]
    return rehearse_manifests(manifests(*objects), drills, seed=0, prove=prove, jobs=1)


def exported(kind: str, name: str, owner: Obj, labels: Obj, api_version: str = "v1", **spec: Any) -> Obj:
    reference = {key: owner[key] for key in ("apiVersion", "kind")} | {
        "name": owner["metadata"]["name"],
        "controller": True,
    }
    meta = {"name": name, "uid": f"{kind}-{name}", "labels": labels, "ownerReferences": [reference]}
    return {"apiVersion": api_version, "kind": kind, "metadata": meta, "spec": spec}


def scheduled(schedule: str) -> Obj:
    return resource("postgresql.cnpg.io/v1", "ScheduledBackup", "nightly", cluster={"name": "pg"}, schedule=schedule)


def test_workloads_of_one_name_do_not_hide_each_other() -> None:
    own = {"replicas": 1, "selector": {"matchLabels": {"app": "pg"}}}
    template = {"metadata": {"labels": {"app": "pg"}}, "spec": {"containers": [{"name": "a", "image": "postgres:17"}]}}
    other = zalando() | {"metadata": {"name": "pg"}}
    objects = resource("apps/v1", "Deployment", "pg", template=template, **own), cluster(), other
    result = run_audit(evidence_of(manifests(*objects)), jobs=1)
    assert sorted(ref.label for ref in result.workloads) == ["Cluster/pg", "Deployment/pg", "postgresql/pg"]
    assert [change.ref.label for f in result.findings for change in f.fix.edits if f.check == "spread-missing"] == [
        "Cluster/pg"
    ]


@pytest.mark.parametrize(("instances", "checks"), [(2, []), (3, ["budgets-overlap"])])
def test_a_budget_of_the_user_beside_those_of_the_operator(instances: int, checks: list[str]) -> None:
    selector = {"matchLabels": {"cnpg.io/cluster": "pg"}}
    budget = resource("policy/v1", "PodDisruptionBudget", "own", maxUnavailable=1, selector=selector)
    found = findings(cluster(instances=instances, affinity=APART), budget)
    assert list(found) == checks
    assert all(action.ref.name == "own" for f in found.values() for action in f.fix.actions if action.ref)


def test_a_finding_names_the_resource_and_its_fix_ends_it() -> None:
    obj = cluster(affinity={"enablePodAntiAffinity": False})
    (finding,) = findings(obj).values()
    assert (finding.check, finding.severity, finding.subject.label) == ("spread-missing", "error", "Cluster/pg")
    assert finding.has_simulated_fix
    assert not findings(*apply_actions([obj], finding.fix.edits))


def test_the_budget_of_the_primary_is_a_fault_only_without_a_replica() -> None:
    assert not findings(cluster(instances=2, affinity=APART))
    assert findings(cluster(instances=1))["budget-blocks"].fix.edits[0].body == {"spec": {"instances": 2}}


def test_no_error_rests_on_an_assumption() -> None:
    assert {check: f.severity for check, f in findings(zalando()).items()} == {"spread-missing": "warning"}


def test_kafka_without_volumes_is_an_error_and_loses_writes() -> None:
    objects = [kafka(), pool("all", "broker", "controller", storage={"type": "ephemeral"})]
    finding = findings(*objects)["operator-setting"]
    assert (finding.severity, finding.subject.label, finding.place) == ("error", "KafkaNodePool/all", "db.yaml:2")
    report = rehearsed(objects, "restart-all")
    assert report.outcomes[0].lost_writes
    assert [f.check for f in report.cautions] == ["operator-setting"]


@pytest.mark.parametrize(
    ("harmful", "harmless"),
    [
        ([cluster(postgresql={"synchronous": {"number": 2}})], [cluster(postgresql={"synchronous": {"number": 1}})]),
        ([cluster(), scheduled("0 2 * * *")], [cluster(), scheduled("0 0 2 * * *")]),
        ([cluster(), scheduled("0 4 * * *")], [cluster(), scheduled("0 0 4 * *")]),
        ([cluster(plugins=[{"isWALArchiver": True}])], [cluster(plugins=[{"isWALArchiver": True, "enabled": False}])]),
        (
            [
                kafka(config={"default.replication.factor": 2, "min.insync.replicas": 2}),
                pool("a", "broker", "controller"),
            ],
            [kafka(), pool("a", "broker", "controller")],
        ),
        (
            [kafka(config={}), pool("a", "broker", "controller")],
            [kafka(config={}), pool("a", "broker", "controller", replicas=1)],
        ),
        (
            [zalando(patroni={"synchronous_mode": True, "synchronous_mode_strict": True})],
            [zalando(patroni={"synchronous_mode": True})],
        ),
        (
            [crunchy({}, backups={"pgbackrest": {"repos": [{"name": "repo1"}]}})],
            [crunchy({}, backups={"pgbackrest": {"repos": [{"name": "repo1", "schedules": {"full": "0 1 * * 0"}}]}})],
        ),
    ],
)
def test_mistakes(harmful: list[Obj], harmless: list[Obj]) -> None:
    assert [len(list(misconfigurations_in(translation_of(*objects)))) for objects in (harmful, harmless)] == [1, 0]


def test_a_rehearsal_gives_its_fix_as_fields_of_the_resource() -> None:
    report = rehearsed([cluster()], "node-crash", prove=True)
    assert report.fix_evaluation is not None
    assert [change.ref.label for change in report.fix_evaluation.changes] == ["Cluster/pg"]
    assert [(f.subject.label, f.fix.edits[0].ref.label) for f in report.findings] == [("Cluster/pg", "Cluster/pg")]
    assert not report.warnings


def test_exported_pods_with_the_labels_of_their_nodes() -> None:
    spec = {"containers": [{"name": "postgres", "image": "postgres:17"}]}
    labels = {"cnpg.io/cluster": "pg", "topology.kubernetes.io/region": "north", "topology.kubernetes.io/zone": "a"}
    pods = [exported("Pod", f"pg-{n}", cluster(), labels, **spec) for n in (1, 2)]
    assert [a.replicas for a in rehearsed([cluster(), *pods], "pod-delete").workloads] == [2]


def test_an_exported_stateful_set_is_updated_and_drained_as_its_operator_does() -> None:
    labels = {"application": "spilo", "cluster-name": "acid"}
    spec = translation_of(zalando()).made[0].obj["spec"] | {"updateStrategy": {"type": "OnDelete"}}
    spec["template"]["spec"]["containers"] = [{"name": "postgres", "image": "ghcr.io/zalando/spilo-18:4.1"}]
    primary = {"minAvailable": 1, "selector": {"matchLabels": {**labels, "spilo-role": "master"}}}
    objects = [
        exported("StatefulSet", "acid", zalando(), labels, "apps/v1", **spec),
        exported("PodDisruptionBudget", "acid", zalando(), labels, "policy/v1", **primary),
    ]
    assert [o.verdict for o in rehearsed(objects, "node-drain", "rolling-update").outcomes] == ["pass", "pass"]
    assert "readiness-probe-missing" not in findings(*objects)


def own_operator(folder: Path, old: str = "", new: str = "") -> tuple[operator_entry.Operator, ...]:
    """Read the example of the manual, with a replacement."""
    (folder / "operators").mkdir()
    (folder / "operators" / "etcd.yaml").write_text(
        re.findall(r'operators/example.yaml"\n(.*?)```', PAGE.read_text(), re.S)[0].replace(old, new)
    )
    return read_operators([folder])


def test_an_operator_of_the_user(tmp_path: Path) -> None:
    obj = resource("example.org/v1", "EtcdCluster", "locks")
    with operator_entry.adding(
        own_operator(tmp_path, "sets:", "behaviour: {not-applicable: {pod-delete: never}}\nsets:")
    ):
        fixes = {check: f.fix.edits[0].ref.label for check, f in findings(obj).items()}
        (outcome,) = rehearsed([obj], "pod-delete").outcomes
    assert fixes == {"budget-missing": "PodDisruptionBudget/locks", "spread-missing": "EtcdCluster/locks"}
    assert (outcome.verdict, outcome.why) == ("skipped", "never")


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("  claims:", "  claim:", r"etcd.yaml:\d+: sets\[0\].claim: unknown field \(did you mean claims"),
        (
            "${spec.size}",
            "${spek.size}",
            r"etcd.yaml:12: sets\[0\].replicas: not CEL: .*undeclared reference to 'spek'",
        ),
        ("${spec.size}", "${spec.size", "etcd.yaml:12: .*lacks its closing brace"),
        ("{/spec/size:", "{spec.size:", "write a JSON pointer"),
    ],
)
def test_mistakes_in_the_file_of_a_user(tmp_path: Path, old: str, new: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        own_operator(tmp_path, old, new)


def test_a_chart_with_on_delete_and_the_recommended_labels_has_no_operator() -> None:
    labels = {"app.kubernetes.io/name": "mariadb", "app.kubernetes.io/instance": "db"}
    obj = statefulset(updateStrategy={"type": "OnDelete"}, selector={"matchLabels": labels})
    obj["spec"]["template"]["metadata"]["labels"] = labels
    obj["spec"]["template"]["spec"]["containers"][0]["image"] = "mariadb:11.8"
    result = run_audit(evidence_of(manifests(obj)), jobs=1)
    assert result.findings
    assert "k8s.mariadb.com" not in str([*result.findings, *result.undecided])
