"""Follows one live drill: the pods, and the writes of the probe. It ends the drill when the outage is longer than allowed."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import pairwise

from quorate.drills.drill import Drill
from quorate.drills.models.history import GroupReport, Interval, length
from quorate.drills.runner import DrillLog
from quorate.drills.timeline import MemberSituation, TimelineRecorder
from quorate.drills.unavailability import Unavailability, UnavailableMember
from quorate.drills.verdict import judge
from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import labels_of, status_of, uid_of
from quorate.kube.pod import container_statuses, is_ready, is_terminating, node_of
from quorate.model.application import Application
from quorate.model.wording import short_duration
from quorate.rehearse.live.group import LiveGroup
from quorate.rehearse.live.probe import Probe, ProbeUnreachableError
from quorate.rehearse.live.probe_program import CLIENT, UNTIMED
from quorate.rehearse.live.result import LiveError, Observation
from quorate.sources.cluster.connection import RequestError

SHORTEST: Duration = SECOND // 2
"""A shorter time between two acknowledged writes is no outage: the probe itself pauses between them."""
MAX_BLIND: Duration = 30 * SECOND
"""For how long a drill goes on while the probe or the API server does not answer."""
Write = tuple[Instant, str, str]


class WorseThanPredictedError(Exception):
    """The drill has to end now."""


def outages(writes: Iterable[Write], start: Instant, end: Instant, writer: str = "") -> list[Interval]:
    """Return the times without acknowledged writes in the shard with the longest one. `writer` "": of any writer."""
    shards = defaultdict[str, list[Instant]](list)
    for at, by, shard in writes:
        shards[shard] += [at] if start < at < end and writer in ("", by) else []
    found = [
        [(a, b) for a, b in pairwise([start, *sorted(times), end]) if b - a > SHORTEST] for times in shards.values()
    ]
    return max(found, key=longest, default=[(start, end)])


def longest(intervals: Iterable[Interval]) -> Duration:
    return max(map(length, intervals), default=0)


class Observer:
    """`max_outage` None: no outage ends the drill.

    recovered_at   since when the group is known to be healthy; None while it is not
    silenced       the members that a fault keeps from serving, whatever their pods say
    """

    def __init__(
        self, group: LiveGroup, probe: Probe, max_outage: Duration | None, on_progress: Callable[[str], None]
    ) -> None:
        self.group, self.probe, self.max_outage, self._on_progress = group, probe, max_outage, on_progress
        self.start = self._known_until = group.writer.now
        self.recorder = TimelineRecorder(self.start)
        self.recovered_at: Instant | None = self.start
        self.step = "starting"
        self.silenced: set[str] = set()
        self._unavailabilities: list[Unavailability] = []
        self._created: dict[str, Instant | None] = dict.fromkeys(map(uid_of, group.pods.values()))
        self._pod_starts: list[Duration] = []

    def look(self) -> None:
        """Read the pods and the probe. Raises WorseThanPredictedError and QuorateError."""
        try:
            self.group.refresh()
            self._known_until = self.probe.poll(addresses(self.group))
        except (ProbeUnreachableError, RequestError):
            if self.group.writer.now - self._known_until > MAX_BLIND:
                raise
            return
        now, unready = self._known_until, self.group.unready
        self.recovered_at = None if unready else self.recovered_at
        self._unavailabilities.append(Unavailability(now, tuple(UnavailableMember(m, "not ready") for m in unready)))
        self._time_starts(now)
        writing = {writer for at, writer, _ in self.probe.writes[-200:] if at > now - 2 * SECOND}
        self.recorder.record(now, {m.name: self._situation(m.name, writing) for m in self.group.spec.members})
        outage = self.current_outage()
        self._on_progress(
            f"{self.step}, {_seconds(now - self.start)}" + f", no writes for {_seconds(outage)}" * (outage > SECOND)
        )
        if self.max_outage is not None and outage > self.max_outage:
            raise WorseThanPredictedError(f"no writes for {_seconds(outage)}, much longer than predicted")

    def current_outage(self, writer: str = "") -> Duration:
        """How long ago the last write of this writer, by default of any, was acknowledged in the worst shard."""
        last = {shard: self.start for _, _, shard in self.probe.writes}
        last |= {shard: at for at, by, shard in self.probe.writes if writer in ("", by)}
        return self._known_until - min(last.values(), default=self.start)

    def _time_starts(self, now: Instant) -> None:
        for pod in self.group.pods.values():
            if (created := self._created.setdefault(uid_of(pod), now)) is not None and _has_started(pod):
                self._pod_starts.append(now - created)
                self._created[uid_of(pod)] = None

    def _situation(self, name: str, writing: set[str]) -> MemberSituation:
        if (pod := self.group.pods.get(name)) is None:
            return MemberSituation("down", reason="no pod")
        # Where only leaders accept writes, the probe knows sooner than the last answers who leads.
        writers, spec = writing & self.group.pods.keys(), self.group.spec
        is_sole = spec.rules.has_leader and (len(writers) < 2 or bool(spec.rules.shards))
        leads = name in writers and (is_sole or (name == self.group.leader and name not in self.group.deposed))
        serves = name in writers or (is_healthy(pod) and name not in self.silenced)
        reason = "" if serves else "terminating" if is_terminating(pod) else "not ready"
        status = "serving" if serves else "running" if _runs(pod) else "down"
        revision = labels_of(pod).get("controller-revision-hash", "")
        return MemberSituation(status, leads, is_ready(pod), node_of(pod), revision, reason)  # type: ignore[arg-type]

    def conclude(self, drill: Drill, log: DrillLog) -> Observation:
        """Read the writes back, and judge the drill by the same rules as its simulation."""
        self.max_outage = None
        with suppress(LiveError):
            self.look()
        start, end, writes, spec = self.start, self._known_until, self.probe.writes, self.group.spec
        try:
            lost: Sequence[Instant] | None = self.probe.lost()
        except LiveError as error:
            lost = None
            log.timeouts.append(f"the writes could not be read back: {error}")
        found = outages(writes, start, end)
        report = _report(spec, found, end - start, lost or (), min(at for at, _, _ in writes))
        recovery = None if self.recovered_at is None else self.recovered_at - start
        verdict = judge(spec, drill, log, report, recovery, self._unavailabilities).verdict
        facts = [
            f"{len(lost)} acknowledged writes were lost{', also the oldest' * bool(report.lost_writes)}"
            if lost
            else "",
            f"no writes for {short_duration(report.longest_outage)}" if found else "",
            *log.timeouts,
            *log.manual_steps,
        ]
        return Observation(
            verdict=verdict,
            why="; ".join(filter(None, facts)) or "no outage",
            longest_outage=report.longest_outage,
            total_outage=report.total_outage,
            client_outage=longest(outages(writes, start, end, CLIENT)),
            untimed_client_outage=longest(outages(writes, start, end, UNTIMED)),
            acknowledged_writes=len(writes),
            lost_writes=None if lost is None else len(lost),
            recovery=recovery,
            pod_starts=tuple(self._pod_starts),
            timeline=self.recorder.timeline(end, tuple(found)),
        )


def _report(
    spec: Application, found: Sequence[Interval], lasted: Duration, lost: Sequence[Instant], first_write: Instant
) -> GroupReport:
    """The verdict tells the loss of old data from that of the newest writes, which it counts at the model's rate of writes."""
    total, is_old = sum(map(length, found)), bool(lost) and min(lost) < first_write + SECOND
    newest = 0 if is_old or not lost else 1 + (max(lost) - min(lost)) * spec.rules.write_rate // SECOND
    return GroupReport(
        availability=1 - total / max(lasted, 1),
        outages=tuple(found),
        longest_outage=longest(found),
        failovers=len(found),
        lost_writes=len(lost) * is_old,
        at_risk=0,
        risky_ordinals=(),
        lost_newest=newest,
        total_outage=total,
    )


def addresses(group: LiveGroup) -> dict[str, str]:
    return {m.name: status_of(group.pods.get(m.name, {})).get("podIP", "") for m in group.spec.members}


def _has_started(pod: Obj) -> bool:
    """Init containers count: what they wait for is the workload's time, not the cluster's."""
    states = (status.get("state") or {} for status in status_of(pod).get("initContainerStatuses") or ())
    return _runs(pod) or any(state.keys() & {"running", "terminated"} for state in states)


def _runs(pod: Obj) -> bool:
    return any("running" in (status.get("state") or {}) for status in container_statuses(pod))


def _seconds(duration: Duration) -> str:
    return short_duration(duration // SECOND * SECOND)
