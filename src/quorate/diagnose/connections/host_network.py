"""Servers that pods reach through the network of a node, such as etcd and the API server of a control plane."""

import re
from collections.abc import Iterator

from quorate.diagnose.connections.calls import LOCAL, calls_of
from quorate.diagnose.connections.listening import declared_ports
from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence

API_SERVER, API_PORT = "kube-apiserver", 6443
ITS_CLIENTS = ("kube-controller-manager", "kube-scheduler", "cloud-controller-manager")
"""They take its address from a kubeconfig on the node, which is in no object."""


def uses_host_network(pod: Obj) -> bool:
    return bool(pod["spec"].get("hostNetwork"))


def pod_at(evidence: Evidence, address: str) -> Obj | None:
    """Return the pod that has this address for itself: pods on the network of a node share its address."""
    found: dict[str, Obj] | None = evidence.cache.get("pods by address")
    if found is None:
        found = evidence.cache["pods by address"] = {}
        for pod in evidence.list("pods"):
            ip = (pod.get("status") or {}).get("podIP")
            if ip and not uses_host_network(pod):
                found.setdefault(ip, pod)
    return found.get(address)


def servers_called(evidence: Evidence, pod: Obj) -> Iterator[tuple[str, int]]:
    """Yield the addresses of the node that a pod on its network calls, as far as its arguments and its name tell."""
    for call in calls_of(evidence, pod):
        if call.is_local and call.port is not None:
            yield call.host, call.port
    if pod["metadata"]["name"].startswith(ITS_CLIENTS):
        yield "localhost", API_PORT


def pod_serving(evidence: Evidence, pod: Obj, host: str, port: int) -> Obj | None:
    """Return the pod that listens on this port of a node: of the pod's own node for localhost.

    For a name or address of no node, such as that of a load balancer, any such pod, but a failing one only if all fail.
    """
    others = [p for p in evidence.list("pods") if uses_host_network(p) and p is not pod and _listens(p, port)]
    if LOCAL.match(host.strip("[]")):
        return next((p for p in others if p["spec"].get("nodeName") == pod["spec"].get("nodeName")), None)
    at_host = [p for p in others if host in ((p.get("status") or {}).get("hostIP"), p["spec"].get("nodeName"))]
    return next(iter(at_host or sorted(others, key=is_ready, reverse=True)), None)


def _listens(pod: Obj, port: int) -> bool:
    flag = re.compile(rf"^--?(?:[\w-]*listen[\w-]*|[\w-]*port|bind[\w-]*)[= ]\S*?(?<!\d){port}(?!\d)")
    words = [str(w) for c in pod["spec"].get("containers") or () for f in ("command", "args") for w in c.get(f) or ()]
    return any(p.number == port for p in declared_ports(pod["spec"])) or any(map(flag.match, words))
