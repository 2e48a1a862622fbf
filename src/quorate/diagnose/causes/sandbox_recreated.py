"""The node stops healthy containers and re-creates the sandboxes of their pods, again and again."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.model.command import describe
from quorate.model.fix import Fix
from quorate.model.unseen import UNSEEN_EXIT_CODE
from quorate.model.wording import verb

ID = "sandbox-recreated"
TITLE = "The node re-creates its pods again and again"
NEEDS = ("pods", "events")
EXPLAINS = ("crash-application", "crash-signal", "not-ready", "start-silent", "logged-error", "server-unavailable")

OFTEN = 3
"""A restart of the node or of its container runtime re-creates each sandbox once."""

STOPPED = (UNSEEN_EXIT_CODE, 0, 137, 143)
"""Exit codes of containers that were told to end."""


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("crashing", "unready") if p.exit is None or p.exit.code in STOPPED]
    found = next((f for p in pods if (f := _recreated(case, p.pod)) is not None), None)
    if found is None:
        return None
    times, killed, where = found
    assessment = Assessment().supports(0.8, f"its sandbox changed {times} times, and the node re-created it", where)
    assessment.supports(0.6, f"the node stopped its container {killed} times: it did not end by itself", where)
    assessment.missing("the configuration of the kubelet and the container runtime cannot be read from the API")
    node = pods[0].node
    sentence = (
        f"{names(pods)} {verb(pods, 'does')} not crash: {node or 'the node'} stops the containers and re-creates the pods, as when the kubelet and "
        "the container runtime use different cgroup drivers"
    )
    advice = Fix(
        "Let both use the same cgroup driver: with cgroupDriver: systemd of the kubelet, SystemdCgroup = true in /etc/containerd/config.toml of the node. Then "
        "restart containerd and the kubelet",
        (describe("node", node),) if node else (),
        "all pods of the node restart once; delete no data of etcd",
    )
    objects = [*([f"Node/{node}"] if node else []), *(p.label for p in pods)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _recreated(case: Case, pod: Obj) -> tuple[int, int, str] | None:
    """Return how often a pod's sandbox was re-created and its container stopped, and which events say so.

    What no probe and no deletion demanded, the node did by itself. It does so to all of its pods, also to those without events here.
    """
    meta = pod["metadata"]
    neighbours = [
        p for p in case.evidence.list("pods", meta.get("namespace", "")) if p is not pod and _on_same_node(p, pod)
    ]
    for other in (pod, *neighbours):
        events = [e for e in case.events_of(other) if case.now - e.last < HOUR]
        changed = sum(e.count for e in events if e.reason == "SandboxChanged")
        stopped = sum(e.count for e in events if e.reason == "Killing" and e.message.startswith("Stopping container"))
        if changed >= OFTEN and stopped >= OFTEN and not any(e.reason == "Unhealthy" for e in events):
            return changed, stopped, f"events on Pod/{other['metadata']['name']}"
    return None


def _on_same_node(one: Obj, other: Obj) -> bool:
    nodes = {str((p.get("spec") or {}).get("nodeName") or "") for p in (one, other)}
    return len(nodes) == 1
