"""The attributes of a request that authorization decides on: verb, resource, name and namespace, or verb and path.

They come from the path alone, not from the served resources, so a 403 does not reveal whether a resource exists.
(Kubernetes: apiserver/pkg/endpoints/request/requestinfo.go, handlers/responsewriters/errors.go.)
"""

from dataclasses import dataclass

from quorate.kube import errors
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.http import HttpRequest

_VERBS = {"POST": "create", "GET": "get", "HEAD": "get", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
_HTML_ESCAPES = str.maketrans({"&": "&amp;", "<": "&lt;", ">": "&gt;"})


@dataclass(frozen=True, slots=True)
class Attributes:
    """`resource` is "" for a non-resource path."""

    verb: str
    path: str = ""
    group: str = ""
    version: str = ""
    resource: str = ""
    subresource: str = ""
    name: str = ""
    namespace: str = ""

    @property
    def combined_resource(self) -> str:
        """The resource as in RBAC rules: "pods", "pods/log"."""
        return f"{self.resource}/{self.subresource}" if self.subresource else self.resource


def attributes_of(request: HttpRequest) -> Attributes:
    path = request.path
    other = Attributes(request.method.lower(), path)
    root, *parts = [part for part in path.split("/") if part] or [""]
    if root not in ("api", "apis") or len(parts) < 2:
        return other
    group = ""
    if root == "apis":
        if len(parts) < 3:
            return other
        group, *parts = parts
    version, *parts = parts
    verb = _VERBS.get(request.method, "")
    if parts[0] in ("watch", "proxy"):
        if len(parts) < 2:
            return other
        verb, *parts = parts
    namespace = ""
    if parts[0] == "namespaces" and len(parts) > 1:
        namespace = parts[1]
        if len(parts) > 2 and parts[2] not in ("status", "finalize"):
            parts = parts[2:]
    resource, name, subresource, *_ = [*parts, "", "", ""]
    if verb == "proxy":
        subresource = ""
    query = request.query
    if not name and verb == "get":
        verb = "watch" if query.get("watch", "false").lower() not in ("false", "0") else "list"
    elif not name and verb == "delete":
        verb = "deletecollection"
    if not name and verb in ("list", "watch", "deletecollection"):
        name = _selected_name(query.get("fieldSelector", ""))
    return Attributes(verb, path, group, version, resource, subresource, name, namespace)


def _selected_name(selector: str) -> str:
    """Return the name in a field selector for metadata.name, or ""."""
    for term in selector.split(","):
        field, found, value = term.partition("=")
        if found and field == "metadata.name" and not value.startswith("!"):
            return value.removeprefix("=")
    return ""


def forbidden(user: str, attributes: Attributes, reason: str) -> StatusError:
    """Return the 403 for a request of this user."""
    if not attributes.resource:
        message = f'User "{user}" cannot {attributes.verb} path "{attributes.path}"'
    else:
        location = f'in the namespace "{attributes.namespace}"' if attributes.namespace else "at the cluster scope"
        what = f'resource "{attributes.combined_resource}" in API group "{attributes.group}" {location}'
        message = f'User "{user}" cannot {attributes.verb} {what}'
    message = message.translate(_HTML_ESCAPES)
    message = f"{message}: {reason}" if reason else message
    if not attributes.resource:
        return StatusError("Forbidden", f"forbidden: {message}", {})
    return errors.forbidden(attributes.resource, attributes.group, attributes.name, message)
