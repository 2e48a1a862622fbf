"""Objects and node labels that the manifests require are added with a warning."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.drills.requirements import cluster_requirements
from quorate.model.manifests import Manifest


def pods(spec, kind="StatefulSet", **more):
    return {
        "kind": kind,
        "apiVersion": "apps/v1",
        "metadata": {"name": "a", **more},
        "spec": {"template": {"spec": spec}},
    }


def of(*objects):
    return cluster_requirements(tuple(Manifest(f"a.yaml:{i + 1}", o) for i, o in enumerate(objects)))


def affinity(*expressions):
    return {
        "affinity": {
            "nodeAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": {
                    "nodeSelectorTerms": [{"matchExpressions": list(expressions)}]
                }
            }
        }
    }


@pytest.mark.parametrize(
    ("spec", "zones", "hosts", "kinds"),
    [
        ({}, (), (), ()),
        ({"nodeSelector": {"disk": "nvme"}}, (), (), ({"disk": "nvme"},)),
        ({"nodeSelector": {"topology.kubernetes.io/zone": "eu-1a"}}, ("eu-1a",), (), ()),
        ({"nodeSelector": {"topology.kubernetes.io/region": "eu"}}, (), (), ({"topology.kubernetes.io/region": "eu"},)),
        ({"nodeSelector": {"kubernetes.io/hostname": "metal-1"}}, (), ("metal-1",), ()),
        (affinity({"key": "disk", "operator": "In", "values": ["ssd", "nvme"]}), (), (), ({"disk": "ssd"},)),
        (affinity({"key": "db", "operator": "Exists"}), (), (), ({"db": "true"},)),
        (affinity({"key": "gpu", "operator": "DoesNotExist"}), (), (), ({"gpu": None},)),
        (affinity({"key": "gpu", "operator": "NotIn", "values": ["a"]}), (), (), ({"gpu": None},)),
        (affinity({"key": "cores", "operator": "Gt", "values": ["8"]}), (), (), ({"cores": "9"},)),
        (affinity({"key": "cores", "operator": "Lt", "values": ["8"]}), (), (), ({"cores": "7"},)),
        (affinity({"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["a", "b"]}), ("a", "b"), (), ()),
    ],
)
def test_required_node_labels(spec, zones, hosts, kinds) -> None:
    got = of(pods(spec))
    assert (got.zones, got.hosts, got.node_kinds) == (zones, hosts, kinds)


def test_old_labels_follow_the_current_ones(etcd, rehearse) -> None:
    etcd.pod["nodeSelector"] = {"beta.kubernetes.io/os": "windows"}
    assert rehearse(etcd, "pod-delete").warnings == ()


def test_ports_of_nodes_that_only_some_clusters_allow(etcd, rehearse) -> None:
    etcd.more = [
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {
                "type": "NodePort",
                "selector": {"app.kubernetes.io/name": "etcd"},
                "ports": [{"port": 80, "nodePort": 8080}],
            },
        }
    ]
    (warning,) = rehearse(etcd, "pod-delete").warnings
    assert warning == "a.yaml:1: the cluster is assumed to allow nodePort 8080: most allow only 30000 to 32767"


def test_a_kind_of_nodes_serves_all_that_agree() -> None:
    rules = [{"disk": "ssd"}, {"disk": "hdd", "gpu": "yes"}, {"gpu": "no", "disk": "ssd"}, {"disk": "hdd"}]
    got = of(*(pods({"nodeSelector": labels}) for labels in rules))
    assert got.node_kinds == ({"disk": "ssd", "gpu": "no"}, {"disk": "hdd", "gpu": "yes"})
    without = affinity(
        {"key": "disk", "operator": "DoesNotExist"}, {"key": "gpu", "operator": "NotIn", "values": ["yes"]}
    )
    assert of(pods({"nodeSelector": rules[1]}), pods(without)).node_kinds[1] == {"disk": None, "gpu": None}


@pytest.mark.parametrize("key", ["example.org/rack", "failure-domain.beta.kubernetes.io/zone"])
def test_topologies_that_nodes_lack(etcd, rehearse, key: str) -> None:
    etcd.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0]["topologyKey"] = key
    report = rehearse(etcd, "node-crash")
    assert report.outcomes[0].verdict == "pass"
    assert report.warnings == (
        (f"a.yaml:3: each node is assumed to have a unique value for the label {key}",) if "rack" in key else ()
    )


def test_volumes_that_somebody_makes_by_hand(etcd, rehearse) -> None:
    etcd.spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] = ""
    report = rehearse(etcd, "pod-delete")
    assert (report.outcomes[0].verdict, report.outcomes[0].lost_writes) == ("pass", 0)
    assert 'PVCs with storageClassName "" are not in these manifests' in report.warnings[0]


def test_another_scheduler_is_replaced(etcd, rehearse) -> None:
    etcd.pod["schedulerName"] = "stork"
    assert rehearse(etcd, "pod-delete").warnings == ("a.yaml:3: default-scheduler schedules the pods instead of stork",)


def test_sets_that_want_different_nodes_both_get_them(etcd, rehearse) -> None:
    other = etcd.__class__()
    etcd.pod["nodeSelector"] = {"disk": "nvme"}
    other.pod["nodeSelector"] = {"disk": "hdd"}
    for doc in other.docs():
        doc["metadata"]["name"] = "other"
    labels = {"app": "other"}
    other.spec["selector"], other.spec["template"]["metadata"]["labels"] = {"matchLabels": labels}, labels
    report = rehearse([*etcd.docs(), other.set], "pod-delete")
    assert {o.verdict for o in report.outcomes} == {"pass"}
    assert report.warnings[:2] == (
        "a.yaml:3: nodes are assumed to have the label disk=nvme",
        "a.yaml:4: nodes are assumed to have the label disk=hdd",
    )


@pytest.mark.parametrize(
    "selector",
    [
        {"kubernetes.io/arch": "arm64"},
        {"topology.kubernetes.io/region": "eu"},
        {"kubernetes.io/hostname": "metal-7"},
        {"topology.kubernetes.io/zone": "eu-1a"},
        {"a/b": "c", "d": "e"},
    ],
)
def test_nodes_are_what_is_asked_for(etcd, rehearse, selector) -> None:
    etcd.without_spread()
    etcd.pod["nodeSelector"] = selector
    assert rehearse(etcd, "pod-delete").outcomes[0].verdict == "pass"


@pytest.mark.parametrize(
    ("obj", "kind", "name", "message"),
    [
        (pods({"serviceAccountName": "db"}), "ServiceAccount", "db", "it is assumed to exist"),
        (pods({"runtimeClassName": "gvisor"}), "RuntimeClass", "gvisor", "it is assumed to exist"),
        (pods({"priorityClassName": "high"}), "PriorityClass", "high", "it is assumed to exist"),
        (
            pods({"volumes": [{"name": "c", "configMap": {"name": "conf"}}]}),
            "ConfigMap",
            "conf",
            "it is assumed to exist",
        ),
        (
            pods({"volumes": [{"name": "c", "secret": {"secretName": "tls"}}]}),
            "Secret",
            "tls",
            "it is assumed to exist",
        ),
        (
            pods({"volumes": [{"name": "c", "projected": {"sources": [{"secret": {"name": "p"}}]}}]}),
            "Secret",
            "p",
            "it is assumed to exist",
        ),
        (
            pods({"volumes": [{"name": "c", "persistentVolumeClaim": {"claimName": "shared"}}]}),
            "PersistentVolumeClaim",
            "shared",
            "its volume is assumed to be available in every zone",
        ),
        (
            pods({"containers": [{"envFrom": [{"secretRef": {"name": "env"}}]}]}),
            "Secret",
            "env",
            "it is assumed to exist",
        ),
        (
            pods(
                {"containers": [{"env": [{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "m", "key": "k"}}}]}]}
            ),
            "ConfigMap",
            "m",
            "it is assumed to exist",
        ),
        (
            {"kind": "PersistentVolumeClaim", "metadata": {"name": "x"}, "spec": {"storageClassName": "fast"}},
            "StorageClass",
            "fast",
            "it is assumed to create zonal volumes on first use",
        ),
    ],
)
def test_referenced_objects_are_added(obj, kind: str, name: str, message: str) -> None:
    got = of(obj)
    (added, _) = got.manifests
    assert (added.obj["kind"], added.obj["metadata"]["name"]) == (kind, name)
    assert got.warnings == [f"a.yaml:1: {kind} {name} is not in these manifests: {message}"]
    assert of(added.obj, obj).warnings == [], "what is there need not be assumed"


@pytest.mark.parametrize(
    "spec",
    [
        {"serviceAccountName": "default"},
        {"priorityClassName": "system-node-critical"},
        {"volumes": [{"name": "c", "configMap": {"name": "conf", "optional": True}}]},
        {"volumes": [{"name": "c", "emptyDir": {}}]},
    ],
)
def test_optional_references_are_not_added(spec) -> None:
    assert len(of(pods(spec)).manifests) == 1


def test_keys_of_several_references_are_merged() -> None:
    def pod_with(key):
        return pods({"containers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "s", "key": key}}}]}]})

    got = of(pod_with("user"), pod_with("password"))
    assert got.manifests[0].obj["stringData"] == {"user": "assumed", "password": "assumed"}
    assert len(got.warnings) == 1


def test_a_storage_class_uses_the_simulated_driver() -> None:
    term = {"matchLabelExpressions": [{"key": "topology.gke.io/zone", "values": ["b", "c"]}]}
    obj = {
        "kind": "StorageClass",
        "metadata": {"name": "x"},
        "provisioner": "pd.csi.storage.gke.io",
        "allowedTopologies": [term],
    }
    got = of(obj)
    made = got.manifests[0].obj
    assert made["provisioner"] == "csi.sim.quorate.dev" and got.zones == ("b", "c")
    assert made["allowedTopologies"][0]["matchLabelExpressions"][0]["key"] == "topology.kubernetes.io/zone"
    assert obj["provisioner"] == "pd.csi.storage.gke.io", "the manifest itself is not changed"


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=5),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(
            st.sampled_from(
                [
                    "spec",
                    "template",
                    "volumes",
                    "containers",
                    "env",
                    "valueFrom",
                    "secret",
                    "name",
                    "nodeSelector",
                    "affinity",
                    "nodeAffinity",
                    "volumeClaimTemplates",
                    "allowedTopologies",
                    "initContainers",
                    "projected",
                    "metadata",
                ]
            ),
            inner,
            max_size=4,
        )
    ),
    max_leaves=20,
)


@settings(max_examples=200, deadline=None)
@given(st.sampled_from(["StatefulSet", "Pod", "StorageClass", "PersistentVolume", "PersistentVolumeClaim"]), JSON, JSON)
def test_malformed_manifests_are_left_to_the_api_server(kind: str, spec, topologies) -> None:
    obj = {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec, "allowedTopologies": topologies}
    assert of(obj).manifests[-1].obj["spec"] is spec


def test_a_claim_may_name_a_volume_that_is_not_there(etcd, rehearse) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "volumeName": "pv-7", "resources": {"requests": {"storage": "8Gi"}}}
    meta = {"name": "data-etcd-0"}
    etcd.more.append({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec})
    report = rehearse(etcd, "pod-delete")
    assert report.outcomes[0].verdict == "pass"
    assert "a.yaml:1: PersistentVolume pv-7 is not in these manifests: a new one is used" in report.warnings
