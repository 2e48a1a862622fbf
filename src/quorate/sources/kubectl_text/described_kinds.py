"""The kinds that `kubectl describe` prints, each identified by its unique keys."""

import re
from collections.abc import Callable
from itertools import pairwise
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.regexes import lazy_regex
from quorate.model.unknown_fields import NO_ENDPOINTS
from quorate.sources.kubectl_text.descriptions import Section, cells_of, pod, template
from quorate.sources.kubectl_text.fields import (
    UNKNOWN,
    before,
    controlled_by,
    counts,
    described_time,
    given,
    kind_named,
    number,
    number_or_text,
)

# NetworkPolicies as `kubectl describe` prints them.

_REQUIREMENT = lazy_regex(
    r"(?P<absent>!)?(?P<key>[\w./-]+)(?:=(?P<value>[\w.-]*)| (?P<set>in|notin) [(\[](?P<values>[^)\]]*)[)\]])?"
)
_PORT = lazy_regex(r"(?:(\d+)(?:-(\d+))?|[^/\s]+)/(\w+)$")


def network_policy(section: Section) -> Obj:
    """Return the policy; without a spec if it is truncated, since a missing rule would seem to forbid something."""
    spec = section.section("Spec") or Section("")
    if not spec.get("Policy Types"):
        return {}
    out: Obj = {
        "podSelector": _selector(spec.get("PodSelector")),
        "policyTypes": [word.strip() for word in spec.get("Policy Types").split(",")],
    }
    for direction, peers in (("ingress", "From"), ("egress", "To")):
        out |= given(**{direction: _rules(spec.below(f"Allowing {direction} traffic"), peers)})
    return {"spec": out}


def _rules(lines: list[Section], peers: str) -> list[Obj]:
    rules: list[Obj] = [{}] if any(line.key for line in lines) else []
    for line in lines if rules else ():
        if line.text.startswith("---"):
            rules.append({})
        elif line.key.startswith("To Port") and (port := _PORT.match(line.value)) is not None:
            # Descriptions of pods leave out the names of ports, so a name is taken for any port.
            numbers = given(port=port[1] and int(port[1]), endPort=port[2] and int(port[2]))
            rules[-1].setdefault("ports", []).append({"protocol": port[3], **numbers})
        elif line.key == peers and line.children:
            rules[-1].setdefault(peers.lower(), []).append(_peer(line))
    return rules


def _peer(section: Section) -> Obj:
    if (block := section.section("IPBlock")) is not None:
        return {"ipBlock": given(cidr=block.get("CIDR"), **{"except": block.get("Except").replace(",", " ").split()})}
    return {c.key[0].lower() + c.key[1:]: _selector(c.value) for c in section.children if c.key.endswith("Selector")}


def _selector(text: str) -> Obj:
    found = [] if text.startswith("<") else list(_REQUIREMENT.finditer(text))
    return given(
        matchLabels={r["key"]: r["value"] for r in found if r["value"] is not None},
        matchExpressions=[_expression(r) for r in found if r["value"] is None],
    )


def _expression(found: re.Match[str]) -> Obj:
    if found["set"]:
        values = [value.strip() for value in found["values"].split(",")]
        return {"key": found["key"], "operator": "In" if found["set"] == "in" else "NotIn", "values": values}
    return {"key": found["key"], "operator": "DoesNotExist" if found["absent"] else "Exists"}


def node_affinity(section: Section | None) -> Obj:
    """Return a PV's node affinity, whose terms are printed much like selectors."""
    terms = section.below("Required Terms") if section is not None else ()
    expressions = [
        [_expression(r) for line in t.lines() if (r := _REQUIREMENT.fullmatch(line)) and r["set"]] for t in terms
    ]
    return (
        {"required": {"nodeSelectorTerms": [{"matchExpressions": e} for e in expressions]}}
        if terms and all(expressions)
        else {}
    )


# Read `kubectl describe ingress`, which shows the endpoints of each path.

_BACKEND = lazy_regex(
    r"(?P<path>/\S*)?\s*(?P<service>[a-z0-9][a-z0-9-]*):(?P<port>[\w-]+) \((?P<pods><error: .*?>|[^)]*)\)\s*$"
)
_HOST = lazy_regex(r"(?P<host>\*|[\w*-]+(?:\.[\w*-]+)+)(?:\s|$)")
_NOBODY = lazy_regex(r"<none>$|$|<error: ")


def ingress(section: Section) -> Obj:
    """Return an Ingress. Its status names the backends without pods: {"service": ..., "port": ..., "pods": as printed}."""
    rules: list[Obj] = []
    empty: list[Obj] = []
    for line in section.lines_of("Rules"):
        text = line.strip()
        if (host := _HOST.match(text)) is not None:
            rules.append({"http": {"paths": []}, **({"host": host["host"]} if host["host"] != "*" else {})})
            text = text[host.end() :].strip()
        if not rules or (found := _BACKEND.match(text)) is None:
            continue
        port: Obj = {"number": int(found["port"])} if found["port"].isdecimal() else {"name": found["port"]}
        service = {"name": found["service"], "port": port}
        rules[-1]["http"]["paths"].append({"path": found["path"] or "/", "backend": {"service": service}})
        if _NOBODY.match(found["pods"].strip()):
            empty.append({"service": found["service"], "port": found["port"], "pods": found["pods"]})
    spec: Obj = {"rules": rules}
    terminated = (line.text.partition(" terminates ") for line in section.below("TLS"))
    if tls := [{"secretName": name, "hosts": hosts.split(",")} for name, _, hosts in terminated if hosts]:
        spec["tls"] = tls
    if name := section.get("Ingress Class"):
        spec["ingressClassName"] = name
    status: Obj = {"emptyBackends": empty} if empty else {}
    if address := section.get("Address"):
        status["loadBalancer"] = {"ingress": [{"ip": address}]}
    elif section.section("Address") is not None:
        status["loadBalancer"] = {}
    return {"spec": spec, "status": status}


# Nodes, namespaces, Services, storage and quotas as `kubectl describe` prints them.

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
    lines = section.text_below()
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
        details = given(
            lastHeartbeatTime=times[0], lastTransitionTime=times[-1], reason=reason, message=" ".join(message)
        )
        conditions.append({"type": row[0], "status": row[1], **details})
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
    for line in section.text_below():
        found = re.match(r"([a-z][\w./-]*)\s+(\d\S*)\s+(\d\S*)$", line)
        if found is not None:
            used[found[1]], hard[found[1]] = found[2], found[3]
    return {"spec": {"hard": hard}, "status": {"hard": hard, "used": used}}


# Workloads as `kubectl describe` prints them, and what scales and protects them.


def _label_selector(section: Section) -> Obj:
    return given(matchLabels=section.labels("Selector"))


def _pods(section: Section) -> Obj:
    """Return the part of a workload's spec that defines its pods."""
    return {"selector": _label_selector(section), "template": template(section.section("Pod Template"))}


def _numbers(section: Section, **keys: str) -> dict[str, int]:
    return {field: number(section.get(key)) or 0 for field, key in keys.items()}


def stateful_set(section: Section) -> Obj:
    desired, total, *_ = [*counts(section.get("Replicas")), 0, 0]
    strategy: Obj = {"type": section.get("Update Strategy") or "RollingUpdate"}
    rolling = section.section("Update Strategy")
    if rolling is not None and rolling.get("Partition"):
        strategy["rollingUpdate"] = {"partition": number(rolling.get("Partition"))}
    claims: list[Obj] = []
    for child in section.below("Volume Claims"):
        if child.key == "Name":
            claims.append({"metadata": {"name": child.value}, "spec": {}})
        elif claims and child.key == "StorageClass" and child.value:
            claims[-1]["spec"]["storageClassName"] = child.value
        elif claims and child.key == "Capacity":
            claims[-1]["spec"]["resources"] = {"requests": {"storage": child.value}}
        elif claims and child.key == "Access Modes":
            claims[-1]["spec"]["accessModes"] = child.value.strip("[]").split()
    spec = {"replicas": desired, **_pods(section), "updateStrategy": strategy, **given(volumeClaimTemplates=claims)}
    return {"spec": spec, "status": {"replicas": total}}


def deployment(section: Section) -> Obj:
    numbers = {name: int(count) for count, name in re.findall(r"(\d+) (\w+)", section.get("Replicas"))}
    available = numbers.get("available", 0)
    created = re.search(r"\((\d+)/(\d+) replicas", section.get("NewReplicaSet"))
    if not numbers and created is not None:  # only its end was pasted
        numbers = {"total": int(created[1]), "desired": int(created[2])}
    conditions = [
        {"type": row[0], "status": row[1], "reason": row[2] if len(row) > 2 else ""}
        for row in section.rows("Conditions")
    ]
    spec = {
        "replicas": numbers.get("desired", 0),
        **_pods(section),
        "strategy": {"type": section.get("StrategyType") or "RollingUpdate"},
        "minReadySeconds": number(section.get("MinReadySeconds")) or 0,
    }
    if any(c["reason"] == "DeploymentPaused" for c in conditions):
        spec["paused"] = True
    status = {
        "replicas": numbers.get("total", 0),
        "updatedReplicas": numbers.get("updated", 0),
        "availableReplicas": available,
        "readyReplicas": available,
        "unavailableReplicas": numbers.get("unavailable", 0),
        "conditions": conditions,
    }
    return {"spec": spec, "status": status}


def replica_set(section: Section) -> Obj:
    current, desired, *_ = [*counts(section.get("Replicas")), 0, 0]
    return {"spec": {"replicas": desired, **_pods(section)}, "status": {"replicas": current}}


def daemon_set(section: Section) -> Obj:
    count = _numbers(
        section,
        desiredNumberScheduled="Desired Number of Nodes Scheduled",
        currentNumberScheduled="Current Number of Nodes Scheduled",
        updatedNumberScheduled="Number of Nodes Scheduled with Up-to-date Pods",
        numberAvailable="Number of Nodes Scheduled with Available Pods",
        numberMisscheduled="Number of Nodes Misscheduled",
    )
    return {"spec": _pods(section), "status": {**count, "numberReady": count["numberAvailable"]}}


def _job_spec(section: Section) -> Obj:
    return {
        "parallelism": number(section.get("Parallelism")) if section.get("Parallelism") else 1,
        "template": template(section.section("Pod Template")),
        **given(
            completions=number(section.get("Completions")),
            backoffLimit=number(section.get("Backoff Limit")),
            activeDeadlineSeconds=number(section.get("Active Deadline Seconds")),
        ),
    }


def job(section: Section) -> Obj:
    counts = {
        name.lower(): int(n)
        for n, name in re.findall(r"(\d+) (Active|Running|Ready|Succeeded|Failed)", section.get("Pods Statuses"))
    }
    status = given(
        startTime=described_time(section.get("Start Time")),
        completionTime=described_time(section.get("Completed At")),
        active=counts.get("active", counts.get("running")),
        ready=counts.get("ready"),
        succeeded=counts.get("succeeded"),
        failed=counts.get("failed"),
    )
    if status.get("completionTime"):
        status["conditions"] = [{"type": "Complete", "status": "True", "lastTransitionTime": status["completionTime"]}]
    return {"spec": {**_job_spec(section), "suspend": section.get("Suspend") == "true"}, "status": status}


def cron_job(section: Section) -> Obj:
    active = [{"kind": "Job", "name": name} for line in section.get("Active Jobs").split(",") if (name := line.strip())]
    spec = {
        "schedule": section.get("Schedule"),
        "concurrencyPolicy": section.get("Concurrency Policy"),
        "suspend": section.get("Suspend") == "True",
        "jobTemplate": {"spec": _job_spec(section)},
        **given(
            startingDeadlineSeconds=number(section.get("Starting Deadline Seconds")), timeZone=section.get("Time Zone")
        ),
    }
    return {
        "spec": spec,
        "status": given(lastScheduleTime=described_time(section.get("Last Schedule Time")), active=active),
    }


def autoscaler(section: Section) -> Obj:
    kind, _, name = section.get("Reference").partition("/")
    pods = next((c for c in section.children if c.key.endswith(" pods")), None)
    current, desired, *_ = [*counts(pods.value if pods is not None else ""), 0, 0]
    conditions = [
        given(type=row[0], status=row[1], reason=row[2] if len(row) > 2 else "", message=" ".join(row[3:]))
        for row in section.rows("Conditions")
    ]
    api_version = "apps/v1" if kind in ("Deployment", "StatefulSet", "ReplicaSet") else ""
    spec = given(
        scaleTargetRef=given(kind=kind, name=name, apiVersion=api_version),
        minReplicas=number(section.get("Min replicas")),
        maxReplicas=number(section.get("Max replicas")),
    )
    status = {"currentReplicas": current, "desiredReplicas": desired, "conditions": conditions}
    loads = [found for line in section.below("Metrics") if (found := _UTILIZATION.match(line.text))]
    spec |= given(metrics=[_metric(load[1], "target", load[3]) for load in loads])
    return {
        "spec": spec,
        "status": status | given(currentMetrics=[_metric(load[1], "current", load[2]) for load in loads]),
    }


_UTILIZATION = lazy_regex(r"resource (\w+) on pods\s+\(as a percentage of request\):\s+(\d+)% \(\S+\) / (\d+)%")


def _metric(name: str, field: str, percent: str) -> Obj:
    return {
        "type": "Resource",
        "resource": {"name": name, field: {"type": "Utilization", "averageUtilization": int(percent)}},
    }


def budget(section: Section) -> Obj:
    status = section.section("Status") or Section("")
    counts = _numbers(
        status,
        disruptionsAllowed="Allowed disruptions",
        currentHealthy="Current",
        desiredHealthy="Desired",
        expectedPods="Total",
    )
    limits = {
        name: number_or_text(v)
        for key, name in (("Min available", "minAvailable"), ("Max unavailable", "maxUnavailable"))
        if (v := section.get(key))
    }
    return {"spec": {"selector": _label_selector(section), **limits}, "status": counts}


# Find the kind of a `kubectl describe` by the keys that only it has, and read it.


KINDS: dict[str, tuple[Callable[[Section], Obj], list[str]]] = {
    "Node": (node, ["System Info", "Roles"]),
    "Deployment": (deployment, ["StrategyType", "NewReplicaSet"]),
    "DaemonSet": (daemon_set, ["Desired Number of Nodes Scheduled"]),
    "StatefulSet": (stateful_set, ["Update Strategy", "Volume Claims"]),
    "CronJob": (cron_job, ["Concurrency Policy"]),
    "Job": (job, ["Pods Statuses"]),
    "ReplicaSet": (replica_set, ["Replicas & Pods Status"]),
    "HorizontalPodAutoscaler": (autoscaler, ["Reference"]),
    "PodDisruptionBudget": (budget, ["Min available", "Max unavailable"]),
    "StorageClass": (storage_class, ["Provisioner"]),
    "PersistentVolume": (volume, ["Reclaim Policy"]),
    "PersistentVolumeClaim": (claim, ["Volume & StorageClass"]),
    "Ingress": (ingress, ["Rules & Address"]),
    "NetworkPolicy": (network_policy, ["Created on & Spec"]),
    "Service": (service, ["Session Affinity", "Endpoints & IP"]),
}
"""The reader of each kind, and the keys by which its description is known: any entry, with both keys of "A & B"."""

_CERTIFICATE_CONDITION = lazy_regex(r"(\w+): (True|False|Unknown), Reason: (\w*), Message: (.*)")


def described(section: Section, requested: str, now: Instant) -> Obj | None:
    """Return the object of a description; None if its kind is not known. `requested` is the kind that the command names, or ""."""
    known = (
        kind for kind, (_, signs) in KINDS.items() for keys in signs if all(map(section.section, keys.split(" & ")))
    )
    found = next(known, requested if requested in KINDS else None)  # Perhaps only a part of it was pasted.
    has = {key for key in ("Containers", "Status", "Node", "Start Time") if section.section(key) is not None}
    is_pod = "Containers" in has or {"Node", "Start Time"} <= has
    is_pod = is_pod or ("Status" in has and ("Node" in has or requested == "Pod"))
    if found is None and is_pod:
        obj = pod(section)
    elif found is not None:
        obj = {"apiVersion": kind_named(found)[0].api_version, "kind": found, **KINDS[found][0](section)}
    elif section.section("API Version", "Api Version") is not None:
        obj = _custom(section)
    elif conditions := _conditions(section):
        obj = {
            "apiVersion": "cert-manager.io/v1",
            "kind": "Certificate",
            "spec": {},
            "status": {"conditions": conditions},
        }
    elif any(line.startswith("Resource ") for line in section.text_below()) and section.section("Namespace"):
        obj = {"apiVersion": "v1", "kind": "ResourceQuota", **quota(section)}
    elif (
        section.get("Status") in ("Active", "Terminating")
        and requested in ("", "Namespace")
        and not section.section("Namespace")
    ):
        obj = {"apiVersion": "v1", "kind": "Namespace", **namespace(section)}
    else:
        return None
    obj["metadata"] = {**metadata(section), **obj.get("metadata", {})}
    if section.get("Status").startswith("Terminating"):
        lasts = re.search(r"lasts (\S+)\)", section.get("Status"))
        since = (before(now, lasts[1]) if lasts else None) or UNKNOWN
        obj["metadata"].setdefault("deletionTimestamp", since)
    return obj


def metadata(section: Section) -> Obj:
    replica_set = re.match(r"(\S+)-[a-z0-9]+ \(", section.get("NewReplicaSet"))
    annotations = (line.partition(": ") for line in section.lines_of("Annotations"))
    out = given(
        name=section.get("Name") or (replica_set[1] if replica_set is not None else ""),
        namespace=section.get("Namespace"),
        labels=section.labels("Labels"),
        annotations={k.strip().rstrip(":"): v.strip() for k, _, v in annotations if k and " " not in k.strip()},
        creationTimestamp=described_time(section.get("CreationTimestamp")),
        finalizers=section.get("Finalizers").strip("[]").split(),
    )
    nested = section.section("Metadata")  # where custom resources have it
    if nested is not None:
        out |= given(
            creationTimestamp=nested.get("Creation Timestamp"),
            deletionTimestamp=nested.get("Deletion Timestamp"),
            finalizers=[child.text for child in nested.below("Finalizers")],
        )
    kind, slash, name = section.get("Controlled By").partition("/")
    if slash:
        owner = kind_named(kind)
        out["ownerReferences"] = [controlled_by(owner[0].api_version if owner else "", kind, name)]
    return out


def _conditions(section: Section) -> list[Obj]:
    """Return the conditions as `cmctl status certificate` prints them."""
    found = [
        m
        for c in section.below("Conditions")
        for line in c.all_text()
        if (m := _CERTIFICATE_CONDITION.match(line.strip()))
    ]
    return [dict(zip(("type", "status", "reason", "message"), m.groups(), strict=True)) for m in found]


def _custom(section: Section) -> Obj:
    """Return a custom resource, whose fields are printed as words: "Last Transition Time"."""
    out: Obj = {"apiVersion": section.get("API Version", "Api Version"), "kind": section.get("Kind")}
    for key in ("Spec", "Status"):
        fields = section.section(key)
        out[key.lower()] = _fields(fields) if fields is not None and fields.children else {}
    return out


def _fields(section: Section) -> Any:
    if section.value or not section.children:
        return {"true": True, "false": False}.get(section.value, section.value)
    if not all(child.key for child in section.children):
        return [child.text for child in section.children]
    out: list[Obj] = [{}]
    for child in section.children:
        name = _field_name(child.key)
        if name in out[-1]:
            out.append({})  # a list of objects: each begins with the first key again
        out[-1][name] = _fields(child)
    return out if len(out) > 1 or section.key == "Conditions" else out[0]


def _field_name(label: str) -> str:
    """Return "lastTransitionTime" for "Last Transition Time"."""
    first, *rest = label.split(" ")
    return first.lower() + "".join(rest)
