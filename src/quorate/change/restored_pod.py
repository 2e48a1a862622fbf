"""The pod of a restore test, and the network isolation of its namespace."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from quorate.engine.steps import Stop, Wait
from quorate.kube import Obj
from quorate.kube.claims import with_annotations
from quorate.kube.clock import MINUTE
from quorate.kube.network_policies import POLICIES
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, status_of, with_spec, without
from quorate.kube.pod import condition, container_statuses, is_ready, phase, sidecars_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import REQUIRED
from quorate.kube.stateful_sets import PODS, claim_name, pod_name, template_names
from quorate.model.fix import ObjectRef
from quorate.model.pod_owner import POD_NAME
from quorate.model.redaction import sanitize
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
    if spec.get("hostNetwork"):
        # No NetworkPolicy keeps a pod from its own node, where a live member would listen.
        live = {
            "labelSelector": stateful_set["spec"]["selector"],
            "namespaces": [stateful_set["metadata"]["namespace"]],
            "topologyKey": "kubernetes.io/hostname",
        }
        own.setdefault("affinity", {})["podAntiAffinity"] = {REQUIRED: [live]}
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
connected=0 denied=0
while [ $denied -lt 3 ]; do
  if nc -w 1 "$LISTENER" {PORT} </dev/null; then
    connected=$((connected + 1)) denied=0
    [ $connected -lt 10 ] || exit {CONNECTED}
    sleep 1
  else
    denied=$((denied + 1))
  fi
done
"""
"""Exits with CONNECTED if the pod is not isolated; with 1 if the image lacks a needed program.

Some network plugins apply a policy to a new pod only after some seconds.
"""
OTHER_IMAGE = "--test-image chooses another image"

INSPECTION = "quorate-inspect"
"""The first init container of the restored pod."""
EMPTY = 8
INSPECT = f"""\
result={EMPTY}
for volume; do
  if [ -n "$(find "$volume" -name lost+found -prune -o -type f -size +0 -print | head -n 1)" ]; then
    result=0
  elif find "$volume" -name lost+found -prune >/dev/null; then
    echo "volume $volume is empty" >>"$0"
  else
    echo "volume $volume cannot be read" >>"$0"
    result=0
  fi
done
[ $# = 0 ] || exit $result
"""
"""Exits with EMPTY if none of the folders in its arguments has a file with data. It lists the doubtful ones in the file $0."""


def with_inspection(pod: Obj, image: str) -> Obj:
    """Return the restored pod with a first init container, which tests its isolation and looks at its volumes.

    On an empty volume most start scripts create a new database, which then passes every probe.
    """
    spec = pod["spec"]
    devices = _block_volumes(spec)
    names = [v["name"] for v in spec["volumes"] if "persistentVolumeClaim" in v and v["name"] not in devices]
    context = field_at(spec["containers"][0], "securityContext")
    effective = {**field_at(spec, "securityContext"), **context}
    if effective.get("runAsNonRoot") and not effective.get("runAsUser"):
        context = {**context, "runAsUser": 65534}  # The test image would run as root.
    container = {
        "name": INSPECTION,
        "image": image,
        "command": ["sh", "-c", (TEST + INSPECT).replace("$(", "$$("), "/dev/termination-log", *names],
        "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}},
        "securityContext": context,
        "volumeMounts": [{"name": name, "mountPath": f"/mnt/{name}", "readOnly": True} for name in names],
        "workingDir": "/mnt",
    }
    return with_spec(pod, initContainers=[container, *(spec.get("initContainers") or ())])


def _block_volumes(spec: Obj) -> list[str]:
    containers = (*(spec.get("initContainers") or ()), *spec["containers"])
    return sorted({device["name"] for c in containers for device in c.get("volumeDevices") or ()})


def inspection_of(pod: Obj) -> Obj:
    """Return the last `terminated` state of the pod's inspection; empty until it has ended once."""
    statuses = status_of(pod).get("initContainerStatuses") or ()
    status = next((s for s in statuses if s["name"] == INSPECTION), None)
    return field_at(status, "state", "terminated") or field_at(status, "lastState", "terminated")


def failed_inspection(pod: Obj) -> Stop | None:
    """Return why the inspection keeps the restored pod from starting; None if it does not."""
    code = inspection_of(pod).get("exitCode")
    if code == EMPTY:
        return Stop("the restored volumes are empty: no file on them has any data")
    if code == CONNECTED:
        return Stop(f"the node of {name_of(pod)} does not enforce NetworkPolicies, so the copy was not started")
    return Stop(f"container {INSPECTION} exited with code {code}; {OTHER_IMAGE}") if code else None


def unverified_volumes(pod: Obj) -> list[str]:
    """Return a sentence for each volume of the restored pod on which the inspection has seen no data."""
    reported = sanitize(inspection_of(pod).get("message") or "").splitlines()
    return [*reported, *(f"block volume {name} was not inspected" for name in _block_volumes(pod["spec"]))]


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
    testing = {"command": ["sh", "-c", TEST.replace("$(", "$$(")]}
    labels = {"labels": {DRILL: LISTENER}}
    yield new_object(
        "Pod", PODS, namespace, LISTENER, metadata=labels, spec={**pod, "containers": [{**container, **listening}]}
    )
    spec = {**pod, "restartPolicy": "Never", "containers": [{**container, **testing}]}
    yield new_object("Pod", PODS, namespace, TESTER, spec=spec)


def with_address(pod: Obj, listener: Obj) -> Obj:
    """Return the tester or the restored pod with the address that it must not reach, which is known when the listener runs.

    Simulated nodes execute no script: there the tester makes the same connection, ends with 0 when that has failed, and else never.
    """
    address = listener["status"]["podIP"]
    env = [{"name": "LISTENER", "value": address}]
    if name_of(pod) != TESTER:
        inspection, *others = pod["spec"]["initContainers"]
        return with_spec(pod, initContainers=[{**inspection, "env": env}, *others])
    host = f"[{address}]" if ":" in address else address
    simulated = {"calls": f"{host}:{PORT}", "on-failed-call": "crash", "exit-code": "0"}
    return {
        **with_annotations(pod, {PREFIX + name: value for name, value in simulated.items()}),
        "spec": {**pod["spec"], "containers": [{**c, "env": env} for c in pod["spec"]["containers"]]},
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
            "Nothing was restored. The test needs a network plugin that enforces them"
        )
    return Stop(f"network isolation could not be tested: {OTHER_IMAGE}")


def _wait(until: str, pod: Obj) -> Wait:
    return Wait(
        until, 5 * MINUTE, f"pod {name_of(pod)} is still {phase(pod) or 'Pending'}; {OTHER_IMAGE}", about=(pod,)
    )
