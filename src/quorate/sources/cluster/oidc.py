"""The `oidc` auth provider of a kubeconfig: an ID token, and a refresh token that renews it.

Issuers may accept a refresh token only once. So, like kubectl, the new tokens are saved in the kubeconfig.
"""

import base64
import json
import time
from typing import Any
from urllib.parse import quote_plus, urlencode

import urllib3

from quorate.sources.cluster.api_connection import describe_failure, tls_context
from quorate.sources.cluster.credentials import Credential
from quorate.sources.cluster.kubeconfig_loader import Entry
from quorate.system.atomic_file import replace_file
from quorate.system.http_client import pool_manager

FORM = "application/x-www-form-urlencoded"


class OidcProvider:
    """The provider of a user. Raises ClusterError if the user has another provider."""

    def __init__(self, user: Entry) -> None:
        provider = Entry(user.name, user.map("auth-provider"), user.file)
        if provider.text("name") != "oidc":
            # kubectl 1.26 removed the others.
            raise user.error(
                f"the auth-provider {provider.text('name')} was replaced by an exec plugin: fetch a new kubeconfig"
            )
        self._user, self._config = user, Entry(user.name, provider.map("config"), user.file)
        self._id_token, self._refresh_token = self._config.text("id-token"), self._config.text("refresh-token")
        self._is_used = False

    def credential(self) -> Credential:
        """Return the ID token, at the second call and after its expiry a new one. Raises ClusterError."""
        if self._is_used or _expiry(self._id_token) < time.time():
            self._refresh()
        self._is_used, token = True, self._id_token
        return Credential(f"Bearer {token}", expires=_expiry(token))

    def _refresh(self) -> None:
        issuer = self._config.text("idp-issuer-url").rstrip("/")
        if not self._refresh_token:
            raise self._error("its ID token has expired and there is no refresh token")
        authority = self._config.content("idp-certificate-authority")
        http = pool_manager(issuer, "", ssl_context=tls_context(authority))
        try:
            discovery = http.request("GET", f"{issuer}/.well-known/openid-configuration", timeout=10.0, retries=False)
            endpoint = discovery.json()["token_endpoint"]
            answer = self._request_token(http, endpoint)
            token = str(answer["id_token"])
        except (KeyError, TypeError, ValueError):
            raise self._error(f"{issuer} issues no new ID token") from None
        except (urllib3.exceptions.HTTPError, OSError) as error:
            raise self._error(f"{issuer}: {describe_failure(error)}") from None
        self._save(token, str(answer.get("refresh_token") or self._refresh_token))

    def _request_token(self, http: Any, endpoint: str) -> Any:
        """Send the client's secret in the header, and then in the form: issuers differ (golang.org/x/oauth2 does so, too)."""
        client, secret = self._config.text("client-id"), self._config.text("client-secret")
        form = {"grant_type": "refresh_token", "refresh_token": self._refresh_token}
        basic = base64.b64encode(f"{quote_plus(client)}:{quote_plus(secret)}".encode()).decode()
        for headers, fields in (
            ({"Authorization": f"Basic {basic}"}, form),
            ({}, {**form, "client_id": client, **({"client_secret": secret} if secret else {})}),
        ):
            headers = {"Content-Type": FORM, **headers}
            answer = http.request(
                "POST", endpoint, body=urlencode(fields), headers=headers, timeout=10.0, retries=False
            )
            if answer.status == 200:
                return answer.json()
        raise self._error(f"{endpoint} does not accept the refresh token ({answer.status})")

    def _save(self, id_token: str, refresh_token: str) -> None:
        """Replace only the tokens, so that the rest of the file stays as it was written."""
        try:
            old = text = self._user.file.read_text(encoding="utf-8")
            for was, new in ((self._id_token, id_token), (self._refresh_token, refresh_token)):
                text = text.replace(was, new) if was else text
            if text != old:
                replace_file(self._user.file, text.encode())
        except OSError as error:
            raise self._error(f"cannot save the new tokens in the kubeconfig: {error.strerror}") from None
        self._id_token, self._refresh_token = id_token, refresh_token

    def _error(self, message: str) -> Exception:
        return self._user.error(f"cannot get its credentials: {message}; log in again, or choose another --context")


def _expiry(token: str) -> float:
    """Return when an ID token expires, as Unix time; 0 if it does not say."""
    try:
        claims = token.split(".")[1]
        return float(json.loads(base64.urlsafe_b64decode(claims + "=" * (-len(claims) % 4)))["exp"])
    except (IndexError, KeyError, ValueError, TypeError):
        return 0.0
