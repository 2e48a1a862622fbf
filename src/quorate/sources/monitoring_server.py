"""Requests to a monitoring server, such as Prometheus or Alertmanager: its URL, authentication and errors."""

import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import urllib3

from quorate.monitoring.routing import is_url
from quorate.sources.alerts import InputError
from quorate.system.http_client import NoResponseError, json_of, pool_manager, request

TIMEOUT = urllib3.Timeout(connect=5.0, read=15.0)


class MonitoringServer:
    """`url` is that of the server, with a path if it has one. Raises InputError for a wrong one.

    NAME   of the software; also that of its option, and the prefix of the variables with its login
    KEY    one that each of its responses has
    """

    NAME = KEY = ""

    def __init__(self, url: str, environment: Mapping[str, str] = os.environ) -> None:
        self.url, self.prefix = url.rstrip("/"), self.NAME.upper()
        self.label = f"--{self.NAME.lower()} {re.sub('//[^/]*@', '//', self.url, count=1)}"
        if not self.url.startswith(("http://", "https://")):
            host = url.rpartition("@")[2]  # strip the credentials
            raise InputError(f"--{self.NAME.lower()}: write the address with http:// or https://, not {host!r}")
        if not is_url(self.url):
            raise InputError(f"{self.label}: this address has no valid host or port")
        self._headers = {"Accept": "application/json", **_login(self.prefix, environment)}
        self._pool = pool_manager(self.url)

    def _get(self, path: str, fields: Mapping[str, str]) -> Any:
        """Return the JSON of a response; also for a rejected query."""
        response = self._request("GET", path, fields=fields)
        answer = json_of(response)
        if not isinstance(answer, dict) or self.KEY not in answer:
            raise self._other_api(response, path)
        return answer

    def _request(self, method: str, path: str, **content: Any) -> urllib3.BaseHTTPResponse:
        """`content`: urllib3's `fields` or `json`. Raises NoResponseError, and InputError if authentication fails."""
        try:
            response = request(self._pool, method, self.url + path, headers=self._headers, timeout=TIMEOUT, **content)
        except NoResponseError as reason:
            raise NoResponseError(f"{self.label}: no response: {reason}") from None
        if response.status in (401, 403):
            raise InputError(
                f"{self.label}: authentication failed ({response.status}): set {self.prefix}_TOKEN, or {self.prefix}_USER and "
                f"{self.prefix}_PASSWORD"
            )
        return response

    def _other_api(self, response: urllib3.BaseHTTPResponse, path: str) -> InputError:
        whose = f"{self.NAME}'{'' if self.NAME.endswith('s') else 's'}"
        return InputError(f"{self.label}: this is not {whose} API ({response.status} at {path}): is a path missing?")


def _login(prefix: str, environment: Mapping[str, str]) -> dict[str, str]:
    token, file = environment.get(f"{prefix}_TOKEN", "").strip(), environment.get(f"{prefix}_TOKEN_FILE")
    if not token and file:
        try:
            token = Path(file).read_text("utf-8", "replace").strip()
        except OSError as error:
            raise InputError(f"{prefix}_TOKEN_FILE: {file}: {error.strerror}") from None
    if not (token.isascii() and token.isprintable()):  # The error of http.client would quote it.
        raise InputError(f"{prefix}_TOKEN or {prefix}_TOKEN_FILE: a token is one line of ASCII characters")
    if token:
        return {"Authorization": f"Bearer {token}"}
    user = environment.get(f"{prefix}_USER")
    login = f"{user}:{environment.get(f'{prefix}_PASSWORD', '')}"
    return dict(urllib3.make_headers(basic_auth=login)) if user else {}
