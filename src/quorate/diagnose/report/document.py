"""Diagnoses as a document. The first screen shows the problem, its start, cause and grade, and the commands to type."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.hypothesis import EvidenceItem, Hypothesis
from quorate.diagnose.logs.digest import FoldedLog
from quorate.diagnose.members import NOT_ASKED
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.report.data import report
from quorate.diagnose.request import DiagnosisResult, claims_text
from quorate.diagnose.shared_causes import SHARED_KINDS, SharedCause, by_importance, independent
from quorate.diagnose.workload import KINDS, OTHERS
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.command import Command, quorate
from quorate.model.evidence import UnreadResource
from quorate.model.kubectl import shell_lines
from quorate.model.not_judged import shown_name
from quorate.model.status.health import NO_PROBLEM, failure_text
from quorate.model.target import Target
from quorate.model.unknown_fields import readable
from quorate.model.wording import plural, some
from quorate.report.coverage import not_judged_sections
from quorate.report.document import (
    Block,
    Document,
    Fold,
    Gap,
    Item,
    Paragraph,
    Row,
    Section,
    Span,
    Style,
    Table,
    Text,
    code,
    labelled,
    optional,
    status,
    table,
)
from quorate.report.formats import Formats

MORE = "The text shows no more. If something does not work, send the output of:"
COUNTED = {"progressing": "in progress", "problem": "with a problem"}
DETAILED = 3
"""Up to this many objects with problems are shown in full; of more only the first, below a table of all."""
MAX_NAMES = 5
INDENT = "  "
"""The mark of the lines below a title."""


@dataclass(frozen=True, slots=True)
class View:
    """What to show.

    one       the user named the object, so it is shown even if it is healthy
    verbose   all objects, all evidence, the playbook and the timeline
    full      the whole playbook
    live      `--fix` can reach the cluster, so it is offered
    simulated manifests were diagnosed in a simulated cluster
    arguments the words that give a further command the same input
    target    the only object that the user named, so a further command does not name it again
    """

    one: bool = False
    verbose: bool = False
    full: bool = False
    live: bool = False
    simulated: bool = False
    arguments: tuple[str, ...] = ()
    target: Target | None = None


def incident_report(result: DiagnosisResult, view: View) -> Document:
    """Return what to do, and then everything that is known about each object, for Markdown and HTML."""
    diagnoses, evidence = result.diagnoses, result.evidence
    sections = []
    for number, diagnosis in enumerate(diagnoses):
        section = _diagnosis(diagnosis, replace(view, verbose=True))
        unread = (Item(f"not read: {unread}") for unread in diagnosis.unread)
        fold: Fold = "closed" if number else "open"
        sections.append(replace(section, blocks=[*section.blocks, *unread], fold=fold))
    blocks = [
        *([_counts(diagnoses)] if diagnoses else nothing_found(result)),
        Paragraph(result.node.message if result.node else ""),
        *_failures(result),
        *notes(evidence.remarks, ()),
        *optional("What to do", _what_to_do(result)),
        *not_judged_sections(evidence.not_judged, verbose=True, can_accept=False),
        *optional("Details", sections),
        Paragraph(f"As of {time_text(evidence.now)}.", "dim"),
    ]
    title = f"Diagnosis of {evidence.source}" if evidence.source else "Diagnosis"
    best = next((d.verdict for d in diagnoses if d.is_ok), "healthy")
    return Document(title, blocks, (best, "problem", "unknown")[result.exit_code])


def _what_to_do(result: DiagnosisResult) -> Iterator[Block]:
    """Yield each independent cause with its advice, the most urgent first."""
    shared = {dependent.diagnosis.ref: cause for cause in result.shared for dependent in cause.dependents}
    advice: dict[str, list[Block]] = {}
    for diagnosis in independent(result.diagnoses):
        if (cause := shared.get(diagnosis.ref)) is not None:
            names = some([d.diagnosis.title for d in cause.dependents], MAX_NAMES)
            advice[cause.heading] = [Paragraph(f"It affects {names}."), *_advice(cause.finding)]
        elif (first := diagnosis.first) is not None and diagnosis.verdict == "problem":
            heading = f"{diagnosis.title}{_in(diagnosis.namespace)}: {first.title} ({first.grade})"
            advice[heading] = [Paragraph(first.sentence), *_advice(first)]
    for diagnosis in (d for d in result.diagnoses if d.verdict == "unknown"):
        advice[f"{diagnosis.title}{_in(diagnosis.namespace)}: cause unknown"] = list(_state(diagnosis))
    for number, (heading, blocks) in enumerate(advice.items(), 1):
        yield Section(heading, blocks, mark=f"{number}. ")


def overview(
    diagnoses: Sequence[Diagnosis], view: View, shared: Sequence[SharedCause] = (), about: str = ""
) -> Iterator[Block]:
    """Yield what a terminal shows: the worst in full, the rest in a table.

    `shared`: causes that are shown once for all their workloads. `about`: a sentence about the node that the user named; all
    its workloads are listed after it.
    """
    one, verbose = view.one and not about, view.verbose
    shown = [d for d in diagnoses if one or verbose or about or d.findings or not (d.is_ok or _is_unread(d))]
    problems = by_importance([d for d in shown if d.verdict in ("problem", "unknown")])
    rest = [d for d in shown if d not in problems]
    has_table = not verbose and (len(shown) > 1 or (bool(rest) and not one))
    yield Paragraph(about, "strong")
    yield from [_counts([*problems, *rest])] if has_table else ()
    yield from map(_shared_cause, shared)

    dependents = [d.diagnosis for cause in shared for d in cause.dependents]
    grouped = {(d.label, d.namespace) for d in dependents}
    problems = [d for d in problems if verbose or (d.label, d.namespace) not in grouped]
    affected = {} if one or verbose else _affected(problems)
    explained = grouped | affected.keys()
    causes = [d for d in problems if d.caused_by is None or (d.caused_by.label, d.caused_by.namespace) not in explained]
    listed = [*problems, *rest]
    if has_table and listed:
        yield from [Gap()] if shared else ()
        yield _table(listed)
    if verbose or one:
        detailed = [d for d in listed if d.findings or d.verdict == "unknown" or not has_table]
    else:
        detailed = causes if len(causes) <= DETAILED else [] if shared else causes[:1]
    yield from (_diagnosis(d, view, affected.get((d.label, d.namespace), ())) for d in detailed)
    if not verbose and any(d.findings for d in detailed):
        yield from (Gap(), Paragraph("-v shows all evidence, every step of the playbook, and the timeline", "dim"))
    yield from _healthy([d for d in diagnoses if d not in shown], "other " if shown else "")
    undetailed = [*(d for d in causes if d not in detailed), *dependents]
    if not verbose and (others := [d for d in undetailed if not _is_named(d, view.target)]):
        yield Paragraph("Diagnose the next one (-v shows all):", "dim")
        yield from code([_command(others[0], view)])


def _is_named(diagnosis: Diagnosis, target: Target | None) -> bool:
    return target is not None and target.name == diagnosis.name and target.kind in ("", diagnosis.kind)


def nothing_found(result: DiagnosisResult) -> list[Block]:
    """Return what is shown if there is no object to diagnose."""
    if result.unused_claims:
        return [Paragraph(f"There are no workloads or pods here, only {claims_text(result.unused_claims)}")]
    if not result.is_blind:
        return [Paragraph("There are no workloads, pods or PVCs here: use -n for another namespace, or -A for all")]
    text = "Unknown: the input has no workloads, pods or PVCs. Send more, such as the output of:"
    return [Paragraph(text), *code(["kubectl get all,pvc,events -n <namespace>"])]


def _failures(result: DiagnosisResult) -> list[Block]:
    return [Paragraph(f"Unknown: {failure_text(unread)}", "warning") for unread in result.failed]


def notes(remarks: Sequence[str], unread: Sequence[UnreadResource]) -> list[Block]:
    """Return remarks and unread resources, a line for each reason: a user with few permissions gets the same one many times."""
    by_message: dict[str, list[str]] = {}
    for resource in unread:
        by_message.setdefault(resource.message, []).append(resource.resource + _in(resource.namespace))
    reasons = (f"not read ({message}): {some(names, 2 * MAX_NAMES)}" for message, names in by_message.items())
    return [Paragraph(note, "dim") for note in (*remarks, *reasons)]


def _in(namespace: str) -> str:
    return f" in {namespace}" if namespace else ""


def _line(text: str, style: Style = "", blocks: Sequence[Block] = ()) -> Item:
    return Item(Span(text, style) if style else text, blocks, INDENT)


def _ago(now: Instant, then: Instant) -> str:
    return f"{human_duration(max(0, (now - then) // SECOND * SECOND))} ago"


def _since(now: Instant, then: Instant | None) -> Span:
    return Span("" if then is None else f"  since {time_text(then)} ({_ago(now, then)})", "dim")


def _command(diagnosis: Diagnosis, view: View) -> Command:
    return quorate("diagnose", diagnosis.ref.argument, n=diagnosis.namespace).followed_by(*view.arguments)


def _affected(problems: Sequence[Diagnosis]) -> dict[tuple[str, str], list[Diagnosis]]:
    """Return the diagnoses whose cause another one shows, by the label and namespace of that."""
    causes = {(d.label, d.namespace) for d in problems if d.caused_by is None}
    found: dict[tuple[str, str], list[Diagnosis]] = {}
    for diagnosis in problems:
        if (by := diagnosis.caused_by) is not None and (by.label, by.namespace) in causes:
            found.setdefault((by.label, by.namespace), []).append(diagnosis)
    return found


def _counted(diagnoses: Sequence[Diagnosis], adjective: str = "") -> str:
    noun = "object" if any(d.kind in OTHERS or d.kind not in KINDS for d in diagnoses) else "workload"
    return plural(len(diagnoses), adjective + noun)


def _counts(diagnoses: Sequence[Diagnosis]) -> Paragraph:
    summary = ", ".join(
        f"{n} {COUNTED.get(verdict, verdict)}" for verdict, n in Counter(d.verdict for d in diagnoses).items()
    )
    return Paragraph(f"{_counted(diagnoses)}: {summary}", status(diagnoses[0].verdict).style)


def _says_more(members: str) -> bool:
    """Whether `Diagnosis.members` adds something to the verdict."""
    return members not in ("", NOT_ASKED)


def _is_unread(diagnosis: Diagnosis) -> bool:
    return [symptom.id for symptom in diagnosis.symptoms] == ["unread"]


def _healthy(hidden: Sequence[Diagnosis], adjective: str) -> Iterator[Block]:
    for verdict in NO_PROBLEM:
        if same := [d for d in hidden if d.verdict == verdict]:
            names = "" if verdict == "healthy" else f": {some([d.title for d in same], MAX_NAMES)}"
            yield Paragraph(f"{_counted(same, adjective)} {verdict}{names}", status(verdict).style)
    if unread := [d for d in hidden if _is_unread(d)]:
        names = some([d.title for d in unread], MAX_NAMES)
        yield Paragraph(
            f"{_counted(unread, adjective)} ready, but unknown without pods, logs, events or answers: {names}",
            "warning",
        )
    for members in dict.fromkeys(d.members for d in hidden if _says_more(d.members)):
        yield _line(f"{some([d.title for d in hidden if d.members == members], MAX_NAMES)}: {members}", "dim")
    if steps := next((d.next_steps for d in hidden if d.next_steps), ()):
        yield from (Paragraph("Next, run:" if unread else MORE), *code(shell_lines(steps)))


def _table(diagnoses: Sequence[Diagnosis]) -> Block:
    has_namespaces = len({d.namespace for d in diagnoses}) > 1
    known = {(d.label, d.namespace) for d in diagnoses}
    rows: list[Sequence[Text]] = []
    for d in diagnoses:
        blast, verdict = d.blast_radius, status(d.verdict)
        ready = f"{blast.ready}/{blast.desired} ready" if blast.desired and blast.pods_counted else ""
        age = _ago(d.at, d.onset) if d.onset is not None and not d.is_ok else ""
        first = _first(d)
        title = first.title if first and d.verdict != "unknown" else d.headline
        if (by := d.caused_by) is not None:
            title = f"caused by {shown_name(by)}" + ("" if (by.label, by.namespace) in known else f": {title}")
        text: Text = title if d.verdict == "problem" else (verdict, f": {title}")
        if first is None and d.is_ok:
            text = (verdict, f": {d.members}" if _says_more(d.members) else "")
        namespace = Span(d.namespace if has_namespaces else "", "dim")
        rows.append((namespace, Span(d.title, verdict.style), ready, Span(age, "dim"), text))
    return table((), rows, prose=20)


def _shared_cause(cause: SharedCause) -> Section:
    """Return the cause once, with a line for each workload: how far it serves, and what it has on a node at fault."""
    finding, now = cause.finding, cause.dependents[0].diagnosis.at
    has_namespaces = len({d.diagnosis.namespace for d in cause.dependents}) > 1
    is_node = cause.objects[:1] != () and cause.objects[0].startswith(SHARED_KINDS)
    rows = []
    for dependent in cause.dependents:
        found = dependent.diagnosis
        held = (("pods there", dependent.pods), ("PVCs", dependent.claims)) if is_node else ()
        effects = (found.blast_radius.text(), *(f"{label}: {some(names, MAX_NAMES)}" for label, names in held if names))
        cells = (found.namespace if has_namespaces else "", Span(found.title, "strong"), "; ".join(effects))
        rows.append(Row(cells, [Span(f"also: {p.sentence}", "warning") for p in dependent.other_problems]))
    sentence = Paragraph("" if finding.sentence == finding.title else finding.sentence, hang=2)
    blocks = [Table((), rows, prose=20), sentence, *_evidence(finding, now, verbose=False), *_advice(finding)]
    return Section((Span(cause.heading, "bad"), _since(now, finding.since)), blocks, indent=2)


def _first(diagnosis: Diagnosis) -> Hypothesis | None:
    return diagnosis.first or next(iter(diagnosis.findings), None)


def _diagnosis(diagnosis: Diagnosis, view: View, affected: Sequence[Diagnosis] = ()) -> Section:
    summary = diagnosis.summary + " (simulated)" * view.simulated
    head = Span(f"{diagnosis.title}{_in(diagnosis.namespace)}: {summary}", status(diagnosis.verdict).style)
    blocks = list(_state(diagnosis))
    if affected:
        blocks.append(_line(f"It also affects {some([d.title for d in affected], MAX_NAMES)}"))
    for number, finding in enumerate(diagnosis.findings if view.verbose else _telling(diagnosis.findings), 1):
        blocks += _finding(number, finding, diagnosis, view)
    blocks += (_folded(log, diagnosis.at) for log in diagnosis.logs)
    if diagnosis.playbook is not None:
        blocks += _playbook(diagnosis.playbook, view.verbose or view.full)
    if view.verbose and diagnosis.timeline:
        rows = [
            ("!" * m.warning, time_text(m.at), f"{m.regarding}: {m.message}" + f" x{m.count}" * (m.count > 1))
            for m in diagnosis.timeline
        ]
        blocks.append(Section("Timeline", [table((), rows, prose=20)], fold="closed", indent=2))
    blocks += (_line(f"not examined: {unexamined}", "warning") for unexamined in diagnosis.unexamined)
    return Section((head, _since(diagnosis.at, diagnosis.onset)), blocks)


def _telling(findings: Sequence[Hypothesis]) -> list[Hypothesis]:
    """Leave out consequences that only repeat the symptoms, but for one if the cause is in another object."""
    repeats = [f for f in findings[1:] if f.explained_by and f.is_shallow]
    return [f for f in findings if f not in repeats[findings[0].caused_by is not None :]]


def _folded(log: FoldedLog, now: Instant) -> Section:
    rows = [
        (Span(f"{p.count}x", "dim"), Span("" if p.last_at is None else _ago(now, p.last_at), "dim"), p.text[:300])
        for p in log.patterns
    ]
    return Section(readable(f"Log of {log.pod} ({log.container}), folded"), [table((), rows, prose=20)], indent=2)


def _state(diagnosis: Diagnosis) -> Iterator[Block]:
    is_unknown = diagnosis.verdict == "unknown"
    symptoms = dict.fromkeys(filter(None, (*(s.message for s in diagnosis.symptoms), diagnosis.blast_radius.text())))
    if not diagnosis.exit_code:
        yield _line(diagnosis.headline)
    elif shown := [s for s in symptoms if not is_unknown or s != diagnosis.headline]:
        yield _line("; ".join(shown))
    if is_unknown:
        yield _line(diagnosis.headline, "strong")
    if _says_more(diagnosis.members):
        yield _line(diagnosis.members, "dim")
    if diagnosis.next_steps:
        yield _line("Next, run:" if is_unknown else MORE, blocks=code(shell_lines(diagnosis.next_steps)))


def _finding(number: int, finding: Hypothesis, diagnosis: Diagnosis, view: View) -> list[Block]:
    certainty = Span(f", {finding.grade}{finding.place})", "dim")
    title = (Span(finding.title, "strong"), Span(" (", "dim"), Span(finding.cause, "code"), certainty)
    blocks: list[Block] = [Paragraph(finding.sentence)] if finding.sentence != finding.title else []
    is_first = finding is _first(diagnosis)
    if not (view.verbose or is_first):
        blocks += () if finding.explained_by else labelled("Do", finding.advice.title)
        return [*([Gap()] if number == 2 else []), Item(title, blocks, f"{number}. ")]
    offer = []
    to_set = next((r.to_set for r in finding.advice.remedies if r.to_set is not None), None)
    if view.live and is_first and to_set is not None and diagnosis.kind != "PersistentVolumeClaim":
        offer.append(
            _command(diagnosis, view).followed_by("--fix", *(word for value in to_set for word in ("--param", value)))
        )
    blocks += (*_evidence(finding, diagnosis.at, view.verbose), *_advice(finding, offer))
    return [Section(title, blocks, mark=f"{number}. ")]


def _evidence(finding: Hypothesis, now: Instant, verbose: bool) -> Iterator[Item]:
    def text(item: EvidenceItem) -> Text:
        where = f"  [{item.where}]" if item.where and verbose else ""
        return item.message, Span(where + ("" if item.at is None else f" ({_ago(now, item.at)})"), "dim")

    most, few = (None, None) if verbose else (3, 2)
    yield from (Item(text(item), mark=Span("+ ", "good")) for item in finding.evidence_for[:most])
    yield from (Item(text(item), mark=Span("- ", "bad")) for item in finding.evidence_against[:few])
    yield from (Item(missing, mark=Span("? ", "warning")) for missing in finding.missing[:few])


def _advice(finding: Hypothesis, offer: Sequence[Command] = ()) -> list[Block]:
    advice = finding.advice
    if not advice.title:
        return []
    return [
        *labelled("Do", advice.title),
        *code((*shell_lines(advice.steps), *offer)),
        *labelled("Risk", advice.risk, "warning"),
        *([Paragraph(finding.check.text, "dim", hang=2)] if finding.check.text else []),
    ]


def _playbook(run: PlaybookRun, whole: bool) -> list[Block]:
    """Return every step and rule, or only the rules that correlate."""
    title = (f"Playbook: {run.book.title} ", Span(f"({'; '.join(filter(None, (run.name, run.book.source)))})", "dim"))
    blocks: list[Block] = []
    for number, step in enumerate(run.steps if whole else (), 1):
        lines = [Paragraph(f"read {'; '.join(step.read)}", "dim"), *(Paragraph(line, hang=2) for line in step.lines)]
        blocks.append(Item(step.instruction, lines, f"{number}. "))
    for r in run.rules:
        window = f" (within {human_duration(r.within)}{', widened' if r.widened else ''})" if whole else ""
        if whole or r.result == "correlated":
            blocks.append(Paragraph((status(r.result), f"{window}: {r.rule.summary}: {r.message}"), hang=2))
    if whole:
        blocks.append(Paragraph(run.widened, hang=2))
        for assumed, truth in run.dismissed:
            blocks += labelled("Often assumed", f'"{assumed}". {truth[:1].upper()}{truth[1:]}', "warning")
        blocks += map(Item, run.book.mitigation)
    return optional(title, blocks, fold="closed", indent=2)


def diagnosis_formats(result: DiagnosisResult, view: View | None = None, warnings: Sequence[str] = ()) -> Formats:
    diagnoses, evidence, about = result.diagnoses, result.evidence, result.node.message if result.node else ""
    shown = replace(view or View(), live=result.requests > 0)

    def document(format: str) -> Document:
        if format != "text":
            return incident_report(result, shown)
        blocks = overview(diagnoses, shown, result.shared, about) if diagnoses or about else nothing_found(result)
        assumed = shown.simulated  # the first remark then says what was assumed
        return Document(
            "",
            [
                *(Paragraph(remark, "warning") for remark in evidence.remarks[:assumed]),
                *blocks,
                *_failures(result),
                *notes(evidence.remarks[assumed:], [u for u in evidence.unread if u not in result.failed]),
                *not_judged_sections(evidence.not_judged, shown.verbose, can_accept=False),
            ],
        )

    return Formats(
        kind="DiagnosisReport",
        exit_code=result.exit_code,
        data=lambda: report(result, shown.simulated),
        document=document,
        warnings=warnings,
        findings=result.findings,
    )
