"""The authorizer in expressions (Kubernetes: apiserver/pkg/cel/library/authz.go).

authorizer.group('apps').resource('deployments').namespace('a').check('create').allowed()
"""

from collections.abc import Callable
from dataclasses import dataclass, replace

from quorate.kube.cel.declarations import Library, declare
from quorate.kube.cel.types import opaque
from quorate.kube.cel.values import CelError, Opaque
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors

_PACKAGE = "kubernetes.authorization"
AUTHORIZER, PATH, GROUP, RESOURCE, DECISION = (
    f"{_PACKAGE}.{name}" for name in ("Authorizer", "PathCheck", "GroupCheck", "ResourceCheck", "Decision")
)
VARIABLES = {"authorizer": opaque(AUTHORIZER), "authorizer.requestResource": opaque(RESOURCE)}
"""The variables of expressions that can use the authorizer."""

Authorize = Callable[["AccessCheck"], tuple[bool, str]]
"""Returns (whether the request is allowed, the reason)."""


@dataclass(frozen=True, slots=True)
class AccessCheck:
    """The request to authorize. `service_account` is (namespace, name); None is the user of the current request."""

    authorize: Authorize
    service_account: tuple[str, str] | None = None
    path: str = ""
    group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    verb: str = ""


def scope(
    authorize: Authorize, group: str, resource: str, subresource: str, namespace: str, name: str
) -> dict[str, Opaque]:
    """The values of VARIABLES during a request for this resource."""
    check = AccessCheck(authorize)
    request_check = replace(
        check, group=group, resource=resource, subresource=subresource, namespace=namespace, name=name
    )
    return {"authorizer": Opaque(AUTHORIZER, check), "authorizer.requestResource": Opaque(RESOURCE, request_check)}


def _path(target: Opaque, path: str) -> Opaque:
    if not path.strip():
        raise CelError("path must not be empty")
    return Opaque(PATH, replace(target.value, path=path))


def _group(target: Opaque, group: str) -> Opaque:
    return Opaque(GROUP, replace(target.value, group=group))


def _account(target: Opaque, namespace: str, name: str) -> Opaque:
    if dns1123_subdomain_errors(name):
        raise CelError("Invalid service account name")
    if dns1123_label_errors(namespace):
        raise CelError("Invalid service account namespace")
    return Opaque(AUTHORIZER, replace(target.value, service_account=(namespace, name)))


def _resource(target: Opaque, resource: str) -> Opaque:
    if not resource.strip():
        raise CelError("resource must not be empty")
    return Opaque(RESOURCE, replace(target.value, resource=resource))


def _subresource(target: Opaque, subresource: str) -> Opaque:
    return Opaque(RESOURCE, replace(target.value, subresource=subresource))


def _namespace(target: Opaque, namespace: str) -> Opaque:
    return Opaque(RESOURCE, replace(target.value, namespace=namespace))


def _name(target: Opaque, name: str) -> Opaque:
    return Opaque(RESOURCE, replace(target.value, name=name))


def _ignore_selector(target: Opaque, selector: str) -> Opaque:
    """Ignore the selector, as RBAC does."""
    return target


def _check(target: Opaque, verb: str) -> Opaque:
    return Opaque(DECISION, target.value.authorize(replace(target.value, verb=verb)))


def library() -> Library:
    return declare(
        [
            (f"{AUTHORIZER}|path(string)", PATH, _path),
            (f"{AUTHORIZER}|group(string)", GROUP, _group),
            (f"{AUTHORIZER}|serviceAccount(string, string)", AUTHORIZER, _account),
            (f"{GROUP}|resource(string)", RESOURCE, _resource),
            (f"{RESOURCE}|subresource(string)", RESOURCE, _subresource),
            (f"{RESOURCE}|namespace(string)", RESOURCE, _namespace),
            (f"{RESOURCE}|name(string)", RESOURCE, _name),
            (f"{RESOURCE}|fieldSelector(string)", RESOURCE, _ignore_selector),
            (f"{RESOURCE}|labelSelector(string)", RESOURCE, _ignore_selector),
            (f"{PATH}|check(string)", DECISION, _check),
            (f"{RESOURCE}|check(string)", DECISION, _check),
            (f"{DECISION}|allowed()", "bool", lambda decision: decision.value[0]),
            (f"{DECISION}|reason()", "string", lambda decision: decision.value[1]),
            (f"{DECISION}|errored()", "bool", lambda decision: False),
            (f"{DECISION}|error()", "string", lambda decision: ""),
        ]
    )
