"""The fields that most API objects have. One that is missing or null reads as empty."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import condition
from quorate.model.events import instant


def name_of(obj: Obj) -> str:
    return obj["metadata"]["name"]


def uid_of(obj: Obj) -> str:
    return obj["metadata"]["uid"]


def own_namespace(obj: Obj) -> str:
    """Return the namespace that the object names; "" if it is cluster-scoped."""
    return obj["metadata"].get("namespace", "")


def label_of(obj: Obj) -> str:
    """Return how sentences name it: "StatefulSet/db"."""
    return f"{obj['kind']}/{name_of(obj)}"


def labels_of(obj: Obj) -> dict[str, str]:
    return obj["metadata"].get("labels") or {}


def annotations_of(obj: Obj) -> dict[str, str]:
    return obj["metadata"].get("annotations") or {}


def created_at(obj: Obj) -> Instant | None:
    return instant(obj["metadata"].get("creationTimestamp"))


def deleted_at(obj: Obj) -> Instant | None:
    """Return its deletionTimestamp, which for a pod is the end of its grace period; None if it is not being deleted."""
    return instant(obj["metadata"].get("deletionTimestamp"))


def spec_of(obj: Obj) -> Obj:
    return obj.get("spec") or {}


def status_of(obj: Obj) -> Obj:
    return obj.get("status") or {}


def is_true(obj: Obj, type: str) -> bool:
    """Whether its condition of this type has the status True."""
    return (condition(obj, type) or {}).get("status") == "True"


def transition_at(found: Obj | None) -> Instant | None:
    """Return when the status of a condition last changed; None without a condition."""
    return instant((found or {}).get("lastTransitionTime"))


def containers_in(pod_spec: Obj) -> Sequence[Obj]:
    """Return the containers, without the init containers."""
    return pod_spec.get("containers") or ()


def all_containers_in(pod_spec: Obj) -> Sequence[Obj]:
    """Return the init containers, and then the others."""
    return (*(pod_spec.get("initContainers") or ()), *containers_in(pod_spec))


def command_words(container: Obj) -> Sequence[str]:
    """Return its command, followed by its args."""
    return (*(container.get("command") or ()), *(container.get("args") or ()))


def resources_of(container: Obj, field: str) -> Obj:
    """Return its "requests" or its "limits", by resource."""
    return (container.get("resources") or {}).get(field) or {}
