"""Offer values of a chart with which another member takes over, or has a copy of the data, where its usual values do not say so.

The chart is rendered with them, and the drills are played on what helm made of it: the members may be in other StatefulSets then.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from quorate.drills.errors import RehearsalError
from quorate.drills.verdict import Outcome, severity, verdict_texts
from quorate.model.application import Application
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.manifests import Manifest
from quorate.model.workload import title_of
from quorate.rehearse.chart_values.offer import ChartValues
from quorate.rehearse.chart_values.offering import Play, Prepare
from quorate.rehearse.chart_values.release import release_of
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, VerdictChange
from quorate.rehearse.fixes import REPLICATE, Proposal
from quorate.sources.manifests.reader import ManifestError, with_values
from quorate.sources.manifests.rendering import helm_arguments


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
    from quorate.rehearse.chart_values.known import replicating_values

    kind, evaluation = application.workloads[0].kind, report.fix_evaluation
    document = next(
        (
            d
            for d in documents
            if d.obj.get("kind") == kind and title_of(d.obj) == application.title and d.chart is not None
        ),
        None,
    )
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
    offer = ChartValues(release.whole, helm_arguments(document.chart)[0], values, fix.ids)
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
