"""Offer fixes as values of the charts that made the StatefulSets. Charts that are at hand are rendered with them, and the drills
are played again on what helm made of it."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from quorate.drills.deploy import check_fields
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests
from quorate.drills.verdict import Outcomes, by_drill, improvement, severity
from quorate.kube import Obj
from quorate.model.manifests import Chart, Manifest
from quorate.model.workload import title_of
from quorate.rehearse.chart_values.candidates import merge, merged
from quorate.rehearse.chart_values.offer import ChartValues
from quorate.rehearse.chart_values.release import Release, release_of
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix
from quorate.rehearse.fixes import Manifests, with_fixes
from quorate.sources.manifests.reader import ManifestError, with_values
from quorate.sources.manifests.rendering import helm_arguments

if TYPE_CHECKING:
    from quorate.rehearse.chart_values.search import Found

    pass

Prepare = Callable[[Sequence[Manifest]], "PreparedManifests"]
Play = Callable[["PreparedManifests"], Report]
"""Runs the drills, without a search for fixes."""


def offer_values(report: Report, documents: Sequence[Manifest], prepare: Prepare, play: Play) -> Report:
    """Return the report with the values of each fix whose StatefulSet comes from a chart."""
    evaluation = report.fix_evaluation
    if evaluation is None or not evaluation.fixes:
        return report
    sets = {title_of(d.obj): d for d in documents if d.obj.get("kind") == "StatefulSet"}
    releases = {w: r for w, d in sets.items() if (r := release_of(d.obj, d.template)) is not None}
    by_chart: dict[Chart | None, list[EvaluatedFix]] = defaultdict(list)
    for fix in evaluation.fixes:
        if fix.proposal.workload in releases:
            by_chart[sets[fix.proposal.workload].chart].append(fix)
    offers: dict[int, ChartValues] = {}
    for chart, fixes in by_chart.items():
        if chart is not None:
            zones = prepare(documents).factory.zones
            offers |= _RenderedChart(chart, report, documents, releases, prepare, play, zones).offers(fixes)
            continue
        offers |= _from_known_keys(fixes, sets, releases)
    offered = tuple(replace(f, values=offers.get(id(f))) for f in evaluation.fixes)
    return replace(report, fix_evaluation=replace(evaluation, fixes=offered))


def _from_known_keys(
    fixes: Sequence[EvaluatedFix], sets: Mapping[str, Manifest], releases: Mapping[str, Release]
) -> dict[int, ChartValues]:
    """Return the values of well-known charts that are not at hand, by the identity of the fix."""
    from quorate.rehearse.chart_values.known import known_values_for

    found = {
        id(f): values
        for f in fixes
        if (w := f.proposal.workload) and (values := known_values_for(f.proposal, sets[w].obj, releases[w])) is not None
    }
    # Several shards may share their values: what fits only one of them is no fix.
    return {
        key: own
        for key, own in found.items()
        if all(
            merge(own.values, o.values) == merge(o.values, own.values)
            for o in found.values()
            if o.release == own.release
        )
    }


@dataclass(frozen=True, slots=True)
class _RenderedChart:
    """A chart that helm can render again."""

    chart: Chart
    report: Report
    documents: Sequence[Manifest]
    releases: Mapping[str, Release]
    prepare: Prepare
    play: Play
    zones: int

    def offers(self, fixes: Sequence[EvaluatedFix]) -> dict[int, ChartValues]:
        """Return the values of each fix by its identity: {} if the chart has none, or if the drills do not show their effect."""
        from quorate.rehearse.chart_values.search import ValuesSearch
        from quorate.sources.manifests.rendering import values_of

        workloads = {f.proposal.workload for f in fixes}
        releases = {w: r for w, r in self.releases.items() if w in workloads}
        defaults = {path: values_of(self.chart, path) for path in {r.path for r in releases.values()}}
        chart_values = {w: defaults[r.path] for w, r in releases.items()}
        search = ValuesSearch(self.prepare(self.documents).manifests, releases, chart_values, self._render)
        found = search.find(frozenset((f.proposal.workload, id) for f in fixes for id in f.proposal.ids))
        if not found or not self._is_as_good(found):
            found = [entry for f in fixes for entry in self._effective(f, found)]
        return {id(f): self._offer(f, found) for f in fixes}

    def _offer(self, fix: EvaluatedFix, found: "Found") -> ChartValues:
        own = _values_for(fix, found)
        values = merged(values for _, values in own)
        release = helm_arguments(self.chart)[0]
        return ChartValues(
            self.releases[fix.proposal.workload].whole, release, values, frozenset(id for (_, id), _ in own)
        )

    def _render(self, values: Obj) -> Manifests | None:
        """Return the manifests with these values; None if the chart refuses them, or if they need more zones than before."""
        try:
            prepared = self.prepare(with_values(self.documents, self.chart, values))
            if prepared.factory.zones > self.zones:
                return None  # one member in each zone: in three zones a fourth one stays Pending
            manifests = prepared.manifests
            for manifest in manifests:
                if manifest.obj["kind"] in ("StatefulSet", "PodDisruptionBudget"):
                    check_fields(manifest)
            return manifests
        except (ManifestError, RehearsalError):
            return None

    # -- do the values help as much as the patches?

    def _is_as_good(self, found: "Found") -> bool:
        """Whether no drill is worse than with all fixes as patches."""
        evaluation = self.report.fix_evaluation
        assert evaluation is not None
        expected = {case: severity(o) for case, o in by_drill(evaluation.remaining).items()}
        played = self._play(found, evaluation.fixes)
        return bool(played) and all(severity(o) <= expected.get(case, 0) for case, o in played.items())

    def _effective(self, fix: EvaluatedFix, found: "Found") -> "Found":
        """Return the values for this fix if they alone help as much as its patches."""
        own = _values_for(fix, found)
        helps = bool(own) and improvement(by_drill(self.report.outcomes), self._play(own, [fix])) >= fix.effect
        return own if helps else ()

    def _play(self, found: "Found", fixes: Iterable[EvaluatedFix]) -> Outcomes:
        """Run the drills on what helm makes with these values, and with patches for the fixes that have none."""
        try:
            documents = with_values(self.documents, self.chart, merged(values for _, values in found))
            prepared = self.prepare(documents)
            manifests, done = prepared.manifests, {fix_id for fix_id, _ in found}
            for fix in fixes:
                workload = fix.proposal.workload
                manifests = with_fixes(
                    manifests, workload, {id for id in fix.proposal.ids if (workload, id) not in done}
                )
            return by_drill(self.play(replace(prepared, manifests=manifests)).outcomes)
        except (ManifestError, RehearsalError):
            return {}


def _values_for(fix: EvaluatedFix, found: "Found") -> "Found":
    return [(key, values) for key, values in found if key[0] == fix.proposal.workload and key[1] in fix.proposal.ids]
