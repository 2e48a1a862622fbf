"""The write path of the API server, for HTTP clients and for controllers (through `client`).

A body is decoded, converted to the kind as which its objects are stored (see `conversion`), and goes through
`write_steps.STEPS`. A `StatusError` leaves the store unchanged.
"""

from typing import Literal

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.errors import StatusError, not_found
from quorate.kube.patch.managed import track
from quorate.kube.times import time_text
from quorate.simulator.apiserver import deletion, patching, prepare, write_steps
from quorate.simulator.apiserver.access.authorizer import AuthorizationMode, Authorizer
from quorate.simulator.apiserver.admission import MUTATING, POSTED, RBAC_PLUGINS, VALIDATING, webhook_rules
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import PluginChain, without
from quorate.simulator.apiserver.admission.dynamic.configurations import RESOURCES as CONFIGURATIONS
from quorate.simulator.apiserver.admission.dynamic.configurations import AdmissionConfigurations
from quorate.simulator.apiserver.admission.dynamic.functions import WebhookFunctions
from quorate.simulator.apiserver.admission.dynamic.phases import DynamicAdmission, MutatingPhase, ValidatingPhase
from quorate.simulator.apiserver.admission.simulated_webhooks import WebhookRule
from quorate.simulator.apiserver.bodies import Body
from quorate.simulator.apiserver.compaction import Compaction
from quorate.simulator.apiserver.conversion import is_converted, stored_kind, to_served
from quorate.simulator.apiserver.custom.registry import CustomResources, Registry
from quorate.simulator.apiserver.decoding import convert_to_stored, decode_body, decode_patched
from quorate.simulator.apiserver.event_ttl import EventTTL
from quorate.simulator.apiserver.naming import check_name, check_namespace, check_path_segment, uid_conflict
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.store.store import Store
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.random_streams import RandomStreams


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
    ) -> None:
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
        self.set_webhook_rules(())

    def set_webhook_rules(self, rules: tuple[WebhookRule, ...]) -> None:
        """Replace the simulated webhooks."""
        self.webhook_rules = rules
        plugins = webhook_rules.add_annotate_rules(without(MUTATING, self.disabled_plugins), rules)
        self.mutating = MutatingPhase(PluginChain(plugins), self.dynamic_admission)
        plugins = webhook_rules.add_deny_rules(without(VALIDATING, self.disabled_plugins), rules)
        quota = tuple(plugin for plugin in plugins if plugin[0] == webhook_rules.QUOTA)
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
            return patching.server_side_apply(self, resource, namespace, name, body, options, subresource, old)
        if old is None:
            raise not_found(resource.plural, resource.group, name)
        current = to_served(resource, old) if is_converted(resource) else old
        changed = patching.patch_object(resource, current, body, type)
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
        request = write_steps.WriteRequest(self, resource, namespace, subresource, old, options, applied, warnings)
        return write_steps.run(request, obj)

    def delete(self, resource: APIResource, namespace: str, name: str, options: Options) -> WriteResult:
        request_kind, resource = resource, stored_kind(self.rest_mapper, resource)
        strategy = strategy_of(resource)
        check_path_segment(name)
        deletion.check_options(options)
        old = self.store.get(resource.group_resource, namespace, name)
        if old is None:
            raise not_found(request_kind.plural, request_kind.group, name)
        error = deletion.precondition_error(resource, old, options)
        if error is not None:
            raise error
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
        attributes = AdmissionAttributes(
            "DELETE",
            kind,
            meta.get("namespace", ""),
            meta["name"],
            "",
            None,
            old,
            options.user,
            self.loop.now(),
            self.rng,
            options.dry_run,
            request_kind,
            options,
        )
        return self.validating.run(self.mutating.run(attributes, self.store.objects), self.store.objects).warnings

    def admit_posted_object(
        self, resource: APIResource, subresource: str, name: str, posted: APIResource, obj: Obj, options: Options
    ) -> None:
        """Run admission for an object posted to a subresource, such as an Eviction or Binding. Raises StatusError."""
        namespace = obj["metadata"].get("namespace", "")
        attributes = AdmissionAttributes(
            "CREATE",
            resource,
            namespace,
            name,
            subresource,
            obj,
            None,
            options.user,
            self.loop.now(),
            self.rng,
            options.dry_run,
            None,
            options,
            object_kind=posted,
        )
        self.validating.run_dynamic(self.posted_plugins.run(attributes, self.store.objects), self.store.objects)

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

    def adopt_events(self) -> None:
        """After a restart: start the TTL of every stored event."""
        self.event_ttl.adopt()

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
        raise uid_conflict(resource, namespace, name, given_uid, "" if old is None else old["metadata"]["uid"])
