"""The pod of a restore test, and the network isolation of its namespace."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from quorate.engine.steps import Stop, Wait
from quorate.kube import Obj
from quorate.kube.claims import with_annotations
from quorate.kube.clock import MINUTE
from quorate.kube.network_policies import POLICIES
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, status_of, without
from quorate.kube.pod import condition, container_statuses, is_ready, phase, sidecars_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import REQUIRED
from quorate.kube.stateful_sets import PODS, claim_name, pod_name, template_names
from quorate.model.fix import ObjectRef
from quorate.model.pod_owner import POD_NAME
from quorate.simulator.nodes.simulated.annotations import PREFIX

# The pod that runs on restored data, made from a StatefulSet's template. Only what is listed here is copied.
#
# It must only start like the original: no host network (NetworkPolicies do not apply there), no directories of nodes,
# no shared storage, no priority (it could preempt other pods), no service account, no sidecars, no hooks, and no labels or
# annotations, by which Services, GitOps tools and operators recognise what is theirs.

POD_FIELDS = (
    "enableServiceLinks",
    "nodeSelector",
    "os",
    "runtimeClassName",
    "securityContext",
    "shareProcessNamespace",
    "terminationGracePeriodSeconds",
    "tolerations",
)
CONTAINER_FIELDS = (
    "name",
    "image",
    "imagePullPolicy",
    "command",
    "args",
    "workingDir",
    "envFrom",
    "resources",
    "securityContext",
    "volumeMounts",
    "volumeDevices",
    "startupProbe",
    "livenessProbe",
    "readinessProbe",
)
OWN_VOLUMES = ("configMap", "downwardAPI", "emptyDir", "ephemeral", "image", "projected", "secret")
"""The kinds of volumes that no other pod can see."""
DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"
POD_INDEX = "apps.kubernetes.io/pod-index"
_OF_METADATA = lazy_regex(r"metadata\.(labels|annotations)\['(.+)'\]")


def restored_pod(stateful_set: Obj, ordinal: int, node_terms: list[Obj]) -> Obj:
    """Return the pod without its namespace. `node_terms`: where its volumes can be; [] for anywhere."""
    name, template = name_of(stateful_set), stateful_set["spec"]["template"]
    spec = template["spec"]
    labels = {**labels_of(template), POD_NAME: pod_name(name, ordinal), POD_INDEX: str(ordinal)}
    known = {"labels": labels, "annotations": annotations_of(template)}
    main, *_ = split_containers(stateful_set)
    init_containers = [c for c in spec.get("initContainers") or () if c.get("restartPolicy") != "Always"]
    templates = template_names(stateful_set)
    volumes = [_own_volume(v) for v in spec.get("volumes") or () if v["name"] not in templates]
    claims = [
        {"name": t, "persistentVolumeClaim": {"claimName": claim_name(t, name, ordinal)}}
        for t in sorted(set(templates))
    ]
    own = {
        **{f: spec[f] for f in POD_FIELDS if f in spec},
        "automountServiceAccountToken": False,
        "hostname": pod_name(name, ordinal),
        "containers": [_container(main, known)],
        "volumes": [*claims, *volumes],
    }
    if stateful_set["spec"].get("serviceName"):
        own["subdomain"] = stateful_set["spec"]["serviceName"]
    if init_containers:
        own["initContainers"] = [_container(c, known) for c in init_containers]
    required = field_at(spec, "affinity", "nodeAffinity", REQUIRED)
    if terms := combined_terms(required.get("nodeSelectorTerms") or [], node_terms):
        own["affinity"] = {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": terms}}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod_name(name, ordinal)}, "spec": own}


def notes_on_pod(stateful_set: Obj) -> Iterator[str]:
    """Yield the notable differences between the restored pod and the original."""
    main, *sidecars = split_containers(stateful_set)
    if sidecars:
        yield f"only container {main['name']} runs, without {', '.join(c['name'] for c in sidecars)}"
    templates = template_names(stateful_set)
    shared = [
        v["name"]
        for v in stateful_set["spec"]["template"]["spec"].get("volumes") or ()
        if v["name"] not in templates and "emptyDir" in _own_volume(v) and "emptyDir" not in v
    ]
    if shared:
        yield f"these volumes are replaced by emptyDir because other pods share them: {', '.join(shared)}"


def split_containers(stateful_set: Obj) -> list[Obj]:
    """Return the containers, first the one that keeps the data."""
    template, templates = stateful_set["spec"]["template"], template_names(stateful_set)
    named = annotations_of(template).get(DEFAULT_CONTAINER)

    def rank(container: Obj) -> bool:
        mounts = (*(container.get("volumeMounts") or ()), *(container.get("volumeDevices") or ()))
        return container["name"] != named if named else not any(m["name"] in templates for m in mounts)

    init_containers = sidecars_of(template["spec"])
    return [*sorted(template["spec"]["containers"], key=rank), *init_containers]


def _container(container: Obj, known: dict[str, dict[str, str]]) -> Obj:
    out = {f: container[f] for f in CONTAINER_FIELDS if f in container}
    if ports := container.get("ports"):  # probes refer to them by name
        out["ports"] = [without(p, "hostPort", "hostIP") for p in ports]
    if env := container.get("env"):
        out["env"] = [_variable(e, known) for e in env]
    return out


def _variable(variable: Obj, known: dict[str, dict[str, str]]) -> Obj:
    """Return the variable with the value of a label or annotation that the pod does not have."""
    path = field_at(variable, "valueFrom", "fieldRef").get("fieldPath") or ""
    match = _OF_METADATA.fullmatch(path)
    return variable if match is None else {"name": variable["name"], "value": known[match[1]].get(match[2], "")}


def _own_volume(volume: Obj) -> Obj:
    return volume if any(kind in volume for kind in OWN_VOLUMES) else {"name": volume["name"], "emptyDir": {}}


def combined_terms(some: list[Obj], others: list[Obj]) -> list[Obj]:
    """Return terms that hold where one of each list holds: terms are alternatives, their expressions are not."""
    if not some or not others:
        return some or others
    fields = ("matchExpressions", "matchFields")
    return [
        {f: [*(a.get(f) or ()), *(b.get(f) or ())] for f in fields if a.get(f) or b.get(f)}
        for a, b in product(some, others)
    ]


def pod_problem(pod: Obj) -> str:
    """Return the problem that the pod's status reports; "" if there is none."""
    status = status_of(pod)
    for container in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        last = field_at(container, "lastState", "terminated")
        waiting = field_at(container, "state", "waiting")
        if last.get("exitCode"):
            return f"container {container['name']} exited with code {last['exitCode']}"
        if waiting.get("message"):
            return f"container {container['name']}: {waiting['message']}"
    scheduled = condition(pod, "PodScheduled") or {}
    return str(scheduled.get("message") or "")


# Network isolation: all ingress and egress is denied, and this is tested before the restored pod is created.

DRILL = "quorate.dev/restore-drill"
"""Label of the namespace of a test, and of its objects outside of it: the name of the namespace."""
LISTENER, TESTER = "network-listener", "network-test"
ACCOUNT = "restore-drill"
"""The pods' service account. It has no rights; the one of the namespace, "default", may not exist yet."""
PORT, CONNECTED = 8080, 7
TEST_IMAGE = "busybox:1.37"
TEST = f"""\
httpd -p 127.0.0.1:8081 && nc -w 2 127.0.0.1 8081 </dev/null || exit 1
for attempt in 1 2 3; do nc -w 2 "$LISTENER" {PORT} </dev/null && exit {CONNECTED}; sleep 1; done
exit 0
"""
"""Exits with CONNECTED if the namespace is not isolated; with 1 if the image lacks a needed program."""
WITHOUT_TEST = "add --no-network-test if it is safe for the restored pod to reach the live ones"


def new_object(kind: str, resource: str, namespace: str, name: str, **fields: Any) -> tuple[ObjectRef, Obj]:
    """Return an object with its reference. `fields` may hold its apiVersion, further metadata, and its content."""
    meta = {"name": name, **({"namespace": namespace} if namespace else {}), **fields.pop("metadata", {})}
    version = fields.pop("apiVersion", "v1")
    return ObjectRef(kind, namespace, name, resource), {"apiVersion": version, "kind": kind, "metadata": meta, **fields}


def deny_all(namespace: str) -> tuple[ObjectRef, Obj]:
    """Deny all traffic of every pod except the listener, which the network test tries to reach."""
    selected = {"matchExpressions": [{"key": DRILL, "operator": "NotIn", "values": [LISTENER]}]}
    spec = {"podSelector": selected, "policyTypes": ["Ingress", "Egress"]}
    return new_object("NetworkPolicy", POLICIES, namespace, "deny-all", apiVersion="networking.k8s.io/v1", spec=spec)


def network_test(namespace: str, image: str) -> Iterator[tuple[ObjectRef, Obj]]:
    user = {"runAsNonRoot": True, "runAsUser": 65534, "seccompProfile": {"type": "RuntimeDefault"}}
    container = {
        "name": "test",
        "image": image,
        "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    }
    pod = {
        "automountServiceAccountToken": False,
        "securityContext": user,
        "serviceAccountName": ACCOUNT,
        "terminationGracePeriodSeconds": 1,
    }
    listening = {"command": ["httpd", "-f", "-p", str(PORT)], "readinessProbe": {"tcpSocket": {"port": PORT}}}
    testing = {"command": ["sh", "-c", TEST]}
    labels = {"labels": {DRILL: LISTENER}}
    yield new_object(
        "Pod", PODS, namespace, LISTENER, metadata=labels, spec={**pod, "containers": [{**container, **listening}]}
    )
    spec = {**pod, "restartPolicy": "Never", "containers": [{**container, **testing}]}
    yield new_object("Pod", PODS, namespace, TESTER, spec=spec)


def with_address(tester: Obj, listener: Obj) -> Obj:
    """Return the tester with the address that it must not reach, which is known when the listener runs.

    Simulated nodes execute no script: there it makes the same connection, ends with 0 when that has failed, and else never.
    """
    address = listener["status"]["podIP"]
    env = [{"name": "LISTENER", "value": address}]
    host = f"[{address}]" if ":" in address else address
    simulated = {"calls": f"{host}:{PORT}", "on-failed-call": "crash", "exit-code": "0"}
    return {
        **with_annotations(tester, {PREFIX + name: value for name, value in simulated.items()}),
        "spec": {**tester["spec"], "containers": [{**c, "env": env} for c in tester["spec"]["containers"]]},
    }


def unfinished_test(pod: Obj) -> Wait | Stop | None:
    """Return what the listener or the tester waits for; a Stop if the namespace is not isolated."""
    if name_of(pod) == LISTENER:
        return None if is_ready(pod) else _wait("until the network isolation test can start", pod)
    if phase(pod) == "Succeeded":
        return None
    if phase(pod) != "Failed":
        return _wait("until network isolation is verified", pod)
    statuses = container_statuses(pod)
    codes = [field_at(s, "state", "terminated").get("exitCode") for s in statuses]
    if CONNECTED in codes:
        return Stop(
            "this cluster does not enforce NetworkPolicies, so the restored pod could join the live ones. "
            "Nothing was restored; " + WITHOUT_TEST
        )
    return Stop(f"network isolation could not be tested: choose another image with --test-image, or {WITHOUT_TEST}")


def _wait(until: str, pod: Obj) -> Wait:
    reason = pod_problem(pod) or f"pod {name_of(pod)} is still {phase(pod) or 'Pending'}"
    return Wait(until, 5 * MINUTE, f"{reason}; {WITHOUT_TEST}")
