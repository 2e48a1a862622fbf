"""Credentials from an exec plugin such as `aws`, `gke-gcloud-auth-plugin` or `kubelogin` (client.authentication.k8s.io)."""

import base64
import json
import os
import subprocess
import sys

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.times import parse_time
from quorate.sources.cluster.credentials import Credential
from quorate.sources.cluster.kubeconfig_loader import Entry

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
            raise user.error(
                f"its exec plugin {command} asks for input, and there is no terminal: log in by hand first"
            )
        spec: Obj = {"interactive": self._interactive}
        if settings.fields.get("provideClusterInfo"):
            spec["cluster"] = _cluster_info(cluster)
        self._info = json.dumps({"apiVersion": self._version, "kind": "ExecCredential", "spec": spec})

    def run(self) -> Credential:
        """Run the plugin. Raises ClusterError."""
        # What it says to a person, such as the address of a login page, has to be seen at once.
        errors = None if sys.stderr is not None and sys.stderr.isatty() else subprocess.PIPE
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
