"""Decides which objects of a dump a diagnosis needs, mostly from their text, so that most are never parsed."""

import re
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Literal, NamedTuple

from quorate.kube import api_resources
from quorate.kube.api_resources import APIResource

Obj = dict[str, Any]
Decision = Literal["no", "yes", "later"]
""""later": needed only if the workload's own objects do not explain the problem."""

UNUSED = frozenset(
    {
        "customresourcedefinitions.apiextensions.k8s.io",
        "apiservices.apiregistration.k8s.io",
        "componentstatuses",
        "clusterroles.rbac.authorization.k8s.io",
        "clusterrolebindings.rbac.authorization.k8s.io",
        "flowschemas.flowcontrol.apiserver.k8s.io",
        "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
        "certificatesigningrequests.certificates.k8s.io",
    }
)
"""Cluster-scoped resources that no cause reads."""
OF_WORKLOADS = frozenset(
    {
        "pods",
        "events",
        "events.events.k8s.io",
        "controllerrevisions.apps",
        "replicasets.apps",
        "endpoints",
        "endpointslices.discovery.k8s.io",
    }
)
"""Resources whose objects contain the name of the workload that they belong to."""
VOLUMES = "persistentvolumes"
"""Those that belong to claims of other namespaces matter only to what waits for a volume or a node."""
SYSTEM = frozenset({b"kube-system", b"kube-node-lease"})
"""Namespaces that are always read: their Leases show which controllers lead, and the time."""


class NamespaceFormat(NamedTuple):
    """How a file writes an object's namespace: the text before and after the value.

    first   the first match is the object's own namespace
    quoted  the value may be in quotes
    """

    before: bytes
    after: bytes
    first: bool = False
    quoted: bool = False


@dataclass(frozen=True)
class Scope:
    """The objects to read from a dump.

    namespaces  None: all
    names       names of which objects of OF_WORKLOADS must contain one (except in SYSTEM); empty: no restriction
    whole       resources of OF_WORKLOADS that need not contain one of `names`; VOLUMES to read those of all namespaces
    everywhere  resources that are read from all namespaces, whatever they contain
    only        the only resources to read; empty: all
    """

    namespaces: frozenset[str] | None = None
    names: frozenset[str] = frozenset()
    whole: frozenset[str] = frozenset()
    everywhere: frozenset[str] = frozenset()
    only: frozenset[str] = frozenset()

    @property
    def limited(self) -> bool:
        return self.namespaces is not None or bool(self.names) or bool(self.only)

    @cached_property
    def _names(self) -> tuple[tuple[bytes, re.Pattern[bytes]], ...]:
        """Patterns for the names: db matches "db", db-0 and data-db-0, but not the db in a uid."""
        encoded = [n.encode() for n in sorted(self.names)]
        return tuple((n, re.compile(rb'["\' /-]' + re.escape(n) + rb'["\'\n/. -]')) for n in encoded)

    @cached_property
    def _filters(self) -> dict[str, tuple[bool, bool, bool]]:
        return {}

    def _filters_for(self, kind: APIResource) -> tuple[bool, bool, bool]:
        """Return whether to read objects of a kind, whether only in `namespaces`, and whether only with one of `names`."""
        resource = kind.stored_resource
        if resource in self.everywhere or not self.limited:
            return True, False, False
        included = resource in self.only if self.only else kind.namespaced or resource not in UNUSED
        by_name = bool(self.names) and resource in OF_WORKLOADS and resource not in self.whole
        return included, kind.namespaced and self.namespaces is not None, kind.namespaced and by_name

    def decide(self, kind: APIResource, text: bytes, namespace_format: NamespaceFormat) -> Decision:
        """Decide from the text of an object whether to read it."""
        filters = self._filters.get(kind.plural)
        if filters is None:
            filters = self._filters[kind.plural] = self._filters_for(kind)
        included, by_namespace, by_name = filters
        if not included:
            return "no"
        if by_namespace:
            location = self._locate(text, namespace_format)
            if location == "elsewhere":
                return "no"
            return "later" if by_name and location == "here" and not self.named(text) else "yes"
        if kind.plural == VOLUMES and self.names and VOLUMES not in self.whole and self._is_claimed_elsewhere(text):
            return "later"
        return "yes" if not by_name or self.named(text) else "later"

    def is_by_namespace(self, kind: APIResource) -> bool:
        """Whether objects of this kind are left out where `mentions_namespace` is false."""
        return self._filters_for(kind)[1]

    def mentions_namespace(self, text: bytes) -> bool:
        """Whether JSON has a namespace that is read."""
        return self._namespace_field.search(text) is not None

    @cached_property
    def _namespace_field(self) -> re.Pattern[bytes]:
        return re.compile(b'space": ?"(?:' + b"|".join(map(re.escape, sorted(self._all_namespaces))) + b')"')

    def _is_claimed_elsewhere(self, volume: bytes) -> bool:
        at = volume.find(b"claimRef")
        return at >= 0 and self.namespaces is not None and all(volume.find(n, at) < 0 for n in self._all_namespaces)

    @cached_property
    def _all_namespaces(self) -> frozenset[bytes]:
        return self._encoded_namespaces | SYSTEM

    def _locate(self, text: bytes, namespace_format: NamespaceFormat) -> Literal["here", "system", "elsewhere"]:
        """Locate an object by any namespace in its text, or by the first if the file's layout puts its own first."""
        out: Literal["system", "elsewhere"] = "elsewhere"
        size = len(namespace_format.before)
        at = text.find(namespace_format.before)
        while at >= 0:
            end = text.find(namespace_format.after, at + size)
            namespace = text[at + size : end if end >= 0 else None]
            if namespace_format.quoted:
                namespace = namespace.strip(b"'\"\r ")
            if namespace in self._encoded_namespaces:
                return "here"
            if namespace in SYSTEM:
                out = "system"
            at = -1 if namespace_format.first else text.find(namespace_format.before, at + size)
        return out

    @cached_property
    def _encoded_namespaces(self) -> frozenset[bytes]:
        return frozenset(s.encode() for s in self.namespaces or ()) - SYSTEM

    def named(self, text: bytes) -> bool:
        """Whether the text contains one of `names`."""
        return any(n in text and p.search(text) for n, p in self._names)

    def wants(self, obj: Obj) -> bool:
        if not self.limited:
            return True
        known = api_resources.by_kind(str(obj.get("apiVersion") or ""), obj["kind"])
        resource = known.stored_resource if known is not None else ""
        if self.only and resource not in self.only:
            return False
        namespace = obj["metadata"].get("namespace")
        if self.namespaces is None or not namespace or namespace in self.namespaces or namespace.encode() in SYSTEM:
            return True
        return resource in self.everywhere


EVERYTHING = Scope()
