"""Enforces the Pod Security Standards by the namespace's labels (Kubernetes: PodSecurity; k8s.io/pod-security-admission).



Without labels a namespace is privileged, and there are no exemptions: Kubernetes' defaults.
"""

from quorate.kube import Obj
from quorate.kube.objects import field_at, labels_of, name_of, owners_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden
from quorate.simulator.apiserver.admission.pod_security.policy import LEVELS, MODES, PREFIX, Policy, Standard, policy_of
from quorate.simulator.apiserver.admission.pod_security.standards import violations
from quorate.simulator.apiserver.strategies.registry import STRATEGIES, strategy_of
from quorate.simulator.apiserver.validation.errors import status_error

RESOURCES = frozenset({"pods", "namespaces", *(name for name, kind in STRATEGIES.items() if kind.pod_template)})
_MAX_PODS = 3000
_CHECKED_SUBRESOURCES = frozenset({"", "ephemeralcontainers", "resize"})
"""Subresources of pods that can change checked fields."""


def check(attributes: AdmissionAttributes, reader: Reader) -> tuple[str, ...]:
    """Return warnings. Raises StatusError: 403 for a pod that violates the enforced level, 422 for invalid labels."""
    if attributes.obj is None:
        return ()
    if attributes.group_resource == "namespaces":
        return _namespace(attributes, attributes.obj, reader) if not attributes.subresource else ()
    if attributes.subresource not in (_CHECKED_SUBRESOURCES if attributes.group_resource == "pods" else ("",)):
        return ()
    namespace = reader.get("namespaces", "", attributes.namespace)
    labels = (namespace and namespace["metadata"].get("labels")) or {}
    for label in labels:
        if label.startswith(PREFIX):
            break
    else:
        return ()
    policy = policy_of(labels)[0]
    if attributes.group_resource == "pods":
        return _pod(attributes, attributes.obj, policy)
    template = field_at(attributes.obj, *strategy_of(attributes.resource).pod_template)
    return _warnings(policy.warn, template) if template else ()


def _pod(attributes: AdmissionAttributes, pod: Obj, policy: Policy) -> tuple[str, ...]:
    if attributes.old is not None and not _needs_check(pod, attributes.old):
        return ()
    found = violations(policy.enforce, pod)
    if found:
        raise new_forbidden(attributes, f'violates PodSecurity "{policy.enforce}": {found.details()}')
    return _warnings(policy.warn, pod)


def _warnings(standard: Standard, pod: Obj) -> tuple[str, ...]:
    found = violations(standard, pod)
    return (f'would violate PodSecurity "{standard}": {found.details()}',) if found else ()


def _needs_check(pod: Obj, old: Obj) -> bool:
    """Whether an update needs a check: only if it changes images or ephemeral containers."""
    for field in ("containers", "initContainers"):
        new_containers, old_containers = pod["spec"].get(field) or (), old["spec"].get(field) or ()
        if len(new_containers) != len(old_containers) or any(
            c.get("image") != b.get("image") for c, b in zip(new_containers, old_containers, strict=True)
        ):
            return True
    old_images = {c.get("name"): c.get("image") for c in old["spec"].get("ephemeralContainers") or ()}
    return any(old_images.get(c.get("name")) != c.get("image") for c in pod["spec"].get("ephemeralContainers") or ())


def _namespace(attributes: AdmissionAttributes, namespace: Obj, reader: Reader) -> tuple[str, ...]:
    policy, errors = policy_of(labels_of(namespace))
    if attributes.old is None:
        if errors:
            raise status_error(attributes.resource, attributes.name, errors)
        return ()
    old_policy, old_errors = policy_of(labels_of(attributes.old))
    if errors and errors != old_errors:
        raise status_error(attributes.resource, attributes.name, errors)
    new_standard, old_standard = policy.enforce, old_policy.enforce
    relaxed = new_standard.version == old_standard.version and LEVELS.index(new_standard.level) <= LEVELS.index(
        old_standard.level
    )
    return (
        ()
        if new_standard == old_standard or relaxed or new_standard.level == "privileged"
        else _existing_pods_warnings(attributes.name, new_standard, reader)
    )


def _existing_pods_warnings(namespace: str, standard: Standard, reader: Reader) -> tuple[str, ...]:
    """Return warnings for existing pods that violate a new level. One pod is checked first for each controller."""
    pods = _one_per_controller_first(list(reader.list("pods", namespace)))
    pods_by_reason: dict[str, list[str]] = {}
    for pod in pods[:_MAX_PODS]:
        found = violations(standard, pod)
        if found:
            pods_by_reason.setdefault(found.reasons(), []).append(name_of(pod))
    warnings: list[str] = []
    if len(pods) > _MAX_PODS:
        warnings.append(
            f"new PodSecurity enforce level only checked against the first {_MAX_PODS} of {len(pods)} existing pods"
        )
    if pods_by_reason:
        warnings.append(
            f'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level "{standard}"'
        )
    return (
        *warnings,
        *sorted(f"{min(names)}{_and_others(len(names) - 1)}: {reasons}" for reasons, names in pods_by_reason.items()),
    )


def _one_per_controller_first(pods: list[Obj]) -> list[Obj]:
    first: list[Obj] = []
    rest: list[Obj] = []
    owners: set[str] = set()
    for pod in pods:
        owner = next((o["uid"] for o in owners_of(pod) if o.get("controller")), None)
        (rest if owner in owners else first).append(pod)
        if owner is not None:
            owners.add(owner)
    return first + rest


def _and_others(count: int) -> str:
    return "" if not count else " (and 1 other pod)" if count == 1 else f" (and {count} other pods)"
