"""The error of the object that a change waits for, and whether waiting can still help.

CSI sidecars retry every error for ever. The final ones are those that the CSI specification tells a caller to correct, and
those about a field that cannot be edited.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.engine.steps import Stop, Wait
from quorate.engine.view import all_statuses
from quorate.kube import Obj
from quorate.kube.claims import is_expansion_infeasible, is_growing, volume_name
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import conditions_of, field_at, finalizers_of, is_terminating, namespace_of, status_of, uid_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event, parse_event
from quorate.model.fix import ObjectRef
from quorate.model.redaction import redact, sanitize
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

EVENT_INTERVAL: Duration = 10 * SECOND
"""The least time between two requests for the events of one object."""
MAX_MESSAGE = 500
FAILING_CONDITIONS = (
    ("ControllerResizeError", "True"),
    ("NodeResizeError", "True"),
    ("Failed", "True"),
    ("PodScheduled", "False"),
    ("NamespaceDeletionContentFailure", "True"),
    ("NamespaceDeletionDiscoveryFailure", "True"),
    ("NamespaceFinalizersRemaining", "True"),
)
FINAL_FOR_CONTAINER = ("InvalidImageName", "ErrImageNeverPull")
_REFUSED = "code = (InvalidArgument|OutOfRange|Unimplemented)"
_FINAL_FOR_SNAPSHOT = lazy_regex(
    f"{_REFUSED}|can not find snapshot|cannot find default snapshot class|default snapshot classes were found"
    "|bound to a different snapshot|non-CSI volumes|cannot find CSI PersistentVolumeSource"
)
_FINAL_FOR_NEW_CLAIM = lazy_regex(
    f"{_REFUSED}|code = NotFound.*[Ss]napshot|DataSource.*(being deleted|is less than the size|greater than or equal in size)"
)
_NO_SUCH_IMAGE = lazy_regex("(?i)pull.*(code = NotFound|manifest unknown|: not found)")
_POD_REFUSED = lazy_regex('Pod "[^"]+" is invalid|violates PodSecurity')
_VOLUME_IN_USE = lazy_regex("code = FailedPrecondition|only supports offline expansion|online expansion is not")


@dataclass(frozen=True, slots=True)
class ObjectError:
    """What is wrong with an object. `is_final`: it does not pass unless somebody acts."""

    message: str
    is_final: bool = False


class WaitExplainer:
    """Adds the errors of the objects in `Wait.about` to the waits of one run."""

    def __init__(self, writer: ClusterWriter) -> None:
        self._writer = writer
        self._warnings: dict[str, Event | None] = {}
        self._next_read: Instant = 0

    def explain(self, wait: Wait) -> Wait | Stop:
        """Return the wait with the first error as its detail, or a Stop if an error is final."""
        details = []
        for obj in filter(None, wait.about):
            if (error := error_of(obj, self._warning(obj))) is None:
                continue
            message = " ".join(sanitize(redact(error.message)).split())[:MAX_MESSAGE]
            detail = f"{ObjectRef.of(obj).argument}: {message}"
            if error.is_final:
                return Stop(f"it does not help to wait {wait.until}: {detail}\n{wait.hint}".rstrip())
            details.append(detail)
        return replace(wait, detail=details[0]) if details else wait

    def _warning(self, obj: Obj) -> Event | None:
        if self._writer.now >= self._next_read:
            self._warnings.clear()
            self._next_read = self._writer.now + EVENT_INTERVAL
        if uid_of(obj) not in self._warnings:
            self._warnings[uid_of(obj)] = warning_of(self._writer, obj)
        return self._warnings[uid_of(obj)]


def warning_of(writer: ClusterWriter, obj: Obj) -> Event | None:
    """Return the newest Warning event of an object; None if it has made progress since, or events cannot be read."""
    try:
        listed = writer.select(
            "events", namespace_of(obj) or "default", fieldSelector=f"involvedObject.uid={uid_of(obj)}"
        )
    except RequestError:
        return None
    # These are repeated while a PVC waits, whatever the provisioner answers.
    reminders = ("ExternalProvisioning", "WaitForPodScheduled", "WaitForFirstConsumer")
    events = [
        event
        for event in map(parse_event, listed)
        if event and event.reason not in reminders and event.source != "quorate"
    ]
    newest = max(events, key=lambda event: (event.last, event.warning), default=None)
    return newest if newest is not None and newest.warning else None


def error_of(obj: Obj, warning: Event | None = None) -> ObjectError | None:
    """Return the error in an object's status, or else in its newest Warning event. A final one takes precedence."""
    errors = list(_errors(obj, warning))
    return max(errors, key=lambda error: error.is_final, default=None)


def expands_only_offline(claim: Obj) -> bool:
    """Whether the driver has refused to expand a PVC because a pod uses it."""
    return any(_VOLUME_IN_USE.search(message) for message in _failing_conditions(claim))


def _errors(obj: Obj, warning: Event | None) -> Iterator[ObjectError]:
    kind = obj["kind"]
    if kind == "Pod":
        if is_ready(obj) and not is_terminating(obj):
            return
        yield from _container_errors(obj)
    elif is_terminating(obj) and finalizers_of(obj):
        yield ObjectError(f"it is Terminating, with the finalizers {', '.join(finalizers_of(obj))}")
    if kind == "PersistentVolumeClaim":
        yield from _claim_errors(obj, warning)
        return
    if message := field_at(obj, "status", "error").get("message"):
        yield ObjectError(message, is_final=not is_terminating(obj) and bool(_FINAL_FOR_SNAPSHOT.search(message)))
    yield from map(ObjectError, _failing_conditions(obj))
    if warning is not None:
        is_final = warning.reason == "FailedCreate" and bool(_POD_REFUSED.search(warning.message))
        yield ObjectError(f"{warning.reason}: {warning.message}", is_final=is_final)


def _claim_errors(claim: Obj, warning: Event | None) -> Iterator[ObjectError]:
    if is_terminating(claim):
        return
    if status_of(claim).get("phase") == "Lost":
        yield ObjectError(f"it has lost its volume {volume_name(claim)}", is_final=True)
    if is_expansion_infeasible(claim):
        state = status_of(claim)["allocatedResourceStatuses"]["storage"]
        yield ObjectError(": ".join((state, *_failing_conditions(claim))), is_final=True)
    for message in _failing_conditions(claim):
        yield ObjectError(message, is_final=expands_only_offline(claim))
    if warning is not None and (is_growing(claim) or status_of(claim).get("phase") != "Bound"):
        is_final = not volume_name(claim) and bool(_FINAL_FOR_NEW_CLAIM.search(warning.message))
        yield ObjectError(f"{warning.reason}: {warning.message}", is_final=is_final)


def _container_errors(pod: Obj) -> Iterator[ObjectError]:
    for status in all_statuses(pod):
        waiting = field_at(status, "state", "waiting")
        if waiting.get("message"):
            message = f"container {status['name']}: {waiting.get('reason')}: {waiting['message']}"
            is_final = waiting.get("reason") in FINAL_FOR_CONTAINER or bool(_NO_SUCH_IMAGE.search(message))
            yield ObjectError(message, is_final=is_final and not is_terminating(pod))


def _failing_conditions(obj: Obj) -> Iterator[str]:
    for condition in conditions_of(obj):
        if (condition["type"], condition.get("status")) in FAILING_CONDITIONS:
            yield condition.get("message") or condition.get("reason") or condition["type"]
