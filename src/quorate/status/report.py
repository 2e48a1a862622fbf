"""The status of all selected workloads: its summary, what is unknown, its exit code, and its JSON."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property

from quorate.checks.backup_status import BackupStatus
from quorate.checks.resources import CLAIMS, DEPLOYMENTS, NODES
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.times import optional_time_text, time_text
from quorate.model.command import NO_OPTIONS, Command, Document, KubeconfigOptions, kubectl, naming_cluster, placeholder
from quorate.model.evidence import FORBIDDEN
from quorate.model.finding import Finding, Observed
from quorate.model.fix import ObjectRef
from quorate.model.not_judged import NotJudged
from quorate.model.status.answers import DOWN, OUTCOMES
from quorate.model.status.calls import Exec, Request
from quorate.model.status.health import NOT_ASKED, TROUBLE, VERDICTS, Issue, failed_lists, failure_text
from quorate.model.status.unfinished import UnfinishedChange
from quorate.model.wording import some
from quorate.status.reading import Reading, selected_changes
from quorate.status.workloads import PlacedMember, WorkloadStatus

ROLE = "quorate-status"
OWN_QUERIES = "Write queries for it, and pass their folder with --software-dir: see docs/guides/status.md."
ADVICE = {
    "forbidden": (
        "Queries need get and create on pods/exec and pods/portforward. These let you run any command in the pods. "
        "An administrator can grant them:"
    ),
    "denied": "Queries use the credentials that the container has. Check that its password is current; -v shows the query.",
    "missing-tool": OWN_QUERIES,
    "unreadable": "Run the query that -v shows, to see the whole answer.",
    "unreachable": "Check the pod's node, and that a proxy in front of the API server lets WebSockets through.",
    "cut": "Try again: the container may have been restarting.",
}
"""By outcome."""
SHOWN_BY = {NODES: "Zones", CLAIMS: "Volume sizes", "configmaps": "Unfinished changes and the settings of the software"}


@dataclass(frozen=True, slots=True)
class Unknown:
    """One reason why something is not known, and what to do about it."""

    reason: str
    advice: str = ""
    commands: tuple[str, ...] = field(default=(), compare=False)


class StatusReport:
    """The status of the stateful workloads that were selected.

    workloads   those with the worst verdict first
    changes     the unfinished changes of these, and of other selected objects
    outdated    the error that has kept it from being refreshed
    """

    def __init__(self, given: Input, reading: Reading, outdated: str = "") -> None:
        self.given, self.reading, self.evidence, self.outdated = given, reading, reading.evidence, outdated
        found = (WorkloadStatus(workload, self.evidence) for workload in reading.workloads)
        self.workloads = sorted(found, key=lambda w: (VERDICTS.index(w.verdict), w.ref.namespace, w.ref.name))
        own = [change for workload in self.workloads for change in workload.changes]
        self._other_changes = [change for change in selected_changes(given, self.evidence) if change not in own]
        self.changes = [*dict.fromkeys(own), *self._other_changes]

    @property
    def exit_code(self) -> int:
        """1 for a problem or an unfinished change, else 2 if something that could hide one is unknown, else 0."""
        verdicts = {workload.verdict for workload in self.workloads}
        if not self.outdated and (self.changes or verdicts.intersection(TROUBLE)):
            return 1
        return 2 if self.outdated or verdicts & {"unknown", NOT_ASKED} or self._unlisted or self._failures else 0

    @property
    def not_judged(self) -> tuple[NotJudged, ...]:
        """What may hide workloads, such as a chart that was not rendered. It does not matter to those that are named."""
        return () if self.given.targets else self.evidence.not_judged

    @property
    def _unlisted(self) -> str:
        """Why there may be more workloads. A dump shows what it shows."""
        return "" if self.given.targets or not self.given.is_live else self.evidence.why_unread(DEPLOYMENTS)

    @property
    def _failures(self) -> list[str]:
        """What failed requests may hide, unless a workload or `_unlisted` says so."""
        if self.given.targets:
            return []
        doubts = {doubt for workload in self.workloads for doubt in workload.doubts}
        failed = failed_lists(self.evidence, self.given.scope)
        texts = (failure_text(unread) for unread in failed if not (self._unlisted and unread.resource == DEPLOYMENTS))
        return [text for text in texts if text not in doubts]

    @property
    def summary(self) -> str:
        """E.g. "1 down, 4 healthy in prod"."""
        is_simulated = any(answers[-1].source == "simulation" for answers in self.evidence.answers.values())
        is_dump = not self.given.is_live and self.given.dump_paths
        origin = "In the dump: " if is_dump else "Simulated: " * (is_simulated or not self.given.is_live)
        parts = [change.text for change in self._other_changes[:1]]
        if self.workloads or not parts:
            parts.append(self._summary_of_workloads)
        return origin + "; ".join(parts)

    @property
    def _summary_of_workloads(self) -> str:
        if not self.workloads:
            scope = self.given.is_live and self.given.scope
            return "No stateful workloads" + (f" in namespace {scope}. Use -A for all." if scope else ".")
        if len(self.workloads) == 1:
            return f"{self.workloads[0].ref.full_name}: {self.workloads[0].verdict}"
        counts = Counter(workload.verdict for workload in self.workloads)
        separator = "; " if NOT_ASKED in counts else ", "
        where = f" in {self.namespaces[0]}" if len(self.namespaces) == 1 else ""
        return separator.join(f"{count} {verdict}" for verdict, count in counts.items()) + where

    @cached_property
    def namespaces(self) -> list[str]:
        return sorted({workload.ref.namespace for workload in self.workloads})

    def name(self, workload: WorkloadStatus, member: str = "") -> str:
        """Return the short name of a workload or of one of its members: with the namespace, if there are several."""
        return f"{workload.ref.namespace}/" * (len(self.namespaces) > 1) + (member or workload.ref.name)

    @property
    def failed_nodes(self) -> list[str]:
        """The nodes of members that are not ready themselves. One of them may explain the trouble of many workloads."""
        return sorted({member.node for w in self.workloads for member in w.members if member.has_failed_node})

    def command(self, name: str, ref: ObjectRef) -> Command:
        """Return our command with this name for one workload of the same input."""
        namespace = self.given.namespace if self.given.has_manifests else ref.namespace
        one = replace(self.given, namespace=namespace, everywhere=False, kubeconfig=None, context=None)
        return Command(("quorate", name, ref.argument, *one.arguments(targets=False)))

    def next_command(self, workload: WorkloadStatus) -> Command | None:
        if workload.issues and (change := workload.issues[0].change):
            return change.resume
        return self.command("diagnose", workload.ref) if workload.verdict in TROUBLE else None

    # -- what is unknown

    @cached_property
    def unknowns(self) -> dict[Unknown, list[str]]:
        """Each with the names of what it is about: whole workloads, else members."""
        found: dict[Unknown, list[str]] = defaultdict(list)
        for workload in self.workloads:
            own = defaultdict(list)
            for member in workload.members if workload.verdict != "ready" else ():
                for unknown in self._unknowns_of(workload, member):
                    own[unknown].append(self.name(workload, member.name))
            for unknown, names in own.items():
                found[unknown] += [self.name(workload)] if len(names) == len(workload.members) else names
            for doubt in workload.doubts:
                found[Unknown(doubt)].append(self.name(workload))
        if self._unlisted:
            found[Unknown(f"cannot be listed: {self._unlisted}")].append("Deployments")
        for failure in self._failures:
            found[Unknown(failure)].append(self.given.scope or "All namespaces")
        return dict(found)

    def _unknowns_of(self, workload: WorkloadStatus, member: PlacedMember) -> Iterator[Unknown]:
        answer, namespace = member.status.answer, workload.ref.namespace
        yield from map(Unknown, member.status.gaps)
        if answer.outcome == "forbidden":
            commands = _for_administrator(_grant(namespace, answer.detail), self.given.named_cluster)
            yield Unknown(OUTCOMES["forbidden"], ADVICE["forbidden"], commands)
        elif answer.outcome == "not-asked" and not workload.has_queries:
            yield Unknown("no queries for this software, so only readiness is known", OWN_QUERIES)
        elif answer.outcome == "not-asked" and not self.given.query_members and self.given.is_live:
            other = ". Prometheus has no recent metrics of them." if self.given.prometheus else ", or --prometheus URL."
            yield Unknown("not queried", f"Add --exec to query the members{other}")
        elif answer.outcome == "not-asked" and self.given.dump_paths:
            yield Unknown("the dump has no answers of the members", "quorate diagnose --save DIR saves them.")
        elif answer.outcome not in ("answered", "timeout", *DOWN):
            yield Unknown(answer.failure, ADVICE.get(answer.outcome, ""))

    @property
    def notes(self) -> list[str]:
        """Why details such as backups and volume use are unknown. They do not change a verdict."""
        reasons: dict[str, list[str]] = defaultdict(list)
        for workload in self.workloads:
            if workload.backup and workload.backup.state == "unknown":
                reasons[workload.backup.reason].append(self.name(workload))
        notes = [f"Backups of {some(names)} are unknown: {reason}." for reason, names in reasons.items()]
        for resource, what in SHOWN_BY.items():
            if self.given.is_live and (reason := self.evidence.why_unread(resource)):
                notes.append(f"{what} are unknown: cannot list {resource}: {reason}.")
        if unread := self.evidence.unread_stats:
            reason = unread[min(unread)]
            advice = " Allow get on it, or add --prometheus URL." * reason.endswith(FORBIDDEN)
            notes.append(f"Volume use on {some(sorted(unread))} is unknown: {reason}.{advice}")
        return notes

    # -- formats

    @property
    def fingerprint(self) -> Hashable:
        """It differs if something has changed besides figures that always do: lag, volume use and ages."""

        def of_member(member: PlacedMember) -> Hashable:
            status, state = member.status, member.status.state
            reported = state and (state.role, state.version, state.writable)
            return member.name, member.is_ready, member.node, status.answer.outcome, status.in_sync, reported

        return (
            bool(self.outdated),
            *self.changes,
            *(
                (w.ref, w.verdict, *(issue.title for issue in w.issues), *map(of_member, w.members))
                for w in self.workloads
            ),
        )

    @property
    def findings(self) -> list[Finding]:
        """One for each problem."""
        own = (_finding(workload.ref, issue) for workload in self.workloads for issue in workload.issues)
        return [*own, *(_finding(change.target, Issue.of_change(change)) for change in self._other_changes)]

    @property
    def queries(self) -> list[tuple[Command, str]]:
        """What was sent: the command that does the same in the first pod, and in words what went to which pods."""
        sent = sorted(((sorted(pods), request) for request, pods in self.reading.sent.items()), key=repr)
        return [
            (_as_command(request, *pods[0]), f"{_described(request)} {some([name for _, name in pods], 5)}")
            for pods, request in sent
        ]

    def data(self, verbose: bool) -> Obj:
        """Return the fields of schemas/StatusReport.yaml."""
        unknowns = [
            {"about": names, "reason": u.reason, "advice": u.advice, "commands": [*u.commands]}
            for u, names in self.unknowns.items()
        ]
        queries = [{"command": str(command), "what": what} for command, what in self.queries] if verbose else None
        return {
            "source": self.evidence.source,
            "at": time_text(self.evidence.now),
            "outdated": self.outdated or None,
            "summary": self.summary,
            "workloads": [self._workload_data(workload) for workload in self.workloads],
            "unfinishedChanges": [*map(_change_data, self.changes)],
            "unknown": unknowns,
            "notes": self.notes,
            **({} if queries is None else {"queries": queries}),
        }

    def _workload_data(self, workload: WorkloadStatus) -> Obj:
        group, command = workload.group, self.next_command(workload)
        return {
            **workload.ref.data,
            "verdict": workload.verdict,
            "software": workload.software.name if workload.software.known else None,
            "sources": [*group.sources] if group else [],
            "leaders": workload.leaders,
            "writable": group and group.writable,
            "canLose": workload.can_lose,
            "disruptionsAllowed": workload.disruptions_allowed,
            "lagUnit": (group and group.unit) or None,
            "problems": [{"id": i.id, "pods": [*i.pods], "message": i.text} for i in workload.issues],
            "members": [*map(_member_data, workload.members)],
            "backup": _backup_data(workload.backup),
            "nextCommand": command and str(command),
        }


def _finding(ref: ObjectRef, issue: Issue) -> Finding:
    finding = Finding(check=issue.id, subject=ref, workload=ref, message=issue.text, proof=Observed(issue.detail))
    return replace(finding, fix=issue.change.fix) if issue.change else finding


def _change_data(change: UnfinishedChange) -> Obj:
    return {
        "kind": change.kind,
        "object": change.target.data,
        "since": optional_time_text(change.since),
        "resume": str(change.resume),
        "abort": str(change.abort) if change.abort else None,
    }


def _grant(namespace: str, refusal: str) -> tuple[Command, ...]:
    """The API server's refusal begins with `User "NAME" cannot`."""
    user = refusal.split('"')[1] if refusal.startswith('User "') else placeholder("user")
    return (
        kubectl("create", "role", ROLE, verb="get,create", resource="pods/exec,pods/portforward", n=namespace),
        kubectl("create", "rolebinding", ROLE, role=ROLE, user=user, n=namespace),
    )


def _for_administrator(commands: Iterable[Command], cluster: KubeconfigOptions) -> tuple[str, ...]:
    """Return their text without --as: a user cannot grant a permission that they lack."""
    with naming_cluster(replace(cluster, request=NO_OPTIONS)):
        return tuple(map(str, commands))


def _as_command(request: Request, namespace: str, pod: str) -> Command:
    if isinstance(request, Exec):
        return kubectl("exec", pod, c=request.container, n=namespace).followed_by("--", *map(Document, request.command))
    return kubectl("port-forward", pod, str(request.port), n=namespace)


def _described(request: Request) -> str:
    if isinstance(request, Exec):
        return "A program in"
    return f"GET {request.path} from" if request.path else f"{request.send!r} to"


def _member_data(member: PlacedMember) -> Obj:
    status, state = member.status, member.status.state
    volumes = [
        {
            "claim": volume.claim,
            "size": volume.size or None,
            "storageClass": volume.storage_class or None,
            "used": volume.share and round(volume.share, 4),
        }
        for volume in member.volumes
    ]
    return {
        "name": member.name,
        "outcome": status.answer.outcome,
        "detail": status.answer.detail,
        "source": state and status.answer.source,
        "role": state and state.role,
        "writable": status.writable,
        "inSync": status.in_sync,
        "lag": status.lag,
        "version": (state and state.version) or None,
        "ready": member.is_ready,
        "node": member.node or None,
        "zone": member.zone or None,
        "volumes": volumes,
    }


def _backup_data(status: BackupStatus | None) -> Obj:
    if status is None:
        return {"state": "not needed"}
    data: Obj = {"state": status.state, "schedules": [schedule.label for schedule in status.schedules]}
    if (backup := status.backup) is not None and status.age is not None:
        data |= {"kind": backup.kind, "newest": backup.label}
        data |= {"takenAt": time_text(backup.taken), "ageSeconds": status.age // SECOND}
    return data | ({"reason": status.reason} if status.reason else {})
