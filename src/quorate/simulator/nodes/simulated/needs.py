"""What the containers of a pod need from its node and its namespace. The pods of one template share the answer."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.identity_cache import by_identity

_COMMON = frozenset({"cpu", "memory"})
_KEY_REFS = frozenset({"configMapKeyRef", "secretKeyRef"})


@dataclass(frozen=True, slots=True)
class Needs:
    """images            as the spec names them
    configured        the containers whose environment refers to ConfigMaps or Secrets
    host_ports        whether a container has a host port
    other_resources   whether one requests other resources than CPU and memory, such as GPUs
    """

    images: frozenset[str]
    configured: tuple[Obj, ...]
    host_ports: bool
    other_resources: bool


def _needs(containers: list[Obj]) -> Needs:
    images, configured, host_ports, other_resources = set(), [], False, False
    for container in containers:
        images.add(container["image"])
        if container.get("envFrom") or _refers_to_keys(container):
            configured.append(container)
        for port in container.get("ports") or ():
            host_ports = host_ports or bool(port.get("hostPort"))
        requests = (container.get("resources") or {}).get("requests") or ()
        other_resources = other_resources or not _COMMON.issuperset(requests)
    return Needs(frozenset(images), tuple(configured), host_ports, other_resources)


def _refers_to_keys(container: Obj) -> bool:
    for variable in container.get("env") or ():
        if "valueFrom" in variable and not _KEY_REFS.isdisjoint(variable["valueFrom"] or ()):
            return True
    return False


_needs_of_list = by_identity(_needs, 256)


def needs_of(spec: Obj) -> Needs:
    """Return the needs of a committed pod. The resources of its init containers do not count."""
    main, init_containers = _needs_of_list(spec["containers"]), spec.get("initContainers")
    if not init_containers:
        return main
    init = _needs_of_list(init_containers)
    return Needs(
        init.images | main.images,
        init.configured + main.configured,
        init.host_ports or main.host_ports,
        main.other_resources,
    )
