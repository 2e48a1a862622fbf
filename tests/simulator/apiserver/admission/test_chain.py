"""The admission rules, run in their order over small stores; messages as real Kubernetes gives them."""

from typing import Any

import pytest

from quorate.kube.api_resources import by_resource
from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.indexer import Indexer
from quorate.kube.quantity import canonical
from quorate.kube.times import time_text
from quorate.simulator.apiserver.access.user import ADMIN
from quorate.simulator.apiserver.admission import MUTATING, VALIDATING
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import PluginChain
from quorate.simulator.apiserver.admission.pods import topology_labels
from quorate.simulator.loop import RandomStreams

Obj = dict[str, Any]
CLASSES = "storageclasses.storage.k8s.io"
PRIORITIES = "priorityclasses.scheduling.k8s.io"
_serial = iter(range(1, 1_000_000))


def named(name: str, namespace: str = "n", **rest: Any) -> Obj:
    meta: Obj = {"name": name, "uid": f"uid-{name}-{next(_serial)}"}
    if namespace:
        meta["namespace"] = namespace
    return {"metadata": {**meta, **rest.pop("metadata", {})}, **rest}


def pod(name: str = "p", *containers: Obj, metadata: Obj | None = None, **spec: Any) -> Obj:
    return named(name, metadata=metadata or {}, spec={"containers": list(containers) or [{"name": "c"}], **spec})


def container(name: str, requests: Obj | None = None, limits: Obj | None = None) -> Obj:
    given = {"requests": requests, "limits": limits}
    return {"name": name, "resources": {k: v for k, v in given.items() if v}}


def claim(name: str, storage: str, **spec: Any) -> Obj:
    return named(name, spec={"resources": {"requests": {"storage": storage}}, **spec})


class Server:
    """Admission and nothing else."""

    def __init__(self) -> None:
        self.store, self.now = Indexer(), EPOCH
        self.mutating, self.validating = PluginChain(MUTATING), PluginChain(VALIDATING)
        self.put("namespaces", named("n", "", status={"phase": "Active"}))

    def put(self, resource: str, obj: Obj) -> Obj:
        meta = obj["metadata"]
        old = self.store.get(resource, meta.get("namespace", ""), meta["name"])
        self.store.apply(resource, old, obj, self.store.revision + 1)
        return obj

    def remove(self, resource: str, name: str) -> None:
        self.store.apply(resource, self.store.get(resource, "n", name), None, self.store.revision + 1)

    def attributes(
        self, operation: Any, resource: str, obj: Obj | None, old: Obj | None, subresource: str = ""
    ) -> AdmissionAttributes:
        kind = by_resource(resource)
        assert kind is not None
        meta = (obj or old or {})["metadata"]
        namespace = meta.get("namespace", "") if kind.namespaced else ""
        return AdmissionAttributes(
            operation, kind, namespace, meta["name"], subresource, obj, old, ADMIN, self.now, RandomStreams(1)
        )

    def create(self, resource: str, obj: Obj) -> Obj:
        attributes = self.mutating.run(self.attributes("CREATE", resource, obj, None), self.store)
        self.validating.run(attributes, self.store)
        assert attributes.obj is not None
        return self.put(resource, attributes.obj)

    def update(self, resource: str, obj: Obj, subresource: str = "") -> Obj:
        meta = obj["metadata"]
        old = self.store.get(resource, meta.get("namespace", ""), meta["name"])
        attributes = self.mutating.run(self.attributes("UPDATE", resource, obj, old, subresource), self.store)
        self.validating.run(attributes, self.store)
        assert attributes.obj is not None
        return self.put(resource, attributes.obj)

    def delete(self, resource: str, obj: Obj) -> None:
        self.validating.run(self.attributes("DELETE", resource, None, obj), self.store)


@pytest.fixture
def server() -> Server:
    return Server()


def refusal_of(call: Any, *args: Any) -> StatusError:
    with pytest.raises(StatusError) as refused:
        call(*args)
    return refused.value


# -- namespaces


def test_creation_in_a_missing_namespace_is_rejected(server: Server) -> None:
    refused = refusal_of(server.create, "configmaps", named("late", "gone"))
    assert (refused.code, refused.message) == (404, 'namespaces "gone" not found')
    assert refused.details == {"name": "gone", "kind": "namespaces"}


def test_creation_in_a_terminating_namespace_is_rejected(server: Server) -> None:
    server.put("configmaps", named("held"))
    server.put("namespaces", named("n", "", status={"phase": "Terminating"}))
    refused = refusal_of(server.create, "deployments.apps", named("late"))
    assert refused.code == 403
    assert refused.message == (
        'deployments.apps "late" is forbidden: unable to create new content in namespace n because it is being '
        "terminated"
    )
    cause = {
        "reason": "NamespaceTerminating",
        "message": "namespace n is being terminated",
        "field": "metadata.namespace",
    }
    assert refused.details == {"name": "late", "group": "apps", "kind": "deployments", "causes": [cause]}
    server.update("configmaps", {**named("held"), "data": {"k": "v"}})


@pytest.mark.parametrize("name", ["default", "kube-system", "kube-public"])
def test_system_namespaces_cannot_be_deleted(server: Server, name: str) -> None:
    refused = refusal_of(server.delete, "namespaces", named(name, ""))
    assert refused.message == f'namespaces "{name}" is forbidden: this namespace may not be deleted'
    server.delete("namespaces", named("mine", ""))


# -- pods


NOT_READY, UNREACHABLE = (
    {"key": f"node.kubernetes.io/{what}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
    for what in ("not-ready", "unreachable")
)


def test_defaults_of_a_plain_pod(server: Server) -> None:
    assert server.create("pods", pod())["spec"] == {
        "containers": [{"name": "c"}],
        "serviceAccountName": "default",
        "serviceAccount": "default",
        "priority": 0,
        "preemptionPolicy": "PreemptLowerPriority",
        "tolerations": [NOT_READY, UNREACHABLE],
    }


def test_tolerations_of_its_own_come_first_and_count(server: Server) -> None:
    toleration = {"key": "a", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 9}
    assert server.create("pods", pod(tolerations=[toleration]))["spec"]["tolerations"] == [
        toleration,
        NOT_READY,
        UNREACHABLE,
    ]
    for_ever = {"key": "node.kubernetes.io/unreachable", "operator": "Exists"}
    assert server.create("pods", pod("q", tolerations=[for_ever]))["spec"]["tolerations"] == [for_ever, NOT_READY]
    everything = {"operator": "Exists"}
    assert server.create("pods", pod("r", tolerations=[everything]))["spec"]["tolerations"] == [everything]


def test_a_status_write_changes_no_pod(server: Server) -> None:
    made = server.put("pods", pod())
    assert server.update("pods", {**made, "status": {"phase": "Running"}}, "status")["spec"] is made["spec"]


def test_a_missing_service_account_is_rejected(server: Server) -> None:
    made = pod("web-x7k2p", metadata={"generateName": "web-"}, serviceAccountName="robot")
    assert refusal_of(server.create, "pods", made).message == (
        'pods "web-" is forbidden: error looking up service account n/robot: serviceaccount "robot" not found'
    )
    server.put("serviceaccounts", {**named("robot"), "imagePullSecrets": [{"name": "key"}]})
    spec = server.create("pods", made)["spec"]
    assert (spec["serviceAccount"], spec["imagePullSecrets"]) == ("robot", [{"name": "key"}])


def test_priority_is_that_of_the_class(server: Server) -> None:
    server.put(PRIORITIES, named("high", "", value=1000, preemptionPolicy="Never"))
    spec = server.create("pods", pod(priorityClassName="high"))["spec"]
    assert (spec["priority"], spec["preemptionPolicy"]) == (1000, "Never")
    kept = server.update("pods", pod(priorityClassName="high"))["spec"]
    assert (kept["priority"], kept["preemptionPolicy"]) == (1000, "Never")


def test_the_lowest_default_class_is_taken(server: Server) -> None:
    server.put(PRIORITIES, named("b", "", value=9, globalDefault=True))
    server.put(PRIORITIES, named("a", "", value=10, globalDefault=True))
    spec = server.create("pods", pod())["spec"]
    assert (spec["priorityClassName"], spec["priority"]) == ("b", 9)


PRIORITY_REFUSALS: list[tuple[Obj, str]] = [
    ({"priorityClassName": "none"}, "no PriorityClass with name none was found"),
    (
        {"priority": 7},
        "the integer value of priority (7) must not be provided in pod spec; priority admission controller "
        "computed 0 "
        "from the given PriorityClass name",
    ),
    (
        {"preemptionPolicy": "Never"},
        "the string value of PreemptionPolicy (Never) must not be provided in pod spec; priority admission "
        "controller "
        "computed PreemptLowerPriority from the given PriorityClass name",
    ),
]


@pytest.mark.parametrize(("spec", "message"), PRIORITY_REFUSALS)
def test_invalid_priorities_are_rejected(server: Server, spec: Obj, message: str) -> None:
    made = pod("web-bcdfg", metadata={"generateName": "web-"}, **spec)
    assert refusal_of(server.create, "pods", made).message == f'pods "web-" is forbidden: {message}'


def test_there_is_one_default_priority_class(server: Server) -> None:
    server.create(PRIORITIES, named("a", "", globalDefault=True))
    refused = refusal_of(server.create, PRIORITIES, named("b", "", globalDefault=True))
    assert refused.message == (
        'priorityclasses.scheduling.k8s.io "b" is forbidden: PriorityClass a is already marked as default. '
        "Only one default can exist"
    )


def test_system_priority_classes_cannot_be_deleted(server: Server) -> None:
    refused = refusal_of(server.delete, PRIORITIES, named("system-node-critical", ""))
    assert refused.message == (
        'priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class and '
        "cannot be deleted"
    )
    server.delete(PRIORITIES, named("mine", ""))


# -- nodes and storage


def test_a_new_node_is_tainted_as_not_ready(server: Server) -> None:
    taint = {"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}
    own_taint = {"key": "a", "effect": "NoExecute"}
    made = server.create("nodes", named("node", "", spec={"taints": [own_taint]}))
    assert made["spec"]["taints"] == [own_taint, taint]
    assert server.create("nodes", named("other", "", spec={"taints": [taint]}))["spec"]["taints"] == [taint]


def test_a_bound_pod_gets_the_topology_labels() -> None:
    labels = {"topology.kubernetes.io/zone": "a", "topology.kubernetes.io/region": "r", "kubernetes.io/os": "linux"}
    assert topology_labels(named("node", "", metadata={"labels": labels})) == {
        "topology.kubernetes.io/zone": "a",
        "topology.kubernetes.io/region": "r",
    }
    assert topology_labels(named("bare", "")) == {}


def default_class(name: str, seconds: int, **rest: Any) -> Obj:
    meta = {
        "annotations": {"storageclass.kubernetes.io/is-default-class": "true"},
        "creationTimestamp": time_text(EPOCH + seconds * SECOND),
    }
    return named(name, "", metadata=meta, **rest)


def test_claims_without_a_class_get_the_newest_default(server: Server) -> None:
    assert "storageClassName" not in server.create("persistentvolumeclaims", claim("none", "1Gi"))["spec"]
    for name, seconds in (("old", 1), ("b", 5), ("a", 5), ("newest-but-not-default", 9)):
        server.put(CLASSES, default_class(name, seconds) if seconds < 9 else named(name, ""))
    made = server.create("persistentvolumeclaims", claim("some", "1Gi"))
    assert made["spec"]["storageClassName"] == "a"
    assert made["metadata"]["finalizers"] == ["kubernetes.io/pvc-protection"]
    explicit = server.create("persistentvolumeclaims", claim("explicit", "1Gi", storageClassName=""))
    assert explicit["spec"]["storageClassName"] == ""


def test_volumes_get_a_protection_finalizer(server: Server) -> None:
    made = server.create("persistentvolumes", named("v", "", metadata={"finalizers": ["example.com/f"]}, spec={}))
    assert made["metadata"]["finalizers"] == ["example.com/f", "kubernetes.io/pv-protection"]


NOT_RESIZABLE = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


@pytest.mark.parametrize(
    ("of_class", "phase", "size", "message"),
    [
        ("grows", "Bound", "2Gi", None),
        ("grows", "Bound", "1024Mi", None),
        ("stays", "Bound", "2Gi", NOT_RESIZABLE),
        ("missing", "Bound", "2Gi", NOT_RESIZABLE),
        ("", "Bound", "2Gi", NOT_RESIZABLE),
        ("grows", "Pending", "2Gi", "Only bound persistent volume claims can be expanded"),
    ],
)
def test_claim_expansion(server: Server, of_class: str, phase: str, size: str, message: str | None) -> None:
    server.put(CLASSES, named("grows", "", allowVolumeExpansion=True))
    server.put(CLASSES, named("stays", ""))
    server.put("persistentvolumeclaims", {**claim("c", "1Gi", storageClassName=of_class), "status": {"phase": phase}})
    larger = {**claim("c", size, storageClassName=of_class), "status": {"phase": phase}}
    if message is None:
        server.update("persistentvolumeclaims", larger)
    else:
        refused = refusal_of(server.update, "persistentvolumeclaims", larger)
        assert refused.message == f'persistentvolumeclaims "c" is forbidden: {message}'


# -- LimitRange

BOUNDS = named(
    "bounds",
    spec={
        "limits": [
            {
                "type": "Container",
                "default": {"cpu": "200m", "memory": "64Mi"},
                "defaultRequest": {"cpu": "100m", "memory": "64Mi"},
                "max": {"cpu": "1"},
                "min": {"cpu": "50m"},
                "maxLimitRequestRatio": {"cpu": "4"},
            },
            {"type": "Pod", "max": {"cpu": "1500m"}},
            {"type": "PersistentVolumeClaim", "min": {"storage": "1Gi"}, "max": {"storage": "2Gi"}},
        ]
    },
)


def test_limit_range_defaults_are_annotated(server: Server) -> None:
    server.put("limitranges", BOUNDS)
    made = server.create(
        "pods", pod("plain", {"name": "c"}, container("d", {"cpu": "60m"}), initContainers=[{"name": "i"}])
    )
    assert made["metadata"]["annotations"] == {
        "kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu, memory request for container c; cpu, memory "
        "limit for "
        "container c; memory request for container d; cpu, memory limit for container d; cpu, memory request for "
        "init "
        "container i; cpu, memory limit for init container i"
    }
    full = {"limits": {"cpu": "200m", "memory": "64Mi"}, "requests": {"cpu": "100m", "memory": "64Mi"}}
    of = {c["name"]: c["resources"] for c in made["spec"]["containers"] + made["spec"]["initContainers"]}
    assert of == {"c": full, "i": full, "d": {**full, "requests": {"cpu": "60m", "memory": "64Mi"}}}


def test_complete_pods_get_no_annotation(server: Server) -> None:
    server.put("limitranges", BOUNDS)
    resources = {"cpu": "200m", "memory": "1Mi"}
    assert "annotations" not in server.create("pods", pod("p", container("c", resources, resources)))["metadata"]


LIMIT_REFUSALS: list[tuple[str, Obj, str]] = [
    (
        "pods",
        pod("too-small", container("c", {"cpu": "10m"})),
        "[minimum cpu usage per Container is 50m, but request is 10m, "
        "cpu max limit to request ratio per Container is 4, but provided ratio is 20.000000]",
    ),
    (
        "pods",
        pod("too-large", container("c", {"cpu": "1"}, {"cpu": "2"})),
        "[maximum cpu usage per Container is 1, but limit is 2, maximum cpu usage per Pod is 1500m, but limit is 2]",
    ),
    (
        "pods",
        pod("too-many", *(container(n, {"cpu": "1"}, {"cpu": "1"}) for n in "cd")),
        "maximum cpu usage per Pod is 1500m, but limit is 2",
    ),
    (
        "pods",
        pod("twice", *(container(n, {"cpu": "40m"}, {"cpu": "40m"}) for n in "cd")),
        "minimum cpu usage per Container is 50m, but request is 40m",
    ),
    (
        "pods",
        pod(
            "starts-big",
            container("c", {"cpu": "1"}, {"cpu": "1"}),
            initContainers=[{**container("side", {"cpu": "600m"}, {"cpu": "600m"}), "restartPolicy": "Always"}],
        ),
        "maximum cpu usage per Pod is 1500m, but limit is 1600m",
    ),
    (
        "persistentvolumeclaims",
        claim("small", "1Mi"),
        "minimum storage usage per PersistentVolumeClaim is 1Gi, but request is 1Mi",
    ),
    (
        "persistentvolumeclaims",
        claim("large", "3Gi"),
        "maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 3Gi",
    ),
]


@pytest.mark.parametrize(
    ("resource", "obj", "message"), LIMIT_REFUSALS, ids=[o["metadata"]["name"] for _, o, _ in LIMIT_REFUSALS]
)
def test_limit_range_violations(server: Server, resource: str, obj: Obj, message: str) -> None:
    server.put("limitranges", BOUNDS)
    refused = refusal_of(server.create, resource, obj)
    name = obj["metadata"]["name"]
    assert (refused.code, refused.message) == (403, f'{resource} "{name}" is forbidden: {message}')
    assert refused.details == {"name": name, "kind": resource}


@pytest.mark.parametrize(
    ("bounds", "message"),
    [
        ({"min": {"memory": "1Mi"}}, "minimum memory usage per Pod is 1Mi. No request is specified"),
        ({"max": {"memory": "1Mi"}}, "maximum memory usage per Pod is 1Mi. No limit is specified"),
        (
            {"maxLimitRequestRatio": {"cpu": "2"}},
            "cpu max limit to request ratio per Pod is 2, but no limit is specified or limit is 0",
        ),
    ],
)
def test_missing_requests_and_limits(server: Server, bounds: Obj, message: str) -> None:
    server.put("limitranges", named("bounds", spec={"limits": [{"type": "Pod", **bounds}]}))
    made = pod("p", container("c", {"cpu": "1"}))
    assert refusal_of(server.create, "pods", made).message == f'pods "p" is forbidden: {message}'


# -- ResourceQuota


def quota(name: str, hard: Obj, **spec: Any) -> Obj:
    hard = {k: canonical(v) for k, v in hard.items()}
    return named(name, spec={"hard": hard, **spec}, status={"hard": hard, "used": dict.fromkeys(hard, "0")})


ALL = quota(
    "all",
    {
        "pods": "3",
        "requests.cpu": "1",
        "requests.memory": "1Gi",
        "limits.cpu": "2",
        "persistentvolumeclaims": "2",
        "requests.storage": "5Gi",
        "retained.storageclass.storage.k8s.io/persistentvolumeclaims": "0",
        "services": "2",
        "services.nodeports": "0",
        "count/statefulsets.apps": "1",
        "secrets": "1",
    },
)
_RETAINED = "retained.storageclass.storage.k8s.io/persistentvolumeclaims"


def test_exceeded_quotas(server: Server) -> None:
    server.put("resourcequotas", ALL)
    server.create("persistentvolumeclaims", {**claim("one", "3Gi"), "status": {"phase": "Bound"}})
    server.create("pods", pod("ok", container("c", {"cpu": "250m", "memory": "100Mi"}, {"cpu": "500m"})))
    server.create("services", named("plain", spec={"type": "ClusterIP", "ports": [{"port": 80}]}))
    server.create("statefulsets.apps", named("first", spec={}))
    server.create("secrets", named("s"))
    refused: list[tuple[str, Obj, str]] = [
        (
            "pods",
            pod("says-nothing", {"name": "c"}, container("d", {"cpu": "1m"})),
            "failed quota: all: must specify limits.cpu for: c,d; requests.cpu for: c; requests.memory for: c,d",
        ),
        (
            "pods",
            pod("too-big", container("c", {"cpu": "800m", "memory": "1Gi"}, {"cpu": "1"})),
            "exceeded quota: all, requested: requests.cpu=800m,requests.memory=1Gi, "
            "used: requests.cpu=250m,requests.memory=100Mi, limited: requests.cpu=1,requests.memory=1Gi",
        ),
        (
            "persistentvolumeclaims",
            claim("two", "3Gi"),
            "exceeded quota: all, requested: requests.storage=3Gi, used: requests.storage=3Gi, "
            "limited: requests.storage=5Gi",
        ),
        (
            "persistentvolumeclaims",
            claim("three", "1Gi", storageClassName="retained"),
            f"exceeded quota: all, requested: {_RETAINED}=1, used: {_RETAINED}=0, limited: {_RETAINED}=0",
        ),
        (
            "services",
            named("on-nodes", spec={"type": "NodePort", "ports": [{"port": 80}]}),
            "exceeded quota: all, requested: services.nodeports=1, used: services.nodeports=0, "
            "limited: services.nodeports=0",
        ),
        (
            "statefulsets.apps",
            named("second", spec={}),
            "exceeded quota: all, requested: count/statefulsets.apps=1, used: count/statefulsets.apps=1, "
            "limited: count/statefulsets.apps=1",
        ),
        ("secrets", named("t"), "exceeded quota: all, requested: secrets=1, used: secrets=1, limited: secrets=1"),
    ]
    for resource, obj, message in refused:
        error = refusal_of(server.create, resource, obj)
        assert (error.code, error.message) == (403, f'{resource} "{obj["metadata"]["name"]}" is forbidden: {message}')
    grown = {**claim("one", "6Gi"), "status": {"phase": "Bound"}}
    server.put(CLASSES, named("grows", "", allowVolumeExpansion=True))
    grown["spec"]["storageClassName"] = "grows"
    server.store.get("persistentvolumeclaims", "n", "one")["spec"]["storageClassName"] = "grows"  # type: ignore[index]
    assert refusal_of(server.update, "persistentvolumeclaims", grown).message == (
        'persistentvolumeclaims "one" is forbidden: exceeded quota: all, requested: requests.storage=3Gi, '
        "used: requests.storage=3Gi, limited: requests.storage=5Gi"
    )
    server.create("configmaps", named("uncounted"))


def test_a_quota_is_enforced_once_its_status_is_set(server: Server) -> None:
    server.put("resourcequotas", named("q", spec={"hard": {"pods": "0"}}))
    server.create("pods", pod("before"))
    server.put("resourcequotas", named("q", spec={"hard": {"pods": "0"}}, status={"hard": {"pods": "0"}}))
    assert refusal_of(server.create, "pods", pod("between")).message == (
        'pods "between" is forbidden: status unknown for quota: q, resources: pods'
    )
    server.put("resourcequotas", quota("q", {"pods": "1"}))
    assert (
        "exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1"
        in refusal_of(server.create, "pods", pod("after")).message
    )


def test_scopes_narrow_a_quota(server: Server) -> None:
    server.put("resourcequotas", quota("best-effort", {"pods": "1"}, scopes=["BestEffort"]))
    server.put("resourcequotas", quota("not-best-effort", {"pods": "1"}, scopes=["NotBestEffort"]))
    free = server.create("pods", pod("free"))
    assert refusal_of(server.create, "pods", pod("free-2")).message == (
        'pods "free-2" is forbidden: exceeded quota: best-effort, requested: pods=1, used: pods=1, limited: pods=1'
    )
    server.create("pods", pod("burst", container("c", {"cpu": "10m"})))
    assert refusal_of(server.create, "pods", pod("burst-2", container("c", {"cpu": "10m"}))).message == (
        'pods "burst-2" is forbidden: exceeded quota: not-best-effort, requested: pods=1, used: pods=1, limited: pods=1'
    )
    server.update("pods", {**free, "status": {"phase": "Succeeded"}}, "status")
    server.create("pods", pod("free-3"))


@pytest.mark.parametrize(
    ("selector", "inside", "outside"),
    [
        ({"scopeName": "PriorityClass", "operator": "In", "values": ["high"]}, {"priorityClassName": "high"}, {}),
        ({"scopeName": "PriorityClass", "operator": "DoesNotExist"}, {}, {"priorityClassName": "high"}),
        ({"scopeName": "PriorityClass", "operator": "NotIn", "values": ["high"]}, {}, {"priorityClassName": "high"}),
        ({"scopeName": "Terminating", "operator": "Exists"}, {"activeDeadlineSeconds": 5}, {}),
        ({"scopeName": "NotTerminating", "operator": "Exists"}, {}, {"activeDeadlineSeconds": 5}),
        (
            {"scopeName": "CrossNamespacePodAffinity", "operator": "Exists"},
            {
                "affinity": {
                    "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"namespaces": ["x"]}]}
                }
            },
            {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{}]}}},
        ),
    ],
)
def test_scope_selectors(server: Server, selector: Obj, inside: Obj, outside: Obj) -> None:
    server.put(PRIORITIES, named("high", "", value=1))
    server.put("resourcequotas", quota("q", {"pods": "0"}, scopeSelector={"matchExpressions": [selector]}))
    server.create("pods", pod("outside", **outside))
    assert "exceeded quota: q" in refusal_of(server.create, "pods", pod("inside", **inside)).message


def test_deleted_objects_free_their_quota(server: Server) -> None:
    server.put("resourcequotas", quota("few", {"pods": "1"}))
    server.create("pods", pod("web-0"))
    assert refusal_of(server.create, "pods", pod("web-1")).message == (
        'pods "web-1" is forbidden: exceeded quota: few, requested: pods=1, used: pods=1, limited: pods=1'
    )
    server.remove("pods", "web-0")
    server.create("pods", pod("web-1"))


def test_a_stuck_pod_does_not_use_quota_forever(server: Server) -> None:
    server.put("resourcequotas", quota("few", {"pods": "1"}))
    leaving = {"deletionTimestamp": time_text(EPOCH + 30 * SECOND), "deletionGracePeriodSeconds": 30}
    server.put("pods", pod("stuck", metadata=leaving))
    server.now = EPOCH + 60 * SECOND
    assert refusal_of(server.create, "pods", pod("next")).code == 403
    server.now = EPOCH + 61 * SECOND
    server.create("pods", pod("next"))
    assert refusal_of(server.create, "pods", pod("third")).code == 403


def test_an_update_is_charged_for_what_it_adds(server: Server) -> None:
    server.put("resourcequotas", quota("q", {"services": "1", "services.nodeports": "1"}))
    ports = [{"port": 80}]
    server.create("services", named("s", spec={"type": "ClusterIP", "ports": ports}))
    server.update("services", named("s", spec={"type": "NodePort", "ports": ports}))
    more = named("s", spec={"type": "NodePort", "ports": [*ports, {"port": 81}]})
    assert (
        "requested: services.nodeports=1, used: services.nodeports=1"
        in refusal_of(server.update, "services", more).message
    )


def test_an_exceeded_quota_allows_writes_without_usage(server: Server) -> None:
    server.put("pods", pod("a", container("c", {"cpu": "2"})))
    server.put("resourcequotas", quota("q", {"requests.cpu": "1", "pods": "9"}))
    server.create("pods", pod("b", container("c", {"cpu": "0"})))
