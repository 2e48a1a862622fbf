"""Strategies for custom resources and for their definitions."""

from typing import Any, cast

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.decode import Decoded, DecodeError, cannot_handle
from quorate.kube.errors import bad_request, forbidden
from quorate.kube.indexer import key_of
from quorate.kube.objects import set_condition, spec_of, status_of
from quorate.kube.patch.fieldset import EMPTY, Node
from quorate.kube.schema import Type
from quorate.kube.times import time_text
from quorate.simulator.apiserver.custom import decoding
from quorate.simulator.apiserver.custom.internal_form import decode_schemas
from quorate.simulator.apiserver.custom.version import (
    CLEANUP_FINALIZER,
    CustomResourceVersion,
    storage_version,
    type_of,
)
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.strategies.strategy import Strategy
from quorate.simulator.apiserver.validation.errors import FieldError

# Strategy for CustomResourceDefinitions: initial status, stored versions, first step of a deletion.
#
# (Kubernetes: apiextensions-apiserver's registry/customresourcedefinition.)


class CustomResourceDefinitionStrategy(Strategy):
    def decode(self, resource: APIResource, body: Any, old: Obj | None = None) -> Decoded:
        try:
            decoded = super().decode(resource, body)
            return decoded._replace(obj=decode_schemas(decoded.obj))
        except DecodeError as error:
            raise DecodeError(f"{cannot_handle(resource)}{error}") from None

    def prepare_for_create(self, resource: APIResource, obj: Obj) -> Obj:
        version = storage_version(spec_of(obj))
        stored = [version] if version else None
        status = {"conditions": None, "acceptedNames": {"plural": "", "kind": ""}, "storedVersions": stored}
        return {**obj, "status": status}

    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        """Add the storage version to status.storedVersions, which lists every version ever stored."""
        result = super().prepare_for_update(resource, subresource, new, old)
        version = storage_version(spec_of(result))
        status = status_of(result)
        stored = list(status.get("storedVersions") or ())
        if subresource or not version or version in stored:
            return result
        return {**result, "status": {**status, "storedVersions": [*stored, version]}}

    def mark_terminating(self, obj: Obj, now: Instant) -> Obj:
        """Return the definition after its first DELETE: terminating, with a finalizer until its objects are deleted."""
        meta, status = obj["metadata"], status_of(obj)
        finalizers = list(meta.get("finalizers") or ())
        if CLEANUP_FINALIZER not in finalizers:
            finalizers.append(CLEANUP_FINALIZER)
        conditions = set_condition(
            status.get("conditions") or (),
            "Terminating",
            "True",
            now,
            reason="InstanceDeletionPending",
            message="CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon",
        )
        return {
            **obj,
            "metadata": {**meta, "deletionTimestamp": time_text(now), "finalizers": finalizers},
            "status": {**status, "conditions": conditions},
        }


# Strategy for custom resources (Kubernetes: apiextensions-apiserver's registry/customresource).
#
# `APIResource.custom` is a `CustomResourceVersion`; None for built-in kinds.

STATUS_METADATA = ("managedFields", "resourceVersion")
"""The only metadata that a write to the status of a custom object may set."""


class CustomResourceStrategy(Strategy):
    def decode(self, resource: APIResource, body: Any, old: Obj | None = None) -> Decoded:
        custom: CustomResourceVersion = resource.custom
        try:
            return decoding.decode(custom.schema, custom.preserve_unknown_fields, body)
        except DecodeError as error:
            raise DecodeError(f"{cannot_handle(resource)}{error}") from None

    def from_storage(self, resource: APIResource, obj: Obj) -> Obj:
        """Return a stored object as this version serves it: with its apiVersion, pruned, with defaults."""
        custom: CustomResourceVersion = resource.custom
        if "uid" not in obj.get("metadata", ()):
            return obj
        key = key_of(obj)
        cached = custom.read_cache.get(key)
        if cached is not None and (cached[0] is obj or cached[1] is obj):
            return cached[1]
        new = obj if obj["apiVersion"] == resource.api_version else {**obj, "apiVersion": resource.api_version}
        if not custom.preserve_unknown_fields:
            new = decoding.prune(custom.schema, new, root=True)
        new = decoding.apply_defaults(custom.schema, new)
        custom.read_cache[key] = (obj, new)
        return cast(Obj, new)

    def to_storage(self, resource: APIResource, obj: Obj) -> Obj:
        """Return the object with the apiVersion of its storage version."""
        version = f"{resource.group}/{resource.custom.storage_version}"
        return obj if obj["apiVersion"] == version else {**obj, "apiVersion": version}

    def field_ownership(self, resource: APIResource) -> tuple[Type | str, Node | None]:
        custom: CustomResourceVersion = resource.custom
        return type_of(custom.schema_json), None if custom.status else EMPTY

    def check_create(self, resource: APIResource, name: str) -> None:
        """Raise StatusError (403) while the CustomResourceDefinition is being deleted."""
        if resource.custom.terminating:
            message = "create not allowed while custom resource definition is terminating"
            raise forbidden(resource.plural, resource.group, name, message)

    def prepare_for_create(self, resource: APIResource, obj: Obj) -> Obj:
        """Drop the status if only the status subresource may write it."""
        return {k: v for k, v in obj.items() if k != "status"} if resource.custom.status else obj

    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        if subresource != "status":
            return super().prepare_for_update(resource, subresource, new, old)
        meta = dict(old["metadata"])
        for field in STATUS_METADATA:
            copy_field(meta, field, new["metadata"])
        result = {**old, "metadata": meta}
        copy_field(result, "status", new)
        return result

    def changes_generation(self, new: Obj, old: Obj) -> bool:
        return any(new.get(f) != old.get(f) for f in (new.keys() | old.keys()) - {"metadata", "apiVersion"})

    def validate(
        self, resource: APIResource, subresource: str, obj: Obj, old: Obj | None
    ) -> tuple[list[FieldError], list[str]]:
        from quorate.simulator.apiserver.custom import object_validation

        custom: CustomResourceVersion = resource.custom
        if old is not None and subresource == "status":
            return object_validation.validate_status_update(custom, obj, old)
        errors, warnings = object_validation.validate(resource, custom, obj, old)
        return errors, [*warnings, *decoding.warnings(obj["metadata"], old["metadata"] if old else None)]


def schema_of(resource: APIResource) -> Obj | None:
    """Return the schema for OpenAPI documents; None for a built-in kind."""
    return resource.custom.schema if resource.custom is not None else None


def check_kind(resource: APIResource, body: Obj) -> None:
    """Check apiVersion and kind of a custom object. Raises StatusError (400)."""
    api_version = body.get("apiVersion")
    if not body.get("kind"):
        text = orjson.dumps(body).decode()
        shown = text if len(text) <= 30 else f"{text[:30]} ..."
        message = f"Object 'Kind' is missing in '{text}' ({shown})"
        raise bad_request(f"the object provided is unrecognized (must be of type {resource.kind}): {message}")
    if api_version and api_version != resource.api_version:
        raise bad_request(
            f"the API version in the data ({api_version}) does not match the expected API version ({resource.api_version})"
        )


def check_version(resource: APIResource) -> None:
    """Raises StatusError (500) if the version needs a conversion webhook: Quorate does not call those."""
    custom: CustomResourceVersion | None = resource.custom
    if custom is not None and custom.needs_webhook and resource.version != custom.storage_version:
        stored = f"{resource.group}/{custom.storage_version}"
        message = (
            f"conversion webhook for {stored}, Kind={resource.kind} failed: conversion webhooks are not supported; "
            f"use the storage version {stored}"
        )
        raise internal_error(message)
