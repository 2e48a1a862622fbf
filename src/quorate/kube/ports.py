"""The two ports of every component: `Reader` (an indexed cache) and `Writer` (requests to the API server)."""

from collections.abc import Iterable, Sequence
from typing import Any, Literal, Protocol, TypeVar

from quorate.kube import Obj

V = TypeVar("V")
Subresource = Literal["", "status", "scale", "resize", "finalize", "approval"]


class Reader(Protocol):
    """An indexed cache of committed objects. Never change the objects that it returns.

    Indexes that always exist (kube/indexer.py): on every resource "owner" (uid of the controller ownerReference),
    "owners" (uid of any ownerReference) and "uid"; on pods "node" (spec.nodeName) and "claim" ("namespace/claimName").
    "uid" and "owners" also work over all resources at once ("*"). Controllers declare further ones.
    """

    def get(self, resource: str, namespace: str, name: str) -> Obj | None: ...

    def list(self, resource: str, namespace: str | None = None) -> Iterable[Obj]:
        """Return all objects of a resource, or those of one namespace, ordered by (namespace, name)."""
        ...

    def indexed(self, resource: str, index: str, value: str) -> Sequence[Obj]:
        """Return the objects for which the index gives `value`, ordered by (namespace, name)."""
        ...

    def view(self, kind: type[V]) -> V:
        """Return the shared instance of a declared view (see `controller.View`). Never change it."""
        ...


class Writer(Protocol):
    """API requests as one user. Every method returns the committed object and raises StatusError."""

    def create(self, resource: str, obj: Obj) -> Obj: ...

    def get(self, resource: str, namespace: str, name: str) -> Obj:
        """Read from the API server, not the cache, as Kubernetes controllers do before they adopt."""
        ...

    def list(
        self, resource: str, namespace: str = "", label_selector: str = "", field_selector: str = ""
    ) -> list[Obj]: ...

    def update(self, resource: str, obj: Obj, subresource: Subresource = "") -> Obj: ...

    def patch(
        self,
        resource: str,
        namespace: str,
        name: str,
        body: Any,
        type: Literal["merge", "strategic", "json"] = "merge",
        subresource: Subresource = "",
    ) -> Obj: ...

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
    ) -> Obj: ...

    def evict(self, namespace: str, name: str, grace_seconds: int | None = None) -> Obj:
        """Return the pod as it is now, or its last state if it is deleted."""
        ...

    def bind(self, namespace: str, name: str, uid: str, node: str) -> Obj:
        """Return the pod as it is now."""
        ...

    def issue_token(self, secret: Obj, claims: Obj) -> Obj:
        """Update a Secret with a signed service account token."""
        ...

    def sign_certificate(self, request: Obj) -> Obj:
        """Write the certificate to the status of a CertificateSigningRequest. Without a CA the request stays as it is."""
        ...
