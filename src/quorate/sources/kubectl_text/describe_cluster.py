"""Nodes, namespaces, Services, storage and quotas as `kubectl describe` prints them."""

import re
from itertools import pairwise

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import NO_ENDPOINTS
from quorate.sources.kubectl_text.describe_policy import node_affinity
from quorate.sources.kubectl_text.fields import given, number_or_text
from quorate.sources.kubectl_text.sections import Section, cells_of
from quorate.sources.kubectl_text.times import described_time

MODES = {"RWO": "ReadWriteOnce", "ROX": "ReadOnlyMany", "RWX": "ReadWriteMany", "RWOP": "ReadWriteOncePod"}


def _modes(text: str) -> list[str]:
    return [MODES.get(mode, mode) for mode in re.split(r"[,\s]+", text.strip("[]")) if mode]


def claim(section: Section) -> Obj:
    spec = given(
        storageClassName=section.get("StorageClass"),
        volumeName=section.get("Volume"),
        volumeMode=section.get("VolumeMode"),
        accessModes=_modes(section.get("Access Modes")),
    )
    status: Obj = {"phase": section.get("Status").partition(" ")[0] or "Pending"}
    if section.get("Capacity"):
        status["capacity"] = {"storage": section.get("Capacity")}
        spec["resources"] = {"requests": {"storage": section.get("Capacity")}}
    conditions = [{"type": row[0], "status": row[1], "message": row[-1]} for row in section.rows("Conditions")]
    return {"spec": spec, "status": {**status, **given(conditions=conditions)}}


def volume(section: Section) -> Obj:
    namespace, _, name = section.get("Claim").partition("/")
    spec = given(
        storageClassName=section.get("StorageClass"),
        persistentVolumeReclaimPolicy=section.get("Reclaim Policy"),
        accessModes=_modes(section.get("Access Modes")),
        capacity=given(storage=section.get("Capacity")),
        claimRef=given(kind="PersistentVolumeClaim", namespace=namespace, name=name) if name else None,
        nodeAffinity=node_affinity(section.section("Node Affinity")),
        volumeMode=section.get("VolumeMode"),
    )
    return {
        "spec": spec,
        "status": given(phase=section.get("Status").partition(" ")[0], message=section.get("Message")),
    }


def service(section: Section) -> Obj:
    ports: list[Obj] = []
    for child in section.children:
        number = re.search(r"(\S+)\s+(\d+)/(\w+)$", child.value) or re.search(r"()(\d+)/(\w+)$", child.value)
        if child.key == "Port" and number is not None:
            ports.append(given(port=int(number[2]), protocol=number[3], name=number[1].removeprefix("<unset>")))
        elif child.key == "TargetPort" and ports:
            ports[-1]["targetPort"] = number_or_text(child.value.partition("/")[0])
        elif child.key == "NodePort" and ports and number is not None:
            ports[-1]["nodePort"] = int(number[2])
    labels = section.labels("Selector")
    spec = given(
        selector=labels,
        type=section.get("Type"),
        clusterIP=section.get("IP"),
        ports=ports,
        internalTrafficPolicy=section.get("Internal Traffic Policy"),
        externalName=section.get("External Name"),
    )
    without = any(c.key == "Endpoints" and c.value.strip() in ("", NO_ENDPOINTS) for c in section.children)
    status: Obj = {"endpoints": NO_ENDPOINTS} if without else {}
    if address := section.get("LoadBalancer Ingress", "External IPs"):
        status["loadBalancer"] = {"ingress": [{"ip": address}]}
    return {"spec": spec, "status": status}


CONDITIONS_OF_TAINTS = {
    "not-ready": ("Ready", "False"),
    "unreachable": ("Ready", "Unknown"),
    "disk-pressure": ("DiskPressure", "True"),
    "memory-pressure": ("MemoryPressure", "True"),
    "pid-pressure": ("PIDPressure", "True"),
}
"""The conditions for which the node controller adds taints."""


_CONDITION = lazy_regex(
    r"(?<!\S)(?:MemoryPressure|DiskPressure|PIDPressure|OutOfDisk|NetworkUnavailable|Ready)\s+(?:True|False|Unknown)\s"
    r"|(?<!\S)[A-Z]\w+\s+(?:True|False|Unknown)\s+(?=\w{3}, \d\d \w{3} \d{4} )"
)


def _conditions_of_node(section: Section) -> list[list[str]]:
    """Return the rows of a node's conditions, also where their heading was left out, or a terminal has wrapped the lines."""
    lines = [line for child in section.children for line in child.all_text()]
    first = next((i for i, line in enumerate(lines) if _CONDITION.match(line)), len(lines))
    count = next((i for i, line in enumerate(lines[first:]) if _HEADING.match(line)), len(lines))
    text = "  ".join(lines[first : first + count])
    starts = [m.start() for m in _CONDITION.finditer(text)]
    rows = (text[start:end] for start, end in pairwise([*starts, None]))
    return [*map(cells_of, rows)]


_HEADING = lazy_regex(
    r"(?:Addresses|Capacity|Allocatable|System Info|PodCIDRs?|ProviderID|Non-terminated Pods|Events):"
)


def node(section: Section) -> Obj:
    conditions = []
    for row in _conditions_of_node(section):
        times = [*filter(None, map(described_time, row))] or [""]
        reason, *message = [cell for cell in row[2:] if not described_time(cell)] or [""]
        told = given(lastHeartbeatTime=times[0], lastTransitionTime=times[-1], reason=reason, message=" ".join(message))
        conditions.append({"type": row[0], "status": row[1], **told})
    taints = []
    for line in section.lines_of("Taints"):
        found = re.match(r"([^=:\s]+)(?:=([^:\s]*))?:(\w+)$", line)
        if found is not None:
            taints.append(given(key=found[1], value=found[2], effect=found[3]))
    for taint in taints:
        condition = CONDITIONS_OF_TAINTS.get(taint["key"].removeprefix("node.kubernetes.io/"))
        if condition is not None and not any(c["type"] == condition[0] for c in conditions):
            conditions.append({"type": condition[0], "status": condition[1]})  # only the taints were pasted
    room = {"capacity": section.pairs("Capacity"), "allocatable": section.pairs("Allocatable")}
    info = section.section("System Info") or Section("")
    node_info = given(
        architecture=info.get("Architecture"),
        operatingSystem=info.get("Operating System"),
        kubeletVersion=info.get("Kubelet Version"),
        containerRuntimeVersion=info.get("Container Runtime Version"),
        osImage=info.get("OS Image"),
        kernelVersion=info.get("Kernel Version"),
    )
    addresses = [{"type": c.key, "address": c.value} for c in section.below("Addresses") if c.key]
    spec = given(
        taints=taints,
        unschedulable=section.get("Unschedulable") == "true" or None,
        providerID=section.get("ProviderID"),
    )
    return {"spec": spec, "status": {**room, "conditions": conditions, "nodeInfo": node_info, "addresses": addresses}}


def namespace(section: Section) -> Obj:
    rows = section.rows("Conditions")
    conditions = [
        given(type=row[0], status=row[1], message=row[-1], lastTransitionTime=described_time(" ".join(row)))
        for row in rows
    ]
    out: Obj = {"spec": {}, "status": {"phase": section.get("Status"), **given(conditions=conditions)}}
    times = [c["lastTransitionTime"] for c in conditions if "lastTransitionTime" in c]
    if times:
        out["metadata"] = {"deletionTimestamp": min(times)}  # a namespace has conditions only from its deletion on
    return out


def storage_class(section: Section) -> Obj:
    out = given(
        provisioner=section.get("Provisioner"),
        reclaimPolicy=section.get("ReclaimPolicy"),
        volumeBindingMode=section.get("VolumeBindingMode"),
        parameters=section.labels("Parameters"),
    )
    if section.get("AllowVolumeExpansion"):
        out["allowVolumeExpansion"] = section.get("AllowVolumeExpansion") == "True"
    if section.get("IsDefaultClass") == "Yes":
        out["metadata"] = {"annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    return out


def quota(section: Section) -> Obj:
    hard, used = {}, {}
    for line in (line for child in section.children for line in child.all_text()):
        found = re.match(r"([a-z][\w./-]*)\s+(\d\S*)\s+(\d\S*)$", line)
        if found is not None:
            used[found[1]], hard[found[1]] = found[2], found[3]
    return {"spec": {"hard": hard}, "status": {"hard": hard, "used": used}}
