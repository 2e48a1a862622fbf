"""An APIService, its Service and the EndpointSlices of that."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_services import API_SERVICES
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import Key

SERVICES = "services"
SLICES = "endpointslices.discovery.k8s.io"
SERVICE_NAME = "kubernetes.io/service-name"


@dataclass(frozen=True, slots=True)
class Snapshot:
    api_service: Obj
    service: Obj | None
    slices: tuple[Obj, ...]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    api_service = reader.get(API_SERVICES, *key)
    if api_service is None:
        return None
    ref = api_service["spec"].get("service")
    if not ref:
        return Snapshot(api_service, None, ())
    slices = reader.list(SLICES, ref["namespace"])
    own = tuple(s for s in slices if _service_of(s) == (ref["namespace"], ref["name"]))
    return Snapshot(api_service, reader.get(SERVICES, ref["namespace"], ref["name"]), own)


def _service_of(endpoint_slice: Obj) -> Key:
    meta = endpoint_slice["metadata"]
    return meta["namespace"], (meta.get("labels") or {}).get(SERVICE_NAME, "")


def service_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    meta = (new or old or {})["metadata"]
    return _behind(reader, (meta["namespace"], meta["name"]))


def slice_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return _behind(reader, _service_of(new or old or {}))


def _behind(reader: Reader, service: Key) -> list[Key]:
    """Return the APIServices that the Service serves."""
    refs = ((a["metadata"]["name"], a["spec"].get("service") or {}) for a in reader.list(API_SERVICES))
    return [("", name) for name, ref in refs if (ref.get("namespace"), ref.get("name")) == service]
