"""Who may delete claims, and what the policy changes."""

from pathlib import Path

import yaml
from tests.audit.auditing import audited, cluster, example, input_of_file, manifests

from quorate.kube import Obj
from quorate.model.finding import Finding

CHECK = "claims-unprotected"


def objects() -> list[Obj]:
    """The set, the CronJob, its role and its binding."""
    return [{**o, "metadata": {**o["metadata"], "namespace": "prod"}} for o in example(CHECK)]


def found(*given: Obj) -> tuple[Finding, ...]:
    return audited(manifests(given), CHECK).findings


def test_an_operator_or_a_driver_is_no_script() -> None:
    stateful_set, _, role, binding = objects()
    assert not found(stateful_set, role, binding)


def test_the_role_of_an_administrator_counts_only_if_the_script_deletes_claims() -> None:
    stateful_set, job, _, binding = objects()
    binding["roleRef"] |= {"kind": "ClusterRole", "name": "edit"}
    (finding,) = found(stateful_set, job, binding)
    assert finding.has_simulated_fix and 'ClusterRole "edit"' in finding.proof.detail
    job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["args"] = ["delete", "pods", "--all"]
    assert not found(stateful_set, job, binding)


def test_a_role_for_another_claim_is_harmless() -> None:
    stateful_set, job, role, binding = objects()
    role["rules"][0]["resourceNames"] = ["scratch"]
    assert not found(stateful_set, job, role, binding)


def test_a_job_of_another_namespace_is_found() -> None:
    stateful_set, job, role, binding = objects()
    job["metadata"]["namespace"] = binding["subjects"][0]["namespace"] = "tools"
    (finding,) = found(stateful_set, job, role, binding)
    assert finding.message == "this CronJob can delete the PVCs of etcd in prod" and finding.has_simulated_fix


def test_the_policy_covers_a_claim_that_lacks_the_labels_of_the_set() -> None:
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data-etcd-1", "namespace": "prod"},
        "spec": {},
    }
    (finding,) = audited(cluster([*objects(), claim]), CHECK).findings
    assert finding.has_simulated_fix and "objectSelector" not in finding.fix.edits[1].new["spec"]["matchResources"]


def test_without_the_roles_it_cannot_tell(tmp_path: Path) -> None:
    (dump := tmp_path / "a.dump.yaml").write_text(yaml.safe_dump_all(objects()[:2]))
    assert audited(input_of_file(dump), CHECK).status(CHECK) == "unknown"
