"""The verdict on a drill (pass, degraded, fail or skipped) and its reason in one sentence."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Literal

from quorate.drills.drill import Drill
from quorate.drills.models.history import GroupReport, length
from quorate.drills.runner import DrillLog
from quorate.drills.unavailability import Unavailability, describe, worst
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.model.application import Application, voters_needed, who_must_serve
from quorate.model.wording import join_words, short_duration

Verdict = Literal["pass", "degraded", "fail", "skipped"]
WORST_FIRST = ("fail", "degraded", "pass", "skipped")

MAX_FAILOVER_OUTAGE: Duration = 5 * SECOND
"""The longest outage that clients which retry hardly notice. Planned work may cause a longer one only if nobody can take over."""
MAX_UNPLANNED_OUTAGE: Duration = MINUTE - 1
"""The longest outage after an accident that is "degraded" rather than "fail"; after planned work, too, if nobody can take over.
Less than a minute: a server that hangs for one fails, whether its clients need a second more or not."""
MAX_RESTART_OUTAGE: Duration = 5 * MINUTE
"""The longest outage after a restart of all members at once that is "degraded"; up to MAX_UNPLANNED_OUTAGE it is "pass"."""
NO_LIMIT: Duration = 1 << 62
MAX_UNDECIDED: Duration = MINUTE
"""If nobody can take over for a longer time while writes go on, the reason says so."""
MAX_NEWEST_LOST: Duration = MINUTE
"""If the newest writes of more time are lost, it is "fail"."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """One row of the report. Durations are in microseconds.

    workload        the title of the application
    availability    share of the drill's time in which it accepted writes, 0 to 1
    recovery        from the start of the drill until every member took part for good; None if some did not at its end
    at_risk         time in which the loss of one more volume would have lost acknowledged writes
    lost_writes     number of acknowledged writes that were lost with volumes
    why             the reason for the verdict
    facts           other messages, e.g. refused evictions
    total_outage    time in which it accepted no writes, in all outages together
    lost_newest     number of the newest writes that were lost, since copies lag behind or nothing was on disk yet
    sets            titles of its StatefulSets
    no_copy_left    whether it has copies that a person could promote, but all members were down at once
    """

    workload: str
    drill: str
    verdict: Verdict
    availability: float
    longest_outage: Duration
    recovery: Duration | None
    at_risk: Duration
    lost_writes: int
    why: str
    facts: tuple[str, ...] = ()
    total_outage: Duration = 0
    lost_newest: int = 0
    sets: tuple[str, ...] = ()
    no_copy_left: bool = False


def judge(
    spec: Application,
    drill: Drill,
    log: DrillLog,
    report: GroupReport,
    recovery: Duration | None,
    unavailabilities: list[Unavailability],
    shared_data: Duration = 0,
) -> Outcome:
    """Judge a drill by lost writes first, then by steps that failed, then by the longest outage.

    `shared_data`: for how long several servers wrote to one volume.
    """
    if not spec.holds_data:
        report = replace(report, lost_newest=0)
    verdict, why = _verdict(spec, drill, log, report, unavailabilities)
    if report.undecided >= MAX_UNDECIDED and verdict != "skipped" and not spec.stores:
        lasted = short_duration(report.undecided)
        why = f"{why}; for {lasted} nobody could have taken over: that needs {voters_needed(spec)}"
    if shared_data:
        verdict, why = "fail", _shared_data(spec, shared_data)
    if not spec.is_known and not _are_all_down(spec, unavailabilities):
        # It may have served with the others.
        report = replace(report, availability=1.0, outages=(), longest_outage=0, total_outage=0)
    facts = (*log.timeouts, *log.manual_steps, *log.refused_evictions, *log.notes)
    return Outcome(
        spec.title,
        drill.name,
        verdict,
        report.availability,
        report.longest_outage,
        recovery,
        report.at_risk,
        report.lost_writes,
        why,
        facts,
        report.total_outage,
        report.lost_newest,
        tuple(w.title for w in spec.workloads),
        spec.has_copies_to_promote and _are_all_down(spec, unavailabilities),
    )


def _verdict(
    spec: Application, drill: Drill, log: DrillLog, report: GroupReport, unavailabilities: list[Unavailability]
) -> tuple[Verdict, str]:
    if log.skipped:
        return "skipped", log.skipped
    outage = report.longest_outage
    max_outage = _max_outage(spec, drill, unavailabilities)
    unnoticed = MAX_UNPLANNED_OUTAGE if drill.restarts_all or spec.software.clients.without_it else MAX_FAILOVER_OUTAGE
    outage_reason = _outage_reason(spec, report, unavailabilities) if outage > unnoticed else ""
    newest_lost = _newest_lost(spec, report)
    if report.lost_writes:
        return "fail", _lost_writes(spec, report)
    lost_time = report.lost_newest * SECOND // spec.rules.write_rate
    if newest_lost and report.newest_lost_by == "empty primary":
        return "fail", newest_lost
    if newest_lost and max(lost_time, spec.rules.unsaved * (report.newest_lost_by == "unsaved")) > MAX_NEWEST_LOST:
        return "fail", _joined(outage_reason if outage > max_outage else "", newest_lost)
    if log.timeouts:
        return "fail", f"{outage_reason}; then {log.timeouts[0]}" if outage > max_outage else log.timeouts[0]
    if outage > max_outage:
        return "fail", _joined(outage_reason, newest_lost)
    if log.manual_steps:
        return "degraded", log.manual_steps[0]
    if outage_reason or newest_lost:
        return "degraded", _joined(outage_reason, newest_lost)
    return "pass", "; ".join((_pass_reason(spec, drill, log, outage), *log.notes[:1]))


def _max_outage(spec: Application, drill: Drill, unavailabilities: list[Unavailability]) -> Duration:
    """The longest outage that is no "fail"."""
    if spec.software.clients.without_it:
        return NO_LIMIT  # the others go on
    if drill.restarts_all:
        return MAX_RESTART_OUTAGE
    if not spec.is_known:
        # It may well serve with the members that are left.
        return MAX_UNPLANNED_OUTAGE if _are_all_down(spec, unavailabilities) else NO_LIMIT
    if drill.planned and spec.can_take_over:
        are_enough = all(spec.are_enough_without([m.name for m in u.members]) for u in unavailabilities)
        failover = spec.unavoidable_outage if are_enough else 0
        return min(max(MAX_FAILOVER_OUTAGE, failover), MAX_UNPLANNED_OUTAGE)
    return MAX_UNPLANNED_OUTAGE


def _are_all_down(spec: Application, unavailabilities: list[Unavailability]) -> bool:
    return any(len(u.members) == len(spec.members) for u in unavailabilities)


def _joined(*parts: str) -> str:
    return "; ".join(part for part in parts if part)


def _lost_writes(spec: Application, report: GroupReport) -> str:
    lost_with = "the volumes" if spec.has_volumes else "the pods, since they have no volumes"
    if any(w.stays_on_nodes for w in spec.workloads):
        lost_with = "the nodes that the pods have left, since they are in a hostPath"
    if spec.loses_host_name:
        lost_with = "the host name: the directory of the data is named after it"
    if not spec.is_known:
        return f"data were lost with {lost_with}; whether other members have a copy is not known"
    return f"{report.lost_writes} acknowledged writes were lost with {lost_with}"


def without_counts(why: str) -> str:
    """Return a reason without the numbers of lost writes, which mean something only beside the simulated rate of writes."""
    return re.sub(r"\b\d+ (?=acknowledged writes)| \(\d+ at \d+ a second\)", "", why)


def _shared_data(spec: Application, duration: Duration) -> str:
    claim = next(w.shared_claim for w in spec.workloads if w.shared_claim)
    return (
        f"another server wrote to the volume of claim {claim}, too, for {short_duration(duration)}: {spec.software.name} does not "
        "notice that, and its data can be corrupted"
    )


def _newest_lost(spec: Application, report: GroupReport) -> str:
    if not report.lost_newest:
        return ""
    if report.newest_lost_by == "empty primary":
        return f"{spec.members[0].name} is back with an empty volume; a copy still has the data: restore it from there by hand"
    saved = short_duration(spec.rules.unsaved) if spec.rules.unsaved else ""
    reason = {
        "lag": "copies lag behind",
        "two leaders": "two members took writes at once",
        "unsaved": f"its last snapshot can be {saved} old",
    }
    count = f"{report.lost_newest} at {spec.rules.write_rate} a second"
    return f"the newest writes were lost ({count}): {reason[report.newest_lost_by]}"


def _outage_reason(spec: Application, report: GroupReport, unavailabilities: list[Unavailability]) -> str:
    """Describe the longest outage: its length, the unavailable members and who must serve."""
    since, until = max(report.outages, key=length)
    unavailability = worst(unavailabilities, since, until)
    members = unavailability.members if unavailability is not None else ()
    down = f": {describe(members)}" if members else ""
    duration = short_duration(report.longest_outage)
    if not spec.is_known:
        if len(members) == len(spec.members):
            return f"no member ran for {duration}{down}"
        return (
            f"{len(members)} of {len(spec.members)} members at once did not run for {duration}{down}; whether it works with the "
            "others is not known"
        )
    if spec.software.clients.without_it:
        return f"the others went on without it for {duration}: {spec.software.clients.without_it}{down and f'; {down[2:]}'}"
    if not spec.holds_data:
        return f"nothing served for {duration}{down}"
    stores = dict.fromkeys(s for u in unavailabilities if since <= u.at < until for s in u.stores)
    are_enough = spec.are_enough_without([m.name for m in members])
    if spec.rules.shards:
        return _shards_outage(spec, report, are_enough, down)
    extent = " to part of the data" if _concerns_a_part(spec, len(members), are_enough) else ""
    if stores and are_enough:
        return f"no writes for {duration}: it depends on {join_words(stores)}, which accepted none{down and f'; {down[2:]}'}"
    if (
        spec.can_take_over
        and spec.rules.votes > spec.needed_for_writes
        and not spec.can_decide_without([m.name for m in members])
    ):
        return f"no writes for {duration}{down}; a failover needs {voters_needed(spec)}"
    if spec.can_take_over and members and are_enough:
        # Enough members were there, but none led yet.
        return f"no writes{extent} for {duration}, until {_end_of_outage(spec, report, 'another member')}{down}"
    return f"no writes{extent} for {duration}{down}; {who_must_serve(spec)}"


def _concerns_a_part(spec: Application, away: int, are_enough: bool) -> bool:
    """Whether other data took writes: that with other leaders, or with enough copies on the members that were left."""
    rules, left = spec.rules, len(spec.members) - away
    if not spec.software.replication.factor_setting or not away:
        return False
    return are_enough or (left >= rules.votes and left >= rules.copies - (len(spec.members) - rules.quorum) > 0)


def _end_of_outage(spec: Application, report: GroupReport, successor: str) -> str:
    """Say who ended the longest outage: a successor, or the leader that was back before one could take over."""
    fastest = min((low for low, _ in spec.rules.failover.values()), default=0)
    return "it was back" if spec.rules.resumes and report.longest_outage < fastest else f"{successor} took over"


def _shards_outage(spec: Application, report: GroupReport, are_enough: bool, down: str) -> str:
    """Say how many shards the longest outage concerned, and why no copy took over, or only then."""
    shards, away, duration = spec.rules.shards, report.shards_away, short_duration(report.longest_outage)
    extent = f" to {'one' if away == 1 else away} of {shards} shards" if away < shards else ""
    if not are_enough and away == shards and not spec.rules.parts_go_on:
        return f"no writes for {duration}{down}; without a member of each shard all stop"
    if not are_enough:
        return f"no writes{extent} for {duration}{down}; no copy was left to take over"
    if 2 * away >= shards:
        return f"no writes{extent} for {duration}{down}; without most of the {shards} primaries no copy takes over"
    return f"no writes{extent} for {duration}, until {_end_of_outage(spec, report, 'a copy')}{down}"


def _pass_reason(spec: Application, drill: Drill, log: DrillLog, outage: Duration) -> str:
    if log.refused_evictions:
        return "the budget delayed evictions until they were safe"
    if outage > MAX_FAILOVER_OUTAGE and spec.software.clients.without_it:
        return f"the others went on without it for {short_duration(outage)}: {spec.software.clients.without_it}"
    if outage and drill.restarts_all:
        kept = ", with all data" if spec.is_known and spec.holds_data else ""
        return f"it came back by itself after {short_duration(outage)}{kept}"
    if outage:
        return (
            f"{'another member took over' if spec.can_take_over else 'it served again'} after {short_duration(outage)}"
        )
    if not spec.is_known:
        return "at most one member at a time did not run"
    return "it accepted writes throughout" if spec.holds_data else "it served throughout"


# How bad the outcome of a drill is, and what a fix changes about it.

LONG_OUTAGE = 5 * MINUTE
"""A longer outage means that nobody took over until the lost machine was back or given up."""
Case = tuple[str, str]
"""(workload, drill)."""
Outcomes = dict[Case, Outcome]


def by_drill(outcomes: Sequence[Outcome]) -> Outcomes:
    return {(o.workload, o.drill): o for o in outcomes}


def severity(outcome: Outcome) -> int:
    """Return 0 for pass and skipped, 1 for degraded, 2 for fail, 3 for a long outage, 4 for one that nobody can end.

    That is a failure without recovery, or a long outage in which no copy is left that a person could promote.
    """
    if outcome.verdict == "fail":
        is_long = outcome.longest_outage > LONG_OUTAGE
        return 4 if outcome.recovery is None or (is_long and outcome.no_copy_left) else 3 if is_long else 2
    return 1 if outcome.verdict == "degraded" else 0


def verdict_texts(before: Outcome, after: Outcome) -> tuple[str, str]:
    """Return e.g. ("fail", "pass"). If both fail, they name what has changed: the longest outage, or whether a copy is left."""
    if before.verdict == after.verdict == "fail" and None not in (before.recovery, after.recovery):
        if before.no_copy_left != after.no_copy_left:
            return _copies_text(before), _copies_text(after)
        return _outage_text(before), _outage_text(after)
    return _verdict_text(before), _verdict_text(after)


def _verdict_text(outcome: Outcome) -> str:
    return "never recovers" if outcome.verdict == "fail" and outcome.recovery is None else outcome.verdict


def _copies_text(outcome: Outcome) -> str:
    return f"fail ({'no copy' if outcome.no_copy_left else 'a copy'} left to promote)"


def _outage_text(outcome: Outcome) -> str:
    return f"fail ({short_duration(outcome.longest_outage)})"


def improvement(before: Outcomes, after: Outcomes) -> int:
    """Return by how much the total severity decreases, over the drills in both; -1 if `after` is empty."""
    return sum(severity(before[key]) - severity(o) for key, o in after.items() if key in before) if after else -1
