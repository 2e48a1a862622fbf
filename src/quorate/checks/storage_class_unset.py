"""storage-class-unset"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import CLAIMS, CLASSES, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.checks._storage import ClaimSource, audited_sources, claim_sources, names_in
from quorate.checks._storage_trial import new_class, plain_set, simulated_class
from quorate.checks._unbound_claims import NeverBound
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.claims import (
    BETA_DEFAULT_CLASS,
    DEFAULT_CLASS,
    annotation,
    default_class,
    has_class,
    is_default,
    storage_class_name,
)
from quorate.model.command import get
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, ObjectRef, set_annotations
from quorate.model.wording import join_words

FIELD = f"metadata.annotations[{DEFAULT_CLASS}]"


@check(
    "storage-class-unset",
    "Claims get whichever storage class is the default",
    severity="error",
    sources=("a22",),
    reads="claim templates and claims without storageClassName; the default classes of the cluster",
    proof="without a default class, a first start with the classes of the cluster; else the objects",
    fix="name the class; have exactly one default",
    silent="manifests, which leave the class to their users; a cluster with only one class; volumes made by hand. "
    "With one default it is one note for all workloads, with several a warning",
    needs=(SETS, CLAIMS, CLASSES),
    live=True,
)
def storage_class_unset(scope: Scope) -> Iterator[Finding]:
    """Claims name no storage class, so they get whichever is the default on the day on which they are created. Without
    one they get no volume.
    """
    unset = [(w, s) for w in scope.workloads if (s := next(filter(_is_unset, claim_sources(w)), None)) is not None]
    default = default_class(scope.list(CLASSES))
    if default is None:
        yield from (_no_default(w, s) for w, s in unset if not _has_volumes_made_by_hand(scope, s))
    elif unset and len(scope.list(CLASSES)) > 1:
        others = [c for c in scope.list(CLASSES) if is_default(c) and c is not default]
        sources = [(title, s) for title, s in audited_sources(scope) if _is_unset(s)] or [
            (w.title, s) for w, s in unset
        ]
        yield _several_defaults(default, others, sources) if others else _one_default(default, sources)


def _is_unset(source: ClaimSource) -> bool:
    return not has_class(source.obj) and not source.obj["spec"].get("volumeName")


def _has_volumes_made_by_hand(scope: Scope, source: ClaimSource) -> bool:
    is_free = (not storage_class_name(v) and not v["spec"].get("claimRef") for v in scope.list(VOLUMES))
    return any(c["spec"].get("volumeName") and not storage_class_name(c) for c in source.claims) or any(is_free)


def _no_default(workload: AuditedWorkload, source: ClaimSource) -> Finding:
    classes = tuple(map(simulated_class, workload.scope.list(CLASSES)))
    known = names_in(classes)
    used = [name for c in source.claims if (name := storage_class_name(c)) in known] or known
    mark = (
        (set_annotations(ObjectRef("StorageClass", "", used[0]), {DEFAULT_CLASS: "true"}),)
        if len(set(used)) == 1
        else ()
    )
    return Finding(
        subject=ObjectRef.of(source.holder),
        field=source.field("storageClassName"),
        message="it names no storage class, and the cluster has no default",
        evidence=(
            f"{source.name} has no storageClassName",
            f"the cluster has {join_words(known) or 'no storage class'}",
        ),
        simulation=NeverBound(plain_set(workload, source), classes, (new_class("default", as_default=True),)),
        fix=Fix(
            "mark a class as the default, or name one"
            if known
            else "install a CSI driver, and create a default class for it",
            mark or (get("storageclass"),),
            risk="all claims of the cluster that wait without a class then get the default (from Kubernetes 1.28 on)",
        ),
        workload=workload.ref,
        severity="warning" if source.is_bound else "error",
    )


def _several_defaults(default: Obj, others: list[Obj], sources: list[tuple[str, ClaimSource]]) -> Finding:
    name = default["metadata"]["name"]
    unmark = (
        set_annotations(ObjectRef.of(c), {key: "false"})
        for c in others
        for key in (DEFAULT_CLASS, BETA_DEFAULT_CLASS)
        if annotation(c, key) == "true"
    )
    return Finding(
        subject=ObjectRef.of(default),
        field=FIELD,
        message=f"it is marked as the default, and so is {join_words(names_in(others))}",
        evidence=(
            *_evidence(name, sources),
            "before Kubernetes 1.26 the API server refuses claims without a class instead",
        ),
        proof=Observed(f"new claims without a class get {name}, the newest of them"),
        fix=Fix(
            "leave one default", tuple(unmark), risk=f"that keeps {name}, which new claims get now; no volume changes"
        ),
        severity="warning",
    )


def _one_default(default: Obj, sources: list[tuple[str, ClaimSource]]) -> Finding:
    name, titles = default["metadata"]["name"], list(dict.fromkeys(title for title, _ in sources))
    who = f"{titles[0]} names" if len(titles) == 1 else f"{len(titles)} workloads name"
    return Finding(
        subject=ObjectRef.of(default),
        field=FIELD,
        message=f"{who} no storage class",
        evidence=tuple(_evidence(name, sources)),
        proof=Observed(f"new members get {name} today, and another class if the default changes"),
        fix=Fix(
            "write storageClassName into the claim templates of new sets",
            risk="the templates of a running set are immutable, and its claims keep their class",
        ),
        severity="note",
    )


def _evidence(default: str, sources: list[tuple[str, ClaimSource]]) -> Iterator[str]:
    yield f"without storageClassName: {join_words(dict.fromkeys(title for title, _ in sources))}"
    former = dict.fromkeys(
        f"{title} ({name})"
        for title, s in sources
        for c in s.claims
        if (name := storage_class_name(c)) not in ("", default)
    )
    if former:
        yield f"present members have another class than the next one would get: {join_words(former)}"
