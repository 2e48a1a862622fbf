"""Devices of nodes, such as GPUs, and the plugins that offer them to the kubelet as resources like nvidia.com/gpu."""

import re

from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_finished, totals
from quorate.model.evidence import Evidence

PLUGIN = lazy_regex(r"device-?plugin|gpu|sriov|rdma|fpga|tpu|npu", re.I)


def is_device(resource: str) -> bool:
    """Whether a resource is one that a device plugin offers: it has a domain."""
    return "/" in resource and not resource.startswith("hugepages")


def offers(node: Obj, resource: str) -> bool:
    return str(((node.get("status") or {}).get("allocatable") or {}).get(resource) or "0") != "0"


def plugin_of(evidence: Evidence, resource: str) -> Obj | None:
    """Return the DaemonSet that offers a resource, by the name of its vendor; None if there is none."""
    return next((d for d in evidence.list("daemonsets.apps") if is_plugin_of(d, resource)), None)


def is_plugin_of(daemon_set: Obj, resource: str) -> bool:
    containers = ((daemon_set["spec"].get("template") or {}).get("spec") or {}).get("containers") or ()
    text = " ".join([str(daemon_set["metadata"]["name"]), *(str(c.get("image")) for c in containers)])
    vendor = resource.partition(".")[0]
    return vendor in text and PLUGIN.search(text) is not None and "exporter" not in text


def nodes_without(evidence: Evidence, daemon_set: Obj, resource: str) -> list[Obj]:
    """Return the nodes on which the plugin runs, but that offer nothing. Empty if another one does offer it."""
    names = {p["spec"].get("nodeName") for p in pods_of(evidence, daemon_set) if not is_finished(p)}
    nodes = [n for n in evidence.list("nodes") if n["metadata"]["name"] in names]
    return [] if any(offers(n, resource) for n in nodes) else nodes


def awaited_devices(evidence: Evidence) -> dict[str, str]:
    """Return the devices for which pods wait that have no node, each with the name of such a pod."""
    if "awaited devices" not in evidence.cache:
        waiting = [p for p in evidence.list("pods") if not p["spec"].get("nodeName") and not is_finished(p)]
        found = {r: p["metadata"]["name"] for p in waiting for r in totals(p["spec"], "requests") if is_device(r)}
        evidence.cache["awaited devices"] = found
    awaited: dict[str, str] = evidence.cache["awaited devices"]
    return awaited
