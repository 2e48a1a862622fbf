"""Offers fixes as values of the charts that made the StatefulSets. A chart that is at hand is rendered and drilled again."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from quorate.drills.deploy import check_fields
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests
from quorate.drills.verdict import Outcome, Outcomes, by_drill, improvement, severity, verdict_texts
from quorate.kube import Obj
from quorate.model.application import Application
from quorate.model.finding import Finding
from quorate.model.fix import ChartValues, Fix, ObjectRef, nested
from quorate.model.manifests import Chart, Manifest
from quorate.model.workload import title_of
from quorate.rehearse.chart_values.candidates import (
    Field,
    Release,
    candidates,
    changed_fields,
    known_values_for,
    merge,
    merged,
    release_of,
    replicating_values,
    words_of,
)
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, FixId, FixIds, VerdictChange
from quorate.rehearse.fixes import REPLICATE, Manifests, Proposal, combine, with_fixes
from quorate.sources.manifests.reader import ManifestError, with_values
from quorate.sources.manifests.rendering import release_name

Prepare = Callable[[Sequence[Manifest]], PreparedManifests]
Play = Callable[[PreparedManifests], Report]
"""Runs the drills, without a search for fixes."""


Found = Sequence[tuple[FixId, Obj]]
"""Values for each field of a fix, in the order in which they are merged."""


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

    def _offer(self, fix: EvaluatedFix, found: Found) -> ChartValues:
        own = _values_for(fix, found)
        values = merged(values for _, values in own)
        release = release_name(self.chart)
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

    def _is_as_good(self, found: Found) -> bool:
        """Whether no drill is worse than with all fixes as patches."""
        evaluation = self.report.fix_evaluation
        assert evaluation is not None
        expected = {case: severity(o) for case, o in by_drill(evaluation.remaining).items()}
        played = self._play(found, evaluation.fixes)
        return bool(played) and all(severity(o) <= expected.get(case, 0) for case, o in played.items())

    def _effective(self, fix: EvaluatedFix, found: Found) -> Found:
        """Return the values for this fix if they alone help as much as its patches."""
        own = _values_for(fix, found)
        helps = bool(own) and improvement(by_drill(self.report.outcomes), self._play(own, [fix])) >= fix.effect
        return own if helps else ()

    def _play(self, found: Found, fixes: Iterable[EvaluatedFix]) -> Outcomes:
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


def _values_for(fix: EvaluatedFix, found: Found) -> Found:
    return [(key, values) for key, values in found if key[0] == fix.proposal.workload and key[1] in fix.proposal.ids]


# Finds the values of a chart that make a fix of its manifests unnecessary, by rendering the chart with them.

MAX_RENDERS = 4
"""Rendering a chart takes a second, or ten if it makes certificates. The first or second value is nearly always right."""
Key = tuple[FixId, Field]
Render = Callable[[Obj], Manifests | None]
"""Renders the chart with these values added; None if it refuses them."""


@dataclass(slots=True)
class ValuesSearch:
    """Tries values for all fixes at the same time: each shows by itself whether its fix is still proposed.

    releases       title of a StatefulSet -> the chart that made it
    chart_values   title of a StatefulSet -> the chart's own values.yaml
    """

    manifests: Manifests
    releases: Mapping[str, Release]
    chart_values: Mapping[str, Obj]
    render: Render
    _candidates: dict[Key, Iterator[Obj]] = field(init=False, default_factory=dict)

    def find(self, fix_ids: FixIds) -> Found:
        """Return the values for those fixes that the chart has values for."""
        found: dict[Key, Obj] = {}
        missing = self._missing(self.manifests, fix_ids)
        for _ in range(MAX_RENDERS):
            tried = {key: values for key, value in missing.items() if (values := self._next(key, value)) is not None}
            if not tried:
                break
            rendered = self._render({**found, **tried})
            if rendered is None and len(tried) > 1:  # one of them is to blame
                tried = {
                    key: values for key, values in tried.items() if self._render({**found, key: values}) is not None
                }
                rendered = self._render({**found, **tried})
            if rendered is not None:
                missing = self._missing(rendered, fix_ids)
                found |= {key: values for key, values in tried.items() if key not in missing}
        # The shards of one template share their values: what fits one of them only is no fix.
        unfit = {(self.releases[workload].template, id) for (workload, id), _ in missing}
        return [
            ((workload, id), values)
            for ((workload, id), _), values in found.items()
            if (self.releases[workload].template, id) not in unfit
        ]

    def _render(self, values: Mapping[Key, Obj]) -> Manifests | None:
        """Return the manifests; None if the chart refuses the values, or makes no StatefulSet of that name with them."""
        rendered = self.render(merged(values.values()))
        titles = {title_of(m.obj) for m in rendered or () if m.obj["kind"] == "StatefulSet"}
        return rendered if self.releases.keys() <= titles else None

    def _next(self, key: Key, value: Any) -> Obj | None:
        if key not in self._candidates:
            (workload, _), (name, container) = key
            release = self.releases[workload]
            found = candidates(name, value, self.chart_values[workload], release.words | words_of(container))
            self._candidates[key] = iter([nested(release.path, values) for values in found])
        return next(self._candidates[key], None)

    def _missing(self, manifests: Manifests, fix_ids: FixIds) -> dict[Key, Any]:
        """Return the fields that fixes still want to change, with their new values."""
        out: dict[Key, Any] = {}
        for workload in dict.fromkeys(w for w, _ in sorted(fix_ids)):
            proposal = combine(manifests, workload, {id for w, id in fix_ids if w == workload})
            for part in proposal.parts if proposal is not None else ():
                out |= {((workload, part.check), name): value for name, value in changed_fields(part.fix).items()}
        return out


# Offer values of a chart with which another member takes over, or has a copy of the data, where its usual values do not say so.
#
# The chart is rendered with them, and the drills are played on what helm made of it: the members may be in other StatefulSets
# then.


def offer_replication(report: Report, documents: Sequence[Manifest], prepare: Prepare, play: Play) -> Report:
    """Return the report with a fix for each application that needs it and whose chart is at hand and has such values."""
    for application in report.workloads:
        failing = {o.workload for o in report.outcomes if severity(o)}
        if report.fix_evaluation is not None and application.needs_other_software and application.title in failing:
            report = _with_offer(report, application, documents, prepare, play)
    return report


def _with_offer(
    report: Report, application: Application, documents: Sequence[Manifest], prepare: Prepare, play: Play
) -> Report:
    kind, evaluation = application.workloads[0].kind, report.fix_evaluation
    own = (d for d in documents if d.obj.get("kind") == kind and title_of(d.obj) == application.title)
    document = next((d for d in own if d.chart is not None), None)
    release = release_of(document.obj, document.template) if document is not None else None
    if document is None or document.chart is None or release is None or evaluation is None:
        return report
    values = replicating_values(document.obj, release)
    if not values:
        return report
    try:
        played = play(prepare(with_values(documents, document.chart, values)))
    except (ManifestError, RehearsalError):
        return report
    others = {w.title for w in report.workloads} - {application.title}
    after = [o for o in played.outcomes if o.workload not in others]
    changes = list(_changes([o for o in report.outcomes if o.workload == application.title], after))
    effect = sum(effect for effect, _ in changes)
    if effect <= 0:
        return report
    keeps_volumes = _sets(report.workloads, application.title) <= _sets(played.workloads)
    title, why = _texts(application, keeps_volumes)
    finding = Finding(check=REPLICATE, subject=ObjectRef.of(document.obj), message=why, fix=Fix(title))
    fix = Proposal(application.title, (finding,), finding.fix)
    offer = ChartValues(release.whole, release_name(document.chart), values, fix.ids)
    better, worse = (tuple(c for effect, c in changes if effect * sign > 0) for sign in (1, -1))
    remaining = [o for o in evaluation.remaining if o.workload != application.title] + [o for o in after if severity(o)]
    fixes = (EvaluatedFix(fix, effect, better, worse, offer), *evaluation.fixes)
    return replace(report, fix_evaluation=replace(evaluation, fixes=fixes, remaining=tuple(remaining)))


def _changes(before: Iterable[Outcome], after: Sequence[Outcome]) -> Iterable[tuple[int, VerdictChange]]:
    """Yield (by how much the severity decreases, the verdicts) for each drill that applied before."""
    for old in before:
        new = max((o for o in after if o.drill == old.drill), key=severity, default=None)
        old = replace(old, no_copy_left=False)  # nobody has to promote one now
        if new is not None and old.verdict != "skipped":
            yield severity(old) - severity(new), VerdictChange(old.workload, old.drill, *verdict_texts(old, new))


def _sets(applications: Iterable[Application], title: str = "") -> set[tuple[str, str]]:
    """Return the StatefulSets and Deployments of this application, by default of all."""
    return {(w.kind, w.title) for a in applications if title in ("", a.title) for w in a.workloads}


def _texts(application: Application, keeps_volumes: bool) -> tuple[str, str]:
    """Return the title of the fix and its reason."""
    if application.can_take_over:
        title = f"Keep copies of the data of {application.name}"
        why = "each piece of data has one copy. What exists already, such as a topic, keeps its one copy until you change that"
    else:
        title = f"Let another member take over for {application.name}"
        why = "nobody does so now, so each restart is an outage"
    return (
        title,
        why if keeps_volumes else f"{why}. The new members begin with empty volumes: save the data and load it there",
    )
