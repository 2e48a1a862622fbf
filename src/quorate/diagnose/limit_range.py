"""Check pods and claims against a LimitRange, as the API server does."""

from quorate.kube import Obj
from quorate.kube.pod import totals
from quorate.kube.quantity import compare


def limit_violations(limit_range: Obj, pod: Obj) -> list[str]:
    """Return every limit that the pod or one of its containers violates: "container app requests 2 cpu, the maximum is 1"."""
    violations: list[str] = []
    for item in limit_range["spec"].get("limits") or ():
        if item.get("type") == "Container":
            for container in pod["spec"].get("containers") or ():
                resources = container.get("resources") or {}
                requests = {**(item.get("defaultRequest") or {}), **(resources.get("requests") or {})}
                limits = {**(item.get("default") or {}), **(resources.get("limits") or {})}
                violations += _bounds(f"container {container.get('name')}", item, requests, limits)
        elif item.get("type") == "Pod":
            violations += _bounds("the pod", item, totals(pod["spec"], "requests"), totals(pod["spec"], "limits"))
    return violations


def has_default_limit(pod: Obj, container: str, resource: str) -> bool:
    """Whether a LimitRange gave a container this limit, by the note of the admission plugin: "cpu, memory limit for container app"."""
    note = str((pod["metadata"].get("annotations") or {}).get("kubernetes.io/limit-ranger") or "")
    parts = (part.strip().partition(" limit for ") for part in note.removeprefix("LimitRanger plugin set:").split(";"))
    return any(resource in given.split(", ") and whose.split()[-1:] == [container] for given, _, whose in parts)


def claim_limit_violations(limit_range: Obj, claim: Obj) -> list[str]:
    """Return every limit that a claim or claim template violates."""
    requests = (claim["spec"].get("resources") or {}).get("requests") or {}
    violations: list[str] = []
    for item in limit_range["spec"].get("limits") or ():
        if item.get("type") == "PersistentVolumeClaim":
            violations += _bounds(f"claim {claim['metadata'].get('name')}", item, requests, {})
    return violations


def _bounds(subject: str, item: Obj, requests: dict[str, str], limits: dict[str, str]) -> list[str]:
    violations = []
    for name, min_ in (item.get("min") or {}).items():
        amount = requests.get(name) or limits.get(name)
        if amount is not None and compare(amount, min_) < 0:
            violations.append(f"{subject} requests {amount} {name}, the minimum is {min_}")
    for name, max_ in (item.get("max") or {}).items():
        amount = limits.get(name) or requests.get(name)
        if amount is not None and compare(amount, max_) > 0:
            violations.append(f"{subject} requests {amount} {name}, the maximum is {max_}")
    return violations
