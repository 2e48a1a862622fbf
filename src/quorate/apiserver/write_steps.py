"""The steps of every create and update, in order. Each takes the request and the object, and returns the object.

A `StatusError` at any step leaves the store unchanged.
"""

from dataclasses import field
from typing import TYPE_CHECKING

from quorate.apiserver import prepare
from quorate.apiserver.access import escalation_check
from quorate.apiserver.admission.attributes import AdmissionAttributes
from quorate.apiserver.naming import MODIFIED, missing_resource_version, parse_resource_version
from quorate.apiserver.owner_references import dedup_owner_references
from quorate.apiserver.request import Options, WriteResult
from quorate.apiserver.strategies.strategy import Strategy
from quorate.apiserver.validation import validate_as
from quorate.apiserver.validation.errors import status_error
from quorate.contract.errors import StatusError, already_exists, conflict
from quorate.contract.plan import Obj
from quorate.kernel.clock import Instant
from quorate.kernel.dataclass import dataclass
from quorate.objects.api_resources import APIResource
from quorate.objects.patch.managed import same_managers

if TYPE_CHECKING:
    from quorate.apiserver.server import ApiServer

MAX_NAME_ATTEMPTS = 8
"""Attempts to generate a free name (maxNameGenerationCreateAttempts)."""


@dataclass(slots=True)
class WriteRequest:
    """A create or update.

    request_kind   the kind that the request names
    resource       the kind as which the object is stored
    old            the committed object; None for a create
    applied        whether a server-side apply has already set the managed fields
    warnings       API warnings of the steps so far
    attributes     the request as admission sees it, from the step `mutate` on
    """

    server: "ApiServer"
    request_kind: APIResource
    resource: APIResource
    strategy: Strategy
    namespace: str
    subresource: str
    old: Obj | None
    options: Options
    applied: bool
    now: Instant
    warnings: list[str]
    attributes: AdmissionAttributes = field(init=False)


def check_resource_version(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError if the client has changed an older version of the object (409) or must name one (422).

    Mutating admission comes before this, as in Kubernetes.
    """
    if request.old is None:
        return obj
    resource, name, current = (
        request.request_kind,
        request.old["metadata"]["name"],
        request.old["metadata"]["resourceVersion"],
    )
    given = obj["metadata"].get("resourceVersion") or ""
    if given == current:
        return obj
    if parse_resource_version(given):
        raise conflict(resource.plural, resource.group, name, MODIFIED)
    if not (request.strategy.allow_unconditional_update or request.options.internal):
        raise missing_resource_version(resource, name)
    return obj


def deduplicate_owners(request: WriteRequest, obj: Obj) -> Obj:
    obj, warnings = dedup_owner_references(obj)
    request.warnings += warnings
    return obj


def set_identity(request: WriteRequest, obj: Obj) -> Obj:
    """Give a new object its name, uid and time of creation."""
    if request.old is not None:
        return obj
    resource = request.resource
    meta = prepare.new_metadata(resource, request.namespace, obj, request.now, request.server.rng)
    if request.strategy.has_generation:
        meta["generation"] = 1
    return {"apiVersion": resource.api_version, "kind": resource.kind, **obj, "metadata": meta}


def track_managers(request: WriteRequest, obj: Obj) -> Obj:
    """Update metadata.managedFields. This comes before admission, so that fields added by plugins have no manager."""
    if request.applied or not request.server.managed_fields:
        return obj
    return request.server.update_managed_fields(
        request.request_kind, request.old, obj, request.options, request.subresource
    )


def find_free_name(request: WriteRequest, obj: Obj) -> Obj:
    """Generate another name if the generated one exists. A name that the client chose stays."""
    meta, server = obj["metadata"], request.server
    if request.old is not None or not meta.get("generateName"):
        return obj
    for _ in range(MAX_NAME_ATTEMPTS - 1):
        existing = server.store.get(request.resource.group_resource, request.namespace, obj["metadata"]["name"])
        if existing is None or not prepare.has_generated_name(obj, obj["metadata"]["name"]):
            break
        name = meta["generateName"][: prepare.MAX_PREFIX] + server.rng.suffix()
        obj = {**obj, "metadata": {**meta, "name": name}}
    return obj


def mutate(request: WriteRequest, obj: Obj) -> Obj:
    """Run mutating admission."""
    server, options, name = request.server, request.options, obj["metadata"]["name"]
    if request.old is None:
        request.strategy.check_create(request.resource, "" if prepare.has_generated_name(obj, name) else name)
    attributes = AdmissionAttributes(
        "CREATE" if request.old is None else "UPDATE", request.resource, request.namespace, name,
        request.subresource, obj, request.old, options.user, request.now, server.rng, options.dry_run, request.request_kind,
        options, authorizer=server.authorizer,
    )  # fmt: skip
    request.attributes = attributes = server.mutating.run(attributes, server.store.objects)
    request.warnings += attributes.warnings
    assert attributes.obj is not None
    return attributes.obj


def check_escalation(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError (403) if a role or binding grants more than its writer may."""
    if not request.options.internal:
        escalation_check.check(request.server.authorizer, request.attributes)
    return obj


def complete(request: WriteRequest, obj: Obj) -> Obj:
    """Set the allocated and generated fields of the kind."""
    return request.strategy.complete(request.attributes, obj, request.server.store.objects)


def validate(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError (422) if the object is invalid, and warn about questionable settings."""
    resource, old = request.resource, request.old
    errors, warnings = request.strategy.validate(resource, request.subresource, obj, old)
    if request.request_kind is not resource:
        errors = [*errors, *validate_as(request.request_kind.group_resource, request.resource.group_resource, obj, old)]
    if errors:
        raise status_error(resource, obj["metadata"]["name"], errors)
    request.warnings += warnings
    if not (request.subresource or request.options.internal):  # clients in this process get no warnings
        request.warnings += request.strategy.warnings(obj, old)
    return obj


def admit(request: WriteRequest, obj: Obj) -> Obj:
    """Run validating admission."""
    known = len(request.attributes.warnings)
    attributes = request.server.validating.run(request.attributes.with_obj(obj), request.server.store.objects)
    request.warnings += attributes.warnings[known:]
    return obj


STEPS = (
    deduplicate_owners,
    set_identity,
    *prepare.PREPARE,
    track_managers,
    find_free_name,
    mutate,
    check_resource_version,
    check_escalation,
    complete,
    validate,
    admit,
)


def run(request: WriteRequest, obj: Obj) -> WriteResult:
    """Take the object through all steps and commit it. Raises StatusError."""
    for step in STEPS:
        obj = step(request, obj)
    return _commit_new(request, obj) if request.old is None else _commit_update(request, obj, request.old)


def _commit_new(request: WriteRequest, obj: Obj) -> WriteResult:
    """Commit a new object. Raises StatusError (409) if it exists."""
    server, kind, name = request.server, request.request_kind, obj["metadata"]["name"]
    existing = server.store.get(request.resource.group_resource, request.namespace, name)
    if existing is not None:
        error = already_exists(kind.plural, kind.group, name)
        if existing["metadata"].get("deletionTimestamp"):
            error = StatusError(error.reason, f"object is being deleted: {error.message}", error.details)
        raise error
    committed = obj if request.options.dry_run else server.put(request.resource, obj)
    return WriteResult(201, committed, tuple(request.warnings))


def _commit_update(request: WriteRequest, obj: Obj, old: Obj) -> WriteResult:
    """Commit an update, unless it changes nothing. Removes the object if the update completes its deletion."""
    server, warnings, meta = request.server, tuple(request.warnings), obj["metadata"]
    if prepare.is_unchanged(obj, old) and same_managers(obj, old):
        return WriteResult(200, old, warnings)
    if request.options.dry_run:
        return WriteResult(200, obj, warnings)
    is_terminating = meta.get("deletionTimestamp") and not meta.get("deletionGracePeriodSeconds")
    if is_terminating and request.strategy.is_finalized(obj):
        server.store.remove(request.resource.group_resource, request.namespace, meta["name"])
        return WriteResult(200, obj, warnings)
    return WriteResult(200, server.put(request.resource, obj), warnings)
