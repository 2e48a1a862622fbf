"""A status for people: the workloads with trouble in detail, the others in a row each, then what is unknown."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from quorate.checks.backup_status import BackupStatus
from quorate.kube.times import human_duration
from quorate.model.status.fallbacks import SOURCES
from quorate.model.status.health import FULL, NOT_ASKED, TROUBLE
from quorate.model.wording import amount_text, join_words, plural, some, verb
from quorate.report.document import (
    Block,
    Document,
    Gap,
    Item,
    Paragraph,
    Section,
    Span,
    Table,
    Text,
    code,
    optional,
    status,
    table,
)
from quorate.report.formats import Formats
from quorate.status.report import StatusReport
from quorate.status.workloads import PlacedMember, Volume, WorkloadStatus

FEW = 3
"""So many workloads are shown in detail: all if there are no more, else those with trouble. Of more, only the worst is."""
MAX_ROWS = 12
"""In a terminal, further workloads are only counted."""
MAX_LEADER = 12
NONE, UNKNOWN = Span("-", "dim"), Span("?", "warning")
SILENT = {"not-running": "not running", "down": "down", "timeout": "no answer"}
"""In place of the role, by outcome."""
LATE = ("stale", "none")
"""States of backups."""
Cells = dict[str, Text]
"""By heading."""


def status_formats(report: StatusReport, verbose: bool = False) -> Formats:
    return Formats(
        kind="StatusReport",
        exit_code=report.exit_code,
        data=lambda: report.data(verbose),
        document=lambda format: _document(report, verbose, folds=format != "text"),
        warnings=report.evidence.remarks,
        findings=report.findings,
    ).lacking(report.not_judged)


def _document(report: StatusReport, verbose: bool, *, folds: bool) -> Document:
    """`verbose`: all members, and the queries. `folds`: the format can hide details, so all are included."""
    workloads = report.workloads
    blocks = [
        *_banners(report),
        *(_details(report, workloads[0]) if len(workloads) == 1 else _several(report, verbose, folds)),
        *optional("Unfinished changes", _changes(report)),
        *optional("Unknown", _unknowns(report)),
        Gap(),
        *(Paragraph(note, "dim", hang=2) for note in report.notes),
    ]
    if verbose:
        queries = (Item(what, code([command], indent=0)) for command, what in report.queries)
        blocks += optional("Queries that were sent", queries)
    if len(workloads) > FEW and (verbose or workloads[0].verdict in TROUBLE) and not folds:
        blocks += (Gap(), Paragraph(report.summary, "strong"))  # the first line has scrolled away
    worst = workloads[0].verdict if workloads else ""
    return Document(report.summary, blocks, "degraded" if report.changes and worst not in TROUBLE else worst)


def _banners(report: StatusReport) -> Iterator[Block]:
    if report.outdated:
        yield Paragraph(f"Outdated: {report.outdated}. Retrying.", "bad")
    if len(report.workloads) > 1 and (nodes := report.failed_nodes):
        yield Paragraph(f"{'Nodes' if nodes[1:] else 'Node'} {join_words(nodes)} {verb(nodes, 'is')} not ready.", "bad")


def _several(report: StatusReport, verbose: bool, folds: bool) -> Iterator[Block]:
    workloads, shows_all = report.workloads, verbose or folds
    trouble = [workload for workload in workloads if workload.verdict in TROUBLE]
    if len(trouble) > FEW:
        listed, detailed = trouble[: None if shows_all else MAX_ROWS], trouble[:1]
        yield from (Gap(), _troubles(report, listed))
    else:
        listed = detailed = workloads if len(workloads) <= FEW else trouble
    yield from (Section(_heading(w), [*_details(report, w)], indent=2) for w in detailed)
    yield Gap()
    others = workloads[len(listed) :]
    if others and (shows_all or (len(others) <= MAX_ROWS and others[0].verdict not in TROUBLE)):
        yield from (_overview(report, others), Gap())
    else:
        yield from _counted(report, others)
    if hidden := workloads[len(detailed) :]:
        sections = (Section(_heading(w), [*_details(report, w)], fold="closed", indent=2) for w in hidden)
        hint = f"Add -v to see all members, or run: {report.command('status', hidden[0].ref)}"
        yield from sections if shows_all else [Paragraph(hint, "dim", hang=2)]


def _counted(report: StatusReport, workloads: Sequence[WorkloadStatus]) -> Iterator[Block]:
    """Yield a line for each verdict, and for what deserves a look although nothing is wrong now."""

    def line(label: Span, found: Iterable[WorkloadStatus]) -> Iterator[Block]:
        if names := [*map(report.name, found)]:
            yield Paragraph((label, f" ({len(names)}): {some(names, 2)}"), hang=2)

    for verdict, same in groupby(workloads, key=lambda workload: workload.verdict):
        if verdict not in ("unknown", NOT_ASKED):  # they have their own section
            yield from line(status(verdict), same)
    yield from line(Span("cannot lose a member", "warning"), filter(_is_at_risk, workloads))
    yield from line(Span("no recent backup", "warning"), (w for w in workloads if w.backup and w.backup.state in LATE))


def _is_at_risk(workload: WorkloadStatus) -> bool:
    """Whether it is meant to survive the loss of a member, and now would not."""
    group = workload.group
    return group is not None and workload.can_lose == 0 and bool(group.writable) and group.application.has_failover


def _heading(workload: WorkloadStatus) -> Text:
    return f"{workload.ref.full_name}: ", status(workload.verdict)


def _details(report: StatusReport, workload: WorkloadStatus) -> Iterator[Block]:
    for issue in workload.issues:
        detail = f": {issue.detail}" if issue.detail else ""
        yield Item((Span(issue.title, "bad"), detail), mark=Span("! ", "bad"))
    if workload.group is None:
        yield Paragraph("" if workload.workload.problem else "It has 0 replicas.")
        return
    yield from (Paragraph(line, hang=2) for line in _facts(workload))
    yield Gap()
    yield _table([_member(workload, member) for member in workload.members])
    if (command := report.next_command(workload)) and not workload.issues[0].change:  # that has its own section
        yield Gap()
        yield from code([command], indent=0)


def _facts(workload: WorkloadStatus) -> Iterator[Text]:
    """Yield e.g. "NAME 3.5.16, leader db-1, accepts writes, can lose 1 member" and "Last backup: ..."."""
    group = workload.group
    assert group is not None
    name = workload.software.name if workload.software.known else "Its software is not recognized"
    facts = [Span(" ".join((name, *workload.versions[:1] * (len(workload.versions) == 1))))]
    if leaders := workload.leaders:
        facts.append(Span(f"{'leaders' if leaders[1:] else 'leader'} {join_words(leaders)}"))
    if group.writable is not None:
        facts.append(Span("accepts writes") if group.writable else Span("accepts no writes", "bad"))
    if workload.can_lose:
        facts.append(Span(f"can lose {plural(workload.can_lose, 'member')}"))
    elif _is_at_risk(workload):
        facts.append(Span("cannot lose a member", "warning"))
    elif group.writable and not group.application.has_failover:
        facts.append(Span("no automatic failover"))
    yield [part for fact in facts for part in (", ", fact)][1:]
    if others := [SOURCES[source] for source in group.sources if source not in ("members", "simulation")]:
        yield Span(f"According to {join_words(others)}", "warning")
    if backup := workload.backup:
        yield "Last backup: ", _backup(backup), f" ({backup.backup.label})" if backup.backup else ""


def _member(workload: WorkloadStatus, member: PlacedMember) -> Cells:
    own, state = member.status, member.status.state
    silent = SILENT.get(own.answer.outcome)
    unknown = UNKNOWN if workload.has_queries and not silent else NONE
    role = Span(state.role, "strong" if state.leads else "") if state else Span(silent, "bad") if silent else unknown
    lag = NONE if state and (state.leads or not own.leader or not state.holds_data) else unknown
    if own.lag is not None:
        lag = Span(amount_text(own.lag, own.group.unit), "warning" if own.is_behind else "")
    return {
        "Member": member.name,
        "Role": role,
        "Writes": unknown if own.writable is None or silent else "yes" if own.writable else "no",
        "Lag": lag,
        "Version": state.version if state and workload.versions[1:] else NONE,
        "Ready": "yes" if member.is_ready else Span("no", "bad"),
        "Node": member.node or NONE,
        "Zone": member.zone or NONE,
        "Volume": _volume(member.volumes, with_size=True),
    }


def _row(report: StatusReport, workload: WorkloadStatus) -> Cells:
    ready = f"{sum(member.is_ready for member in workload.members)}/{len(workload.members)}"
    return {"Workload": report.name(workload), "Status": status(workload.verdict), "Ready": ready}


def _troubles(report: StatusReport, workloads: Sequence[WorkloadStatus]) -> Table:
    return _table([{**_row(report, w), "Problem": w.issues[0].name} for w in workloads])


def _overview(report: StatusReport, workloads: Sequence[WorkloadStatus]) -> Table:
    def cells(workload: WorkloadStatus) -> Cells:
        can_lose = workload.can_lose
        tolerance = UNKNOWN if can_lose is None else Span(str(can_lose), "warning" if _is_at_risk(workload) else "")
        return {
            **_row(report, workload),
            "Leader": _leader(workload),
            "Can lose": NONE if workload.verdict in ("ready", "stopped") else tolerance,
            "Volume": _volume([volume for member in workload.members for volume in member.volumes]),
            "Backup": _backup(workload.backup) if workload.backup else NONE,
        }

    return _table([*map(cells, workloads)])


def _leader(workload: WorkloadStatus) -> Text:
    """A long name is left out, as the row begins with it."""
    if len(leaders := workload.leaders) != 1:
        return f"{len(leaders)} leaders" if leaders else NONE
    return leaders[0].replace(workload.ref.name, "...") if len(leaders[0]) > MAX_LEADER else leaders[0]


def _table(rows: Sequence[Cells]) -> Table:
    """Leave out the columns that say nothing."""
    headings = [heading for heading in rows[0] if any(row[heading] != NONE for row in rows)]
    return table(headings, ([row[heading] for heading in headings] for row in rows), keys=1)


def _volume(volumes: Sequence[Volume], with_size: bool = False) -> Text:
    """Return the use of the fullest."""
    if (volume := max(volumes, key=lambda one: one.share or 0, default=None)) is None:
        return NONE
    if volume.share is None:
        return volume.size if with_size and volume.size else NONE
    used = Span(f"{volume.share:.0%}", "bad" if volume.share >= FULL else "")
    whole = " (shared)" if volume.is_shared else f" of {volume.size}"
    return (used, whole) if with_size and volume.size else used


def _backup(backup: BackupStatus) -> Span:
    text = backup.state if backup.age is None else f"{human_duration(backup.age)} ago"
    return Span(f"{text}, stale" if backup.state == "stale" else text, "warning" if backup.state in LATE else "")


def _changes(report: StatusReport) -> Iterator[Block]:
    for change in report.changes:
        age = f", begun {human_duration(max(0, report.evidence.now - change.since))} ago" if change.since else ""
        title = f"{change.kind} of {change.target.full_name}{age}"
        yield Item(title, [Paragraph(f"{change.fix.title}:"), *code([change.resume])])


def _unknowns(report: StatusReport) -> Iterator[Block]:
    for unknown, names in report.unknowns.items():
        yield Item(f"{some(names)}: {unknown.reason}", [Paragraph(unknown.advice), *code(unknown.commands)])
