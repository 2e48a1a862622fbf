"""The write path of the API server, for HTTP clients and for controllers (through `client`).

A body is decoded, converted to the kind as which its objects are stored (see `conversion`), and goes through
`STEPS`. A `StatusError` leaves the store unchanged.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.clock import Instant
from quorate.kube.decode import DecodeError
from quorate.kube.errors import StatusError, already_exists, bad_request, conflict, not_found
from quorate.kube.objects import metadata_of
from quorate.kube.patch import PatchError, apply_patch
from quorate.kube.patch.apply import apply
from quorate.kube.patch.fieldset import EMPTY
from quorate.kube.patch.managed import same_managers, track
from quorate.kube.times import time_text
from quorate.kube.versions import DEFAULT, TOPOLOGY_LABELS, Kubernetes
from quorate.simulator.apiserver import deletion, prepare
from quorate.simulator.apiserver.access import escalation_check
from quorate.simulator.apiserver.access.authorizer import AuthorizationMode, Authorizer
from quorate.simulator.apiserver.access.rbac import GROUP as RBAC_GROUP
from quorate.simulator.apiserver.admission import MUTATING, POSTED, RBAC_PLUGINS, VALIDATING, simulated_webhooks
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import Plugin, PluginChain, without
from quorate.simulator.apiserver.admission.dynamic.configurations import RESOURCES as CONFIGURATIONS
from quorate.simulator.apiserver.admission.dynamic.configurations import AdmissionConfigurations
from quorate.simulator.apiserver.admission.dynamic.phases import DynamicAdmission, MutatingPhase, ValidatingPhase
from quorate.simulator.apiserver.admission.simulated_webhooks import WebhookRule
from quorate.simulator.apiserver.admission.webhook_client import WebhookFunctions
from quorate.simulator.apiserver.conversion import is_converted, stored_kind, to_served
from quorate.simulator.apiserver.custom.version import CustomResources, Registry
from quorate.simulator.apiserver.decoding import convert_to_stored, decode_body, decode_patched, duplicate_warnings
from quorate.simulator.apiserver.event_ttl import EventTTL
from quorate.simulator.apiserver.listing import Compaction
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.apiserver.prepare import check_name, check_namespace, check_path_segment
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.store import Store
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation import validate_as
from quorate.simulator.apiserver.validation.errors import status_error
from quorate.simulator.loop import RandomStreams, SimulationLoop

# Applies patches and server-side apply. (Kubernetes: endpoints/handlers/patch.go.)


def merge_configuration(
    kind: APIResource, current: Obj | None, config: Any, options: Options, now: Instant, subresource: str
) -> Obj:
    """Return what a server-side apply makes of an object of the served kind, or of a Scale. Raises StatusError, ValueError."""
    try:
        type, reset = (kind.type, EMPTY) if subresource == "scale" else strategy_of(kind).field_ownership(kind)
        manager, force, time = options.field_manager, options.force, time_text(now)
        return apply(
            type, current, config, manager, force, time, kind.api_version, subresource, kind=kind.kind, reset=reset
        )
    except PatchError as error:
        raise patch_status_error(error) from None


def server_side_apply(
    server: "ApiServer",
    resource: APIResource,
    namespace: str,
    name: str,
    body: Body,
    options: Options,
    subresource: str,
    old: Obj | None,
) -> WriteResult:
    """Apply a configuration, creating the object if it does not exist. Raises StatusError."""
    config: Any = body.tree
    if not isinstance(config, dict):
        raise bad_request("error decoding YAML: json: cannot unmarshal into Go value of type map[string]interface {}")
    if old is None and subresource:
        raise not_found(resource.plural, resource.group, name)
    current = to_served(resource, old) if old is not None and is_converted(resource) else old
    try:
        merged = merge_configuration(resource, current, config, options, server.loop.now(), subresource)
    except ValueError as error:
        # The stored object does not match the current schema of its CRD.
        object_text = f"{namespace}/{name}; {resource.api_version}, Kind={resource.kind}"
        raise StatusError("", f"failed to create typed live object ({object_text}): {error}", code=500) from None
    if body.duplicates and options.field_validation == "Strict":
        raise bad_request(f"error strict decoding YAML: error converting YAML to JSON: {', '.join(body.duplicates)}")
    warnings = () if options.field_validation == "Ignore" else duplicate_warnings(body.duplicates)
    if old is None and (uid := metadata_of(config).get("uid")):
        message = f"uid mismatch: the provided object specified uid {uid}, and no existing object was found"
        raise conflict(resource.plural, resource.group, name, message)
    check_namespace(resource, namespace, merged)
    check_name(name, merged)
    if old is not None and merged is current:
        return WriteResult(200, old, warnings)
    try:
        obj = strategy_of(resource).decode(resource, merged).obj
    except DecodeError as error:
        raise StatusError("", str(error), code=500) from None
    return server.write(resource, namespace, subresource, obj, old, options, warnings, applied=True)


def patch_status_error(error: PatchError) -> StatusError:
    """Convert a PatchError to a StatusError."""
    return StatusError(error.reason, error.message, error.details, code=error.code)


# The steps of every create and update, in order. Each takes the request and the object, and returns the object.
#
# A `StatusError` at any step leaves the store unchanged.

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

    __slots__ = ("applied", "server", "strategy")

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
            kubernetes=server.kubernetes,
        )
        self.server, self.applied, self.strategy = server, applied, strategy_of(self.resource)


Step = Callable[[WriteRequest, Obj], Obj]


def check_resource_version(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError if the client has changed an older version of the object (409) or must name one (422).

    Mutating admission comes before this, as in Kubernetes.
    """
    old, given = request.old, obj["metadata"].get("resourceVersion") or ""
    if old is None or given == old["metadata"]["resourceVersion"]:
        return obj
    resource, name = request.request_kind, old["metadata"]["name"]
    if prepare.parse_resource_version(given):
        raise conflict(resource.plural, resource.group, name, prepare.MODIFIED)
    if not (request.strategy.allow_unconditional_update or request.options.internal):
        raise prepare.missing_resource_version(resource, name)
    return obj


def deduplicate_owners(request: WriteRequest, obj: Obj) -> Obj:
    meta = obj.get("metadata")
    if meta and len(meta.get("ownerReferences") or ()) > 1:
        obj, warnings = prepare.dedup_owner_references(obj)
        request.warnings += warnings
    return obj


def set_identity(request: WriteRequest, obj: Obj) -> Obj:
    """Give a new object its name, uid and time of creation."""
    if request.old is not None:
        return obj
    resource = request.resource
    meta = prepare.new_metadata(resource, request.namespace, obj, request.now, request.rng)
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
        request.strategy.check_create(request.resource, "" if prepare.has_generated_name(obj, name) else name)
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
    if request.subresource == "status" and not request.strategy.completes_status:
        return obj
    return request.strategy.complete(request, obj, request.server.store.objects)


def validate(request: WriteRequest, obj: Obj) -> Obj:
    """Raise StatusError (422) if the object is invalid, and warn about questionable settings."""
    resource, old = request.resource, request.old
    errors, warnings = request.strategy.validate(resource, request.subresource, obj, old)
    if request.request_kind is not resource:
        errors = [*errors, *validate_as(request.request_kind.group_resource, request.resource.group_resource, obj, old)]
    if errors:
        named = replace(resource, kind=obj["kind"]) if resource.custom and obj.get("kind") else resource
        raise status_error(named, obj["metadata"]["name"], errors)
    if not (request.subresource or request.options.internal):  # clients in this process get no warnings
        warnings = warnings + request.strategy.warnings(obj, old)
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
    if is_terminating and request.strategy.is_finalized(obj):
        server.store.remove(request.group_resource, request.namespace, meta["name"])
        return WriteResult(200, obj, warnings)
    return WriteResult(200, server.put(request.resource, obj), warnings)


class ApiServer:
    """Creates, updates and deletes objects. `listing` and `watching` read from `self.store`.

    `disabled_plugins`: names from `admission.PLUGIN_NAMES`.
    """

    def __init__(
        self,
        store: Store,
        loop: SimulationLoop,
        rng: RandomStreams,
        *,
        managed_fields: bool = True,
        authorization: AuthorizationMode = "always",
        disabled_plugins: frozenset[str] = frozenset(),
        kubernetes: Kubernetes = DEFAULT,
    ) -> None:
        self.kubernetes = kubernetes
        if not kubernetes.has(TOPOLOGY_LABELS):
            disabled_plugins |= {"PodTopologyLabels"}
        self.disabled_plugins = disabled_plugins | (RBAC_PLUGINS if authorization == "always" else frozenset())
        self.authorizer = Authorizer(store.objects, authorization)
        self.store, self.loop, self.rng = store, loop, rng
        self.rest_mapper = RESTMapper()
        self.custom = Registry(self.rest_mapper)
        self.custom.load(store.objects)
        store.subscribe(self.custom.on_change, CustomResources())
        self.managed_fields = managed_fields
        self.event_ttl = EventTTL(store, loop)
        self.compaction = Compaction(store, loop)
        self.webhook_functions = WebhookFunctions()
        configurations = AdmissionConfigurations(store.objects, disabled_plugins)
        store.subscribe(configurations.on_change, CONFIGURATIONS)
        self.dynamic_admission = DynamicAdmission(
            configurations, self.rest_mapper, self.webhook_functions, self.authorizer
        )
        self.posted_plugins = PluginChain(without(POSTED, self.disabled_plugins))
        self._mutating_plugins = without(MUTATING, self.disabled_plugins)
        self.set_webhook_rules(())

    def add_mutating_plugin(self, plugin: Plugin) -> None:
        """Run a further admission plugin after the built-in ones."""
        self._mutating_plugins = (*self._mutating_plugins, plugin)
        self.set_webhook_rules(self.webhook_rules)

    def set_webhook_rules(self, rules: tuple[WebhookRule, ...]) -> None:
        """Replace the simulated webhooks."""
        self.webhook_rules = rules
        plugins = simulated_webhooks.add_annotate_rules(self._mutating_plugins, rules)
        self.mutating = MutatingPhase(PluginChain(plugins), self.dynamic_admission)
        plugins = simulated_webhooks.add_deny_rules(without(VALIDATING, self.disabled_plugins), rules)
        quota = tuple(plugin for plugin in plugins if plugin[0] == simulated_webhooks.QUOTA)
        self.validating = ValidatingPhase(
            PluginChain(plugins[: len(plugins) - len(quota)]), PluginChain(quota), self.dynamic_admission
        )

    # -- the verbs

    def create(self, resource: APIResource, namespace: str, body: Body, options: Options) -> WriteResult:
        obj, warnings = decode_body(self.rest_mapper, resource, body, options.field_validation)
        check_namespace(resource, namespace, obj)
        version = (obj.get("metadata") or {}).get("resourceVersion")
        if version and str(version).isdecimal() and int(version):  # Kubernetes ignores what is not a number
            raise StatusError("", "resourceVersion should not be set on objects to be created", code=500)
        return self.write(resource, namespace, "", obj, None, options, warnings)

    def replace(
        self, resource: APIResource, namespace: str, name: str, body: Body, options: Options, subresource: str = ""
    ) -> WriteResult:
        old = self.store.objects.get(resource.stored_resource, namespace, name)
        obj, warnings = decode_body(self.rest_mapper, resource, body, options.field_validation, old)
        if old is None or obj.get("metadata") is not old["metadata"]:
            _check_identity(resource, namespace, name, subresource, obj, old)
        if old is not None and resource.custom is not None:
            old = strategy_of(resource).from_storage(resource, old)
        return self.write(resource, namespace, subresource, obj, old, options, warnings)

    def patch(
        self,
        resource: APIResource,
        namespace: str,
        name: str,
        body: Body,
        type: Literal["merge", "strategic", "json", "apply"],
        options: Options,
        subresource: str = "",
    ) -> WriteResult:
        check_path_segment(name)
        old = self.store.objects.get(resource.stored_resource, namespace, name)
        if old is not None and resource.custom is not None:
            old = strategy_of(resource).from_storage(resource, old)
        if type == "apply":
            return server_side_apply(self, resource, namespace, name, body, options, subresource, old)
        if old is None:
            raise not_found(resource.plural, resource.group, name)
        current = to_served(resource, old) if is_converted(resource) else old
        try:
            changed = apply_patch(resource, current, body.tree, type)
        except PatchError as error:
            raise patch_status_error(error) from None
        obj, warnings = decode_patched(
            self.rest_mapper, resource, current, changed, body, type, options.field_validation
        )
        if obj.get("metadata") is not old["metadata"]:
            check_namespace(resource, namespace, obj)
            check_name(name, obj)
        return self.write(resource, namespace, subresource, obj, old, options, warnings)

    def write(
        self,
        resource: APIResource,
        namespace: str,
        subresource: str,
        obj: Obj,
        old: Obj | None,
        options: Options,
        warnings: tuple[str, ...] = (),
        applied: bool = False,
    ) -> WriteResult:
        """Take a decoded object through the steps of a write. `old` (None for a create) is of the stored kind.

        `applied`: a server-side apply has already set its managed fields.
        """
        obj = convert_to_stored(self.rest_mapper, resource, obj)
        request = WriteRequest(self, resource, namespace, subresource, old, options, applied, warnings)
        try:
            for step in STEPS:
                obj = step(request, obj)
        except StatusError as error:
            error.warnings = error.warnings or request.warnings
            raise
        return _commit_new(request, obj) if old is None else _commit_update(request, obj, old)

    def delete(self, resource: APIResource, namespace: str, name: str, options: Options) -> WriteResult:
        request_kind, resource = resource, stored_kind(self.rest_mapper, resource)
        strategy = strategy_of(resource)
        check_path_segment(name)
        deletion.check_options(options)
        old = self.store.get(resource.group_resource, namespace, name)
        if old is None:
            raise not_found(request_kind.plural, request_kind.group, name)
        deletion.check_preconditions(resource, old, options)
        warnings = (*self.admit_deletion(request_kind, old, options), *strategy.delete_warnings(options))
        step = deletion.delete(strategy, old, options, self.loop.now())
        last_state = old
        if step.updated is not None:
            last_state = step.updated if options.dry_run else self.put(resource, step.updated)
        if not step.removed:
            return WriteResult(202 if options.orphan_dependents is False else 200, last_state, warnings)
        if not options.dry_run:
            self.store.remove(resource.group_resource, namespace, name)
        returned = last_state if strategy.return_deleted_object else deletion.deleted_status(request_kind, old)
        return WriteResult(200, returned, warnings)

    def admit_deletion(self, request_kind: APIResource, old: Obj, options: Options) -> tuple[str, ...]:
        """Run admission for a deletion and return its warnings. Raises StatusError."""
        kind, meta = stored_kind(self.rest_mapper, request_kind), old["metadata"]
        attributes = self._attributes("DELETE", kind, meta.get("namespace", ""), meta["name"], options)
        attributes.old, attributes.request_kind = old, request_kind
        return self.validating.run(self.mutating.run(attributes, self.store.objects), self.store.objects).warnings

    def admit_posted_object(
        self, resource: APIResource, subresource: str, name: str, posted: APIResource, obj: Obj, options: Options
    ) -> None:
        """Run admission for an object posted to a subresource, such as an Eviction or Binding. Raises StatusError."""
        attributes = self._attributes("CREATE", resource, obj["metadata"].get("namespace", ""), name, options)
        attributes.subresource, attributes.obj, attributes.object_kind = subresource, obj, posted
        self.validating.run_dynamic(self.posted_plugins.run(attributes, self.store.objects), self.store.objects)

    def _attributes(
        self, operation: Literal["CREATE", "DELETE"], resource: APIResource, namespace: str, name: str, options: Options
    ) -> AdmissionAttributes:
        user, now, dry_run = options.user, self.loop.now(), options.dry_run
        return AdmissionAttributes(
            operation, resource, namespace, name, "", None, None, user, now, self.rng, dry_run, options=options
        )

    # -- what the verbs share

    def commit(self, resource: APIResource, obj: Obj, old: Obj, options: Options, subresource: str) -> Obj:
        """Commit the write of a subresource (binding, eviction), with managed fields."""
        if prepare.is_unchanged(obj, old):
            return old
        if self.managed_fields:
            obj = self.update_managed_fields(resource, old, obj, options, subresource)
        return obj if options.dry_run else self.put(resource, obj)

    def update_managed_fields(
        self, resource: APIResource, old: Obj | None, obj: Obj, options: Options, subresource: str
    ) -> Obj:
        """Return the object with updated managedFields, which name the fields of the written version."""
        type, reset = strategy_of(resource).field_ownership(resource)
        served, old_served = obj, old
        if is_converted(resource):
            served, old_served = to_served(resource, obj), to_served(resource, old) if old is not None else None
        tracked = track(
            type,
            old_served,
            served,
            options.field_manager,
            time_text(self.loop.clock.instant),
            resource.api_version,
            subresource,
            reset=reset,
        )
        if served is obj:
            return tracked
        return {**obj, "metadata": {**obj["metadata"], "managedFields": tracked["metadata"].get("managedFields") or []}}

    def put(self, resource: APIResource, obj: Obj) -> Obj:
        """Commit an object and return it with its resourceVersion."""
        if resource.custom is not None:
            obj = strategy_of(resource).to_storage(resource, obj)
        return self.store.put(resource.group_resource, obj)


def _check_identity(
    resource: APIResource, namespace: str, name: str, subresource: str, obj: Obj, old: Obj | None
) -> None:
    """Raise StatusError (400, 404, 409) unless the body of a PUT is the object that the request names, or may become it."""
    check_namespace(resource, namespace, obj)
    check_name(name, obj)
    check_path_segment(name)
    if old is None and (subresource or not strategy_of(resource).allow_create_on_update):
        raise not_found(resource.plural, resource.group, name)
    given_uid = obj["metadata"].get("uid")
    if given_uid and (old is None or given_uid != old["metadata"]["uid"]):
        raise prepare.uid_conflict(resource, namespace, name, given_uid, "" if old is None else old["metadata"]["uid"])
