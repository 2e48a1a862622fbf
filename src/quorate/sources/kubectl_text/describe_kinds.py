"""Find the kind of a `kubectl describe` by the keys that only it has, and read it."""

import re
from collections.abc import Callable
from typing import Any, NamedTuple

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text import describe_cluster as cluster
from quorate.sources.kubectl_text import describe_workloads as workloads
from quorate.sources.kubectl_text.describe_ingress import ingress
from quorate.sources.kubectl_text.describe_pod import pod
from quorate.sources.kubectl_text.describe_policy import network_policy
from quorate.sources.kubectl_text.fields import controlled_by, given, kind_named
from quorate.sources.kubectl_text.sections import Section
from quorate.sources.kubectl_text.times import UNKNOWN, before, described_time


class Description(NamedTuple):
    """A kind with the keys by which its description is known."""

    kind: str
    keys: tuple[str, ...]
    read: Callable[[Section], Obj]


KINDS = (
    Description("Node", ("System Info",), cluster.node),
    Description("Node", ("Roles",), cluster.node),
    Description("Deployment", ("StrategyType",), workloads.deployment),
    Description("Deployment", ("NewReplicaSet",), workloads.deployment),
    Description("DaemonSet", ("Desired Number of Nodes Scheduled",), workloads.daemon_set),
    Description("StatefulSet", ("Update Strategy",), workloads.stateful_set),
    Description("StatefulSet", ("Volume Claims",), workloads.stateful_set),
    Description("CronJob", ("Concurrency Policy",), workloads.cron_job),
    Description("Job", ("Pods Statuses",), workloads.job),
    Description("ReplicaSet", ("Replicas", "Pods Status"), workloads.replica_set),
    Description("HorizontalPodAutoscaler", ("Reference",), workloads.autoscaler),
    Description("PodDisruptionBudget", ("Min available",), workloads.budget),
    Description("PodDisruptionBudget", ("Max unavailable",), workloads.budget),
    Description("StorageClass", ("Provisioner",), cluster.storage_class),
    Description("PersistentVolume", ("Reclaim Policy",), cluster.volume),
    Description("PersistentVolumeClaim", ("Volume", "StorageClass"), cluster.claim),
    Description("Ingress", ("Rules", "Address"), ingress),
    Description("NetworkPolicy", ("Created on", "Spec"), network_policy),
    Description("Service", ("Session Affinity",), cluster.service),
    Description("Service", ("Endpoints", "IP"), cluster.service),
)

_CONDITION = lazy_regex(r"(\w+): (True|False|Unknown), Reason: (\w*), Message: (.*)")


def described(section: Section, requested: str, now: Instant) -> Obj | None:
    """Return the object of a description; None if its kind is not known. `requested` is the kind that the command names, or ""."""
    found = next((k for k in KINDS if all(section.section(key) is not None for key in k.keys)), None)
    found = found or next((k for k in KINDS if k.kind == requested), None)  # only a part of it was pasted
    has = {key for key in ("Containers", "Status", "Node", "Start Time") if section.section(key) is not None}
    is_pod = "Containers" in has or {"Node", "Start Time"} <= has
    is_pod = is_pod or ("Status" in has and ("Node" in has or requested == "Pod"))
    if found is None and is_pod:
        obj = pod(section)
    elif found is not None:
        obj = {"apiVersion": kind_named(found.kind)[0].api_version, "kind": found.kind, **found.read(section)}
    elif section.section("API Version", "Api Version") is not None:
        obj = _custom(section)
    elif conditions := _conditions(section):
        obj = {
            "apiVersion": "cert-manager.io/v1",
            "kind": "Certificate",
            "spec": {},
            "status": {"conditions": conditions},
        }
    elif any(
        line.startswith("Resource ") for child in section.children for line in child.all_text()
    ) and section.section("Namespace"):
        obj = {"apiVersion": "v1", "kind": "ResourceQuota", **cluster.quota(section)}
    elif (
        section.get("Status") in ("Active", "Terminating")
        and requested in ("", "Namespace")
        and not section.section("Namespace")
    ):
        obj = {"apiVersion": "v1", "kind": "Namespace", **cluster.namespace(section)}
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
    found = [m for c in section.below("Conditions") for line in c.all_text() if (m := _CONDITION.match(line.strip()))]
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
