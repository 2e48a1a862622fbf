"""Asks the members of watched applications at an interval, in threads of its own.

Each query is a process in a database's pod and a line in the audit log. Times are seconds of a real clock.
"""

import threading
import time
import traceback
from collections import deque
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from math import inf
from typing import Any

from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.claims import CLAIMS
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import is_ready
from quorate.model.application import Application
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.pod_owner import parts_of, workload_id
from quorate.model.status.answers import Answer, Answers, Reply, failure_of
from quorate.model.status.calls import status_section
from quorate.model.status.fallbacks import metrics_query, operator_resource
from quorate.model.status.group import GroupStatus
from quorate.software.entry import Software
from quorate.software.queries import Query
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.fallbacks import completed
from quorate.sources.members import Members
from quorate.system.memory import collect_now
from quorate.watch.diagnoser import CachedClient
from quorate.watch.groups import DEPLOYMENTS, SETS, workloads_of_pod
from quorate.watch.monitor import Step
from quorate.watch.replication import Poll, incarnation, is_suspect

FIRST_BACKOFF, MAX_BACKOFF = 300.0, 3600.0
"""Before a query that was refused is sent again. Failed logins can lock an account."""


@dataclass(slots=True)
class _Queried:
    """A pod. `refused` has, by query, what to reply instead of sending it, until when, and the last pause."""

    lock: threading.Lock = field(default_factory=threading.Lock)
    refused: dict[Query, tuple[Reply, float, float]] = field(default_factory=dict)
    seconds: float | None = None


@dataclass(frozen=True)
class GentleMembers(Members):
    """For one application, and one `poll` at a time. A pod gets one request at a time, and none that it has lately refused."""

    clock: Callable[[], float] = time.monotonic
    _pods: dict[str, _Queried] = field(default_factory=dict)
    """By UID: a new pod may have a new password."""

    def poll(self, application: Application) -> Poll:
        names = {pod["metadata"]["uid"]: name_of(pod) for pod in application.pods.values()}
        for uid in self._pods.keys() - names:
            del self._pods[uid]
        for uid in names:
            self._pods.setdefault(uid, _Queried()).seconds = None
        answers = self.ask([application])
        durations = {names[uid]: queried.seconds for uid, queried in self._pods.items() if queried.seconds is not None}
        return Poll(application, answers, durations=durations)

    def run(
        self, software: Software, query: Query, pod: Obj, variables: Mapping[str, Any] | None = None
    ) -> Reply | None:
        queried = self._pods[pod["metadata"]["uid"]]
        with queried.lock:
            began = self.clock()
            refusal, until, pause = queried.refused.get(query, (None, began, 0))
            if began < until:
                return refusal
            reply = super().run(software, query, pod, variables)
            queried.seconds = max(queried.seconds or 0, self.clock() - began)
            failure = reply and failure_of(status_section(software), reply)
            if failure and failure.outcome in ("denied", "forbidden"):
                pause = min(2 * pause or FIRST_BACKOFF, MAX_BACKOFF)
                queried.refused[query] = Reply(failure.outcome, stderr=failure.detail), self.clock() + pause, pause
            elif not failure:
                queried.refused.pop(query, None)
            return reply


GAP = 5.0
"""The least time between two polls of an application, and between two searches for those of a namespace."""
WHILE_SUSPECT = 30.0
"""The longest interval while an alert may begin or end: its `for` must span several polls."""
GRACE = 60.0
"""Answers are too old when the next ones are so late."""
STARTS_PER_TICK, TICK = 2, 0.1
"""This limits the rate of polls, not their number, so frozen members hold up no other application."""


@dataclass(slots=True)
class Place:
    """An application in the schedule. `ids` are its watched workloads; the first stands for it.

    is_remote   whether a poll sends requests. If not, its pods say everything, and it is polled only when they change
    """

    ids: tuple[str, ...]
    application: Application
    due: float
    is_remote: bool = True
    expires: float | None = None
    ended: float = -GAP
    is_running: bool = False
    members: GentleMembers | None = None


class Schedule:
    """When each application is polled: after `interval`, and sooner if its pods have changed."""

    def __init__(self, interval: float) -> None:
        self._interval = interval
        self.places: dict[str, Place] = {}

    def set(self, namespace: str, found: Mapping[tuple[str, ...], Application], now: float) -> list[Place]:
        """Replace the applications of a namespace. Return the places that have gone."""
        ids = {own[0] for own in found}
        gone = [self.places.pop(id) for id in [*self.places] if parts_of(id)[1] == namespace and id not in ids]
        for own, application in found.items():
            place = self.places.setdefault(own[0], Place(own, application, now))
            if _fingerprint(place.application) != _fingerprint(application):
                place.due = min(place.due, max(now, place.ended + GAP))
            place.ids, place.application = own, application
        return gone

    def start(self, now: float) -> list[Place]:
        """Return those to poll now. `finish` must follow for each."""
        due = [place for place in self.places.values() if place.due <= now and not place.is_running]
        remote = sorted((place for place in due if place.is_remote), key=lambda place: place.due)
        started = remote[:STARTS_PER_TICK] + [place for place in due if not place.is_remote]
        for place in started:
            place.is_running, place.due = True, inf
        return started

    def finish(self, place: Place, now: float, is_suspect: bool) -> None:
        wait = min(self._interval, WHILE_SUSPECT) if is_suspect else self._interval
        wait = wait if place.is_remote else inf
        place.due = max(now + GAP, min(place.due, now + wait))
        place.is_running, place.ended, place.expires = False, now, now + wait + GRACE

    def expire(self, now: float) -> list[Place]:
        """Return those whose answers have just become too old."""
        late = [place for place in self.places.values() if place.expires is not None and place.expires < now]
        for place in late:
            place.expires = None
        return late


def _fingerprint(application: Application) -> object:
    pods = [(incarnation(pod), is_ready(pod), labels_of(pod)) for pod in application.pods.values()]
    return application.replicas, pods


def ids_of(application: Application) -> Iterator[str]:
    """Yield the ids under which its workloads are watched."""
    for workload in application.workloads:
        of_pods = (id for pod in workload.pods for id in workloads_of_pod(pod))
        yield next(of_pods, workload_id(workload.kind, workload.namespace, workload.name))


def unanswered(application: Application, is_queried: bool, reason: str) -> Poll:
    answer = Answer("not-asked", detail=reason)
    answers = {(application.namespace, name_of(pod)): (answer,) for pod in application.pods.values()}
    return Poll(application, answers, is_queried)


@dataclass(frozen=True, slots=True)
class PollOptions:
    """`exec`: whether members are queried, and only those in `namespaces` if there are any. `interval` is in seconds.

    prometheus   its URL, for members that do not answer themselves
    limit        seconds for each query; None: as its catalogue entry says
    """

    exec: bool = False
    interval: float = 30.0
    namespaces: Collection[str] = ()
    prometheus: str = ""
    limit: float | None = None


RESOURCES = (SETS, DEPLOYMENTS, "pods", "services", CLAIMS)
"""What shows the applications of a namespace, besides ConfigMaps."""
Result = tuple[Sequence[str], Poll | None]
"""(the workloads of an application, its poll or None if it is no application any more)."""


class Poller:
    """Give it each step with `update`, and take the `results`. `read` returns the RESOURCES of a namespace.

    warning   why Prometheus could not be read the last time; "" if it could
    """

    def __init__(
        self, options: PollOptions, cluster: CachedClient, read: Callable[[str], Evidence], log: Callable[[str], None]
    ) -> None:
        self._options, self._members, self._read, self._log = options, Members.of(cluster, options.limit), read, log
        self._cluster, self._cluster_lock, self.warning = cluster, threading.Lock(), ""
        self._schedule, self._lock, self._stop = Schedule(options.interval), threading.Lock(), threading.Event()
        self._watched: set[str] = set()
        self._changed: set[str] = set()
        self._searched: dict[str, float] = {}
        """When a namespace may be searched again."""
        self._results: deque[Result] = deque()
        self._failures: set[str] = set()
        self._is_searching = False

    def start(self) -> None:
        threading.Thread(target=self._run, name="polls", daemon=True).start()

    def stop(self) -> None:
        self._stop.set()

    def update(self, step: Step) -> None:
        with self._lock:
            new = {workload.id for workload in step.changed} - self._watched
            self._watched.difference_update(step.removed)
            self._watched.update(new)
            self._changed |= {parts_of(id)[1] for id in (*new, *step.removed, *step.touched)}

    def results(self) -> list[Result]:
        """Return the new ones. The caller's clock decides what is too old, so that holds even if all threads hang."""
        with self._lock:
            for place in self._schedule.expire(time.monotonic()):
                reason = "its last answer is too old"
                self._results.append((place.ids, unanswered(place.application, self._queries(place), reason)))
            return [self._results.popleft() for _ in range(len(self._results))]

    def is_behind(self) -> bool:
        """Whether an application has never been polled."""
        with self._lock:
            is_unsearched = self._is_searching or bool(self._changed - self._searched.keys())
            return is_unsearched or any(place.ended < 0 for place in self._schedule.places.values())

    def _queries(self, place: Place) -> bool:
        options, application = self._options, place.application
        is_allowed = options.exec and application.namespace in (options.namespaces or (application.namespace,))
        return is_allowed and bool(status_section(application.software).queries)

    def _run(self) -> None:
        collect_at = time.monotonic() + GRACE
        while not self._stop.wait(TICK):
            if (now := time.monotonic()) > collect_at:  # a group and its members refer to each other
                collect_at = now + collect_now()
            with self._lock:
                self._searched = {namespace: at for namespace, at in self._searched.items() if now < at}
                namespaces = self._changed - self._searched.keys()
                self._changed -= namespaces
                self._is_searching = bool(namespaces)
            for namespace in namespaces:
                self._search(namespace)
            with self._lock:
                started, self._is_searching = self._schedule.start(time.monotonic()), False
            for place in started:
                if place.is_remote:
                    threading.Thread(target=self._poll, args=(place,), name=f"poll {place.ids[0]}", daemon=True).start()
                else:
                    self._poll(place)

    def _search(self, namespace: str) -> None:
        began = time.monotonic()
        try:
            applications = namespace_in(self._read(namespace), namespace).applications
            found = [(tuple(ids_of(one)), one) for one in applications if one.is_known]
        except Exception:
            self._failed(namespace)
            return
        with self._lock:
            now, known = time.monotonic(), set(self._schedule.places)
            watched = {own: one for ids, one in found if (own := tuple(id for id in ids if id in self._watched))}
            self._results += ((place.ids, None) for place in self._schedule.set(namespace, watched, now))
            for place in (self._schedule.places[own[0]] for own in watched):
                application, is_queried = place.application, self._queries(place)
                has_metrics = self._options.prometheus and metrics_query([application])
                place.is_remote = bool(is_queried or has_metrics or operator_resource(application))
                if is_queried and place.ids[0] not in known:
                    self._results.append((place.ids, unanswered(application, is_queried, "not yet")))
            # A crowded namespace takes seconds, and may change all the time.
            self._searched[namespace] = now + max(GAP, 20 * (now - began))

    def _poll(self, place: Place) -> None:
        application, suspect = place.application, False
        try:
            poll = Poll(application, {}, is_queried=False)
            if self._queries(place):
                place.members = place.members or GentleMembers(**vars(self._members))
                poll = place.members.poll(application)
            poll = replace(poll, answers=self._with_fallbacks(application, poll.answers))
            suspect = is_suspect(GroupStatus(application, poll.answers))
        except Exception as error:
            self._failed(place.ids[0])
            poll = unanswered(application, self._queries(place), f"quorate watch failed: {type(error).__name__}")
        with self._lock:
            self._schedule.finish(place, time.monotonic(), suspect)
            if self._schedule.places.get(place.ids[0]) is place:
                self._results.append((place.ids, poll))

    def _with_fallbacks(self, application: Application, answers: Answers) -> Answers:
        if answers and all(own[-1].state for own in answers.values()):
            return answers
        lists = {}
        if operated := operator_resource(application):
            with self._cluster_lock, suppress(ClusterError, RequestError):  # Labels may still tell.
                self._cluster.begin()
                lists[operated[1]] = self._cluster.list(operated[1], application.namespace)
        evidence = Evidence.of_lists(lists, 0, answers=answers)
        try:
            found = completed(evidence, [application], self._options.prometheus)
        except QuorateError as error:
            found = completed(replace(evidence, remarks=(str(error),)), [application])
        if metrics_query([application]):
            self.warning = "; ".join(found.remarks)
        return found.answers

    def _failed(self, subject: str) -> None:
        """Log the current exception, once for each subject."""
        if subject not in self._failures:
            self._failures.add(subject)
            self._log(f"cannot query {subject}:\n{traceback.format_exc()}")
