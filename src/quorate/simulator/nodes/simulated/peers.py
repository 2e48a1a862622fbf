"""The peers that a member of a clustered application finds by DNS: ready pods, or all if their Service publishes them.

Those that NetworkPolicies keep from it do not count.
"""

from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated.clients import Call
from quorate.simulator.nodes.simulated.connections import can_reach, dns_address


def find_peers(reader: Reader, pod: Obj, client: str) -> tuple[int, str]:
    """Return how many pods of its workload the pod finds, itself included, and what its client logs about the others."""
    owner, meta = controller_of(pod), pod["metadata"]
    if owner is None:
        return 1, ""
    name = str(pod["spec"].get("subdomain") or "")
    service = reader.get("services", meta["namespace"], name)
    port = next((int(p["port"]) for p in (service or {"spec": {}})["spec"].get("ports") or ()), 80)
    unresolved = Call("", f"{name or owner['name']}.{meta['namespace']}.svc.cluster.local", port, client)
    error = unresolved.error("unresolved", "", dns_address(reader))
    if service is None:
        return 1, error
    unready_too, found = bool(service["spec"].get("publishNotReadyAddresses")), 1
    for other in reader.indexed("pods", "owner", owner["uid"]):
        if other["metadata"]["uid"] == meta["uid"] or is_terminating(other):
            continue
        if not is_ready(other) and not (unready_too and _runs(other)):
            continue
        if can_reach(reader, pod, other):
            found += 1
        else:
            host = f"{other['metadata']['name']}.{unresolved.host}"
            error = Call("", host, port, client).error("timeout", other["status"]["podIP"], "")
    return found, error


def _runs(pod: Obj) -> bool:
    states = [c.get("state") or {} for c in (pod.get("status") or {}).get("containerStatuses") or ()]
    return bool(states) and all("running" in state for state in states)
