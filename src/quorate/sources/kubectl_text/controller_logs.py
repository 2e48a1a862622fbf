"""What the logs of controllers tell about other objects: the events that they record, and CronJobs that are not started."""

import re
from collections.abc import Iterable, Iterator

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.custom_resources import failure_in
from quorate.sources.kubectl_text.events import event
from quorate.sources.kubectl_text.fields import kind_named, new_object

_RECORDED = (
    # record.EventRecorder up to 1.18, and since then
    re.compile(
        r'Event\(\w+\.ObjectReference\{Kind:"(?P<kind>\w+)", Namespace:"(?P<namespace>[^"]*)", Name:"(?P<name>[^"]+)".*?\}\): '
        r"type: '(?P<type>\w+)' reason: '(?P<reason>\w+)' (?P<message>.+)"
    ),
    re.compile(
        r'"Event occurred" object="(?:(?P<namespace>[^"/]+)/)?(?P<name>[^"]+)".*? kind="(?P<kind>\w+)".*? type="(?P<type>\w+)" '
        r'reason="(?P<reason>\w+)" message="(?P<message>(?:[^"\\]|\\.)*)"'
    ),
)
_NOT_STARTED = lazy_regex(
    r"Cannot determine if (?P<namespace>[^/\s]+)/(?P<name>\S+) needs to be started: (?P<message>.+)"
)
_NOT_PROVISIONED = lazy_regex(
    r'error syncing claim "(?P<namespace>[^"/]+)/(?P<name>[^"]+)": (?P<message>failed to provision .+)', re.I
)
"""What provisioners say of a claim. The event that they record beside it may be missing."""
_NOT_FITTING = lazy_regex(
    r"\b[Pp]od (?:(?P<namespace>[\w-]+)/)?(?P<name>[a-z0-9][\w.-]*) can't be scheduled on (?P<group>\S+?),? "
    r"predicate (?:failed|checking error): (?:.*cannot put (?P<place>[\w-]+)/)?(?:.*?\breasons?: )?(?P<message>[^;]+)"
)
"""What the cluster autoscaler says of each node group; its event only counts them."""
_NOT_PLACED = (
    re.compile(
        r'ould not schedule pod, (?P<message>.+?)(?:",|\s*\{)"commit": ?.*?"pod": ?"(?P<namespace>[\w-]+)/(?P<name>[\w.-]+)"'
    ),
    re.compile(
        r'ould not schedule pod".*?"Pod": ?\{"name": ?"(?P<name>[\w.-]+)", ?"namespace": ?"(?P<namespace>[\w-]+)"\}'
        r'.*?"error": ?"(?P<message>(?:[^"\\]|\\.)+)'
    ),
)
"""What Karpenter says of a pod for which it makes no node, up to 0.x and since 1.0."""
_DEFAULTS = {
    **{form: {"kind": "Pod", "reason": "FailedScheduling"} for form in _NOT_PLACED},
    _NOT_STARTED: {"kind": "CronJob", "reason": "FailedNeedsStart"},
    _NOT_PROVISIONED: {"kind": "PersistentVolumeClaim", "reason": "ProvisioningFailed"},
    _NOT_FITTING: {"kind": "Pod", "reason": "NotTriggerScaleUp"},
}
_DEFAULTS_BY_PATTERN = {form.pattern: cells for form, cells in _DEFAULTS.items()}
_OWN = ("ConfigMap", "Lease", "Endpoints")
"""Events about these tell of the controller itself: the cluster autoscaler keeps its status in a ConfigMap."""
_NO_LOG = lazy_regex(
    r"(?i)error(?: from server)?\b.*(?:is waiting to start|pod is not in|previous terminated container|container name must be)"
)


def _parse(line: str) -> re.Match[str] | None:
    return next((m for form in (*_RECORDED, *_DEFAULTS) if (m := form.search(line))), None)


def own_lines(lines: Iterable[str]) -> list[str]:
    """Return the lines that a container logged about itself: not the events of a controller, nor that there is no log."""
    return [
        line
        for line in lines
        if ((found := _parse(line)) is None or found.groupdict().get("kind") in _OWN)
        and failure_in(line) is None
        and not _NO_LOG.match(line)
    ]


def is_own(event: Obj) -> bool:
    """Whether an event tells of the controller that recorded it, so that its line belongs to its log, too."""
    return (event.get("involvedObject") or {}).get("kind") in _OWN


def recorded_events(lines: Iterable[str], now: Instant) -> Iterator[Obj]:
    """Yield the events in the log of a controller, each once."""
    found: dict[tuple[str, ...], Obj] = {}
    for line in lines:
        match = _parse(line)
        if match is None:
            continue
        cells = {"type": "Warning", **_DEFAULTS_BY_PATTERN.get(match.re.pattern, {}), **match.groupdict()}
        if "group" in cells:
            cells["namespace"] = cells["namespace"] or cells["place"]
            cells["message"] = f"pod didn't trigger scale-up of node group {cells['group']}: 1 {cells['message']}"
        kind = kind_named(cells["kind"])
        if not kind:
            continue
        about = new_object(kind[0].kind, cells["name"], cells["namespace"])
        message = cells["message"].replace('\\"', '"')
        made = event(about, cells["type"], cells["reason"], "0s", message, "", now)
        found[kind[0].kind, cells["name"], cells["reason"], cells.get("group") or ""] = made
    yield from found.values()
