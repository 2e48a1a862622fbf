"""What has changed since the last message of a thread."""

from quorate.kube.clock import Instant
from quorate.watch.notify.incident import Report, Thread
from quorate.watch.notify.situation import Situation


def report_of(thread: Thread, situation: Situation, now: Instant) -> Report:
    """Return what the thread's readers know after one more message."""
    last = thread.report or Report(now, 0, False, None, "", (), ())
    causes = tuple(dict.fromkeys(filter(None, (*last.causes, situation.cause))))
    title = situation.finding.title if situation.finding and situation.cause else last.title
    ready = situation.workload.ready if situation.workload else None
    alerts = tuple(alert.name for alert in thread.alerts)
    return Report(now, last.number + 1, situation.is_down, ready, title, causes, alerts)


def new_alerts(thread: Thread, last: Report) -> list[str]:
    return [alert.name for alert in thread.alerts if alert.name not in last.alerts]


def has_new_cause(situation: Situation, last: Report) -> bool:
    return bool(situation.cause) and situation.cause not in last.causes


def has_other_members(situation: Situation, last: Report) -> bool:
    return situation.workload is not None and last.ready not in (None, situation.workload.ready)


def changes_since(last: Report, thread: Thread, situation: Situation) -> tuple[str, ...]:
    """Return a sentence for each change, the most important first."""
    changes = []
    workload, finding = situation.workload, situation.finding
    if situation.is_down and not last.is_down:
        lost = "The quorum is lost" if workload is None or workload.needed > 1 else "No member is ready"
        changes.append(f"{lost}{' again' if thread.outages > 1 else ''}.")
    elif last.is_down and not situation.is_down and workload is not None:
        back = "The quorum is back." if workload.needed > 1 else "It serves again."
        changes.append(back if workload.wanted else "It was scaled to 0.")
    if workload is not None and has_other_members(situation, last):
        changes.append(f"{workload.ready} of {workload.wanted} members are ready, {last.ready} before.")
    if finding is not None and finding.cause and finding.title != last.title:
        changes.append(
            f"The cause is now: {finding.title} (before: {last.title})."
            if last.title
            else f"The cause is found: {finding.title}."
        )
    changes += [f"{name} has fired." for name in new_alerts(thread, last)]
    return tuple(changes)
