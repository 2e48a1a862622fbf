"""The only answer to "is this application healthy?". `status`, `diagnose` and `watch` all show `Health.verdict`.

See docs/decisions/063-one-health-verdict.md.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Final, Literal, get_args

from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.claims import CLAIMS
from quorate.kube.objects import is_terminating, name_of, namespace_of, spec_of, status_of
from quorate.kube.pod import claim_names, condition, is_ready, node_of
from quorate.kube.stateful_sets import FROZEN
from quorate.model.application import Application
from quorate.model.discovery import namespace_in
from quorate.model.evidence import FORBIDDEN, NOT_SERVED, Evidence, UnreadResource, remembered
from quorate.model.fix import ObjectRef
from quorate.model.operators.status import complaints
from quorate.model.replication import depends_on_config_maps
from quorate.model.status.answers import Outcome
from quorate.model.status.calls import status_section
from quorate.model.status.fallbacks import operator_resource
from quorate.model.status.group import ELSEWHERE, TITLES, GroupStatus, MemberStatus, Problem
from quorate.model.status.missing_workloads import MissingWorkload
from quorate.model.status.unfinished import CHANGE_UNFINISHED, UnfinishedChange, changes_of, has_leftover_partition
from quorate.model.wording import some
from quorate.model.workload import RESOURCES, Workload, with_template

Trouble = Literal["split brain", "down", "degraded"]
Serving = Literal["ready, members not asked", "healthy", "ready"]
"""healthy: the members say so. ready: it holds no data and has no queries, so readiness is all there is to know."""
NoProblem = Literal[Serving, "stopped"]
Verdict = Literal[Trouble, "unknown", NoProblem]
VERDICTS: tuple[Verdict, ...] = get_args(Verdict)
"""The worst first."""
TROUBLE: tuple[Trouble, ...] = get_args(Trouble)
SERVING: tuple[Serving, ...] = get_args(Serving)
NO_PROBLEM: tuple[NoProblem, ...] = get_args(NoProblem)
NOT_ASKED: Final = "ready, members not asked"

NOT_SENT: frozenset[Outcome] = frozenset({"not-asked", "forbidden", "missing-tool"})
"""The outcomes of a query that was never sent to the server. They say nothing about the member."""
OWN_TITLES: Mapping[str, str] = {
    "not-ready": "not ready",
    "being-deleted": "being deleted",
    "claim-terminating": "PVC being deleted",
    "claim-lost": "volume lost",
    "volume-full": "volume almost full",
    "operator-failed": "the operator reports a failure",
    CHANGE_UNFINISHED: "unfinished change",
    "partition-forgotten": "updates are blocked",
}
"""The problems that Kubernetes shows, besides those that members report."""
HIDDEN_BY: Mapping[str, str] = {
    "statefulsets.apps": "there may be more workloads",
    "deployments.apps": "there may be more workloads",
    "configmaps": "a change may be unfinished",
    CLAIMS: "a PVC may be terminating or lost",
}
"""What a list can hide if its request fails."""
FULL = 0.9
"""The share of its bytes or inodes from which a volume is almost full."""


@dataclass(frozen=True, slots=True)
class Issue:
    """A problem of an application. `id` is one of TITLES or OWN_TITLES, and `detail` the evidence."""

    id: str
    pods: tuple[str, ...]
    detail: str
    change: UnfinishedChange | None = None

    @classmethod
    def of_problem(cls, problem: Problem) -> "Issue":
        return cls(problem.id, problem.pods, problem.detail)

    @classmethod
    def of_change(cls, change: UnfinishedChange) -> "Issue":
        return cls(CHANGE_UNFINISHED, (), change.text, change)

    @property
    def name(self) -> str:
        return next(text for id, text in (*TITLES.items(), *OWN_TITLES.items()) if id == self.id)

    @property
    def title(self) -> str:
        """E.g. "replica stalled (db-2)"."""
        return f"{self.name} ({some(self.pods, 5)})" if self.pods else self.name

    @property
    def text(self) -> str:
        return f"{self.title}: {self.detail}" if self.detail else self.title


@dataclass(frozen=True)
class Health:
    """What is known of an application at one time, and the verdict on it.

    group           the answers of its members; None if there are none
    observed        the problems that Kubernetes shows
    doubts          why the pods and answers that were seen may not be all there is to know
    lacks_members   whether too few members serve for all writes, see `lacks_members`
    """

    application: Application
    group: GroupStatus | None
    observed: tuple[Issue, ...] = ()
    doubts: tuple[str, ...] = ()
    lacks_members: bool = False

    @cached_property
    def issues(self) -> tuple[Issue, ...]:
        """The most serious first."""
        reported = self.group.problems if self.group else ()
        return (*map(Issue.of_problem, reported), *self.observed)

    @cached_property
    def verdict(self) -> Verdict:
        if self._has("split-brain", "cluster-ids-differ"):
            return "split brain"
        if self.issues:
            return "down" if self._is_down else "degraded"
        return self.verdict_of_ready_part

    @property
    def verdict_of_ready_part(self) -> Literal["unknown", Serving]:
        """The verdict on one of its workloads or pods that has no problem of its own. Only a healthy whole has healthy parts."""
        if self.unknowns:
            return "unknown"
        if self._was_asked:
            return "ready" if self.issues else "healthy"
        has_queries = status_section(self.application.software).queries
        return NOT_ASKED if has_queries or self.application.holds_data else "ready"

    @cached_property
    def unknowns(self) -> tuple[str, ...]:
        """Why it is unknown whether it is healthy, a sentence for each reason."""
        failures = self.group.unknowns if self.group and self._was_asked else ()
        return (*self.doubts, *failures)

    @property
    def _was_asked(self) -> bool:
        members = self.group.members if self.group else ()
        return any(member.pod and member.answer.outcome not in NOT_SENT for member in members)

    @property
    def _is_down(self) -> bool:
        """Readiness decides only if the members do not: a quorum is more than a count of ready pods."""
        if self.group and self.group.writable is not None:
            return not self.group.writable
        return self.lacks_members or self._has("no-quorum", "no-leader")

    def _has(self, *ids: str) -> bool:
        return any(issue.id in ids for issue in self.issues)


def health_of(evidence: Evidence, application: Application, standbys: Collection[str] = ()) -> Health:
    """Return the health of an application. `standbys` are the names of pods that are not ready by design."""
    group = GroupStatus(application, evidence.answers)
    seen = {member.name: member.pod for member in group.members if member.pod and status_of(member.pod)}
    unready = {name: pod for name, pod in seen.items() if not is_healthy(pod) and name not in standbys}
    observed = (
        *map(Issue.of_problem, stopped_monitors(evidence, application)),
        *_unready_pods(evidence, group, unready),
        *deletion_issues(workload.obj for workload in application.workloads),
        *claim_issues(evidence, application.pods.values()),
        *_full_volumes(evidence, application),
        *_operator_failure(evidence, application),
        *map(Issue.of_change, changes_of(evidence, application)),
        *partition_issues(evidence, application),
    )
    doubts = (
        *_unread_pods(evidence, application),
        *_unasked_servers(evidence, group),
        *_unread_details(evidence, application),
    )
    return Health(application, group, observed, doubts, lacks_members(group, unready))


def health_of_missing(workload: MissingWorkload) -> Health:
    """Return the health of pods whose StatefulSet or Deployment is not in the evidence."""
    unready = tuple(name_of(pod) for pod in workload.pods if status_of(pod) and not is_healthy(pod))
    observed = (Issue("not-ready", unready, ""),) if unready else ()
    return Health(workload.application, None, observed, (workload.doubt,) if workload.doubt else ())


def is_stopped(obj: Obj) -> bool:
    """Whether it is a stateful workload with 0 replicas. It has no members, and so no `Health`."""
    return obj["kind"] in RESOURCES and spec_of(obj).get("replicas") == 0 and Workload(with_template(obj)).is_stateful


def failed_lists(evidence: Evidence, namespace: str | None) -> list[UnreadResource]:
    """Return the lists of HIDDEN_BY whose requests have failed, in a namespace or in any.

    A forbidden one is not among them: its user could never get a verdict, and the report names what was not read.
    """
    return [
        unread
        for unread in evidence.unread
        if unread.resource in HIDDEN_BY and unread.message not in (FORBIDDEN, NOT_SERVED)
        if namespace in (None, unread.namespace) or not unread.namespace
        if not evidence.was_read(unread.resource, namespace or unread.namespace)
    ]


def failure_text(unread: UnreadResource) -> str:
    """Return what one of the `failed_lists` leaves unknown."""
    return f"{HIDDEN_BY[unread.resource]}: cannot list {unread.text()}"


def lacks_members(group: GroupStatus, unready: Collection[str]) -> bool:
    """Whether too few members serve for all writes. `unready` has the names of the pods that are not ready."""

    def is_away(member: MemberStatus) -> bool:
        is_silent = member.name in unready or member.is_down or member.answer.outcome == "timeout"
        return is_silent and not member.in_sync

    away = [member.member.name for member in group.members if is_away(member)]
    return bool(away) and not group.application.are_enough_without(away)


def deletion_issues(workloads: Iterable[Obj]) -> Iterator[Issue]:
    """Yield a problem for each StatefulSet or Deployment that is being deleted."""
    for obj in filter(is_terminating, workloads):
        detail = f"{ObjectRef.of(obj).argument} has a deletionTimestamp, so no lost pod is replaced"
        yield Issue("being-deleted", (), detail)


def claim_issues(evidence: Evidence, pods: Iterable[Obj]) -> Iterator[Issue]:
    """Yield the problems of PVCs with which a pod goes on running, but cannot start again."""
    terminating, lost = [], []
    for pod in pods:
        named = (evidence.get(CLAIMS, namespace_of(pod), name) for name in claim_names(pod))
        claims = [claim for claim in named if claim]
        if any(map(is_terminating, claims)):
            terminating.append(name_of(pod))
        if any(status_of(claim).get("phase") == "Lost" for claim in claims):
            lost.append(name_of(pod))
    if terminating:
        yield Issue("claim-terminating", tuple(terminating), "a terminating PVC is removed as soon as its pod stops")
    if lost:
        yield Issue("claim-lost", tuple(lost), "the PersistentVolume no longer exists")


def partition_issues(evidence: Evidence, application: Application) -> Iterator[Issue]:
    """Yield a problem for each partition that a change has left behind without a record."""
    for workload in application.workloads:
        if has_leftover_partition(evidence, workload.obj):
            detail = f"statefulset/{workload.name} has the partition {FROZEN}, so no update reaches a pod"
            yield Issue("partition-forgotten", (), detail)


def stopped_monitors(evidence: Evidence, application: Application) -> list[Problem]:
    """Return a problem for each workload that would decide on its failover, if all of them have 0 replicas."""
    software = application.software.failover.watchers
    monitors = _workloads_of(evidence, application.namespace, software) if software else []
    if any(monitor.replicas for monitor in monitors):
        return []
    return [Problem("no-failover", (), f"{ObjectRef.of(monitor.obj).argument} has 0 replicas") for monitor in monitors]


def has_failed_node(evidence: Evidence, pod: Obj) -> bool:
    """Whether the node of a pod is known not to be ready."""
    node = evidence.get("nodes", "", node_of(pod))
    return node is not None and condition(node, "Ready") is not None and not is_ready(node)


@remembered
def _workloads_of(evidence: Evidence, namespace: str, software: str) -> list[Workload]:
    workloads = namespace_in(evidence, namespace).workloads(Workload)
    return [workload for workload in workloads if workload.recognised.software.id == software]


def _unready_pods(evidence: Evidence, group: GroupStatus, unready: Mapping[str, Obj]) -> list[Issue]:
    explained = {pod for problem in group.problems for pod in problem.pods}
    by_reason = defaultdict(list)
    for name, pod in unready.items():
        if has_failed_node(evidence, pod):
            by_reason[f"node {node_of(pod)} is not ready"].append(name)
        elif is_terminating(pod):
            by_reason["it is terminating"].append(name)
        elif name not in explained:
            by_reason[""].append(name)
    return [Issue("not-ready", tuple(pods), reason) for reason, pods in by_reason.items()]


def _full_volumes(evidence: Evidence, application: Application) -> Iterator[Issue]:
    pods = []
    details = []
    for pod in application.pods.values():
        for claim in claim_names(pod):
            stats = evidence.volume_stats.get((application.namespace, claim))
            if stats and (share := max(stats.share, stats.inode_share)) >= FULL:
                pods.append(name_of(pod))
                details.append(f"PVC {claim} is {share:.0%} full")
    if pods:
        yield Issue("volume-full", tuple(dict.fromkeys(pods)), ", ".join(details))


def _operator_failure(evidence: Evidence, application: Application) -> Iterator[Issue]:
    if (found := operator_resource(application)) is None:
        return
    _, resource, name = found
    obj = evidence.get(resource, application.namespace, name)
    if failure := next((one for one in complaints(obj or {}) if one.kind == "failed"), None):
        yield Issue("operator-failed", (), f"{failure.name}: {failure.message}".rstrip(": "))


def _unread_pods(evidence: Evidence, application: Application) -> Iterator[str]:
    """In a dump without pods, the status of a workload can still show that all are ready. A failed request proves nothing."""
    for workload in application.workloads:
        seen = [pod for pod in workload.pods if status_of(pod)]
        if len(seen) >= workload.size or (workload.pods_read and len(seen) == len(workload.pods)):
            continue
        if reason := evidence.why_unread("pods"):
            yield f"the pods of {workload.name} were not read: {reason}"
        elif (status_of(workload.obj).get("readyReplicas") or 0) < workload.size:
            yield f"the pods of {workload.name} were not read"


def _unread_details(evidence: Evidence, application: Application) -> Iterator[str]:
    failed = failed_lists(evidence, application.namespace)
    return (failure_text(unread) for unread in failed if unread.resource not in RESOURCES.values())


def _unasked_servers(evidence: Evidence, group: GroupStatus) -> Iterator[str]:
    application = group.application
    yield from (f"{peer.names[0]} {ELSEWHERE}" for peer in group.elsewhere)
    if not any(member.answer.outcome == "answered" for member in group.members):
        return
    members = {member.name for member in group.members}
    ready = (name_of(pod) for workload in application.workloads for pod in workload.pods if is_healthy(pod))
    if surplus := [name for name in ready if name not in members]:
        yield f"it has more ready pods than replicas, as during an update or a scale-down; not queried: {some(surplus)}"
    # The servers of a group in which each has made itself the leader answer like single ones.
    is_unread = not group.is_replicated and evidence.why_unread("configmaps")
    if is_unread and depends_on_config_maps(application.workloads[0].obj):
        yield "its servers do not know each other; without list on configmaps it is unknown whether they should"
