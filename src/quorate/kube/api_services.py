"""APIServices: which server serves which group and version."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.conditions import find_condition

API_SERVICES = "apiservices.apiregistration.k8s.io"


def is_remote(api_service: Obj) -> bool:
    """Whether a server behind a Service serves it, not the API server itself."""
    return bool(api_service["spec"].get("service"))


def is_available(api_service: Obj) -> bool:
    found = find_condition((api_service.get("status") or {}).get("conditions") or (), "Available")
    return found is not None and found["status"] == "True"


def stale_versions(api_services: Iterable[Obj]) -> tuple[str, ...]:
    """Return the versions, e.g. "metrics.k8s.io/v1beta1", whose server does not answer, sorted."""
    stale = (a["spec"] for a in api_services if is_remote(a) and not is_available(a))
    return tuple(sorted(f"{spec['group']}/{spec['version']}" for spec in stale))
