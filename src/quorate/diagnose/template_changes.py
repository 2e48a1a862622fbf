"""What the newest revision of a workload changed in its pod template."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.revisions import newest, template_of, unhealthy_pods
from quorate.diagnose.rollback import reason_against_update
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.redaction import may_be_secret

MAX_CHANGES = 4
"""A revision that changes more is another version of the whole: a list of that tells nothing."""
LONGEST = 100


@dataclass(frozen=True, slots=True)
class TemplateChange:
    """A field that differs: "variable PORT", "mount at /tmp", "resources.limits.memory". `old` is "" if it is new, `new` if it is gone."""

    what: str
    old: str
    new: str

    @property
    def is_secret(self) -> bool:
        """Whether its values must not be shown."""
        return may_be_secret(self.what, self.old, self.new)

    @property
    def text(self) -> str:
        if self.is_secret:
            return f"{'changed' if self.old and self.new else 'added' if self.new else 'removed'} {self.what}"
        if not self.old or not self.new:
            return f"{'added' if self.new else 'removed'} {self.what} ({_short(self.new or self.old)})"
        return f"changed {self.what} from {_short(self.old)} to {_short(self.new)}"


def latest_changes(case: Case) -> tuple[TemplateChange, ...]:
    """Return what the newest revision changed; nothing if it is the first one that is known."""
    key = f"template changes of {case.obj['metadata']['uid']}"
    if key not in case.evidence.cache:
        present = newest(case)
        older = [r for r in case.revisions if present is not None and r.number < present.number]
        changes: tuple[TemplateChange, ...] = ()
        if present is not None and older:
            old, new = (dict(_fields(template_of(case.kind, r).get("spec") or {})) for r in (older[-1], present))
            names = [n for n in dict.fromkeys((*new, *old)) if old.get(n, "") != new.get(n, "")]
            changes = tuple(TemplateChange(n, old.get(n, ""), new.get(n, "")) for n in names)
            # That a mount came or went says the same as that its volume did.
            changes = tuple(c for c in changes if not c.what.startswith("volume ") or (c.old and c.new))
        case.evidence.cache[key] = changes
    found: tuple[TemplateChange, ...] = case.evidence.cache[key]
    return found


def update_that_began_it(case: Case) -> str:
    """Say what the newest revision changed, if its pods have never been ready: "revision 2 changed ..."; else ""."""
    present, changes, troubled = newest(case), latest_changes(case), unhealthy_pods(case)
    if present is None or not 0 < len(changes) <= MAX_CHANGES or not troubled or reason_against_update(case):
        return ""
    if any(not case.updated(p) or p.was_ready for p in troubled):
        return ""
    return f"revision {present.number} {', '.join(c.text for c in changes)}"


RECENT = 6 * HOUR


def recent_update(case: Case) -> str:
    """Say what the newest revision changed and when, if that was not long ago and all pods are ready with it; else ""."""
    present, changes = newest(case), latest_changes(case)
    since = instant(present.obj["metadata"].get("creationTimestamp")) if present is not None else None
    if present is None or since is None or case.now - since > RECENT or not 0 < len(changes) <= MAX_CHANGES:
        return ""
    if case.unhealthy_pods or case.outdated:
        return ""
    return f"{human_duration(case.now - since)} ago revision {present.number} {', '.join(c.text for c in changes)}"


def _fields(spec: Obj) -> Iterator[tuple[str, str]]:
    """Yield the fields of a pod spec, each with its value as text."""
    containers = [c for f in ("initContainers", "containers") for c in spec.get(f) or ()]
    for container in containers:
        of = f" of container {container.get('name')}" if len(containers) > 1 else ""
        for variable in container.get("env") or ():
            yield (
                f"variable {variable['name']}{of}",
                _text(variable.get("valueFrom") or variable.get("value") or "empty"),
            )
        for mount in container.get("volumeMounts") or ():
            yield f"the mount at {mount['mountPath']}{of}", f"volume {mount['name']}"
        for source in container.get("envFrom") or ():
            yield f"envFrom {_text(source)}{of}", "all of its keys"
        rest = {k: v for k, v in container.items() if k not in ("name", "env", "volumeMounts", "envFrom")}
        yield from ((f"{path}{of}", text) for path, text in _leaves("", rest))
    for volume in spec.get("volumes") or ():
        yield f"volume {volume['name']}", _text({k: v for k, v in volume.items() if k != "name"})
    yield from _leaves("", {k: v for k, v in spec.items() if k not in ("containers", "initContainers", "volumes")})


def _leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yield the values within an object by their paths: "readinessProbe.httpGet.path"."""
    if not isinstance(value, dict):
        yield path, _text(value)
        return
    for key, inner in value.items():
        yield from _leaves(f"{path}.{key}" if path else key, inner)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)


def _short(text: str) -> str:
    return text if len(text) <= LONGEST else f"{text[:LONGEST]}..."
