"""A made-up incident, for trying a destination."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.watch.notify.incident import Message, Report, Thread
from quorate.watch.notify.notification import notification_of
from quorate.watch.notify.situation import FiringAlert, Situation

NAME = "QuorateTestNotification"


def trial_notifications(is_page: bool, now: Instant) -> list[Obj]:
    """Return its first message and its last, so that nothing stays open at the receiver."""
    alert = FiringAlert(
        NAME, "critical" if is_page else "info", now, "Nothing is wrong. `quorate watch notify` has sent this."
    )
    first, last = (
        Thread(
            f"test{now:x}",
            "page" if is_page else "ticket",
            now,
            now,
            (alert,),
            Report(now, number, False, None, "", (), ()),
        )
        for number in (1, 2)
    )
    messages = (Message("firing", first), Message("resolved", last))
    return [notification_of(message, Situation(NAME, (alert,)), now, "", "") for message in messages]
