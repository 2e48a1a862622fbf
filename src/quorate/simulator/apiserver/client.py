"""The API client of components in this process: a `Writer` whose requests take the same write path as HTTP requests."""

from base64 import b64decode, b64encode
from dataclasses import replace
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, by_resource
from quorate.kube.certificate_request import RESOURCE as SIGNING_REQUESTS
from quorate.kube.errors import not_found
from quorate.kube.ports import Subresource
from quorate.kube.selectors import parse, parse_fields
from quorate.simulator.apiserver.access.user import user_named
from quorate.simulator.apiserver.http import not_served
from quorate.simulator.apiserver.listing import field_filter
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.subresources import placement


class LocalClient:
    """Sends requests as one user and field manager."""

    def __init__(self, server: ApiServer, user: str, field_manager: str) -> None:
        self.server = server
        self.options = Options(
            user=user_named(user), field_manager=field_manager, field_validation="Ignore", internal=True
        )

    def _kind(self, resource: str) -> APIResource:
        """Look up a resource. Controllers can still use one whose CRD is gone. Raises StatusError (404)."""
        server = self.server
        obj = (
            by_resource(resource)
            or server.rest_mapper.by_resource(resource)
            or server.custom.storage_resources.get(resource)
        )
        if obj is None:
            raise not_served()
        return obj

    def create(self, resource: str, obj: Obj) -> Obj:
        namespace = (obj.get("metadata") or {}).get("namespace", "")
        return self.server.create(self._kind(resource), namespace, Body(obj), self.options).obj

    def get(self, resource: str, namespace: str, name: str) -> Obj:
        api_resource = self._kind(resource)
        obj = self.server.store.get(resource, namespace, name)
        if obj is None:
            raise not_found(api_resource.plural, api_resource.group, name)
        return obj

    def list(self, resource: str, namespace: str = "", label_selector: str = "", field_selector: str = "") -> list[Obj]:
        obj = self.server.store.objects.list(resource, namespace or None)
        if label_selector:
            labels = parse(label_selector)
            obj = [o for o in obj if labels.matches(o["metadata"].get("labels"))]
        if field_selector:
            keep = field_filter(self._kind(resource), parse_fields(field_selector).terms)
            obj = [o for o in obj if keep(o)]
        return list(obj)

    def update(self, resource: str, obj: Obj, subresource: Subresource = "") -> Obj:
        meta = obj["metadata"]
        kind = self._kind(resource)
        namespace, name = meta.get("namespace", ""), meta["name"]
        return self.server.replace(kind, namespace, name, Body(obj), self.options, subresource).obj

    def patch(
        self,
        resource: str,
        namespace: str,
        name: str,
        body: Any,
        type: Literal["merge", "strategic", "json"] = "merge",
        subresource: Subresource = "",
    ) -> Obj:
        kind = self._kind(resource)
        return self.server.patch(kind, namespace, name, Body(body), type, self.options, subresource).obj

    def delete(
        self,
        resource: str,
        namespace: str,
        name: str,
        *,
        uid: str | None = None,
        resource_version: str | None = None,
        grace_seconds: int | None = None,
        propagation: str | None = None,
    ) -> Obj:
        options = replace(
            self.options,
            uid=uid,
            resource_version=resource_version,
            grace_seconds=grace_seconds,
            propagation=propagation,
        )
        return self.server.delete(self._kind(resource), namespace, name, options).obj

    def evict(self, namespace: str, name: str, grace_seconds: int | None = None) -> Obj:
        body: Obj = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name, "namespace": namespace}}
        if grace_seconds is not None:
            body["deleteOptions"] = {"gracePeriodSeconds": grace_seconds}
        return placement.evict(self.server, namespace, name, body, self.options)

    def bind(self, namespace: str, name: str, uid: str, node: str) -> Obj:
        return placement.bind(self.server, namespace, name, (uid, ""), node, {}, self.options)

    def issue_token(self, secret: Obj, claims: Obj) -> Obj:
        token = b64encode(self.server.authorizer.sign(claims).encode()).decode()
        return self.update("secrets", {**secret, "data": {**(secret.get("data") or {}), "token": token}})

    def sign_certificate(self, request: Obj) -> Obj:
        authority, spec = self.server.authorizer.authority, request["spec"]
        if authority is None:
            return request
        signed = authority.sign(b64decode(spec["request"]), tuple(spec["usages"]), spec.get("expirationSeconds"))
        certificate = b64encode(signed).decode()
        return self.update(
            SIGNING_REQUESTS, {**request, "status": {**request["status"], "certificate": certificate}}, "status"
        )
