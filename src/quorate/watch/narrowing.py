"""Diagnoses in a crowded namespace. A diagnosis looks at all neighbours, which takes seconds among thousands of pods.

So a workload is first diagnosed without the other workloads, and only if the cause does not lie within it, with them.
"""

import re
from collections.abc import Callable, Iterable

from quorate.diagnose.api import Diagnosis
from quorate.kube import Obj
from quorate.model.events import about_of

CROWDED = 200
"""Pods in a namespace from which on this pays."""
SURE = 0.7
_OF_WORKLOADS = frozenset(
    {"pods", "statefulsets.apps", "deployments.apps", "replicasets.apps", "controllerrevisions.apps"}
)


def narrowed_to(names: Iterable[str]) -> Callable[[str, list[Obj]], list[Obj]]:
    """Return a filter of (resource, objects) that leaves out other workloads than these, with their pods and events."""
    is_own = re.compile(rf"(?:^|-)(?:{'|'.join(map(re.escape, names))})(?:-|$)").search

    def is_needed(event: Obj) -> bool:
        about = about_of(event)
        is_warning = event.get("type") == "Warning" and about.get("kind") != "Pod"
        return is_warning or about.get("kind") == "Node" or is_own(about.get("name") or "") is not None

    def narrow(resource: str, objects: list[Obj]) -> list[Obj]:
        if resource == "events":
            return [*filter(is_needed, objects)]
        return [obj for obj in objects if is_own(obj["metadata"]["name"])] if resource in _OF_WORKLOADS else objects

    return narrow


def stands_alone(diagnosis: Diagnosis) -> bool:
    """Whether a diagnosis without the neighbours can be believed: it blames none of them, whose pods it has not seen."""
    problems = [finding for finding in diagnosis.findings if finding.severity == "problem"]
    if not problems:
        return diagnosis.verdict != "unknown"
    blamed = (
        subject for finding in problems for subject in (finding.caused_by, finding.suspect) if subject is not None
    )
    return problems[0].confidence >= SURE and all(subject.kind == "Node" for subject in blamed)
