"""Checks that the name, namespace, uid and resourceVersion in a body match the request.

(Kubernetes: endpoints/handlers/rest.go, registry/rest/meta.go, registry/generic/registry/store.go.)
"""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, bad_request, conflict
from quorate.kube.patch.golang import quoted
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation.errors import invalid, status_error

MODIFIED = "the object has been modified; please apply your changes to the latest version and try again"


def check_namespace(resource: APIResource, namespace: str, obj: Obj) -> None:
    """Raise StatusError (400) if the object has another namespace than the request."""
    given = (obj.get("metadata") or {}).get("namespace")
    if resource.namespaced and given and given != namespace:
        raise bad_request("the namespace of the provided object does not match the namespace sent on the request")


def check_name(name: str, obj: Obj) -> None:
    """Raise StatusError (400) if the object has no name or another one than the path."""
    given = (obj.get("metadata") or {}).get("name")
    if not given:
        raise bad_request(f"the name of the object ({name} based on URL) was undeterminable: name must be provided")
    if given != name:
        raise bad_request(f"the name of the object ({given}) does not match the name on the URL ({name})")


def check_path_segment(name: str) -> None:
    """Raise StatusError (400) for a name that cannot be a path segment."""
    if name in (".", ".."):
        raise bad_request(f"Name parameter invalid: {quoted(name)}: may not be '{name}'")
    if "%" in name or "/" in name:
        reasons = ";".join(f"may not contain '{letter}'" for letter in "/%" if letter in name)
        raise bad_request(f"Name parameter invalid: {quoted(name)}: {reasons}")


def parse_resource_version(text: str) -> int:
    """Parse the resourceVersion of an object; 0 if it has none. Raises StatusError (500, as in Kubernetes)."""
    if not text:
        return 0
    if not (text.isascii() and text.isdigit()):
        raise StatusError("", f"strconv.ParseUint: parsing {quoted(text)}: invalid syntax", code=500)
    if int(text) >= 1 << 64:
        raise StatusError("", f"strconv.ParseUint: parsing {quoted(text)}: value out of range", code=500)
    return int(text)


def missing_resource_version(resource: APIResource, name: str) -> StatusError:
    """Return the 422 for a PUT without resourceVersion. As in Kubernetes, it has the plural in place of the kind."""
    resource_as_kind = APIResource(
        resource.group, resource.version, resource.plural, resource.plural, "", resource.namespaced, ""
    )
    return status_error(
        resource_as_kind, name, [invalid("metadata.resourceVersion", 0, "must be specified for an update")]
    )


def uid_conflict(resource: APIResource, namespace: str, name: str, given: str, uid: str) -> StatusError:
    """Return the 409 for a PUT whose uid differs from the object's; `uid` is "" if the object does not exist."""
    return precondition_conflict(resource, namespace, name, "UID", given, uid)


def precondition_conflict(
    resource: APIResource, namespace: str, name: str, field: str, given: str, current: str
) -> StatusError:
    """Return the 409 of the storage for a uid or resourceVersion that the object does not have."""
    prefix = resource.plural if resource.custom is None else f"{resource.group}/{resource.plural}"
    prefix = strategy_of(resource).etcd_prefix or prefix
    key = f"/registry/{prefix}/{namespace}/{name}" if resource.namespaced else f"/registry/{prefix}/{name}"
    message = f"Precondition failed: {field} in precondition: {given}, {field} in object meta: {current}"
    error = f"StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: {message}"
    return conflict(resource.plural, resource.group, name, error)
