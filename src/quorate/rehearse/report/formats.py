"""A rehearsal in all formats, and what only JUnit and SARIF say of it."""

from collections.abc import Collection, Sequence
from functools import partial
from pathlib import PurePath

from quorate.drills.drill import Drill
from quorate.drills.verdict import Outcome
from quorate.model.command import quorate
from quorate.rehearse.engine import Report
from quorate.rehearse.report.advice import fixes_of
from quorate.rehearse.report.data import report_data
from quorate.rehearse.report.document import rehearsal_document
from quorate.report.document import Document, Gap, Paragraph, table
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite, Suites
from quorate.report.sarif import Result, Rule, Run

HERE = PurePath()


def rehearsal_formats(
    report: Report, drills: Sequence[Drill] = (), failing: Collection[str] = (), folder: PurePath = HERE
) -> Formats:
    """`drills`: those that ran. `failing`: the verdicts for which the command fails. `folder`: the root of the repository."""
    return Formats(
        partial(report_data, report),
        partial(rehearsal_document, report),
        partial(_suites, report, {"fail", *failing}),
        partial(_run, report, drills, folder),
    )


def drill_formats(drills: Sequence[Drill]) -> Formats:
    """Return the list of drills."""
    rows = [([f"{'*' if drill.default else ' '} {drill.name}"], drill.about) for drill in drills]
    note = Paragraph("* runs by default; the others with --drill NAME or --drill all")
    return Formats(
        lambda: [{"name": d.name, "about": d.about, "planned": d.planned, "default": d.default} for d in drills],
        lambda _: Document("", [table((), rows), Gap(), note]),
    )


def _fixes(outcome: Outcome, report: Report) -> list[str]:
    return [f"Fix: {evaluated.proposal.fix.title}" for evaluated in fixes_of(outcome, report)]


def _suites(report: Report, failing: Collection[str]) -> Suites:
    """Return a suite for each application, with a case for each drill."""

    def case(o: Outcome) -> Case:
        if o.verdict == "skipped":
            return Case(o.workload, o.drill, "skipped", o.why)
        details = (f"{o.verdict}: {o.why}", *o.facts, *_fixes(o, report))
        return Case(o.workload, o.drill, "failure" if o.verdict in failing else "passed", o.why, details, o.verdict)

    suites = []
    for application in report.workloads:
        cases = [case(outcome) for outcome in report.outcomes if outcome.workload == application.title]
        suites.append(Suite(application.title, cases, {"judged as": application.judged_as, "seed": str(report.seed)}))
    return Suites("quorate rehearse", suites)


def _run(report: Report, drills: Sequence[Drill], folder: PurePath) -> Run:
    rules = []
    for drill in drills:
        kind = "planned work" if drill.planned else "an accident"
        facts = {"Kind": kind, "To repeat it": str(quorate("rehearse").followed_by("--drill", drill.name))}
        rules.append(Rule(drill.name, f"Drill {drill.name}", drill.about, facts))
    results = []
    for o in (o for o in report.outcomes if o.verdict in ("fail", "degraded")):
        text = ". ".join((f"{o.workload}, {o.drill}: {o.why}", *_fixes(o, report))) + "."
        results.append(Result(report.finding_of(o), text, report.place_of(o.workload), f"{o.workload}/{o.drill}"))
    return Run("rehearse", rules, results, folder, folder)
