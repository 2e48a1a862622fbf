"""The isolation of a restored member: nobody reaches it, it reaches nobody, and this is tested before it exists."""

from collections.abc import Iterator
from typing import Any

from quorate.change.decision import Stop, Wait
from quorate.change.restored_pod import complaint
from quorate.kube import Obj
from quorate.kube.claims import with_annotations
from quorate.kube.clock import MINUTE
from quorate.kube.network_policies import POLICIES
from quorate.kube.pod import is_ready, phase
from quorate.kube.stateful_sets import PODS
from quorate.model.fix import ObjectRef
from quorate.simulator.nodes.simulated.annotations import PREFIX

DRILL = "quorate.dev/restore-drill"
"""Label of the namespace of a drill, and of its objects outside of it: the name of the namespace."""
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
"""Ends with CONNECTED if it can leave the namespace's isolation; with 1 if the image has not what the test needs."""
WITHOUT_TEST = "add --no-network-test if a second member that finds the others does no harm"


def new_object(kind: str, resource: str, namespace: str, name: str, **fields: Any) -> tuple[ObjectRef, Obj]:
    """Return an object with its reference. `fields` may hold its apiVersion, further metadata, and its content."""
    meta = {"name": name, **({"namespace": namespace} if namespace else {}), **fields.pop("metadata", {})}
    version = fields.pop("apiVersion", "v1")
    return ObjectRef(kind, namespace, name, resource), {"apiVersion": version, "kind": kind, "metadata": meta, **fields}


def deny_all(namespace: str) -> tuple[ObjectRef, Obj]:
    """Nobody but the listener of the test may connect or be connected to. The test needs somebody who would answer."""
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
    if pod["metadata"]["name"] == LISTENER:
        return None if is_ready(pod) else _wait("until the isolation can be tested", pod)
    if phase(pod) == "Succeeded":
        return None
    if phase(pod) != "Failed":
        return _wait("until the isolation is tested", pod)
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    codes = [((s.get("state") or {}).get("terminated") or {}).get("exitCode") for s in statuses]
    if CONNECTED in codes:
        return Stop(
            "this cluster does not enforce NetworkPolicies, so the restored member could join the others: nothing was restored; "
            + WITHOUT_TEST
        )
    return Stop(f"the isolation could not be tested: choose another image with --test-image, or {WITHOUT_TEST}")


def _wait(until: str, pod: Obj) -> Wait:
    reason = complaint(pod) or f"pod {pod['metadata']['name']} is still {phase(pod) or 'Pending'}"
    return Wait(until, 5 * MINUTE, f"{reason}; {WITHOUT_TEST}")
