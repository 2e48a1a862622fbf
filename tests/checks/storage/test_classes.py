"""Classes that are missing, unnamed, bind too early or cannot grow; nodes that cannot attach more volumes."""

import pytest
from tests.audit.auditing import audited, commands
from tests.checks.storage_examples import Example, live_database

from quorate.kube.claims import DEFAULT_CLASS, PROVISIONED_BY, STORAGE_PROVISIONER
from quorate.kube.names import ZONE


def test_a_name_that_pairs_claims_with_volumes_made_by_hand_needs_no_class() -> None:
    objects = live_database("storage-class-missing")
    objects.the("StorageClass")["metadata"]["name"] = "faster"
    assert not objects.findings()
    objects.the("PersistentVolume")["metadata"]["annotations"] = {PROVISIONED_BY: "ebs.csi.aws.com"}
    (finding,) = objects.findings()
    assert finding.severity == "warning" and "meant" not in finding.message


def test_a_claim_that_waits_for_a_driver_which_no_node_has() -> None:
    objects = Example("storage-class-missing", "clean")
    objects.the("PersistentVolumeClaim")["metadata"]["annotations"] = {STORAGE_PROVISIONER: "ebs.csi.aws.com"}
    (finding,) = audited(objects.input, objects.check).findings
    assert finding.severity == "error" and "driver ebs.csi.aws.com" in finding.message
    objects.append(live_database().the("CSINode"))
    assert not objects.findings()


@pytest.mark.parametrize("check", ["storage-class-missing", "storage-class-unset"])
def test_manifests_leave_the_classes_to_the_cluster(check: str) -> None:
    assert audited(Example("retention-deletes").input, check).status(check) == "skipped"


def test_one_note_tells_all_workloads_that_follow_the_default_class() -> None:
    objects = Example("storage-class-unset", "clean")
    objects.copied("StorageClass", "slow")["metadata"]["annotations"] = {}
    objects.copied("StatefulSet", "other")["metadata"]["namespace"] = "shop"
    objects.the("PersistentVolumeClaim")["spec"]["storageClassName"] = "slow"
    (finding,) = objects.findings()
    assert (finding.severity, finding.message) == ("note", "2 workloads set no storageClassName")
    assert finding.evidence[-1].endswith("prod/db (slow)")


def test_of_two_default_classes_the_newest_counts() -> None:
    objects = Example("storage-class-unset", "clean")
    objects.copied("StorageClass", "newer")["metadata"]["creationTimestamp"] = "2026-02-01T00:00:00Z"
    (finding,) = objects.findings()
    assert finding.severity == "warning" and "get newer" in finding.proof.text
    assert commands(finding) == (f"kubectl annotate storageclass fast --overwrite {DEFAULT_CLASS}=false",)


def test_a_free_volume_without_a_class_needs_no_default() -> None:
    objects, volume = Example("storage-class-unset"), live_database().the("PersistentVolume")
    del volume["spec"]["storageClassName"], volume["spec"]["claimRef"]
    objects.append(volume)
    assert not objects.findings()


@pytest.mark.parametrize(
    "fields",
    [
        {"provisioner": "efs.csi.aws.com"},
        {"provisioner": "disk.csi.azure.com", "parameters": {"skuName": "Premium_ZRS"}},
        {"allowedTopologies": [{"matchLabelExpressions": [{"key": ZONE, "values": ["eu-west-1a"]}]}]},
        {"metadata": {"name": "another"}},
    ],
)
def test_early_binding_does_no_harm_without_a_choice_of_zones(fields: dict[str, object]) -> None:
    objects = Example("volume-zone")
    objects.the("StorageClass").update(fields)
    assert not objects.findings()


def test_members_that_are_spread_over_the_zones_start_as_the_driver_takes_them_in_turn() -> None:
    objects = Example("volume-zone")
    del objects.pod_spec["nodeSelector"]
    objects.the("StatefulSet")["spec"]["replicas"] = 3
    objects.pod_spec["topologySpreadConstraints"] = [
        {
            "topologyKey": ZONE,
            "maxSkew": 1,
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": "db"}},
        }
    ]
    (finding,) = audited(objects.input, objects.check).findings
    assert (finding.severity, finding.proof.kind) == ("note", "refuted")


def test_a_pool_of_live_nodes_that_lacks_a_zone() -> None:
    objects = live_database("volume-zone")
    objects.the("StorageClass")["volumeBindingMode"] = "Immediate"
    objects.pod_spec["nodeSelector"] = {"pool": "data"}
    objects.the("Node", 0)["metadata"]["labels"] |= {ZONE: "a", "pool": "data"}
    objects.the("Node", 1)["metadata"]["labels"] |= {ZONE: "b"}
    assert not objects.findings(), "its volume can be reached from everywhere"
    rule = {"key": "topology.ebs.csi.aws.com/zone", "operator": "In", "values": ["a"]}
    affinity = {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}}
    objects.the("PersistentVolume")["spec"]["nodeAffinity"] = affinity
    (finding,) = audited(objects.input, objects.check).findings
    assert finding.severity == "warning" and "provisioned in b " in finding.proof.text and finding.has_simulated_fix
    objects.the("Node", 1)["metadata"]["labels"][ZONE] = "a"
    assert not objects.findings()


def test_no_limit_and_no_other_node_are_no_matter_of_limits() -> None:
    unlimited, pinned = Example("volume-limit"), Example("volume-limit")
    del unlimited.the("CSINode", 1)["spec"]["drivers"][0]["allocatable"]
    pinned.the("Pod")["spec"]["nodeSelector"] = {"kubernetes.io/hostname": "node-a"}
    assert not unlimited.findings() and not pinned.findings()


def test_the_pods_of_a_lost_node_compete_for_the_last_attachment() -> None:
    objects = Example("volume-limit", "clean")
    pod = objects.copied("Pod", "other")
    del pod["metadata"]["ownerReferences"]
    pod["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"] = "other"
    objects.copied("PersistentVolumeClaim", "other")["spec"]["volumeName"] = "pv-other"
    objects.copied("PersistentVolume", "pv-other")["spec"]["csi"]["volumeHandle"] = "vol-1"
    (finding,) = audited(objects.input, objects.check).findings
    assert "exceed max volume count" in finding.proof.detail


def test_a_volume_that_is_not_known_to_move_refutes_the_finding() -> None:
    objects = Example("volume-limit", "clean")
    objects.the("Node")["status"]["volumesAttached"].append({"name": "kubernetes.io/csi/ebs.csi.aws.com^vol-1"})
    assert objects.findings() and not audited(objects.input, objects.check).findings


def test_a_class_that_cannot_grow_is_one_finding_for_all_its_sets() -> None:
    objects = Example("class-cannot-grow")
    objects.copied("StatefulSet", "other")
    (finding,) = objects.findings()
    assert finding.subject.kind == "StorageClass" and finding.evidence[0].endswith("db and other")


def test_expansion_is_not_switched_on_for_a_driver_that_is_not_known_to_expand() -> None:
    objects = Example("class-cannot-grow")
    objects.the("StorageClass")["provisioner"] = "disks.example.com"
    (finding,) = objects.findings()
    assert not finding.fix.edits and "migrate the data" in finding.fix.title


@pytest.mark.parametrize("check", ["class-cannot-grow", "reclaim-deletes"])
def test_caches_and_classes_that_are_not_among_the_manifests_pass(check: str) -> None:
    cache, alone = Example(check), Example(check)
    cache.pod_spec["containers"][0]["image"] = "memcached:1.6"
    alone.remove(alone.the("StorageClass"))
    assert not cache.findings() and not alone.findings()
