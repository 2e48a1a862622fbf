"""Authentication by client certificate, by the server's own token and by service account tokens.

(Kubernetes: apiserver/pkg/authentication, pkg/serviceaccount/claims.go and jwt.go.)
"""

import hmac
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, NoReturn, Protocol
from urllib.parse import unquote

from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError
from quorate.kube.objects import is_terminating, uid_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.user import (
    ADMIN,
    ANONYMOUS,
    AUTHENTICATED,
    UNAUTHENTICATED,
    User,
    service_account_groups,
    service_account_username,
    sorted_extra,
    split_service_account,
    with_authenticated_group,
)
from quorate.simulator.loop import SimulationLoop

ISSUER = "https://kubernetes.default.svc.cluster.local"
"""Issuer of service account tokens, and the audience of the API server."""
LEGACY_ISSUER, LEGACY = "kubernetes/serviceaccount", "kubernetes.io/serviceaccount"
"""Issuer of tokens in Secrets, and the prefix of their claims."""
CREDENTIAL = "authentication.kubernetes.io/credential-id"
INVALID = "invalid bearer token"


class Keys(Protocol):
    """Signs tokens and verifies them. Implemented in server.credentials."""

    def sign(self, claims: dict[str, Any]) -> str: ...

    def read(self, token: str) -> dict[str, Any] | None:
        """Return the claims; None if this key has not signed the token."""
        ...


class Authority(Protocol):
    """The cluster's CA. Implemented in server.credentials."""

    certificate: bytes

    def sign(self, request: bytes, usages: tuple[str, ...], seconds: int | None) -> bytes:
        """Return the certificate for a request (both PEM). `seconds`: how long it shall be valid; None: a year."""
        ...


class InvalidTokenError(Exception):
    """A token is invalid. The message is that of a TokenReview."""


def _invalid(why: str) -> InvalidTokenError:
    return InvalidTokenError(f"[{INVALID}, {why}]")


@dataclass(frozen=True, slots=True)
class Certificate:
    """A verified client certificate: the subject's CN and Os, and its SHA-256 fingerprint in hex."""

    common_name: str
    organizations: tuple[str, ...]
    fingerprint: str


class Authenticator:
    """`token` is the administrator's. If it is "", every request is the administrator's."""

    def __init__(self, reader: Reader, loop: SimulationLoop, token: str, keys: Keys) -> None:
        self._reader, self._loop, self._token, self.keys = reader, loop, token, keys
        self._admin_header = f"Bearer {token}".encode()

    def authenticate(self, authorization: str, certificate: Certificate | None) -> User | None:
        """Return the user; None without credentials. `authorization` is the header's value. Raises InvalidTokenError."""
        if certificate is not None and certificate.common_name:
            return _certified_user(certificate)
        if not self._token or hmac.compare_digest(authorization.encode("utf-8", "replace"), self._admin_header):
            return ADMIN
        scheme, _, token = authorization.partition(" ")
        if scheme.lower() != "bearer" or not token.strip():
            return None
        return self.authenticate_token(token.strip(), ())[0]

    def authenticate_token(self, token: str, audiences: tuple[str, ...]) -> tuple[User, list[str]]:
        """Return the token's user and those of `audiences` that it is valid for. Raises InvalidTokenError.

        Without `audiences` it must be valid for the API server.
        """
        requested = audiences or (ISSUER,)
        if self._token and hmac.compare_digest(token.encode("utf-8", "replace"), self._token.encode()):
            return ADMIN, list(requested)
        claims = self.keys.read(token) if token.count(".") == 2 else None
        if claims is None or claims.get("iss") not in (ISSUER, LEGACY_ISSUER):
            raise InvalidTokenError(INVALID)
        if claims["iss"] == LEGACY_ISSUER:
            accepted = [audience for audience in requested if audience == ISSUER]
            return self._legacy(claims, token), accepted or self._wrong_audience((ISSUER,), requested)
        now = self._loop.now() // SECOND
        if now >= claims.get("exp", 0):
            raise _invalid("service account token has expired")
        if now < claims.get("nbf", 0):
            raise _invalid("service account token is not valid yet")
        accepted = [audience for audience in requested if audience in claims.get("aud", ())]
        return self._service_account(claims), accepted or self._wrong_audience(claims.get("aud", ()), requested)

    def _wrong_audience(self, audiences: Any, requested: tuple[str, ...]) -> NoReturn:
        actual, target = _format_audiences(audiences), _format_audiences(requested)
        raise _invalid(f"token audiences {actual} is invalid for the target audiences {target}")

    def _legacy(self, claims: dict[str, Any], token: str) -> User:
        """Validate a token from a Secret. The Secret and the account must still exist (pkg/serviceaccount/legacy.go)."""
        namespace, name = claims[f"{LEGACY}/namespace"], claims[f"{LEGACY}/service-account.name"]
        secret = self._reader.get("secrets", namespace, claims[f"{LEGACY}/secret.name"])
        if secret is None or is_terminating(secret):
            raise _invalid("service account token has been invalidated")
        if not hmac.compare_digest((secret.get("data") or {}).get("token", ""), b64encode(token.encode()).decode()):
            raise _invalid("service account token does not match server's copy")
        account, uid = self._reader.get("serviceaccounts", namespace, name), claims[f"{LEGACY}/service-account.uid"]
        if account is None:
            raise _invalid(f'serviceaccounts "{name}" not found')
        if is_terminating(account):
            raise _invalid(f"service account {namespace}/{name} has been deleted")
        if uid_of(account) != uid:
            message = f"service account UID ({uid_of(account)}) does not match claim ({uid})"
            raise _invalid(message)
        return with_authenticated_group(
            User(service_account_username(namespace, name), service_account_groups(namespace), uid)
        )

    def _service_account(self, claims: dict[str, Any]) -> User:
        private = claims["kubernetes.io"]
        namespace, ref = private["namespace"], private["serviceaccount"]
        self._check_exists("serviceaccounts", namespace, ref)
        extra = [(CREDENTIAL, [f"JTI={claims['jti']}"])]
        for kind, scope_namespace in (("pod", namespace), ("secret", namespace), ("node", "")):
            reference = private.get(kind)
            if reference is None:
                continue
            if kind != "node" or "pod" not in private:  # a pod can outlive its node
                self._check_exists(f"{kind}s", scope_namespace, reference)
            if kind != "secret":
                extra.append((f"authentication.kubernetes.io/{kind}-name", [reference["name"]]))
                extra.append((f"authentication.kubernetes.io/{kind}-uid", [reference.get("uid", "")]))
        name = service_account_username(namespace, ref["name"])
        return with_authenticated_group(User(name, service_account_groups(namespace), ref["uid"], sorted_extra(extra)))

    def _check_exists(self, resource: str, namespace: str, ref: dict[str, str]) -> None:
        """Check that the object a token is bound to still exists with the same uid."""
        found = self._reader.get(resource, namespace, ref["name"])
        if found is None or uid_of(found) != ref.get("uid"):
            raise _invalid("service account token has been invalidated")


@lru_cache(maxsize=64)
def _certified_user(certificate: Certificate) -> User:
    extra = sorted_extra([(CREDENTIAL, [f"X509SHA256={certificate.fingerprint}"])])
    return with_authenticated_group(User(certificate.common_name, certificate.organizations, extra=extra))


def _format_audiences(audiences: Any) -> str:
    return "[" + " ".join(f'"{audience}"' for audience in audiences) + "]"


# User impersonation by the Impersonate headers (kubectl --as, --as-group, --as-uid).
#
# (Kubernetes: apiserver/pkg/endpoints/filters/impersonation.) edge.app joins the values of a repeated header with
# line breaks.

USER, GROUP, UID, EXTRA = "impersonate-user", "impersonate-group", "impersonate-uid", "impersonate-extra-"
AUTHENTICATION = "authentication.k8s.io"


def requested_user(headers: dict[str, str]) -> User | None:
    """Return the user in the headers; None without them. Raises StatusError (500) for groups, uid or extra without a user."""
    name = headers.get(USER, "")
    groups = tuple(g for g in headers.get(GROUP, "").split("\n") if g)
    uid = headers.get(UID, "")
    extra = sorted_extra(
        (unquote(key.removeprefix(EXTRA)), value.split("\n")) for key, value in headers.items() if key.startswith(EXTRA)
    )
    if not name:
        if groups or uid or extra:
            raise StatusError("InternalError", "requested groups, uid or extra without impersonating a user")
        return None
    return User(name, groups, uid, extra)


def required_permissions(user: User) -> Iterator[Attributes]:
    """Yield the permissions that are needed to impersonate this user."""
    service_account = split_service_account(user.name)
    if service_account is not None:
        yield Attributes("impersonate", "", "", "v1", "serviceaccounts", "", service_account[1], service_account[0])
    else:
        yield Attributes("impersonate", "", "", "v1", "users", "", user.name)
    for group in user.groups:
        yield Attributes("impersonate", "", "", "v1", "groups", "", group)
    for key, values in user.extra:
        for value in values:
            yield Attributes("impersonate", "", AUTHENTICATION, "v1", "userextras", key, value)
    if user.uid:
        yield Attributes("impersonate", "", AUTHENTICATION, "v1", "uids", "", user.uid)


def with_implied_groups(user: User) -> User:
    """Add the groups that every such user is in."""
    groups = user.groups
    service_account = split_service_account(user.name)
    if service_account is not None and not groups:
        groups = service_account_groups(service_account[0])
    if user.name == ANONYMOUS.name:
        if UNAUTHENTICATED not in groups:
            groups = (*groups, UNAUTHENTICATED)
    elif AUTHENTICATED not in groups and UNAUTHENTICATED not in groups:
        groups = (*groups, AUTHENTICATED)
    return User(user.name, groups, user.uid, user.extra)
