"""What a pod takes of its node. Pods that take the same share one `Requests`."""

from functools import lru_cache
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.pod_resources import host_ports, pod_requests, scoring_requests

Port = tuple[str, str, int]
"""(address, protocol, port)"""


class Requests(NamedTuple):
    """In millicores, bytes and counts. `score_cpu` and `score_memory` have defaults for containers without a request."""

    cpu: int
    memory: int
    storage: int
    scalars: tuple[tuple[str, int], ...]
    score_cpu: int
    score_memory: int
    ports: tuple[Port, ...]


def requests_of(spec: Obj) -> Requests:
    """Return the requests of a pod's spec. Pods of one template have different specs, but not in the parts that count."""
    init = spec.get("initContainers")
    parts = (
        [(c.get("resources"), c.get("ports")) for c in spec.get("containers") or ()],
        [(c.get("resources"), c.get("ports"), c.get("restartPolicy")) for c in init] if init else (),
        spec.get("resources"),
        spec.get("overhead"),
    )
    return _requests(orjson.dumps(parts))


@lru_cache(maxsize=1024)
def _requests(parts: bytes) -> Requests:
    containers, init, resources, overhead = orjson.loads(parts)
    spec = {
        "containers": [{"resources": own, "ports": ports} for own, ports in containers],
        "initContainers": [{"resources": own, "ports": ports, "restartPolicy": policy} for own, ports, policy in init],
        "resources": resources,
        "overhead": overhead,
    }
    requested = dict(pod_requests(spec))
    cpu, memory, storage = requested.pop("cpu", 0), requested.pop("memory", 0), requested.pop("ephemeral-storage", 0)
    scalars = tuple((name, amount) for name, amount in requested.items() if amount and name not in ("pods", "storage"))
    return Requests(cpu, memory, storage, scalars, *scoring_requests(spec), tuple(host_ports(spec)))
