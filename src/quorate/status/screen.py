"""A status for people: the workloads with trouble in detail, the others in a row each, then what is unknown."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest

from quorate.checks.backup_status import BackupStatus
from quorate.kube.times import human_duration, time_text
from quorate.model.status.fallbacks import SOURCES
from quorate.model.wording import amount_text, join_words, plural, some
from quorate.report.document import (
    Block,
    Document,
    Gap,
    Item,
    Paragraph,
    Row,
    Section,
    Span,
    Table,
    Text,
    code,
    optional,
    status,
)
from quorate.status.report import StatusReport
from quorate.status.workloads import FULL, TROUBLE, PlacedMember, Volume, WorkloadStatus

FEW = 3
"""So many workloads are shown in detail: all if there are no more, else those with the worst trouble."""
LONG = 12
"""With more workloads the summary scrolls away, so it is repeated at the end."""
MAX_LEADER = 12
NONE, UNKNOWN = Span("-", "dim"), Span("?", "warning")
SILENT = {"not-running": "not running", "down": "down", "timeout": "no answer"}
"""In place of the role, by outcome."""
Cells = dict[str, Text]
"""By heading."""


def document(report: StatusReport, verbose: bool = False, *, folds: bool = False) -> Document:
    """`verbose`: all members, and the queries. `folds`: the format can hide details, so all are included."""
    workloads = report.workloads
    is_few = len(workloads) <= FEW
    detailed = workloads if is_few or verbose else [w for w in workloads[:FEW] if w.verdict in TROUBLE]
    others = workloads[len(detailed) :]
    blocks: list[Block] = []
    if report.outdated:
        since = time_text(report.evidence.now)
        blocks.append(Paragraph(f"Outdated, as of {since}: {report.outdated}. Retrying.", "bad"))
    if len(workloads) == 1:
        blocks += _details(report, workloads[0])
    else:
        blocks += (Section(_heading(w), [*_details(report, w)], indent=2) for w in detailed)
    if others:
        blocks += (Gap(), _overview(others, with_namespaces=len({w.ref.namespace for w in workloads}) > 1))
    if folds:
        blocks += (Section(_heading(w), [*_details(report, w)], fold="closed") for w in others)
    elif others:
        hint = f"To see the members, add -v, or run: {report.command('status', others[0].ref)}"
        blocks += (Gap(), Paragraph(hint, "dim", hang=2))
    blocks += optional("Unknown", _unknowns(report))
    blocks += (Gap(), *(Paragraph(note, "dim", hang=2) for note in report.notes))
    if verbose:
        queries = (Item(some(pods, 5), code([command], indent=0)) for command, pods in report.queries)
        blocks += optional("Queries that were sent", queries)
    if len(workloads) > LONG and not folds:
        blocks += (Gap(), Paragraph(report.summary, "strong"))
    return Document(report.summary, blocks, workloads[0].verdict if workloads else "")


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
    if command := report.next_command(workload):
        yield Gap()
        yield from code([command], indent=0)


def _facts(workload: WorkloadStatus) -> Iterator[Text]:
    """Yield e.g. "etcd 3.5.16, leader etcd-1, accepts writes, can lose 1 member" and "Last backup: ..."."""
    group = workload.group
    assert group is not None
    facts = [Span(" ".join((workload.software.name, *workload.versions[:1] * (len(workload.versions) == 1))))]
    if leaders := workload.leaders:
        facts.append(Span(f"{'leaders' if leaders[1:] else 'leader'} {join_words(leaders)}"))
    if group.writable is not None:
        facts.append(Span("accepts writes") if group.writable else Span("accepts no writes", "bad"))
    if group.can_lose:
        facts.append(Span(f"can lose {plural(group.can_lose, 'member')}"))
    elif group.can_lose == 0 and group.writable is not False:
        has_failover = group.application.has_failover
        facts.append(Span("cannot lose a member", "warning") if has_failover else Span("no automatic failover"))
    yield [part for fact in facts for part in (", ", fact)][1:]
    if others := [SOURCES[source] for source in group.sources if source != "members"]:
        yield Span(f"According to {join_words(others)}", "" if group.sources == ("simulation",) else "warning")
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


def _overview(workloads: Sequence[WorkloadStatus], with_namespaces: bool) -> Table:
    def cells(workload: WorkloadStatus) -> Cells:
        members, can_lose = workload.members, workload.group and workload.group.can_lose
        has_tolerance = workload.verdict not in ("ready", "stopped")
        return {
            "Workload": f"{workload.ref.namespace}/" * with_namespaces + workload.ref.name,
            "Status": status(workload.verdict),
            "Ready": f"{sum(member.is_ready for member in members)}/{len(members)}",
            "Leader": _leader(workload),
            "Can lose": (UNKNOWN if can_lose is None else str(can_lose)) if has_tolerance else NONE,
            "Volume": _volume([volume for member in members for volume in member.volumes]),
            "Backup": _backup(workload.backup) if workload.backup else NONE,
        }

    notes = [[Span(issue.title, "bad") for issue in workload.issues[:1]] for workload in workloads]
    return _table([*map(cells, workloads)], notes)


def _leader(workload: WorkloadStatus) -> Text:
    """A long name is left out, as the row begins with it."""
    if len(leaders := workload.leaders) != 1:
        return f"{len(leaders)} leaders" if leaders else NONE
    return leaders[0].replace(workload.ref.name, "...") if len(leaders[0]) > MAX_LEADER else leaders[0]


def _table(rows: Sequence[Cells], notes: Sequence[Sequence[Text]] = ()) -> Table:
    """Leave out the columns that say nothing."""
    headings = [heading for heading in rows[0] if any(row[heading] != NONE for row in rows)]
    pairs = zip_longest(rows, notes, fillvalue=())
    return Table(headings, [Row([row[heading] for heading in headings], own) for row, own in pairs], keys=1)


def _volume(volumes: Sequence[Volume], with_size: bool = False) -> Text:
    """Return the use of the fullest."""
    if (volume := max(volumes, key=lambda one: one.share or 0, default=None)) is None:
        return NONE
    if volume.share is None:
        return volume.size if with_size and volume.size else NONE
    used = Span(f"{volume.share:.0%}", "bad" if volume.share >= FULL else "")
    return (used, f" of {volume.size}") if with_size and volume.size else used


def _backup(backup: BackupStatus) -> Span:
    text = backup.state if backup.age is None else f"{human_duration(backup.age)} ago"
    return Span(
        f"{text}, stale" if backup.state == "stale" else text, "warning" if backup.state in ("stale", "none") else ""
    )


def _unknowns(report: StatusReport) -> Iterator[Block]:
    for unknown, names in report.unknowns.items():
        yield Item(f"{some(names)}: {unknown.reason}", [Paragraph(unknown.advice), *code(unknown.commands)])
