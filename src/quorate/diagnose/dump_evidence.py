"""Read evidence from a dump: all objects for a full diagnosis, only the related ones for a single workload."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.dump_needs import can_be_read_by_name, further_needs, has_known_names, locate
from quorate.diagnose.target import Target, TargetError, resolve
from quorate.diagnose.workload import WORKLOADS
from quorate.kube import api_resources
from quorate.kube.clock import Instant
from quorate.model.events import instant
from quorate.model.evidence import Evidence, collect
from quorate.model.evidence_time import dump_time, latest_time
from quorate.sources.dump.gaps import infer_workloads, partial_pod_lists
from quorate.sources.dump.reader import SMALL_BYTES, Dump, DumpFiles, deferred_bytes, read_deferred
from quorate.sources.dump.scope import OF_WORKLOADS, SYSTEM, Scope


def evidence_of_dump(paths: Iterable[Path], now: Instant | None = None) -> Evidence:
    """Read the whole dump. Raises DumpError. `now` None: derive the time from its objects and files."""
    return read_all(DumpFiles(paths), now)


def read_all(files: DumpFiles, now: Instant | None = None) -> Evidence:
    """Read all objects. Raises DumpError."""
    return _evidence(files.read(raw_events=True), now, Scope())


def read_repaired(files: DumpFiles, now: Instant | None = None, *, as_lists: bool = False) -> Evidence:
    """Read all objects, without values that the API cannot have at their place. Raises DumpError.

    `as_lists`: documents of their own count as the items of a List do: they are all that there is of their kind.
    """
    from quorate.kube.well_formed import well_formed

    dump = files.read()
    if as_lists and not dump.printed:
        dump.complete |= dump.listed
    repaired: list[dict[str, Any]] = []
    wrong: list[str] = []
    for obj in dump.objects:
        paths: list[str] = []
        repaired.append(well_formed(obj, paths.append))
        wrong += [f"{obj['kind']}/{obj['metadata'].get('name')} {path}" for path in paths]
    dump.objects = [o for o in repaired if o.get("metadata")]
    if wrong:
        more = f" and {len(wrong) - 3} more" if len(wrong) > 3 else ""
        dump.remarks.append(f"left out, because no API server returns such values: {', '.join(wrong[:3])}{more}")
    return _evidence(dump, now, Scope())


def evidence_for_targets(files: DumpFiles, targets: Sequence[Target], now: Instant | None = None) -> Evidence | None:
    """Read what concerns these targets; None if that requires reading everything. Raises DumpError."""
    if not can_be_read_by_name(targets) or files.is_small:
        return None
    namespaces, names = locate(targets, () if has_known_names(targets) else files.read(_named(targets)).objects)
    if not namespaces:
        return None
    scope = Scope(namespaces, names)
    dump = files.read(scope)
    # The servers that a workload calls, and its callers, have other names.
    if dump.deferred is not None and deferred_bytes(dump, OF_WORKLOADS) <= SMALL_BYTES:
        scope = replace(scope, whole=OF_WORKLOADS)
        for resource in sorted(OF_WORKLOADS):
            read_deferred(dump, resource)
    evidence = _evidence(dump, now, scope)
    try:
        cases = [Case(evidence, obj) for t in targets for obj in resolve(evidence, t)]
    except TargetError:
        return None  # the target may be in another namespace
    needs = further_needs(names, cases)
    whole = scope.whole | needs.whole
    names = names if whole >= OF_WORKLOADS else names | needs.names
    extended = Scope(namespaces, names, whole, needs.everywhere)
    if extended == scope:
        return evidence
    if dump.deferred is not None and extended == replace(scope, whole=whole):
        for resource in sorted(whole - scope.whole):
            read_deferred(dump, resource)
        return _evidence(dump, now, extended)
    return _evidence(files.read(extended), now, extended)


def _named(targets: Sequence[Target]) -> Scope:
    """Return the scope of the targets themselves, and of pods that may be theirs."""
    namespaces = frozenset(t.namespace for t in targets if t.namespace) if all(t.namespace for t in targets) else None
    return Scope(
        namespaces, frozenset(t.name for t in targets), only=frozenset({"pods", *(t.resource for t in targets)})
    )


def _evidence(dump: Dump, now: Instant | None, scope: Scope) -> Evidence:
    objects, read, remarks = collect(dump.objects), frozenset(dump.complete), list(dump.remarks)
    for workload in infer_workloads(objects, read, dump.within.get("pods", ())):
        objects.apply(WORKLOADS[workload["kind"]], None, workload, 0)
        label = f"{workload['kind']}/{workload['metadata']['name']}"
        remarks.append(f"{label} itself is not in the dump: its spec is inferred from its pods")
    if now is None:
        now, remark = _time(dump)
        remarks += [remark] if remark else []
    partly = {r for r in read if (k := api_resources.by_resource(r)) is not None and k.namespaced} - scope.everywhere
    unread = tuple(partial_pod_lists(objects)) if "pods" in read and (not scope.limited or scope.names) else ()
    within = {r: frozenset(n) for r, n in dump.within.items() if r not in read}
    if scope.namespaces is not None:
        within |= dict.fromkeys(partly, scope.namespaces | {n.decode() for n in SYSTEM})
    return Evidence(
        objects,
        now,
        source=dump.source,
        read=read,
        unread=unread,
        logs=dump.logs,
        remarks=remarks,
        partly=frozenset(partly) if scope.limited else frozenset(),
        events=dump.events,
        within=within,
        text=dump.text,
    )


def _time(dump: Dump) -> tuple[Instant, str]:
    latest = latest_time(dump.objects)
    if dump.events is not None:
        latest = max(latest, instant(dump.events.latest()) or 0)
    if dump.printed:
        return max(latest, dump.printed), ""
    has_heartbeats = any(o.get("kind") in ("Lease", "Node") for o in dump.objects)
    return dump_time(latest, int(dump.modified * 1_000_000), has_heartbeats=has_heartbeats)
