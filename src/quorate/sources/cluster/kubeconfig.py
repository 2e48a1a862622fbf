"""Read kubeconfigs as client-go does, and obtain the credentials of their users."""

import base64
import binascii
import json
import os
import subprocess
import sys
import time
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote_plus, urlencode

import urllib3

from quorate.kube import Obj, go_yaml
from quorate.kube.clock import SECOND
from quorate.kube.times import parse_time
from quorate.sources.cluster.connection import ClusterError, describe_failure, tls_context
from quorate.sources.cluster.credentials import EXPIRY_MARGIN, Credential, Credentials
from quorate.system.files import replace_file
from quorate.system.http_client import pool_manager
from quorate.system.program_log import log_start

# Load kubeconfigs as kubectl does: files are merged, the first entry of a name counts, and paths are relative to their file.


@dataclass(frozen=True, slots=True)
class Entry:
    """A named cluster, user or context, and the file that defines it."""

    name: str
    fields: Obj
    file: Path

    def text(self, field: str) -> str:
        """Return a text field, "" if it is absent. Raises ClusterError if it is something else."""
        value = self.fields.get(field)
        if value is None or isinstance(value, str):
            return value or ""
        raise self.error(f"{field} is not text: put it in quotes")

    def list(self, field: str) -> list[Any]:
        value = self.fields.get(field) or []
        if not isinstance(value, list):
            raise self.error(f"{field} is not a list")
        return value

    def map(self, field: str) -> Obj:
        value = self.fields.get(field) or {}
        if not isinstance(value, dict):
            raise self.error(f"{field} is not a map")
        return value

    def path(self, field: str) -> Path | None:
        return self.file.parent / text if (text := self.text(field)) else None

    def content(self, field: str) -> bytes:
        """Return what `<field>-data` holds, else the file that `field` names, else b"". Raises ClusterError."""
        try:
            if data := self.text(f"{field}-data"):
                return base64.b64decode(data, validate=True)
            path = self.path(field)
            return path.read_bytes() if path is not None else b""
        except binascii.Error:
            raise self.error(f"{field}-data is not base64: fetch a new kubeconfig") from None
        except OSError as error:
            raise self.error(f"cannot read its {field} {error.filename}: {error.strerror}") from None

    def error(self, message: str) -> ClusterError:
        return ClusterError(f"kubeconfig {self.file}: {self.name}: {message}")


@dataclass(frozen=True, slots=True)
class Kubeconfig:
    """Merged kubeconfigs; each map is by name."""

    current_context: str
    contexts: dict[str, Entry]
    clusters: dict[str, Entry]
    users: dict[str, Entry]


def load_kubeconfig(files: Iterable[Path]) -> Kubeconfig:
    """Load and merge files. Raises ClusterError."""
    current_context = ""
    contexts: dict[str, Entry] = {}
    clusters: dict[str, Entry] = {}
    users: dict[str, Entry] = {}
    for file in files:
        content = _read(file)
        current_context = current_context or str(content.get("current-context") or "")
        for kind, entries in (("context", contexts), ("cluster", clusters), ("user", users)):
            for item in content.get(f"{kind}s") or ():
                if not isinstance(item, dict) or not isinstance(item.get(kind) or {}, dict):
                    raise ClusterError(f"kubeconfig {file}: not a kubeconfig: an entry of {kind}s has no {kind}")
                name = str(item.get("name") or "")
                entries.setdefault(name, Entry(name, item.get(kind) or {}, file))
    return Kubeconfig(current_context, contexts, clusters, users)


def _read(file: Path) -> Obj:
    try:
        content = go_yaml.load(file.read_bytes())
    except go_yaml.YamlError as error:
        where = f"line {error.line}: " if error.line else ""
        raise ClusterError(f"kubeconfig {file}: not YAML: {where}{error}") from None
    except OSError as error:
        raise ClusterError(f"cannot read the kubeconfig {file}: {error.strerror}") from None
    if content is None:
        raise ClusterError(f"kubeconfig {file}: the file is empty")
    if not isinstance(content, dict) or not all(
        isinstance(content.get(part) or [], list) for part in ("contexts", "clusters", "users")
    ):
        raise ClusterError(f"kubeconfig {file}: not a kubeconfig")
    return content


# Credentials from an exec plugin such as `aws`, `gke-gcloud-auth-plugin` or `kubelogin` (client.authentication.k8s.io).

VERSIONS = ("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1")
CLUSTER_EXTENSION = "client.authentication.k8s.io/exec"
"""The cluster's extension that plugins get as `spec.cluster.config`."""


class ExecPlugin:
    """The plugin of a user. Raises ClusterError if its configuration is invalid."""

    def __init__(self, user: Entry, cluster: Entry) -> None:
        self._user = user
        self._settings = settings = Entry(user.name, user.map("exec"), user.file)
        self._version = settings.text("apiVersion")
        if self._version not in VERSIONS:
            raise user.error(f"its exec plugin has apiVersion {self._version or 'none'}; {' and '.join(VERSIONS)} work")
        command = settings.text("command")
        # Go's exec.LookPath searches PATH for a bare name; a path is relative to the kubeconfig.
        self._command = str(user.file.parent.absolute() / command) if os.path.dirname(command) else command
        self._arguments = [str(argument) for argument in settings.list("args")]
        self._variables = {str(v.get("name")): str(v.get("value") or "") for v in settings.list("env")}
        mode = settings.text("interactiveMode") or "IfAvailable"
        self._interactive = mode != "Never" and sys.stdin is not None and sys.stdin.isatty()
        if mode == "Always" and not self._interactive:
            raise user.error(f"its exec plugin {command} asks for input, and there is no terminal: log in first")
        spec: Obj = {"interactive": self._interactive}
        if settings.fields.get("provideClusterInfo"):
            spec["cluster"] = _cluster_info(cluster)
        self._info = json.dumps({"apiVersion": self._version, "kind": "ExecCredential", "spec": spec})

    def run(self) -> Credential:
        """Run the plugin. Raises ClusterError."""
        # Its prompts, such as the URL of a login page, must be visible at once.
        errors = None if sys.stderr is not None and sys.stderr.isatty() else subprocess.PIPE
        log_exit = log_start(self._command)  # its arguments may be credentials
        try:
            done = subprocess.run(
                [self._command, *self._arguments],
                env={**os.environ, **self._variables, "KUBERNETES_EXEC_INFO": self._info},
                stdin=None if self._interactive else subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=errors,
                check=False,
            )
        except FileNotFoundError:
            hint = " ".join(self._settings.text("installHint").split())
            raise self._error(f"{self._command} is not installed", hint or "install it, or correct PATH") from None
        except OSError as error:
            raise self._error(f"cannot run {self._command}: {error.strerror}") from None
        log_exit(done.returncode)
        if done.returncode:
            message = " ".join((done.stderr or b"").decode("utf-8", "replace").split())[-300:]
            raise self._error(f"{self._command} failed with exit code {done.returncode}{message and f': {message}'}")
        return self._decode(done.stdout)

    def _decode(self, output: bytes) -> Credential:
        try:
            answer = json.loads(output)
            version, status = answer["apiVersion"], answer["status"]
            token = status.get("token") or ""
            certificate = [(status.get(f"client{part}Data") or "").encode() for part in ("Certificate", "Key")]
            expires = status.get("expirationTimestamp")
            until = parse_time(expires) / SECOND if expires else None
        except (ValueError, KeyError, TypeError, AttributeError):
            raise self._error(f"{self._command} did not print an ExecCredential") from None
        if version != self._version:
            raise self._error(f"{self._command} answers in {version}, and the kubeconfig expects {self._version}")
        if any(certificate) != all(certificate) or not (token or all(certificate)):
            raise self._error(f"{self._command} returned neither a token nor a certificate with its key")
        return Credential(
            f"Bearer {token}" if token else "", (certificate[0], certificate[1]) if all(certificate) else None, until
        )

    def _error(self, message: str, advice: str = "log in again, or choose another --context") -> Exception:
        return self._user.error(f"cannot get its credentials: {message}; {advice}")


def _cluster_info(cluster: Entry) -> Obj:
    """Return the Cluster of an ExecCredential; its CA is always data, never a path."""
    names = ("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url", "disable-compression")
    info: Obj = {name: cluster.fields[name] for name in names if cluster.fields.get(name)}
    if authority := cluster.content("certificate-authority"):
        info["certificate-authority-data"] = base64.b64encode(authority).decode()
    for extension in cluster.list("extensions"):
        if extension.get("name") == CLUSTER_EXTENSION:
            info["config"] = extension.get("extension")
    return info


# The `oidc` auth provider of a kubeconfig: an ID token, and a refresh token that renews it.
#
# Issuers may accept a refresh token only once. So, like kubectl, the new tokens are saved in the kubeconfig.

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


# Which credentials a kubeconfig's user has.

TOKEN_FILE_SECONDS = 60.0
"""Seconds between two reads of a token file: the kubelet rotates the tokens of pods (client-go: cachingTokenSource)."""


def user_credentials(user: Entry, cluster: Entry) -> Credentials:
    """Return the credentials of a kubeconfig's user. Raises ClusterError."""
    certificate = user.content("client-certificate"), user.content("client-key")
    fixed = Credential(certificate=certificate if all(certificate) else None)
    if any(certificate) and not all(certificate):
        raise user.error("it needs both client-certificate and client-key: fetch a new kubeconfig")
    token_file = user.path("tokenFile")
    if token_file is not None:
        return Credentials(lambda: _read_token(user, token_file, fixed.certificate))
    if token := user.text("token"):
        return Credentials(lambda: Credential(f"Bearer {token}", fixed.certificate))
    if name := user.text("username"):
        encoded = base64.b64encode(f"{name}:{user.text('password')}".encode()).decode()
        return Credentials(lambda: Credential(f"Basic {encoded}", fixed.certificate))
    if user.fields.get("exec"):
        plugin = ExecPlugin(user, cluster)
        return Credentials(lambda: _with_certificate(plugin.run(), fixed))
    if user.fields.get("auth-provider"):
        provider = OidcProvider(user)
        return Credentials(lambda: _with_certificate(provider.credential(), fixed))
    return Credentials(lambda: fixed)


def _with_certificate(credential: Credential, fixed: Credential) -> Credential:
    return Credential(credential.authorization, credential.certificate or fixed.certificate, credential.expires)


def _read_token(user: Entry, file: Path, certificate: tuple[bytes, bytes] | None) -> Credential:
    try:
        token = file.read_text(encoding="utf-8").strip()
    except (OSError, ValueError) as error:
        if not (token := user.text("token")):
            raise user.error(f"cannot read its tokenFile {file}: {getattr(error, 'strerror', error)}") from None
    return Credential(f"Bearer {token}", certificate, time.time() + TOKEN_FILE_SECONDS + EXPIRY_MARGIN)
