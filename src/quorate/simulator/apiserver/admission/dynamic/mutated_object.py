"""Takes an object that a webhook or policy has changed back into the write path: decode it, restore system fields, default it."""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.decode import DecodeError
from quorate.kube.objects import metadata_of
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.decoding import convert_to_stored
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.prepare import PREPARE
from quorate.simulator.apiserver.strategies.registry import strategy_of

SERVER_METADATA = ("uid", "creationTimestamp", "generation", "managedFields", "namespace", "resourceVersion")
"""Metadata that the server has set before admission. Webhooks cannot change it."""


def with_mutated_object(
    attributes: AdmissionAttributes, matched: APIResource, obj: Obj, mapper: RESTMapper
) -> AdmissionAttributes:
    """Return the request with the changed object, which is of the kind `matched`. Raises StatusError (500) if it is invalid."""
    assert attributes.obj is not None
    try:
        new = strategy_of(matched).decode(matched, obj).obj
    except DecodeError as error:
        raise internal_error(str(error)) from None
    new = convert_to_stored(mapper, matched, new)
    resource, submitted = attributes.resource, attributes.obj
    if new.get("apiVersion") != resource.api_version:
        new = {**new, "apiVersion": resource.api_version}
    meta, server_meta = dict(metadata_of(new)), submitted["metadata"]
    for field in SERVER_METADATA:
        if field in server_meta:
            meta[field] = server_meta[field]
        else:
            meta.pop(field, None)
    meta["name"] = server_meta["name"]
    new = {**new, "metadata": meta}
    for step in PREPARE:
        new = step(attributes, new)
    return attributes.with_obj(new)
