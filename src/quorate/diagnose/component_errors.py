"""What the log of a component says is wrong, such as a storage driver that runs, but cannot do its work."""

from collections.abc import Iterable
from dataclasses import dataclass

from quorate.diagnose.workload import KINDS, pods_of
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.logs.lines import parse_lines

RECENT = 12
"""An error counts if it is among so many last lines: what came before has mostly been overcome."""


@dataclass(frozen=True, slots=True)
class ComponentError:
    """The last error in the logs of a component. `where` names the pod and container."""

    component: ObjectRef
    text: str
    where: str

    @property
    def remedy(self) -> str:
        if "could not find the requested resource" in self.text or "no matches for kind" in self.text:
            return f"Update {self.component.label} to a release for this version of Kubernetes, which no longer serves an API that it uses"
        return f"Correct what {self.component.label} reports"


def last_error(evidence: Evidence, component: ObjectRef, about: Iterable[str] = ()) -> ComponentError | None:
    """Return the last error, one that names any of `about` first; None if the logs have none, or were not read."""
    obj, names = evidence.get(KINDS[component.kind], component.namespace, component.name), tuple(filter(None, about))
    found: list[tuple[bool, ComponentError]] = []
    for pod in pods_of(evidence, obj) if obj is not None else ():
        for container in pod["spec"].get("containers") or ():
            lines = [w for w in parse_lines(evidence.timed_log(pod, container["name"])) if not w.is_frame][-RECENT:]
            errors = [w.text for w in lines if w.level in ("error", "fatal")]
            where = f"log of Pod/{pod['metadata']['name']}, container {container['name']}"
            found += [(any(n in text for n in names), ComponentError(component, text, where)) for text in errors]
    return max(reversed(found), key=lambda f: f[0])[1] if found else None
