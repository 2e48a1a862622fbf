"""The content of a pasted text: each object once, and the subject of each unnamed log or event."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.clock import Instant
from quorate.kube.objects import metadata_of, name_of, namespace_of, spec_of, status_of
from quorate.kube.pod import container_statuses
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.evidence import LogKey
from quorate.model.unknown_fields import UNNAMED, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.commands import Command
from quorate.sources.kubectl_text.events import pod_in
from quorate.sources.kubectl_text.fields import bare_pod, controlled_by, kind_named, new_object, of_kind

# The subject of an unnamed log or event: the only candidate in the text.

_FOR_PODS = lazy_regex(r"pods \"(?P<name>[a-z0-9][a-z0-9.-]*?)-\" is forbidden")
"""What a controller calls the pods that it may not create: its own name and a dash."""
_SCHEDULED = lazy_regex(r"-(?:1[4-9]\d{8}|2[4-9]\d{6})$")
"""What a CronJob adds to the names of its Jobs: a time in seconds or minutes since 1970."""
_NAMESPACE = lazy_regex(r"\bin (?:the )?namespace \"?([a-z0-9][a-z0-9-]*)|\bin ([a-z0-9][a-z0-9-]*) namespace\b")
UNKNOWN_HASH = "unseen"
"""A placeholder for the hash of a ReplicaSet of which only the Deployment is known."""
_HASH = lazy_regex(r"(?:-[a-z0-9]{8,10})?-[a-z0-9]{5}$|-\d{1,4}$")


def base_name(pod: str) -> str:
    """Return what the pods of a workload have in common: "web" for web-6d4b75cb6d-x7k2p and web-0."""
    return _HASH.sub("", pod)


def in_question(kind: str, objects: Iterable[Obj], named: Sequence[tuple[str, str]], about: str = "") -> Obj | None:
    """Return the object of a kind that a text without a name is about; None if it can be several, or none.

    `named` are the (kind, name) in the sentences and commands of the text, `about` is the text itself.
    """
    found = [o for o in objects if o["kind"] == kind and name_of(o) != UNNAMED]
    troubled = [o for o in found if _is_troubled(o)]
    mentioned = [o for o in troubled if base_name(name_of(o)) in about.lower()]
    for group in (mentioned, troubled, found):
        if group and len({base_name(name_of(o)) for o in group}) == 1:
            return group[0]
    names = {name for named_kind, name in named if named_kind == kind}
    if len(names) != 1:
        return None
    name = names.pop()
    known = next((o for o in found if name_of(o) == name), None)
    return known or (new_object(kind, name, apiVersion="v1") if not found else None)


def _is_troubled(obj: Obj) -> bool:
    status = status_of(obj)
    if obj["kind"] != "Pod":
        return status.get("phase") not in (None, "Bound", "Available")
    containers = status.get("containerStatuses") or ()
    if status.get("phase") == "Succeeded":
        return False  # none of its containers runs any more, as it should be
    return status.get("phase") in ("Pending", "Failed") or any(not c.get("ready") for c in containers)


def settle_names(objects: Sequence[Obj], named: Sequence[tuple[str, str]]) -> list[Obj]:
    """Name the objects and event subjects that were pasted without a name, where the text allows.

    Returns more events: a scheduler message applies to every pending pod in the text.
    """
    more: list[Obj] = []
    subjects = [(o.get("involvedObject") or {"kind": o["kind"], "name": name_of(o)}) for o in objects]
    named = [*named, *((str(t["kind"]), str(t["name"])) for t in subjects if t["name"] != UNNAMED)]
    for obj, about in zip(objects, subjects, strict=True):
        if about["name"] != UNNAMED:
            continue
        message = str(obj.get("message", ""))
        pods = _FOR_PODS.search(message) if about["kind"] != "Pod" else None
        others = [o for o in objects if o is not obj]
        possible = [o for o in others if _can_be_about(obj, o)] or others
        found = in_question(about["kind"], possible, named, message)
        if obj.get("reason") == "FailedScheduling" and possible is not others:
            found, *rest = possible
            more += [_about(obj, o) for o in rest]
        if found is None and about["kind"] == "Pod":
            found = pod_in(str(obj.get("status")))
        name = pods["name"] if pods is not None else name_of(found) if found is not None else UNNAMED
        namespace = found["metadata"].get("namespace") if found is not None else None
        if pods is not None:
            place = _NAMESPACE.search(message)
            namespace = namespace or (place and (place[1] or place[2]))
            if _SCHEDULED.search(name):
                about |= {"kind": "Job", "apiVersion": "batch/v1"}
        if obj["kind"] != "Event":
            obj["metadata"] |= {"name": name, **({"namespace": namespace} if namespace else {})}
            continue
        about["name"] = name
        if namespace:
            about["namespace"] = obj["metadata"]["namespace"] = namespace
    return more


def _can_be_about(event: Obj, obj: Obj) -> bool:
    """Whether an event fits a pod's state: scheduler events fit pending pods, probe events running ones."""
    if obj["kind"] != "Pod" or name_of(obj) == UNNAMED:
        return False
    status = status_of(obj)
    if event.get("reason") == "FailedScheduling":
        conditions = status.get("conditions") or ()
        is_scheduled = any(c["type"] == "PodScheduled" and c.get("status") == "True" for c in conditions)
        return status.get("phase") == "Pending" and not is_scheduled
    containers = status.get("containerStatuses") or ()
    return event.get("reason") == "Unhealthy" and any(
        not c.get("ready") and "running" in (c.get("state") or {}) for c in containers
    )


def _about(event: Obj, pod: Obj) -> Obj:
    """Return the same event about another pod."""
    place = {k: v for k, v in pod["metadata"].items() if k in ("name", "namespace")}
    name = name_of(event).replace(UNNAMED, place["name"])
    return {
        **event,
        "metadata": {**event["metadata"], **place, "name": name},
        "involvedObject": {**event["involvedObject"], **place},
    }


class UnnamedLog(NamedTuple):
    """A log whose command does not name the pod. `about` is what it names: a workload, the value of a label, a container's id."""

    command: Command
    about: str
    text: str


def pod_of_log(log: UnnamedLog, objects: Iterable[Obj]) -> Obj:
    """Return the pod that a log belongs to, or an unknown pod with the owner that the command names."""
    pods = of_kind(objects, "Pod")
    of_container = [p for p in pods if log.about and any(map(log.about.startswith, _container_ids(p)))]
    of_name = [p for p in pods if log.about and log.about in (name_of(p), base_name(name_of(p)))]
    found = of_container or [p for p in of_name if _is_troubled(p)] or of_name
    if not found and log.command.tool in ("docker", "crictl", "nerdctl"):
        # A container log fetched on a node is assumed to be that of the failing pod.
        found = [p for p in pods if _is_troubled(p)]
        found = found if len(found) == 1 else []
    if found:
        return found[0]
    pod = bare_pod(log.command.namespace, UNNAMED)
    kind = log.command.kinds[-1] if log.command.kinds else None
    if kind is not None and kind.kind != "Pod" and log.command.names:
        pod["metadata"] |= _owned(kind.api_version, kind.kind, log.about)
    return pod


def _owned(api_version: str, kind: str, name: str) -> Obj:
    """Return the metadata by which a pod belongs to a workload."""
    if kind != "Deployment":
        return {"ownerReferences": [controlled_by(api_version, kind, name)]}
    owner = controlled_by(api_version, "ReplicaSet", f"{name}-{UNKNOWN_HASH}")
    return {"ownerReferences": [owner], "labels": {"pod-template-hash": UNKNOWN_HASH}}


def is_only_workload(objects: Iterable[Obj]) -> bool:
    """Whether a text shows one workload and no pods, so that an error without a name is that of its pods."""
    kinds = [o["kind"] for o in objects if o["kind"] in ("Pod", "Job", "Deployment", "StatefulSet", "DaemonSet")]
    return len(kinds) == 1 and kinds[0] not in ("Pod", "Job")


_CONFIGURES = lazy_regex(
    r"(?:^|\.)(?:traefik\.(?:io|containo\.us)|networking\.istio\.io|security\.istio\.io|gateway\.networking\.k8s\.io|cert-manager\.io"
    r"|external-secrets\.io|toolkit\.fluxcd\.io|argoproj\.io|keda\.sh|metallb\.io|projectcalico\.org|cilium\.io|karpenter\.sh"
    r"|kyverno\.io|gatekeeper\.sh|projectcontour\.io)/"
)
"""Groups of custom resources that only configure a controller, which runs no pods for them."""


def only_configures(obj: Obj) -> bool:
    """Whether a custom resource has no pods of its own."""
    return _CONFIGURES.search(obj["apiVersion"]) is not None


def only_custom_resource(objects: Sequence[Obj]) -> Obj | None:
    """Return the custom resource if the text shows nothing else: its operator runs the pods whose log is beside it."""
    others = [o for o in objects if o["kind"] not in ("Secret", "ConfigMap", "Namespace")]
    is_custom = (
        len(others) == 1 and "." in others[0]["apiVersion"] and not by_kind(others[0]["apiVersion"], others[0]["kind"])
    )
    return others[0] if is_custom and not only_configures(others[0]) else None


def pod_of_custom_resource(resource: Obj) -> Obj:
    """Return the unknown pod that an operator runs for a custom resource, with the user that the resource sets."""
    pod = bare_pod(resource["metadata"].get("namespace") or "default", UNNAMED)
    pod["metadata"] |= _owned(resource["apiVersion"], resource["kind"], name_of(resource))
    if isinstance(security := spec_of(resource).get("securityContext"), dict):
        pod["spec"]["securityContext"] = security
    return pod


def adopt(objects: Sequence[Obj]) -> None:
    """Assign the unknown pod to the only workload in the text, if that has no other pods."""
    workloads = of_kind(objects, "Deployment", "StatefulSet", "DaemonSet")
    pods = of_kind(objects, "Pod")
    if len(workloads) != 1 or len(pods) != 1 or name_of(pods[0]) != UNNAMED:
        return
    (workload,), meta = workloads, pods[0]["metadata"]
    if meta.get("ownerReferences"):
        return
    whole_template = spec_of(workload).get("template") or {}
    template, pod_spec = metadata_of(whole_template), spec_of(whole_template)
    owned = _owned(workload["apiVersion"], workload["kind"], name_of(workload))
    meta |= {**owned, "namespace": workload["metadata"].get("namespace", "default")}
    if pod_spec.get("containers") and all(c["name"] == UNNAMED_CONTAINER for c in pods[0]["spec"]["containers"]):
        pods[0]["spec"] = pod_spec
    # A manifest that was cut off may have no template any more.
    selector = spec_of(workload).get("selector")
    selected = selector.get("matchLabels") if isinstance(selector, dict) else None
    meta["labels"] = {**(template.get("labels") or selected or {}), **owned.get("labels", {})}


def _container_ids(pod: Obj) -> list[str]:
    """Return the ids of a pod's containers, cut to the length that `ps` prints."""
    statuses = container_statuses(pod)
    return [str(c["containerID"]).rpartition("/")[2][:12] for c in statuses if c.get("containerID")]


# The content of a pasted text.

MAX_PROSE = 100_000


@dataclass(slots=True)
class Pasted:
    """The content of a text.

    objects  API objects with the fields that the text has
    listed   resources that were listed in full, and in which namespaces; "": in all
    logs     logs of containers; the container is "" where the command did not name it
    unnamed  logs whose command names a workload, a selector or the id of a container
    custom   custom resources of rows that report no trouble
    now      the time at which the text was printed
    commands, mentioned  the commands in the text, and the (kind, name) in its sentences, for a hint on what else to send
    has_unserved        whether a Service has no endpoints: only then do the partial labels from a selector count
    text     its first MAX_PROSE characters, as sentences may say what no output shows
    """

    now: Instant
    objects: list[Obj] = field(default_factory=list)
    listed: dict[str, set[str]] = field(default_factory=dict)
    logs: dict[LogKey, str] = field(default_factory=dict)
    unnamed: list[UnnamedLog] = field(default_factory=list)
    custom: list[Obj] = field(default_factory=list)
    commands: list[Command] = field(default_factory=list)
    mentioned: list[tuple[str, str]] = field(default_factory=list)
    has_unserved: bool = False
    text: str = ""

    @property
    def named(self) -> list[tuple[str, str]]:
        """The (kind, name) of the objects in the commands and sentences of the text."""
        of_cluster = [c for c in self.commands if c.tool not in ("docker", "crictl", "podman")]
        in_commands = [(c.kinds[0].kind, name) for c in of_cluster for name in c.names[:1] if len(c.kinds) == 1]
        return in_commands + [(kind[0].kind, name) for word, name in self.mentioned if (kind := kind_named(word))]

    @property
    def hints(self) -> list[str]:
        """Commands whose output would supply what this text lacks."""
        named = [(c.kinds[0], next(iter(c.names), ""), c.namespace) for c in self.commands if c.kinds]
        named += [(kind_named(word)[0], name, "") for word, name in self.mentioned if kind_named(word)]
        return [str(get(kind.singular, *filter(None, [name]), n=space, o="yaml")) for kind, name, space in named[:3]]


# Merge what several blocks say about the same object.

Key = tuple[str, str, str]
"""(kind, namespace, name)."""


class Statement(NamedTuple):
    """An object as one block shows it. `rank`: 3 for a manifest, 2 for a description, 1 for a log of the node, 0 for a table."""

    rank: int
    obj: Obj


def merge(statements: Iterable[Statement], namespace: str = "") -> list[Obj]:
    """Return each object once. The better source decides, then the later one; others fill in what it leaves out.

    Objects without a namespace are in that of the object of the same name, else in `namespace`, else in the only one.
    """
    known = list(statements)
    spaces = {s.obj["metadata"]["namespace"] for s in known if s.obj["metadata"].get("namespace")}
    default = namespace or (next(iter(spaces)) if len(spaces) == 1 else "default")
    by_name: dict[tuple[str, str], str] = {}
    for _, obj in known:
        if obj["metadata"].get("namespace"):
            by_name.setdefault((obj["kind"], name_of(obj)), obj["metadata"]["namespace"])
    out: dict[Key, Statement] = {}
    for statement in known:
        obj = statement.obj
        _place(obj, by_name, default)
        key = (obj["kind"], namespace_of(obj), name_of(obj))
        earlier = out.get(key)
        if earlier is None or (not statement.rank and _succeeds(obj, earlier.obj)):
            out[key] = statement
        elif earlier.rank > statement.rank or (not statement.rank and _is_newer(earlier.obj, obj)):
            out[key] = Statement(earlier.rank, filled(earlier.obj, obj))
        else:
            status = obj.get("status")
            out[key] = Statement(statement.rank, filled(obj, earlier.obj))
            if status and earlier.rank == statement.rank == 0 and obj["kind"] == "Pod":
                # Each row has the whole state: an init container's earlier state no longer applies.
                out[key].obj["status"] = {
                    **{k: v for k, v in earlier.obj["status"].items() if k.endswith("IP")},
                    **status,
                }
    return [statement.obj for statement in out.values()]


def _succeeds(row: Obj, other: Obj) -> bool:
    """Whether a pod was created again under the name of one that was being deleted, as `kubectl get --watch` shows it."""
    return (
        row["kind"] == "Pod" and "deletionTimestamp" in other["metadata"] and "deletionTimestamp" not in row["metadata"]
    )


def _is_newer(row: Obj, other: Obj) -> bool:
    """Whether a row is newer than another of the same object, by its age. Users paste "now" above "before"."""
    is_same = row["kind"] == "Node" or (row["kind"] == "Pod" and not name_of(row).rpartition("-")[2].isdecimal())
    created = [o["metadata"].get("creationTimestamp") for o in (row, other)]
    return is_same and all(created) and created[0] < created[1]


def _place(obj: Obj, by_name: dict[tuple[str, str], str], default: str) -> None:
    meta = obj["metadata"]
    if meta.get("namespace"):
        return
    about = obj.get("involvedObject") if obj["kind"] == "Event" else None
    kind, name, version = (
        (about["kind"], about["name"], about["apiVersion"]) if about else (obj["kind"], meta["name"], obj["apiVersion"])
    )
    resource = by_kind(str(version or ""), kind)
    if resource is not None and not resource.namespaced:
        if about is not None:
            meta["namespace"] = "default"
        return
    meta["namespace"] = by_name.get((kind, name), default)
    if about is not None:
        about.setdefault("namespace", meta["namespace"])


def filled(better: Obj, other: Obj) -> Obj:
    """Return `better` with the fields that only `other` has. Lists are taken whole from one of them."""
    out = {**better}
    for name, value in other.items():
        if out.get(name) in (None, {}, [], ""):
            out[name] = value
        elif isinstance(value, dict) and isinstance(out[name], dict) and name not in ("state", "labels", "annotations"):
            out[name] = filled(out[name], value)
    return out
