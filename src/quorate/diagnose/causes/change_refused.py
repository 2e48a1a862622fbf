"""The API server refuses a change of an object, as the output of kubectl or Helm says, while the object itself runs on.

Or it refuses that a controller deletes an old pod.
"""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.kube.clock import MINUTE
from quorate.model.command import get
from quorate.model.events import CHANGED, REFUSED
from quorate.model.fix import Delete, Fix, Step

ID = "change-refused"
TITLE = "The API server refuses a change"
NEEDS = ("events",)
EXPLAINS = ("progress-deadline", "controller-backlogged")

RETRIES = 30 * MINUTE
"""A controller that is still refused has tried again within this time."""
EVICTION = "disruption budget"
OTHER_FIELDS = "updates to statefulset spec for fields other than"


def detect(case: Case) -> Hypothesis | None:
    event = next(reversed(case.events_of(case.obj, REFUSED)), None)
    if event is None:
        return _of_controller(case)
    if EVICTION in event.message:
        return None  # The budget is a cause of its own.
    meaning = meaning_of(case.evidence, event.message)
    assessment = Assessment().supports(0.88, event.message, "the output of the command", event.last)
    why = f"{meaning.text}: " if meaning is not None else ""
    commands: tuple[Step, ...] = (get(case.resource, n=case.namespace, o="yaml"),)
    if OTHER_FIELDS in event.message:
        commands = (Delete(case.ref, orphan=True),)
    advice = Fix(
        meaning.advice
        if meaning is not None and meaning.advice
        else "Correct what the message names, and apply it again",
        commands,
    )
    change = next(iter(case.events_of(case.obj, CHANGED)), None)
    if change is not None:
        assessment.supports(0.3, f"the diff changes {change.message}", "the diff")
    what = f" ({change.message})" if change is not None else ""
    sentence = f"a change of {case.label}{what} is refused, so it stays as it was: {why}{event.message}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _of_controller(case: Case) -> Hypothesis | None:
    """Find a rollout or a scale-down that waits because the controller may not delete a pod."""
    if not case.outdated and len(case.pods) <= case.desired:
        return None
    events = [
        e for e in case.events if e.reason == "FailedDelete" and ("denied" in e.message or "webhook" in e.message)
    ]
    if not events or case.now - events[-1].last > RETRIES:
        return None
    event = events[-1]
    assessment = Assessment().supports(0.88, event.message, f"event on {event.regarding}", event.first)
    advice = Fix(
        "Find out from the owner of this webhook or policy what it protects, and meet its condition, or get it to answer. The controller tries again by itself",
        (get("validatingwebhookconfigurations"),),
        "operators refuse it while a member must not stop: do not remove the webhook",
    )
    sentence = f"{case.label} cannot remove an old pod: {event.message}"
    return assessment.finding(
        ID, "The API server refuses to delete a pod", sentence, objects=[case.label], advice=advice
    )
