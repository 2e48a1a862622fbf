"""What a command knows: objects, events and logs, the location of each manifest, and what was not read.

It has the same form for manifests, a dump, a live cluster and a simulated one. `quorate.sources` has a reader for each.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from functools import cached_property, wraps
from typing import Any, Literal, ParamSpec, Protocol, TypeVar, cast

from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import Instant
from quorate.kube.indexer import Indexer, check_indexable
from quorate.kube.objects import field_at, namespace_of, owners_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.schema import type_of
from quorate.kube.versions import DEFAULT, MAX_UNAVAILABLE, Kubernetes, out_of_range, parse_version
from quorate.model.events import Event, about_of, parse_event
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Manifest
from quorate.model.measurements import ClaimKey, Monitoring, Sign, VolumeStats
from quorate.model.not_judged import NotJudged
from quorate.model.operators.translation import Translation
from quorate.model.redaction import SecretValues, redact
from quorate.model.status.answers import Answers
from quorate.model.workload import Goals
from quorate.software.log_phrases import Phrase

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")
Events = list[Event]
"""Oldest first."""
LogKey = tuple[str, str, str, bool]
"""(namespace, pod, container, whether it is the log of the previous run)."""
About = tuple[str, str, str]
"""(kind, namespace, name) of the object that an event regards."""

RUNTIME_TIME = lazy_regex(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}(?:Z|[+-]\d\d:\d\d) ")
"""The prefix that `kubectl logs --timestamps` adds to a line."""
UNREFERENCED = "unreferenced"
"""The environment of manifests that no cluster, application or kustomization of the repository refers to."""
FORBIDDEN, NOT_SERVED = "forbidden", "not served"
LISTED_FILE, LISTED = "listed.yaml", "# listed: "
"""A file in a dump and its prefix. It names the requested resources, which empty lists do not show."""
CLUSTER_SCOPED = frozenset(
    {"volumesnapshotclasses.snapshot.storage.k8s.io", "volumesnapshotcontents.snapshot.storage.k8s.io"}
)
"""Custom resources that belong to no namespace."""


class LogSource(Protocol):
    """Container logs that are read on demand."""

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]: ...


@dataclass(frozen=True, slots=True)
class ListRequest:
    """A list that a command needs: in its namespace, cluster-scoped, in kube-system, or in all namespaces.

    namespace  another one than that of the command
    optional   a cluster that does not serve the resource has no such objects; otherwise they are unknown
    required   the command cannot continue without it
    only_if    whether what was read before calls for it. If not, no request is spent on it, and it counts as read
    """

    resource: str
    scope: Literal["namespace", "cluster", "kube-system", "everywhere"] = "namespace"
    namespace: str = ""
    optional: bool = False
    required: bool = False
    only_if: "Callable[[Evidence], bool] | None" = None


@dataclass(frozen=True, slots=True)
class UnreadResource:
    """A resource that could not be read. `message` is FORBIDDEN, NOT_SERVED, or the error of the server or file."""

    resource: str
    namespace: str
    message: str

    def text(self) -> str:
        return f"{self.resource}{f' in {self.namespace}' if self.namespace else ''}: {self.message}"


@dataclass(eq=False, repr=False)
class Evidence:
    """Objects as they were at `now`, which is 0 for manifests. Never change them."""

    objects: Indexer
    now: Instant
    _: KW_ONLY
    kind: Literal["manifests", "cluster", "dump"] = "cluster"
    source: str = ""
    """For messages: the server or the paths."""
    namespaces: tuple[str, ...] | None = None
    """Those that the user has asked about; None: all."""
    selects: Callable[[Obj], bool] | None = None
    """Whether the user has asked about a workload; None: about all."""
    goals: Mapping[ObjectRef, Goals] = field(default_factory=dict)
    """What the configuration file states for workloads, and for the custom resources of their operators."""
    version: str = ""
    """Of Kubernetes, e.g. "1.35.2" or "1.35": the server's, or the one that the user aims at; "" if it is unknown."""
    logs: LogSource | Mapping[LogKey, Sequence[str]] = field(default_factory=dict)
    text: str = ""
    """The whole pasted text, if it is the only evidence."""

    # What was not read.
    read: frozenset[str] | None = None
    """The resources that were listed; None for all. Only their objects can be known to be absent."""
    within: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """Resources that were listed in these namespaces only; "": in all."""
    partly: frozenset[str] = frozenset()
    """Resources that could be listed in some namespaces, but not in all."""
    unread: Sequence[UnreadResource] = ()
    remarks: tuple[str, ...] = ()
    """What was cut, left out or assumed in reading."""
    not_judged: tuple[NotJudged, ...] = ()
    """Applications that could not be rendered, and files that could not be read."""

    # Of manifests only.
    environment: str = ""
    """Of a repository that describes several clusters, the one that these objects are applied to: "production"."""
    documents: tuple[Manifest, ...] = ()
    """All that were read, in order and as they were written."""
    manifests: tuple[Manifest, ...] = ()
    """Those of them that would be applied, each object once. `objects` has them well-formed and at served versions."""
    places: Mapping[ObjectRef, str] = field(default_factory=dict)
    """The location of each object, e.g. "k8s/db.yaml:12"."""
    discovered: frozenset[str] = frozenset()
    """The locations discovered in a repository, as opposed to files that the user named."""
    implicit: frozenset[ObjectRef] = frozenset()
    """Objects whose manifest names no namespace."""
    mistyped: Mapping[ObjectRef, str] = field(default_factory=dict)
    """The first field dropped from an object because its value has the wrong type."""
    translations: tuple[Translation, ...] = ()
    """The objects that operators would create from custom resources.

    They are in `objects` and `places`, not in `manifests`.
    """
    autoscaled: frozenset[ObjectRef] = frozenset()
    """Workloads whose manifest has no replicas; in `objects` they have the minimum of their autoscaler."""

    # Of a review only.
    base: "Evidence | None" = None
    """The manifests before the change."""
    changed: frozenset[ObjectRef] = frozenset()
    """The objects that the change adds, edits or removes."""
    running: "Evidence | None" = None
    """Of a base: the cluster from which its manifests are taken."""

    # Data from outside the API.
    volume_stats: Mapping[ClaimKey, VolumeStats] = field(default_factory=dict)
    unread_stats: Mapping[str, str] = field(default_factory=dict)
    """Node -> why its kubelet has not reported how full its volumes are."""
    monitoring: Monitoring = field(default_factory=Monitoring)
    answers: Answers = field(default_factory=dict)
    """What the members have said about themselves; `GroupStatus` reads them."""
    secret_values: SecretValues = field(default_factory=SecretValues)
    """Those that a dump has, or that the user has allowed to be read. In `objects`, Secrets have only their keys."""
    signs: tuple[Sign, ...] = ()
    phrases: tuple[Phrase, ...] = ()
    """The user's own phrases of logs, which come before the built-in ones."""

    cache: dict[Any, Any] = field(default_factory=dict, init=False)
    """Results that depend on nothing but this evidence, by key."""

    @classmethod
    def of_lists(cls, lists: Mapping[str, Iterable[Obj]], now: Instant, **fields: Any) -> "Evidence":
        """Return the evidence of well-formed objects by resource, as they are. Other resources count as not read."""
        objects = Indexer()
        for resource, listed in lists.items():
            for obj in listed:
                objects.apply(resource, None, obj, 0)
        return cls(objects, now, read=frozenset(lists), **fields)

    @property
    def is_live(self) -> bool:
        """Whether the objects come from a cluster, with their status, pods and nodes."""
        return self.kind != "manifests"

    @property
    def environments(self) -> tuple[str, ...]:
        """Its environment as a tuple for results; empty for a simple input."""
        return (self.environment,) if self.environment else ()

    @cached_property
    def known_version(self) -> Kubernetes | None:
        """`version`, or else that of the newest kubelet, which is never ahead of the API server."""
        kubelets = (field_at(node, "status", "nodeInfo").get("kubeletVersion") for node in self.list("nodes"))
        known = filter(None, (parse_version(str(text)) for text in kubelets))
        return parse_version(self.version) or max(known, key=lambda v: (v.minor, v.patch or 0), default=None)

    @cached_property
    def kubernetes(self) -> Kubernetes:
        """The version to simulate. A cluster that has stored maxUnavailable has that feature, whatever its default is."""
        version = (self.known_version or DEFAULT).simulated
        sets = self.list("statefulsets.apps") if self.is_live and not version.has(MAX_UNAVAILABLE) else ()
        if any(field_at(obj, "spec", "updateStrategy", "rollingUpdate").get("maxUnavailable") for obj in sets):
            return version._replace(enabled=(MAX_UNAVAILABLE,))
        return version

    @property
    def version_text(self) -> str:
        """For reports: "Kubernetes 1.37", or "Kubernetes 1.36 (assumed)"."""
        enabled = "".join(f" with {feature.name}" for feature in self.kubernetes.enabled)
        assumed = " (assumed)" if self.known_version is None else ""
        return out_of_range(self.known_version) or f"Kubernetes {self.kubernetes}{assumed}{enabled}"

    @cached_property
    def helm_output(self) -> frozenset[str]:
        """The places of documents that helm has rendered elsewhere, for a cluster that is not known."""
        return frozenset(m.source for m in self.manifests if m.template and m.chart is None)

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.objects.get(resource, namespace, name)

    def list(self, resource: str, namespace: str | None = None) -> Sequence[Obj]:
        """Return the objects of a namespace, or of all, in the order of their namespaces and names."""
        return self.objects.list(resource, namespace)

    def owned(self, resource: str, owner: Obj) -> Sequence[Obj]:
        """Return the objects whose controller is `owner`."""
        return self.objects.indexed(resource, "owner", uid_of(owner))

    def was_read(self, resource: str, namespace: str | None = None) -> bool:
        """Whether all objects of `resource` were read, in the namespace or in all: then a missing one does not exist."""
        if namespace is None and resource in self.partly:
            return False
        # If all namespaces could not be listed, some of them may have been read before.
        unread = {u.namespace for u in self.unread if u.resource == resource}
        if (namespace or "") in unread or ("" in unread and resource not in self.partly):
            return False
        listed = self.within.get(resource, ())
        if listed and namespace:
            return "" in listed or namespace in listed
        return self.read is None or resource in self.read or "" in listed

    def why_unread(self, resource: str) -> str:
        """Return why a request for the resource has failed; "" if none has."""
        return next((u.message for u in self.unread if u.resource == resource), "")

    def events_of(self, obj: Obj, *reasons: str) -> Events:
        """Return the events about this object, with one of the reasons or any.

        Events match by uid: a re-created pod has the same name, but is another pod.
        """
        meta = obj["metadata"]
        about = obj.get("kind", ""), meta.get("namespace", ""), meta["name"]
        if (key := ("events of", meta["uid"], about)) not in self.cache:
            # Some controllers omit the uid: these events match by name.
            named = (e for e in self._events.get(about, ()) if not about_of(e).get("uid"))
            self.cache[key] = _in_order([*self._events.get(meta["uid"], ()), *named])
        return [event for event in self.cache[key] if not reasons or event.reason in reasons]

    def events_named(self, kind: str, namespace: str, name: str) -> Events:
        """Return the events about all objects that ever had this name."""
        return _in_order(self._events.get((kind, namespace, name), ()))

    def events_in(self, namespace: str | None, reason: str) -> Events:
        """Return the events of a namespace (None: of all) with this reason."""
        if (key := ("events in", namespace, reason)) not in self.cache:
            self.cache[key] = _in_order(e for e in self.list("events", namespace) if e.get("reason") == reason)
        return [*self.cache[key]]

    @cached_property
    def _events(self) -> Mapping[str | About, Sequence[Obj]]:
        """By the uid of the object that they regard, and by its name."""
        index: dict[str | About, list[Obj]] = {}
        for event in self.list("events"):
            for key in filter(None, (about_of(event).get("uid"), _named(event))):
                index.setdefault(key, []).append(event)
        return index

    def log(self, pod: Obj, container: str, previous: bool = False) -> Sequence[str]:
        """Return the last lines of a container's log, without secrets and the times of the runtime; empty if it was not read."""
        return [redact(RUNTIME_TIME.sub("", line)) for line in self.timed_log(pod, container, previous)]

    def timed_log(self, pod: Obj, container: str, previous: bool = False) -> Sequence[str]:
        """Return the lines without known passwords: a live cluster puts the time before each."""
        meta = pod["metadata"]
        namespace = meta.get("namespace", "")
        return self.secret_values.masked(namespace, self.logs.get((namespace, meta["name"], container, previous), ()))


def remembered(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
    """Cache the results of a function in the cache of the Evidence that is its first argument.

    The other arguments are positional. Objects are keyed by uid; everything else must be hashable.
    """

    @wraps(function)
    def from_cache(evidence: Evidence, *arguments: Any) -> Result:
        key = (function, *(uid_of(a) if isinstance(a, dict) else a for a in arguments))
        if key not in evidence.cache:
            evidence.cache[key] = cast(Any, function)(evidence, *arguments)
        return cast(Result, evidence.cache[key])

    return cast("Callable[Arguments, Result]", from_cache)


def _named(event: Obj) -> About:
    about = about_of(event)
    namespace = about.get("namespace") or ("" if about.get("kind") == "Node" else namespace_of(event))
    return about.get("kind", ""), namespace, about.get("name", "")


def _in_order(events: Iterable[Obj]) -> list[Event]:
    parsed = [t for t in map(parse_event, events) if t is not None]
    return sorted(parsed, key=lambda t: (t.last, t.first, t.reason))


def is_namespaced(resource: str) -> bool:
    """Whether the objects of a resource, such as "statefulsets.apps", are in namespaces. Unknown ones are assumed to be."""
    known = api_resources.by_resource(resource)
    return known.namespaced if known is not None else resource not in CLUSTER_SCOPED


def collect(objects: Iterable[Obj], into: Indexer | None = None) -> Indexer:
    """Index the objects. The last of several with one key wins. Objects without a name are ignored."""
    out = Indexer() if into is None else into
    for resource, obj in _identified(objects):
        check_indexable(resource, obj)  # later, the error would only keep a cause from being examined
        meta = obj["metadata"]
        out.apply(resource, out.get(resource, meta.get("namespace", ""), meta["name"]), obj, 0)
    return out


def without_empty_spec(obj: Obj) -> Obj:
    """Return an object without the empty spec that `collect` adds, which the API server rejects in a ConfigMap."""
    resource = api_resources.by_kind(str(obj.get("apiVersion")), str(obj.get("kind")))
    if obj.get("spec") != {} or resource is None or (known := type_of(resource)) is None or "spec" in known.fields:
        return obj
    return {key: value for key, value in obj.items() if key != "spec"}


def _identified(objects: Iterable[Obj]) -> list[tuple[str, Obj]]:
    """Return the objects that have a name with their resources. Those without a uid get one, and so do references to them."""
    out: list[tuple[str, Obj]] = []
    given: dict[tuple[str, str, str], str] = {}
    resources: dict[tuple[str, str], str] = {}
    for obj in objects:
        meta = obj.get("metadata")
        if not isinstance(meta, dict) or not isinstance(meta.get("name"), str):
            continue
        at = (str(obj.get("apiVersion") or ""), str(obj.get("kind") or ""))
        resource = resources.get(at)
        if resource is None:
            resource = resources[at] = resource_of(obj)
        if meta.get("namespace", "") is None:
            del meta["namespace"]
        if resource == "pods" and not meta.get("namespace"):  # a manifest, not what a server stored
            meta["namespace"] = "default"
        key = at[1], str(meta.get("namespace", "")), meta["name"]
        if not meta.get("uid") or meta["uid"] == "/".join(key):
            meta["uid"] = given[key] = "/".join(key)
        if not isinstance(obj.get("spec"), dict):
            obj["spec"] = {}
        out.append((resource, obj))
    for _, obj in out if given else ():
        space = str(namespace_of(obj))
        for ref in owners_of(obj):
            kind, name = str(ref.get("kind")), str(ref.get("name"))
            ref["uid"] = given.get((kind, space, name)) or given.get((kind, "", name)) or ref.get("uid") or ""
    return out
