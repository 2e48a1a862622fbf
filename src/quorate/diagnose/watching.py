"""quorate diagnose --watch: wait for a problem, then repeat the diagnosis until everything is healthy again."""

import time
from collections.abc import Callable, Iterator, Sequence

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.from_input import DiagnosisReport
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.target import UnreadTargetError
from quorate.diagnose.workload import KINDS
from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration, time_text
from quorate.model.fix import ObjectRef
from quorate.report.output import echo
from quorate.sources.cluster.connection import ClusterError


def follow(diagnose: Callable[[], DiagnosisReport], interval: float) -> int:
    """Print the first diagnosis, then its changes with their time, and the whole diagnosis again if the main cause changes.

    Returns 0 when everything is healthy again; if it is healthy at first, waits for a problem. If the cluster stops responding
    or listing the workloads, it retries. Raises ClusterError if the first diagnosis fails, and TargetError, also if the workload
    was deleted.
    """
    report = diagnose()
    result, began = report.result, report.result.evidence.now
    report.formats.print("text")
    stopped = _stopped(result)
    had_problem, unreachable = not _all_healthy(result, stopped), False
    if not had_problem:
        echo("watching for problems; press Ctrl-C to stop", style="dim")
    while not (had_problem and _all_healthy(result, stopped)):
        time.sleep(interval)
        try:
            new_result = (report := diagnose()).result
            problem = _newly_unread(result, new_result)
        except (ClusterError, UnreadTargetError) as error:
            problem = str(error)
        if problem:
            if not unreachable:
                echo(f"{problem}; retrying", style="warning")
            unreachable = True
            continue
        if unreachable:
            echo("the cluster responds again", style="warning")
        unreachable = False
        now = new_result.evidence.now
        stamp = f"{time_text(now)} (+{human_duration(max(0, (now - began) // SECOND * SECOND))})"
        for line in changes(result.diagnoses, new_result.diagnoses):
            echo(f"{stamp}  {line}")
        if main_cause_changed(result.diagnoses, new_result.diagnoses):
            echo()
            report.formats.print("text")
        result = new_result
        # An update in progress is no problem: the watch continues after it.
        had_problem = had_problem or any(d.verdict in ("problem", "unknown") for d in result.diagnoses)
    return result.exit_code


def _newly_unread(old: DiagnosisResult, new: DiagnosisResult) -> str:
    """Return which workloads could not be listed this time: they are not deleted. "" if there are none."""
    known = {u.resource for u in old.evidence.unread}
    lost = (u for u in new.evidence.unread if u.resource in KINDS.values() and u.resource not in known)
    return next((f"listing {u.text()}" for u in lost), "")


def _stopped(result: DiagnosisResult) -> set[ObjectRef]:
    return {d.ref for d in result.diagnoses if d.verdict == "stopped"}


def _all_healthy(result: DiagnosisResult, stopped_at_first: set[ObjectRef]) -> bool:
    """A workload that was scaled to 0 meanwhile has not recovered."""
    return all(d.is_ok for d in result.diagnoses) and _stopped(result) <= stopped_at_first


def changes(before: Sequence[Diagnosis], after: Sequence[Diagnosis]) -> Iterator[str]:
    """Return a line for each difference."""
    old_by_key = {(d.kind, d.namespace, d.name): d for d in before}
    for new in after:
        old = old_by_key.pop((new.kind, new.namespace, new.name), None)
        yield from (f"{new.title}: {change}" for change in _changes_of(old, new))
    for deleted in old_by_key.values():
        yield f"{deleted.title}: deleted"


def _changes_of(old: Diagnosis | None, new: Diagnosis) -> Iterator[str]:
    is_healthy = new.is_ok
    if old is None:
        yield from () if is_healthy else [f"{new.verdict}: {new.headline}"]
        return
    if new.verdict != old.verdict:
        headline = f": {new.headline}" if not new.exit_code else ""
        yield f"{new.verdict}, was {old.verdict}{headline}"
    if new.blast_radius.text() != old.blast_radius.text() and not is_healthy:
        yield new.blast_radius.text()
    symptoms, old_symptoms = ([s.message for s in d.symptoms] for d in (new, old))
    yield from (s for s in symptoms if s not in old_symptoms)
    yield from (f"no longer: {s}" for s in old_symptoms if s not in symptoms and not is_healthy)
    causes, old_causes = ({f.cause: f for f in d.findings if f.severity == "problem"} for d in (new, old))
    yield from (f"found: {f.title}: {f.sentence}" for c, f in causes.items() if c not in old_causes)
    yield from (f"no longer: {f.title}" for c, f in old_causes.items() if c not in causes and not is_healthy)


def main_cause_changed(before: Sequence[Diagnosis], after: Sequence[Diagnosis]) -> bool:
    """Whether the main cause of a workload has changed, and with it the advice."""
    old_causes = {(d.label, d.namespace, d.first.cause) for d in before if d.first is not None}
    return any((d.label, d.namespace, d.first.cause) not in old_causes for d in after if d.first is not None)
