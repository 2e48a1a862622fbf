"""The server of an aggregated API does not answer: requests to its group fail, and no namespace can be deleted.

The APIService becomes unavailable (FailedDiscoveryCheck), requests to its group are answered with 503, discovery lists it as stale,
and deleted namespaces stay Terminating. When the fault ends, the API is available again at once.
"""

from quorate.kube.api_resources import API_SERVICES, is_remote
from quorate.simulator.faults.injection.fault import FaultError, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import annotate, annotations_of
from quorate.simulator.loop import RandomStreams

PARAMETERS = (subject("api_service", "name of the APIService, e.g. v1beta1.metrics.k8s.io"),)
EXAMPLES = ("quorate fault inject api-service-down v1beta1.metrics.k8s.io --for 1h",)
FAULT = "sim.quorate.dev/fault"


def inject(world: World, rng: RandomStreams, *, api_service: str) -> tuple[str, str | None]:
    """Return the name of the APIService and the old value of its annotation."""
    found = {a["metadata"]["name"]: a for a in world.reader.list(API_SERVICES) if is_remote(a)}
    if api_service not in found:
        raise FaultError(unknown("APIService with a server of its own", api_service, found))
    old = annotations_of(found[api_service]).get(FAULT)
    annotate(world, API_SERVICES, found[api_service], {FAULT: "NoAnswer"})
    return api_service, old


def undo(world: World, undo_data: tuple[str, str | None]) -> None:
    name, old_value = undo_data
    found = world.reader.get(API_SERVICES, "", name)
    if found is not None:
        annotate(world, API_SERVICES, found, {FAULT: old_value})
