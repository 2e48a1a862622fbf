"""Custom resources that a text shows in part: rows of kinds that are not built in, events, and what their operators log."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.quoted_errors import is_known
from quorate.model.operator_status import complaints, is_custom
from quorate.model.unseen import UNNAMED, UNSEEN_GROUP
from quorate.sources.kubectl_text.fields import given, new_object

_RECONCILER = lazy_regex(r"\bReconciler error\b")
_FIELD = lazy_regex(
    r"\"?\b(?P<key>controllerGroup|controllerKind|reconciler ?[gG]roup|reconciler ?[kK]ind|name|namespace|error|err)\"?[:=] ?"
    r"\"(?P<value>(?:[^\"\\]|\\.)*)(?:\"|$)"
)
"""Fields of a line of controller-runtime, as JSON or behind a text. The last one may be cut off."""
_OF_OPERATOR = lazy_regex(
    r"is forbidden: User |failed calling webhook|no matches for kind|the object has been modified|context canceled"
)
"""Errors that are not about the custom resource, but about what its operator may do, or that pass."""
_PHASES = ("PHASE", "STATE", "HEALTH", "STATUS")
_KINDS = {
    "helm-controller": ("helm.toolkit.fluxcd.io", "HelmRelease"),
    "kustomize-controller": ("kustomize.toolkit.fluxcd.io", "Kustomization"),
    "keda-operator": ("keda.sh", "ScaledObject"),
    "elasticsearch-controller": ("elasticsearch.k8s.elastic.co", "Elasticsearch"),
}
"""The custom resources that well-known operators write events about."""
_WRITES = lazy_regex(r"(?:[\w-]+-)?(?:controller|operator)$")


def custom_resource(word: str, name: str, namespace: str = "", status: Obj | None = None) -> Obj:
    """Return a custom resource by the word that kubectl was asked for: its group was not seen."""
    kind, _, group = word.partition(".")
    return new_object(kind, name, namespace, apiVersion=f"{group or UNSEEN_GROUP}/v1", status=status or {})


def row_of(word: str, cells: Mapping[str, str]) -> Obj:
    """Return the custom resource of a row below `kubectl get WORD`, with the phase that its columns show."""
    phase = next((cells[column] for column in _PHASES if cells.get(column)), "")
    message = cells.get("MESSAGE") or cells.get("REASON") or ""
    status = given(phase=phase, message=message)
    return custom_resource(word, cells["NAME"], cells.get("NAMESPACE", ""), status)


def subject_of(source: str) -> Obj | None:
    """Return the custom resource, which is not named, that the events of an operator are about; None if others write them."""
    if source in _KINDS:
        group, kind = _KINDS[source]
        return custom_resource(f"{kind}.{group}", UNNAMED)
    return custom_resource("Resource", UNNAMED) if _WRITES.match(source) else None


def logged_failures(lines: Iterable[str]) -> Iterator[Obj]:
    """Yield the custom resources that their operators fail to reconcile, each with the last error."""
    found = {}
    for line in lines:
        if (obj := failure_in(line)) is not None:
            found[obj["kind"], obj["metadata"].get("namespace"), obj["metadata"]["name"]] = obj
    yield from found.values()


def failure_in(line: str) -> Obj | None:
    """Return the custom resource of which a line says that its operator fails to reconcile it."""
    if _RECONCILER.search(line) is None:
        return None
    fields: dict[str, str] = {}
    for match in _FIELD.finditer(line):
        key = match["key"].replace(" ", "").lower().replace("reconciler", "controller")
        fields.setdefault("error" if key == "err" else key, match["value"].replace('\\"', '"'))
    group, kind = fields.get("controllergroup", ""), fields.get("controllerkind", "")
    if not (kind and fields.get("name") and fields.get("error")) or _OF_OPERATOR.search(fields["error"]):
        return None
    status = {"error": {"message": fields["error"]}}
    obj = new_object(kind, fields["name"], fields.get("namespace"), apiVersion=f"{group}/v1", status=status)
    return obj if is_custom(obj) else None


def without_twins(objects: Sequence[Obj]) -> list[Obj]:
    """Leave out custom resources without a group if another one has the same name: kubectl has several words for a kind."""
    first: dict[str, Obj] = {}
    for obj in sorted((o for o in objects if o["kind"] != "Event" and is_custom(o)), key=_is_unseen):
        first.setdefault(obj["metadata"]["name"], obj)
    return [o for o in objects if not _is_unseen(o) or first.get(o["metadata"]["name"]) is o]


def _is_unseen(obj: Obj) -> bool:
    return str(obj.get("apiVersion")).startswith(UNSEEN_GROUP)


def add_warnings(objects: Sequence[Obj], seen: Sequence[Obj]) -> list[Obj]:
    """Tell custom resources what the last event about them says, if it is a warning and their status reports nothing.

    `seen` are custom resources of rows that report nothing. Returns those of which nothing else but events was read.
    """
    known = {(o["kind"], o["metadata"]["name"]): o for o in objects if o["kind"] != "Event" and is_custom(o)}
    events_by_object: dict[tuple[str, str], list[Obj]] = {}
    for event in objects:
        about = event.get("involvedObject") or {}
        if event["kind"] != "Event" or not is_custom(about):
            continue
        if about["name"] == UNNAMED and len(only := [*known.values()] or [*seen]) == 1:
            meta = only[0]["metadata"]
            about |= {"apiVersion": only[0]["apiVersion"], "kind": only[0]["kind"], "name": meta["name"]}
            if meta.get("namespace"):
                about["namespace"] = meta["namespace"]
        if _is_unseen(about) and (
            twin := next((o for o in known.values() if o["metadata"]["name"] == about["name"]), None)
        ):
            about |= {"apiVersion": twin["apiVersion"], "kind": twin["kind"]}
        events_by_object.setdefault((about["kind"], about["name"]), []).append(event)
    more = []
    for key, events in events_by_object.items():
        events.sort(key=lambda e: str(e["lastTimestamp"]))
        about, bad = events[-1]["involvedObject"], [e for e in events if _is_bad(e)]
        if not _is_bad(events[-1]):
            continue
        # The last one may only say that it was tried often enough.
        message = next((e["message"] for e in reversed(bad) if is_known(e["message"])), events[-1]["message"])
        obj = known.get(key)
        if obj is None:
            obj = new_object(about["kind"], about["name"], about.get("namespace"), apiVersion=about["apiVersion"])
            more.append(obj)
        status = obj.setdefault("status", {})
        if isinstance(status, dict) and not complaints(obj) and not _is_well(status):
            status["error"] = {"message": message}
    return more


def _is_bad(event: Obj) -> bool:
    """Whether an event tells of trouble: Flux wrote its errors as normal events with the reason "error" once."""
    return event["type"] == "Warning" or event["reason"] in ("error", "Error")


def _is_well(status: Obj) -> bool:
    return any(c.get("status") == "True" for c in status.get("conditions") or () if isinstance(c, dict))
