"""APIServices: API groups that are served by servers in the cluster, such as metrics-server."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES
from quorate.kube.clock import Instant
from quorate.kube.objects import name_of
from quorate.kube.pod import condition
from quorate.model.events import transition_at
from quorate.model.evidence import Evidence


@dataclass(frozen=True, slots=True)
class ApiService:
    """`server` is the namespace and name of its Service; None for groups that the API server serves itself."""

    name: str
    group: str
    server: tuple[str, str] | None
    is_available: bool
    reason: str
    message: str
    since: Instant | None


def api_service(obj: Obj) -> ApiService:
    found = condition(obj, "Available") or {}
    ref = obj["spec"].get("service") or {}
    return ApiService(
        name_of(obj),
        str(obj["spec"].get("group") or ""),
        (str(ref.get("namespace") or ""), str(ref.get("name") or "")) if ref else None,
        found.get("status") != "False",
        str(found.get("reason") or ""),
        str(found.get("message") or ""),
        transition_at(found),
    )


def service_of_group(evidence: Evidence, group: str) -> ApiService | None:
    """Return an APIService of the group, an unavailable one first; None if none was read."""
    found = [s for s in map(api_service, evidence.list(API_SERVICES)) if s.group == group]
    return min(found, key=lambda s: s.is_available, default=None)
