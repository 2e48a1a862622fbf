"""Claims and volumes that differ, are deleted too easily, are left over, are full, or cannot be deleted."""

from dataclasses import replace

import pytest
from tests.audit.auditing import audited, commands
from tests.checks.storage_examples import Example, detected, live_database

from quorate.kube import Obj
from quorate.model.finding import Finding
from quorate.model.measurements import VolumeStats, stats_of_summary

GI = 2**30
RETENTION = "persistentVolumeClaimRetentionPolicy"
OPERATOR = [{"apiVersion": "example.com/v1", "kind": "Database", "name": "db", "uid": "database-1", "controller": True}]


def test_a_template_that_is_larger_than_its_claims_has_enlarged_nothing() -> None:
    objects = Example("template-differs-from-claims")
    objects.template["resources"]["requests"]["storage"] = "50Gi"
    (finding,) = objects.findings()
    assert finding.proof.kind == "observed" and "data-db-0 would be expanded" in finding.fix.risk
    assert commands(finding) == ("quorate resize statefulset/db -n prod --storage data=50Gi",)
    assert "shrunk on purpose: quorate resize statefulset/db -n prod --storage data=20Gi" in finding.fix.risk


@pytest.mark.parametrize(
    ("template", "claims", "severity", "to"),
    [
        ("slow", ["fast", "fast"], "warning", "fast"),
        ("slow", ["fast", "slow"], "note", "slow"),
        ("fast", ["fast", "fast"], "", ""),
        ("slow", ["", ""], "", ""),
        (None, ["fast", "fast"], "", ""),
    ],
)
def test_a_template_with_another_class(template: str | None, claims: list[str], severity: str, to: str) -> None:
    objects = Example("template-differs-from-claims", "clean")
    objects[:] = [obj for obj in objects if obj["kind"] != "StorageClass"]
    objects.the("StatefulSet")["spec"]["replicas"], objects.template["storageClassName"] = 2, template
    pair = objects.the("PersistentVolumeClaim"), objects.copied("PersistentVolumeClaim", "data-db-1")
    for claim, name in zip(pair, claims, strict=True):
        claim["spec"]["storageClassName"] = name
    expected = (severity, (f"quorate resize statefulset/db -n prod --storage-class data={to}",))
    assert [(finding.severity, commands(finding)) for finding in objects.findings()] == [expected] * bool(severity)


def test_sizes_may_differ_while_they_are_changed_and_an_operator_gets_no_command() -> None:
    objects = Example("template-differs-from-claims")
    objects.the("StatefulSet")["metadata"]["ownerReferences"] = OPERATOR
    (finding,) = objects.findings()
    assert finding.severity == "note" and not commands(finding)
    meta = {
        "name": "quorate-change-db",
        "namespace": "prod",
        "uid": "record",
        "labels": {"quorate.dev/change": "resize"},
    }
    objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta})
    assert not objects.findings()


@pytest.mark.parametrize(("taken", "findings"), [("2026-02-28T00:00:00Z", 0), ("2026-01-02T00:00:00Z", 1)])
def test_a_recent_backup_makes_up_for_the_reclaim_policy(taken: str, findings: int) -> None:
    objects = live_database("reclaim-deletes")
    objects.append(
        {
            "apiVersion": "snapshot.storage.k8s.io/v1",
            "kind": "VolumeSnapshot",
            "metadata": {"name": "nightly", "namespace": "prod", "uid": "snapshot-1", "creationTimestamp": taken},
            "spec": {"source": {"persistentVolumeClaimName": "data-db-0"}},
            "status": {"readyToUse": True, "creationTime": taken},
        }
    )
    assert [commands(f)[0].split()[:4] for f in objects.findings()] == [["kubectl", "patch", "pv", "pv-0"]] * findings


@pytest.mark.parametrize(("namespace", "findings"), [("shop-pr-123", 0), ("ci", 0), ("devices", 1), ("latest", 1)])
def test_namespaces_that_are_thrown_away_may_lose_their_data(namespace: str, findings: int) -> None:
    objects = Example("reclaim-deletes")
    objects.the("StatefulSet")["metadata"]["namespace"] = namespace
    assert len(objects.findings()) == findings


def test_the_retention_policy_speaks_for_the_reclaim_policy_unless_the_volumes_are_retained() -> None:
    objects = live_database("reclaim-deletes")
    objects.the("StatefulSet")["spec"][RETENTION] = {"whenDeleted": "Delete"}
    (finding,) = audited(objects.input, "reclaim-deletes", "retention-deletes").findings
    assert (finding.check, finding.severity, finding.has_simulated_fix) == ("retention-deletes", "warning", True)
    assert finding.proof.text == "deleting the StatefulSet deletes the volumes with all data"
    objects.the("PersistentVolume")["spec"]["persistentVolumeReclaimPolicy"] = "Retain"
    assert not audited(objects.input, "reclaim-deletes", "retention-deletes").findings


def test_a_member_that_gets_its_data_back_from_the_others_is_only_a_warning() -> None:
    objects = Example("retention-deletes")
    objects.the("StatefulSet")["spec"]["replicas"] = 3
    objects.pod_spec["containers"][0]["image"] = "registry.k8s.io/etcd:3.6.6-0"
    (finding,) = audited(objects.input, objects.check).findings
    assert finding.severity == "warning" and finding.proof.text.startswith("scaling it to 0")


def test_any_scale_down_of_a_single_member_loses_its_data() -> None:
    objects = live_database("retention-deletes")
    objects.the("StatefulSet")["spec"][RETENTION] = {"whenScaled": "Delete"}
    assert [f.severity for f in audited(objects.input, objects.check).findings] == ["error"]


def test_the_claims_of_a_set_are_one_finding_but_not_while_it_is_stopped() -> None:
    objects = Example("claim-unused")
    objects.copied("PersistentVolumeClaim", "data-db-2")
    assert [f.message for f in objects.findings()] == ["2 PVCs with 16Gi are unused: data-db-1 and data-db-2"]
    objects.the("StatefulSet")["spec"]["replicas"] = 0
    assert not objects.findings()


def test_a_claim_of_no_set_is_unused_only_by_its_condition_and_never_if_a_cron_job_names_it() -> None:
    objects = Example("claim-unused")
    claim = objects.the("PersistentVolumeClaim", 1)
    claim["metadata"]["name"] = "reports"
    assert [f.subject.name for f in objects.findings()] == ["reports"]
    pod = {"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "reports"}}]}}
    objects.append(
        {
            "apiVersion": "batch/v1",
            "kind": "CronJob",
            "metadata": {"name": "report", "namespace": "prod", "uid": "cron-1"},
            "spec": {"schedule": "@monthly", "jobTemplate": {"spec": {"template": pod}}},
        }
    )
    assert not objects.findings()
    del objects[-1], claim["status"]["conditions"]
    assert not objects.findings()


def test_a_claim_that_was_used_today_is_not_left_over() -> None:
    objects = Example("claim-unused")
    objects.the("PersistentVolumeClaim", 1)["status"]["conditions"][0]["lastTransitionTime"] = "2026-02-28T20:00:00Z"
    assert not objects.findings()


@pytest.mark.parametrize(
    ("check", "kind"), [("claim-unused", "PersistentVolumeClaim"), ("volume-released", "PersistentVolume")]
)
def test_what_is_marked_is_kept_until_that_day(check: str, kind: str) -> None:
    objects = Example(check)
    for day, findings in (("2026-04-01", 0), ("2026-02-20", 1)):
        objects.the(kind, -1)["metadata"]["annotations"] = {"quorate.dev/delete-after": day}
        assert len(objects.findings()) == findings


def test_released_volumes_are_one_finding_for_a_class_and_only_of_the_audited_namespaces() -> None:
    objects = Example("volume-released")
    objects.copied("PersistentVolume", "pv-2")
    assert [f.message for f in objects.findings()] == ["2 retained volumes of StorageClass fast with 16Gi have no PVC"]
    assert not detected(replace(objects.input, namespaces=("shop",)), objects.check)


def with_stats(objects: Example, stats: VolumeStats) -> list[Finding]:
    found = detected(replace(objects.input, volume_stats={("prod", "data-db-0"): stats}), "volume-full")
    return [f for f in found if not f.is_undecided]


@pytest.mark.parametrize(
    ("stats", "severity", "words"),
    [
        (VolumeStats(5 * GI, 3 * GI, 8 * GI, growth=GI), "warning", "at 1Gi per day it is full in 3d"),
        (VolumeStats(7 * GI, GI, 8 * GI, growth=0), "note", "no growth in the last day"),
        (VolumeStats(GI, 7 * GI, 8 * GI, inode_share=0.95), "warning", "95% of its inodes"),
        (VolumeStats(90 * GI, 10 * GI, 100 * GI), "warning", "free space on the disk or share"),
    ],
)
def test_how_a_volume_fills_up(stats: VolumeStats, severity: str, words: str) -> None:
    (finding,) = with_stats(Example("volume-full"), stats)
    assert finding.severity == severity and words in f"{finding.message} {finding.proof.text} {finding.fix.title}"


def test_no_resize_is_proposed_that_the_class_refuses() -> None:
    (finding,) = with_stats(live_database(), VolumeStats(8 * GI, 0, 8 * GI))
    assert not commands(finding) and "StorageClass fast needs allowVolumeExpansion" in finding.fix.risk


def test_volumes_without_statistics_are_unknown_once_in_a_namespace() -> None:
    objects = Example("volume-full")
    objects.the("StatefulSet")["spec"]["replicas"] = 2
    objects.copied("PersistentVolumeClaim", "data-db-1")
    objects.copied("Pod", "db-1")["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"] = "data-db-1"
    (found,) = detected(objects.input, objects.check)
    assert found.is_undecided and found.proof.text == "volume usage is unknown: their CSI driver reports no statistics"


@pytest.mark.parametrize(
    "summary", [None, {"pods": 1}, {"pods": [1, {"volume": [{"name": "tmp"}, {"pvcRef": {}}, 1]}]}]
)
def test_a_summary_of_another_form_tells_nothing(summary: Obj | None) -> None:
    assert not list(stats_of_summary(summary))


def test_a_finalizer_whose_controller_is_gone_is_not_to_be_removed() -> None:
    objects = Example("finalizer-stuck")
    objects.remove(objects.the("Deployment"))
    (finding,) = objects.findings()
    assert "restore it" in finding.fix.title and "manually" not in finding.fix.title
    assert not any("patch" in command for command in commands(finding))
    objects.the("PersistentVolumeClaim", 1)["metadata"]["deletionTimestamp"] = "2026-02-28T23:30:00Z"
    assert not objects.findings()


def test_a_deleted_volume_may_wait_while_it_is_bound() -> None:
    objects = live_database("finalizer-stuck")
    volume = objects.the("PersistentVolume")
    volume["metadata"] |= {
        "deletionTimestamp": "2026-02-01T00:00:00Z",
        "finalizers": ["external-attacher/ebs-csi-aws-com"],
    }
    assert not objects.findings()
    volume["status"]["phase"] = "Released"
    assert [f.subject.name for f in objects.findings()] == ["pv-0"]
