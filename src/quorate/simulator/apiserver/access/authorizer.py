"""Authorize each HTTP request once, before it is routed.

Controllers in this process call `ApiServer` directly and are not authorized.
"""

from base64 import urlsafe_b64encode
from dataclasses import replace
from typing import Any, Literal

import orjson

from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access import authenticate
from quorate.simulator.apiserver.access.attributes import Attributes, attributes_of, forbidden
from quorate.simulator.apiserver.access.authenticate import Authenticator, Authority
from quorate.simulator.apiserver.access.rbac import RbacAuthorizer
from quorate.simulator.apiserver.access.user import MASTERS, User
from quorate.simulator.apiserver.http import HttpRequest

AuthorizationMode = Literal["always", "rbac"]
"""always: authenticated users can do everything (AlwaysAllow)."""


class Authorizer:
    """Decides what users can do.

    authenticator   set when the simulated cluster is served over the network; None before
    authority       the CA that signs client certificates, if it is served with TLS
    """

    def __init__(self, reader: Reader, authorization: AuthorizationMode = "always") -> None:
        self.authorization = authorization
        self.rbac = RbacAuthorizer(reader)
        self.authenticator: Authenticator | None = None
        self.authority: Authority | None = None

    def authorize(self, request: HttpRequest) -> HttpRequest:
        """Return the request with its effective user, after impersonation. Raises StatusError (403, 500)."""
        may_impersonate = "impersonate-" in " ".join(request.headers)
        impersonated = authenticate.requested_user(request.headers) if may_impersonate else None
        if impersonated is not None:
            for attributes in authenticate.required_permissions(impersonated):
                self._require(request.user, attributes)
            request = replace(request, user=authenticate.with_implied_groups(impersonated))
        if self.authorization == "rbac" and MASTERS not in request.user.groups:
            self._require(request.user, attributes_of(request))
        return request

    def decide(self, user: User, attributes: Attributes) -> tuple[bool, str]:
        """Return (allowed, reason)."""
        if self.is_superuser(user):
            return True, ""
        return self.rbac.decide(user, attributes)

    def is_superuser(self, user: User) -> bool:
        """Whether the user can do everything, without any rule."""
        return self.authorization == "always" or MASTERS in user.groups

    def sign(self, claims: dict[str, Any]) -> str:
        """Return a JSON Web Token with these claims.

        Without an authenticator the token is unsigned and cannot be used to authenticate.
        """
        return self.authenticator.keys.sign(claims) if self.authenticator is not None else _unsigned(claims)

    def _require(self, user: User, attributes: Attributes) -> None:
        allowed, reason = self.decide(user, attributes)
        if not allowed:
            raise forbidden(user.name, attributes, reason)


def _unsigned(claims: dict[str, Any]) -> str:
    return f"{_encode({'alg': 'none', 'typ': 'JWT'})}.{_encode(claims)}."


def _encode(value: dict[str, Any]) -> str:
    return urlsafe_b64encode(orjson.dumps(value)).decode().rstrip("=")
