"""Limit an audit to the workloads that the user has named, or selected by labels."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.checks.resources import SETS
from quorate.checks.scope import scopes_of
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.model.discovery import not_judged_in
from quorate.model.evidence import Evidence
from quorate.model.not_judged import NotJudged, blocking
from quorate.model.target import TargetError
from quorate.model.wording import some


def check_selection(given: Input, environments: Sequence[Evidence]) -> None:
    """Raise TargetError if a name or the selector matches nothing in any environment."""
    if given.has_selection and all(e.was_read(SETS, given.scope) for e in environments if e.is_live):
        unread = blocking(entry for evidence in environments for entry in not_judged_in(evidence))
        names = {entry.ref.name for entry in unread}
        wanted = replace(given, targets=tuple(target for target in given.targets if target.name not in names))
        try:
            wanted.select(obj for evidence in environments for obj in _selectable(evidence))
        except TargetError as error:
            where = f". It may be in what was not judged: {some(list(dict.fromkeys(n.name for n in unread)))}"
            raise TargetError(f"{error}{where if unread else ''}") from None


def limited(given: Input, environments: Sequence[Evidence]) -> list[Evidence]:
    """Return the environments with the selection. All objects stay, as the checks also look at the neighbors."""
    if not given.has_selection:
        return list(environments)
    return [replace(evidence, selects=given.selects) for evidence in environments]


def relevant(given: Input, evidence: Evidence, not_judged: Sequence[NotJudged]) -> tuple[NotJudged, ...]:
    """Return the entries of one environment that may be, or hide, a selected workload."""
    if not given.targets:
        return tuple(entry for entry in not_judged if entry.stateful != "no" or not given.selector)
    objects = list(_selectable(evidence))
    may_hide = not all(any(map(target.matches, objects)) for target in given.targets)
    workloads = {w.written for scope in scopes_of(evidence) for w in scope.selected}
    names = {target.name for target in given.targets}
    return tuple(
        entry
        for entry in not_judged
        if entry.ref in workloads or entry.ref.name in names or (may_hide and entry.stateful == "maybe")
    )


def _selectable(evidence: Evidence) -> Iterator[Obj]:
    """Yield the stateful workloads, the custom resources of their operators, and StatefulSets that are malformed."""
    for scope in scopes_of(evidence):
        yield from (obj for workload in scope.workloads for obj in workload.named_by)
        yield from scope.list(SETS) if scope.namespace else ()
