"""The steps of every create and update, in order. Each takes the request and the object, and returns the object.

A `StatusError` at any step leaves the store unchanged.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, already_exists, conflict
from quorate.kube.patch.managed import same_managers
from quorate.simulator.apiserver import prepare
from quorate.simulator.apiserver.access import escalation_check
from quorate.simulator.apiserver.access.rbac import GROUP as RBAC_GROUP
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.conversion import stored_kind
from quorate.simulator.apiserver.naming import MODIFIED, missing_resource_version, parse_resource_version
from quorate.simulator.apiserver.owner_references import dedup_owner_references
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation import validate_as
from quorate.simulator.apiserver.validation.errors import status_error

if TYPE_CHECKING:
    from quorate.simulator.apiserver.server import ApiServer

MAX_NAME_ATTEMPTS = 8
"""Attempts to generate a free name (maxNameGenerationCreateAttempts)."""


class WriteRequest(AdmissionAttributes):
    """A create or update. Admission reads it as its attributes; `name` and `obj` are set for that by `mutate`.

    request_kind   the kind that the request names
    resource       the kind as which the object is stored
    old            the committed object; None for a create
    applied        whether a server-side apply has already set the managed fields
    warnings       API warnings of the steps so far
    """

    __slots__ = ("applied", "server")

    request_kind: APIResource
    options: Options

    def __init__(
        self,
        server: "ApiServer",
        request_kind: APIResource,
        namespace: str,
        subresource: str,
        old: Obj | None,
        options: Options,
        applied: bool,
        warnings: tuple[str, ...],
    ) -> None:
        super().__init__(
            "CREATE" if old is None else "UPDATE",
            stored_kind(server.rest_mapper, request_kind),
            namespace,
            "",
            subresource,
            None,
            old,
            options.user,
            server.loop.now(),
            server.rng,
            options.dry_run,
            request_kind,
            options,
            warnings,
            authorizer=server.authorizer,
        )
        self.server, self.applied = server, applied


Step = Callable[[WriteRequest, Obj], Obj]


def check_resource_version(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError if the client has changed an older version of the object (409) or must name one (422).

    Mutating admission comes before this, as in Kubernetes.
    """
    old, given = request.old, obj["metadata"].get("resourceVersion") or ""
    if old is None or given == old["metadata"]["resourceVersion"]:
        return obj
    resource, name = request.request_kind, old["metadata"]["name"]
    if parse_resource_version(given):
        raise conflict(resource.plural, resource.group, name, MODIFIED)
    if not (strategy_of(request.resource).allow_unconditional_update or request.options.internal):
        raise missing_resource_version(resource, name)
    return obj


def deduplicate_owners(request: WriteRequest, obj: Obj) -> Obj:
    meta = obj.get("metadata")
    if meta and len(meta.get("ownerReferences") or ()) > 1:
        obj, warnings = dedup_owner_references(obj)
        request.warnings += warnings
    return obj


def set_identity(request: WriteRequest, obj: Obj) -> Obj:
    """Give a new object its name, uid and time of creation."""
    if request.old is not None:
        return obj
    resource = request.resource
    meta = prepare.new_metadata(resource, request.namespace, obj, request.now, request.rng)
    if strategy_of(request.resource).has_generation:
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
        existing = server.store.objects.get(request.group_resource, request.namespace, obj["metadata"]["name"])
        if existing is None or not prepare.has_generated_name(obj, obj["metadata"]["name"]):
            break
        name = meta["generateName"][: prepare.MAX_PREFIX] + server.rng.suffix()
        obj = {**obj, "metadata": {**meta, "name": name}}
    return obj


def check_create(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError if no objects of the kind can be created now."""
    if request.old is None:
        name = obj["metadata"]["name"]
        strategy_of(request.resource).check_create(
            request.resource, "" if prepare.has_generated_name(obj, name) else name
        )
    return obj


def mutate(request: WriteRequest, obj: Obj) -> Obj:
    """Run mutating admission."""
    request.name, request.obj = obj["metadata"]["name"], obj
    mutated = request.server.mutating.run(request, request.server.store.objects)
    request.obj, request.warnings = mutated.obj, mutated.warnings
    return mutated.obj or obj


def check_escalation(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError (403) if a role or binding grants more than its writer may."""
    if request.resource.group == RBAC_GROUP and not request.options.internal:
        escalation_check.check(request.server.authorizer, request)
    return obj


def complete(request: WriteRequest, obj: Obj) -> Obj:
    """Set the allocated and generated fields of the kind."""
    if request.subresource == "status" and not strategy_of(request.resource).completes_status:
        return obj
    return strategy_of(request.resource).complete(request, obj, request.server.store.objects)


def validate(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError (422) if the object is invalid, and warn about questionable settings."""
    resource, old = request.resource, request.old
    errors, warnings = strategy_of(request.resource).validate(resource, request.subresource, obj, old)
    if request.request_kind is not resource:
        errors = [*errors, *validate_as(request.request_kind.group_resource, request.resource.group_resource, obj, old)]
    if errors:
        raise status_error(resource, obj["metadata"]["name"], errors)
    if not (request.subresource or request.options.internal):  # clients in this process get no warnings
        warnings = warnings + strategy_of(request.resource).warnings(obj, old)
    if warnings:
        request.warnings += tuple(warnings)
    return obj


def admit(request: WriteRequest, obj: Obj) -> Obj:
    """Run validating admission."""
    request.obj = obj
    request.warnings = request.server.validating.run(request, request.server.store.objects).warnings
    return obj


STEPS: tuple[Step, ...] = (
    deduplicate_owners,
    set_identity,
    *prepare.PREPARE,
    track_managers,
    find_free_name,
    check_create,
    mutate,
    check_resource_version,
    check_escalation,
    complete,
    validate,
    admit,
)


def run(request: WriteRequest, obj: Obj) -> WriteResult:
    """Take the object through the steps and commit it. Raises StatusError."""
    for step in STEPS:
        obj = step(request, obj)
    return _commit_new(request, obj) if request.old is None else _commit_update(request, obj, request.old)


def _commit_new(request: WriteRequest, obj: Obj) -> WriteResult:
    """Commit a new object. Raises StatusError (409) if it exists."""
    server, kind, name = request.server, request.request_kind, obj["metadata"]["name"]
    existing = server.store.objects.get(request.group_resource, request.namespace, name)
    if existing is not None:
        error = already_exists(kind.plural, kind.group, name)
        if existing["metadata"].get("deletionTimestamp"):
            error = StatusError(error.reason, f"object is being deleted: {error.message}", error.details)
        raise error
    if not request.dry_run:
        obj = server.put(request.resource, obj)
    return WriteResult(201, obj, request.warnings)


def _commit_update(request: WriteRequest, obj: Obj, old: Obj) -> WriteResult:
    """Commit an update, unless it changes nothing. Removes the object if the update completes its deletion."""
    server, warnings, meta = request.server, request.warnings, obj["metadata"]
    if prepare.is_unchanged(obj, old) and same_managers(obj, old):
        return WriteResult(200, old, warnings)
    if request.dry_run:
        return WriteResult(200, obj, warnings)
    is_terminating = meta.get("deletionTimestamp") and not meta.get("deletionGracePeriodSeconds")
    if is_terminating and strategy_of(request.resource).is_finalized(obj):
        server.store.remove(request.group_resource, request.namespace, meta["name"])
        return WriteResult(200, obj, warnings)
    return WriteResult(200, server.put(request.resource, obj), warnings)
