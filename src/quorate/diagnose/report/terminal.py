"""Diagnoses in the terminal. The first screen shows the problem, its start, cause and confidence, and the commands to type."""

from collections import Counter
from collections.abc import Sequence

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.finding import EvidenceItem, Finding
from quorate.diagnose.report.terminal_playbook import playbook
from quorate.diagnose.report.terminal_shared import shared_cause
from quorate.diagnose.report.terminal_text import Page, ago
from quorate.diagnose.shared_causes import SharedCause, by_importance
from quorate.diagnose.workload import KINDS, OTHERS
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.model.evidence import UnreadResource
from quorate.model.fix import Fix
from quorate.model.kubectl import shell_lines
from quorate.report.styled_text import AnyConsole, StyledText

COLOURS = {"healthy": "green", "progressing": "cyan", "problem": "red", "unknown": "yellow"}
MORE = "The text can tell no more. If something does not work, send the output of:"
COUNTED = {"healthy": "healthy", "progressing": "in progress", "problem": "with a problem", "unknown": "unclear"}
DETAILED = 3
"""Up to this many objects with problems are shown in full; of more only the first, below a table of all."""
MARKS = {"for": ("+ ", "green"), "against": ("- ", "red"), "missing": ("? ", "yellow")}


def show(
    console: AnyConsole,
    diagnoses: Sequence[Diagnosis],
    *,
    one: bool,
    verbose: bool = False,
    full: bool = False,
    live: bool = False,
    shared: Sequence[SharedCause] = (),
    about: str = "",
) -> None:
    """Print diagnoses. `one`: the user named the object, so it is shown even if it is healthy. `full`: show the whole playbook.

    `live`: `--fix` can reach the cluster, so it is offered. `shared`: causes that are shown once for all their workloads.
    `about`: a sentence about the node that the user named; all its workloads are listed after it.
    """
    page = Page(console)
    if about:
        page.line(about, style="bold")
        one = False
    shown = [d for d in diagnoses if one or verbose or about or d.verdict != "healthy" or d.findings]
    problems = by_importance([d for d in shown if d.verdict in ("problem", "unknown")])
    rest = [d for d in shown if d not in problems]
    table = not verbose and (len(shown) > 1 or (bool(rest) and not one))
    if table:
        _counts(page, [*problems, *rest])
    for cause in shared:
        page.blank()
        shared_cause(page, cause, lambda finding, now: _shared_advice(page, finding, now))
    if not verbose:
        dependents = {d.diagnosis.label + d.diagnosis.namespace for cause in shared for d in cause.dependents}
        problems = [d for d in problems if d.label + d.namespace not in dependents]
    affected = {} if one or verbose else _affected(problems)
    grouped = {(d.diagnosis.label, d.diagnosis.namespace) for cause in shared for d in cause.dependents}
    causes = [d for d in problems if not any(d in found for found in affected.values())]
    causes = [d for d in causes if d.caused_by is None or (d.caused_by.label, d.caused_by.namespace) not in grouped]
    if table and (problems or rest):
        if shared:
            page.blank()
        _table(page, [*problems, *rest])
    listed = [*problems, *rest]
    if verbose:
        detailed = listed
    elif one:
        detailed = [d for d in listed if d.findings or d.verdict == "unknown" or not table]
    else:
        detailed = causes if len(causes) <= DETAILED else [] if shared else causes[:1]
    for number, diagnosis in enumerate(detailed):
        if number or table or shared or about:
            page.blank()
        _one(page, diagnosis, verbose, full, live, affected.get(diagnosis.label + diagnosis.namespace, ()))
    if not verbose and any(d.findings for d in detailed):
        page.line("-v shows all evidence, every step of the playbook, and the timeline", indent=2, style="dim")
    hidden = [d for d in diagnoses if d not in shown]
    if healthy := len(hidden):
        page.line(
            f"{healthy} {'other ' if shown else ''}{_noun(hidden)}{'s' if healthy != 1 else ''} healthy", style="green"
        )
        if steps := next((shell_lines(d.next_steps) for d in hidden if d.next_steps), ()):
            page.line(MORE)
            for command in steps:
                page.command(command, 2)
    others = [d for d in causes if d not in detailed] or [d.diagnosis for c in shared for d in c.dependents]
    if others and not verbose:
        target = _target(others[0])
        page.command(
            f"quorate diagnose {target}   # the next one; -v shows all"
            if live
            else f"The next one: {target}; -v shows all",
            0,
        )


def _target(diagnosis: Diagnosis) -> str:
    """Return what names the object on the command line."""
    return f"{diagnosis.kind.lower()}/{diagnosis.name}" + (f" -n {diagnosis.namespace}" if diagnosis.namespace else "")


def _affected(problems: Sequence[Diagnosis]) -> dict[str, list[Diagnosis]]:
    """Return the diagnoses whose cause another one shows, by the label and namespace of that."""
    causes = {d.label + d.namespace for d in problems if d.caused_by is None}
    found: dict[str, list[Diagnosis]] = {}
    for diagnosis in problems:
        if (by := diagnosis.caused_by) is not None and by.label + by.namespace in causes:
            found.setdefault(by.label + by.namespace, []).append(diagnosis)
    return found


def _shared_advice(page: Page, finding: Finding, now: Instant) -> None:
    _evidence(page, finding, now, verbose=False)
    _advice(page, finding.advice, shell_lines(finding.advice.steps))


def notes(console: AnyConsole, remarks: Sequence[str], unread: Sequence[UnreadResource]) -> None:
    """Print remarks and unread resources, one line for each reason: a user with few permissions gets the same one many times."""
    by_message: dict[str, list[str]] = {}
    for resource in unread:
        by_message.setdefault(resource.message, []).append(
            f"{resource.resource}{f' in {resource.namespace}' if resource.namespace else ''}"
        )
    for note in (*remarks, *(f"not read ({message}): {', '.join(names)}" for message, names in by_message.items())):
        Page(console).line(note, style="dim")


def _counts(page: Page, diagnoses: Sequence[Diagnosis]) -> None:
    counts_by_verdict = Counter(d.verdict for d in diagnoses)
    summary = ", ".join(f"{n} {COUNTED[v]}" for v, n in counts_by_verdict.items())
    page.line(
        f"{len(diagnoses)} {_noun(diagnoses)}{'s' if len(diagnoses) > 1 else ''}: {summary}",
        style=f"bold {COLOURS[diagnoses[0].verdict]}",
    )


def _noun(diagnoses: Sequence[Diagnosis]) -> str:
    return "object" if any(d.kind in OTHERS or d.kind not in KINDS for d in diagnoses) else "workload"


def _table(page: Page, diagnoses: Sequence[Diagnosis]) -> None:
    """Print one line for each diagnosis."""
    has_namespaces = len({d.namespace for d in diagnoses}) > 1
    namespace_width = max(len(d.namespace) for d in diagnoses) if has_namespaces else 0
    name_width = max(len(d.label) for d in diagnoses)
    count_width = max(len(_ready(d)) for d in diagnoses)
    ages = [ago(d.at, d.onset) if d.onset is not None and d.verdict != "healthy" else "" for d in diagnoses]
    age_width = max(map(len, ages))
    known = {d.label + d.namespace for d in diagnoses}
    for diagnosis, age in zip(diagnoses, ages, strict=True):
        line = (
            StyledText(f"{diagnosis.namespace:<{namespace_width}}  ", style="dim") if namespace_width else StyledText()
        )
        line.append(f"{diagnosis.label:<{name_width}}  ", style=f"bold {COLOURS[diagnosis.verdict]}")
        line.append(f"{_ready(diagnosis):<{count_width}}  " if count_width else "")
        line.append(f"{age:<{age_width}}  " if age_width else "", style="dim")
        first = diagnosis.first or (diagnosis.findings[0] if diagnosis.findings else None)
        if first is None and diagnosis.verdict == "healthy":
            page.line(line.append("healthy", style=COLOURS["healthy"]), hang=4)
            continue
        if diagnosis.verdict != "problem":
            line.append(f"{diagnosis.verdict}: ", style=COLOURS[diagnosis.verdict])
        by, title = diagnosis.caused_by, first.title if first and diagnosis.verdict != "unknown" else diagnosis.headline
        if by is not None:
            title = f"caused by {by.label}" + ("" if by.label + by.namespace in known else f": {title}")
        page.line(line.append(title), hang=4)


def _ready(diagnosis: Diagnosis) -> str:
    blast = diagnosis.blast_radius
    return f"{blast.ready}/{blast.desired} ready" if blast.desired and blast.pods_counted else ""


def _one(
    page: Page, diagnosis: Diagnosis, verbose: bool, full: bool, live: bool, affected: Sequence[Diagnosis] = ()
) -> None:
    colour = COLOURS[diagnosis.verdict]
    where = f" in {diagnosis.namespace}" if diagnosis.namespace else ""
    head = StyledText(f"{diagnosis.label}{where}: {diagnosis.summary}", style=f"bold {colour}")
    if diagnosis.onset is not None:
        head.append(f"  since {time_text(diagnosis.onset)} ({ago(diagnosis.at, diagnosis.onset)})", style="not bold")
    page.line(head)
    if diagnosis.verdict in ("healthy", "progressing"):
        page.line(diagnosis.headline, indent=2)
    elif symptoms := [*filter(None, (*(s.message for s in diagnosis.symptoms), diagnosis.blast_radius.text()))]:
        shown = dict.fromkeys(s for s in symptoms if diagnosis.verdict != "unknown" or s != diagnosis.headline)
        if shown:
            page.line("; ".join(shown), indent=2)
    if diagnosis.verdict == "unknown":
        page.line(diagnosis.headline, indent=2, style="bold")
    if diagnosis.next_steps:
        page.line("Look here next:" if diagnosis.verdict == "unknown" else MORE, indent=2)
    for command in shell_lines(diagnosis.next_steps):
        page.command(command, indent=4)
    if affected:
        names = ", ".join(d.label for d in affected[:5]) + (
            f" and {len(affected) - 5} more" if len(affected) > 5 else ""
        )
        page.line(f"It is the cause of problems of {names}", indent=2)
    first = diagnosis.first or (diagnosis.findings[0] if diagnosis.findings else None)
    for number, finding in enumerate(diagnosis.findings, 1):
        in_full = verbose or finding is first
        _finding(page, number, finding, diagnosis, in_full, verbose, live and finding is first)
    if diagnosis.playbook is not None:
        playbook(page, diagnosis.playbook, verbose or full)
    if verbose and diagnosis.timeline:
        page.blank()
        page.line("Timeline", style="bold")
        for moment in diagnosis.timeline:
            times = f" x{moment.count}" if moment.count > 1 else ""
            mark = "! " if moment.warning else "  "
            page.line(f"{time_text(moment.at)} {moment.regarding}: {moment.message}{times}", indent=2, mark=mark)
    for unexamined in diagnosis.unexamined:
        page.line(f"not examined: {unexamined}", indent=2, style="yellow")


def _finding(
    page: Page, number: int, finding: Finding, diagnosis: Diagnosis, whole: bool, verbose: bool, live: bool
) -> None:
    after = finding.place
    title = StyledText(f"{number}. {finding.title} ", style="bold")
    title.append(f"({finding.cause}, {finding.confidence:.0%}, {finding.likelihood}{after})", style="not bold dim")
    page.blank() if whole or number == 2 else None
    page.line(title, hang=3)
    if finding.sentence != finding.title:
        page.line(finding.sentence, indent=3)
    if not whole:
        if not finding.explained_by and finding.advice.title:
            page.line(f"Do: {finding.advice.title}", indent=3)
        return
    _evidence(page, finding, diagnosis.at, verbose)
    _remedy(page, finding, diagnosis, live)


def _evidence(page: Page, finding: Finding, now: Instant, verbose: bool) -> None:
    for item in finding.evidence_for[: None if verbose else 3]:
        _mark(page, "for", _evidence_item(item, now, verbose))
    for item in finding.evidence_against[: None if verbose else 2]:
        _mark(page, "against", _evidence_item(item, now, verbose))
    for missing in finding.missing[: None if verbose else 2]:
        _mark(page, "missing", StyledText(missing))


def _mark(page: Page, kind: str, text: StyledText) -> None:
    mark, colour = MARKS[kind]
    page.line(text, indent=3, mark=mark, mark_style=colour)


def _remedy(page: Page, finding: Finding, diagnosis: Diagnosis, live: bool) -> None:
    commands = [*shell_lines(finding.advice.steps)]
    to_set = next((r.to_set for r in finding.advice.remedies if r.to_set is not None), None)
    if live and to_set is not None and diagnosis.kind != "PersistentVolumeClaim":
        commands.append(f"quorate diagnose {_target(diagnosis)} --fix{''.join(f' --set {s}' for s in to_set)}")
    _advice(page, finding.advice, commands)


def _advice(page: Page, advice: Fix, commands: Sequence[str]) -> None:
    if not advice.title:
        return
    page.line(StyledText.assemble(("Do: ", "bold"), advice.title), indent=3)
    for command in commands:
        page.command(command, indent=5)
    if advice.risk:
        page.line(StyledText.assemble(("Risk: ", "magenta"), advice.risk), indent=3)


def _evidence_item(item: EvidenceItem, now: Instant, verbose: bool) -> StyledText:
    out = StyledText(item.message)
    if item.where and verbose:
        out.append(f"  [{item.where}]", style="dim")
    if item.at is not None:
        out.append(f" ({ago(now, item.at)})", style="dim")
    return out
