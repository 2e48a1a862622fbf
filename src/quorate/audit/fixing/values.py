"""Gives the fixes of objects that a chart renders as its values. The check itself confirms them on what helm renders then."""

from collections.abc import Callable, Container, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from quorate.checks.check import Check
from quorate.checks.registry import check_named, load
from quorate.checks.scope import Scope
from quorate.kube.objects import metadata_of
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Edit, merge_three
from quorate.model.manifests import Chart, Manifest, is_custom
from quorate.model.operators.fixes import for_resource
from quorate.software.entry import added
from quorate.sources.chart_values.search import ValuesSearch
from quorate.sources.manifests.places import manifest_of
from quorate.sources.manifests.programs import RenderError, side_by_side
from quorate.sources.manifests.reader import evidence_of
from quorate.system.cache import content_key, load_as, store_value


def with_values(
    findings: Sequence[Finding], given: Evidence, shown: Container[str], on_progress: Callable[[str], None]
) -> list[Finding]:
    """Return the findings, with `Fix.values` for those whose keys are `shown` and whose edits all concern one chart."""
    by_chart: dict[Chart, list[Finding]] = {}
    for finding in (f for f in findings if f.key in shown):
        owners = (manifest_of(change, finding, given) for change in finding.fix.edits or [None])
        if len(charts := {m and m.chart for m in owners}) == 1 and (chart := charts.pop()):
            by_chart.setdefault(chart, []).append(finding)

    def offers(chart: Chart) -> dict[int, Finding]:
        on_progress(f"looking for the values of {chart.reference or chart.path}")
        search = ValuesSearch(chart)
        return {id(finding): _with_offer(finding, given, search) for finding in by_chart[chart]}

    offered = {key: f for own in side_by_side(offers, by_chart) for key, f in own.items()} if by_chart else {}
    return [offered.get(id(finding), finding) for finding in findings]


def _with_offer(finding: Finding, given: Evidence, search: ValuesSearch) -> Finding:
    if not finding.fix.edits:
        return _with_key(finding, given, search)
    namespace = (finding.workload or finding.subject).namespace
    near = [m for m in given.manifests if metadata_of(m.obj).get("namespace") in (namespace, None)]
    documents = [m for m in near if m.obj["kind"] != "CustomResourceDefinition"]
    workload = manifest_of(None, finding, given)
    if workload is None or workload.chart != search.chart:
        workload = manifest_of(finding.fix.edits[0], finding, given)
    assert workload is not None
    detect = partial(_detected, namespace=namespace, given=given)

    def wanted(rendered: Sequence[Manifest]) -> Sequence[Edit] | None:
        if own := [f for f in detect(rendered, [check_named(finding.check)]) if f.key == finding.key]:
            return own[0].fix.edits or None
        # What the edits themselves would bring to light does not speak against values.
        new = {f.key for f in detect(rendered, load()) if f.severity != "note"}
        for other in (documents, _edited(documents, finding, given)):
            new -= {f.key for f in detect(other, load())} if new else set()
        return None if new else ()

    key = None
    with suppress(RenderError):
        if search.chart.place:  # the command line may have passwords that no file has
            key = content_key(search.key, finding.key, given.version, [m.obj for m in documents], repr(added()))
    if (values := load_as(dict[str, Any], key)) is None:
        store_value(key, values := search.find(documents, workload, wanted))
    offer = search.offer(workload, values, finding.fix.edits)
    return replace(finding, fix=replace(finding.fix, values=offer))


def _with_key(finding: Finding, given: Evidence, search: ValuesSearch) -> Finding:
    """Name the value for a field that the user must fill in: the replicas, or the storage of an operator's resource."""
    manifest, path = manifest_of(None, finding, given), finding.field.split(".")
    is_named = manifest and len(path) > 1 and (is_custom(manifest.obj) or finding.field == "spec.replicas")
    if manifest is None or not is_named or not (key := search.key_of(manifest, path)):
        return finding
    return replace(finding, fix=replace(finding.fix, values=replace(search.offer(manifest, {}, ()), key=key)))


def _detected(
    documents: Sequence[Manifest], checks: Sequence[Check], namespace: str, given: Evidence
) -> Iterator[Finding]:
    """Yield the findings and unknown results of the checks. Nothing is simulated."""
    evidence = replace(evidence_of(documents, namespace=namespace), version=given.version)
    scope = Scope(evidence, namespace)
    found = (f for check in checks if not check.live for f in check.run(scope))
    return (for_resource(finding, evidence.translations) for finding in found)


def _edited(documents: Sequence[Manifest], finding: Finding, given: Evidence) -> list[Manifest]:
    edited, new = {id(m): m for m in documents}, []
    for change in finding.fix.edits:
        if change.old is None:
            new.append(Manifest("", change.new))
        elif (m := edited.get(key := id(manifest_of(change, finding, given)))) is not None:
            edited[key] = replace(m, obj=merge_three(m.obj, change.old, change.new))
    return [*edited.values(), *new]
