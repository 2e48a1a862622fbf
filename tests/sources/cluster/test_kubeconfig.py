"""A kubeconfig works as in kubectl: credentials, plugins, proxies, TLS. The expected requests are those of kubectl 1.33."""

import base64
import json
import ssl
import stat
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.simulator.server.echo_server import EchoServer, Proxy, SocksProxy, running

from quorate.simulator.server.credentials import CertificateAuthority
from quorate.sources.cluster import kubeconfig as user_credentials
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import ClusterError
from quorate.system.http_client import proxy_from_environment

Obj = dict[str, Any]
AUTHORITY = CertificateAuthority()
EXEC = {"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "IfAvailable"}


def base64_of(raw: bytes) -> str:
    return base64.b64encode(raw).decode()


@pytest.fixture(scope="module")
def running_server() -> Iterator[EchoServer]:
    server = EchoServer(AUTHORITY, ("127.0.0.1", "api.test"))
    with running(server):
        yield server


@pytest.fixture
def server(running_server: EchoServer) -> EchoServer:
    running_server.requests.clear()
    running_server.answers.clear()
    return running_server


class Kubeconfig:
    """Writes a kubeconfig with one context, and returns what the server receives from its user."""

    def __init__(self, folder: Path, server: EchoServer) -> None:
        self.folder, self.url = folder, server.url

    def connect(self, user: Obj, **cluster: Any) -> ClusterClient:
        fields = {"server": self.url, "certificate-authority-data": base64_of(AUTHORITY.certificate)}
        fields |= {name.replace("_", "-"): value for name, value in cluster.items()}
        content = {
            "current-context": "c",
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
            "clusters": [{"name": "c", "cluster": fields}],
            "users": [{"name": "u", "user": user}],
        }
        (self.folder / "config").write_text(yaml.safe_dump(content))
        return connect(self.folder / "config")

    def request(self, user: Obj, **cluster: Any) -> Obj:
        return received(self.connect(user, **cluster))

    def plugin(self, *lines: str, name: str = "plugin") -> str:
        """Write an exec plugin in Python beside the kubeconfig and return its relative path."""
        file = self.folder / name
        file.write_text("\n".join([f"#!{sys.executable} -S", "import json, os, sys", *lines]))
        file.chmod(0o755)
        return f"./{name}"


def received(client: ClusterClient) -> Obj:
    response = client.connection.request("GET", "/x")
    assert response.status == 200
    return json.loads(response.data)  # type: ignore[no-any-return]


def headers(request: Obj, prefix: str = "authorization") -> list[str]:
    return [value for name, value in request["headers"] if name.startswith(prefix)]


@pytest.fixture
def kubeconfig(tmp_path: Path, server: EchoServer) -> Kubeconfig:
    return Kubeconfig(tmp_path, server)


def test_tokens_and_passwords(kubeconfig: Kubeconfig, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert headers(kubeconfig.request({"token": "t"})) == ["Bearer t"]
    assert headers(kubeconfig.request({"username": "u", "password": "p"})) == [f"Basic {base64_of(b'u:p')}"]
    (tmp_path / "token").write_text("first\n")
    monkeypatch.setattr(user_credentials, "TOKEN_FILE_SECONDS", -20.0)
    client = kubeconfig.connect({"token": "t", "tokenFile": "token"})
    assert headers(received(client)) == ["Bearer first"], "the file goes before the token, relative to the kubeconfig"
    (tmp_path / "token").write_text("rotated\n")
    assert headers(received(client)) == ["Bearer rotated"]
    with pytest.raises(ClusterError, match=r"u: token is not text: put it in quotes"):
        kubeconfig.request({"token": 123})


def test_client_certificates(kubeconfig: Kubeconfig, tmp_path: Path) -> None:
    made = AUTHORITY.client("ann")
    data = {"client-certificate-data": base64_of(made.certificate), "client-key-data": base64_of(made.key)}
    assert kubeconfig.request(data)["user"] == "ann"
    (tmp_path / "a.crt").write_bytes(made.certificate)
    (tmp_path / "a.key").write_bytes(made.key)
    assert kubeconfig.request({"client-certificate": "a.crt", "client-key": "a.key"})["user"] == "ann"
    with pytest.raises(ClusterError, match="needs both client-certificate and client-key"):
        kubeconfig.request({"client-certificate": "a.crt"})
    with pytest.raises(ClusterError, match=r"cannot read its client-key .*/absent: No such file"):
        kubeconfig.request({"client-certificate": "a.crt", "client-key": "absent"})


def test_impersonation(kubeconfig: Kubeconfig) -> None:
    user = {
        "token": "t",
        "as": "bob",
        "as-uid": "1",
        "as-groups": ["g", "h"],
        "as-user-extra": {"Some/Key": ["v", "w"]},
    }
    request = kubeconfig.request(user)
    assert sorted(header for header in request["headers"] if header[0].startswith("impersonate")) == [
        ["impersonate-extra-some%2fkey", "v"],
        ["impersonate-extra-some%2fkey", "w"],
        ["impersonate-group", "g"],
        ["impersonate-group", "h"],
        ["impersonate-uid", "1"],
        ["impersonate-user", "bob"],
    ]


def test_tls(kubeconfig: Kubeconfig, server: EchoServer, monkeypatch: pytest.MonkeyPatch) -> None:
    url = server.url.replace("127.0.0.1", "localhost")
    with pytest.raises(ClusterError, match="its certificate is for another name"):
        kubeconfig.request({}, server=url)
    assert kubeconfig.request({}, server=url, tls_server_name="api.test")
    assert kubeconfig.request({}, server=url, insecure_skip_tls_verify=True, certificate_authority_data=None)
    assert kubeconfig.request({}, server=server.url.removeprefix("https://")), "with a CA, https is the default"
    assert headers(kubeconfig.request({}), "accept-encoding") == ["gzip"]
    assert headers(kubeconfig.request({}, disable_compression=True), "accept-encoding") in ([], ["identity"])


def test_an_exec_plugin(kubeconfig: Kubeconfig, monkeypatch: pytest.MonkeyPatch) -> None:
    """It gets the cluster's data, and runs again after its token has expired or was rejected."""
    command = kubeconfig.plugin(
        "info = json.loads(os.environ['KUBERNETES_EXEC_INFO'])",
        "runs = open(os.path.join(os.path.dirname(__file__), 'runs'), 'a+'); runs.write('.'); runs.seek(0)",
        "token = '-'.join([os.environ['WHO'], sys.argv[1], info['spec']['cluster']['config']['audience'], str(len(runs.read()))])",
        "status = {'token': token, 'expirationTimestamp': os.environ['UNTIL']}",
        "print(json.dumps({**info, 'status': status}))",
    )
    extensions = [{"name": "client.authentication.k8s.io/exec", "extension": {"audience": "prod"}}]
    settings = {**EXEC, "command": command, "args": ["login"], "provideClusterInfo": True}
    monkeypatch.chdir("/")

    def client(until: str) -> ClusterClient:
        variables = [{"name": "WHO", "value": "me"}, {"name": "UNTIL", "value": until}]
        return kubeconfig.connect({"exec": {**settings, "env": variables}}, extensions=extensions)

    lasting = client("2999-01-01T00:00:00Z")
    assert [headers(received(lasting)) for _ in range(2)] == [["Bearer me-login-prod-1"]] * 2
    expired = client("2001-01-01T00:00:00Z")
    assert [headers(received(expired)) for _ in range(2)] == [["Bearer me-login-prod-2"], ["Bearer me-login-prod-3"]]


def test_a_rejected_credential_is_renewed(kubeconfig: Kubeconfig, server: EchoServer) -> None:
    command = kubeconfig.plugin(
        "print(json.dumps({'apiVersion': 'client.authentication.k8s.io/v1', 'status': {'token': str(os.getpid())}}))"
    )
    client = kubeconfig.connect({"exec": {**EXEC, "command": command}})
    first = headers(received(client))
    server.answers["/refused"] = (401, {})
    assert client.connection.request("GET", "/refused").status == 401
    assert headers(received(client)) != first


def test_an_exec_plugin_returns_a_certificate(kubeconfig: Kubeconfig) -> None:
    made = AUTHORITY.client("robot")
    status = {"clientCertificateData": made.certificate.decode(), "clientKeyData": made.key.decode()}
    answer = {"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": status}
    settings = {"apiVersion": answer["apiVersion"], "command": kubeconfig.plugin(f"print({json.dumps(answer)!r})")}
    assert kubeconfig.request({"exec": settings})["user"] == "robot"


@pytest.mark.parametrize(
    ("settings", "lines", "message"),
    [
        ({"command": "no-such", "installHint": "brew install\nit"}, "", "no-such is not installed; brew install it"),
        ({}, "sys.exit('log in first')", r"failed with exit code 1: log in first; log in again"),
        ({}, "print('hello')", "did not print an ExecCredential"),
        (
            {},
            'print(\'{"apiVersion": "x/v1", "status": {"token": "t"}}\')',
            r"answers in x/v1, and the kubeconfig expects",
        ),
        (
            {},
            "print(json.dumps({'apiVersion': 'client.authentication.k8s.io/v1', 'status': {}}))",
            "neither a token nor",
        ),
        ({"interactiveMode": "Always"}, "", "asks for input, and there is no terminal"),
        (
            {"apiVersion": "client.authentication.k8s.io/v1alpha1"},
            "",
            r"apiVersion client.authentication.k8s.io/v1alpha1; ",
        ),
    ],
)
def test_a_failing_exec_plugin(kubeconfig: Kubeconfig, settings: Obj, lines: str, message: str) -> None:
    with pytest.raises(ClusterError, match=message) as error:
        kubeconfig.request({"exec": {**EXEC, "command": kubeconfig.plugin(lines), **settings}})
    assert "\n" not in str(error.value)


def id_token(expires: float) -> str:
    claims = base64.urlsafe_b64encode(json.dumps({"exp": expires}).encode()).decode().rstrip("=")
    return f"e30.{claims}.{base64_of(str(expires).encode()).rstrip('=')}"


def test_oidc(kubeconfig: Kubeconfig, server: EchoServer, tmp_path: Path) -> None:
    """An expired ID token is renewed, and the kubeconfig keeps the new refresh token, which works only once."""
    new = id_token(time.time() + 3600)
    server.answers["/.well-known/openid-configuration"] = (200, {"token_endpoint": f"{server.url}/token"})
    server.answers["/token"] = (200, {"id_token": new, "refresh_token": "refresh-2"})
    config = {
        "idp-issuer-url": server.url,
        "client-id": "kubectl",
        "client-secret": "s",
        "id-token": id_token(1),
        "refresh-token": "refresh-1",
        "idp-certificate-authority-data": base64_of(AUTHORITY.certificate),
    }
    user = {"auth-provider": {"name": "oidc", "config": config}}
    assert headers(kubeconfig.request(user)) == [f"Bearer {new}"]
    (token_request,) = (request for request in server.requests if request["path"] == "/token")
    assert token_request["form"] == {"grant_type": "refresh_token", "refresh_token": "refresh-1"}
    assert headers(token_request) == [f"Basic {base64_of(b'kubectl:s')}"]
    saved = yaml.safe_load((tmp_path / "config").read_text())["users"][0]["user"]["auth-provider"]["config"]
    assert saved == {**config, "id-token": new, "refresh-token": "refresh-2"}
    server.requests.clear()
    assert headers(received(connect(tmp_path / "config"))) == [f"Bearer {new}"]
    assert len(server.requests) == 1, "a valid token is not renewed"
    server.answers["/token"] = (400, {"error": "invalid_grant"})
    with pytest.raises(ClusterError, match=r"does not accept the refresh token \(400\); log in again"):
        kubeconfig.request(user)
    with pytest.raises(ClusterError, match="the auth-provider gcp was replaced by an exec plugin"):
        kubeconfig.request({"auth-provider": {"name": "gcp"}})


def test_proxies(kubeconfig: Kubeconfig, server: EchoServer, monkeypatch: pytest.MonkeyPatch) -> None:
    """The kubeconfig's proxy goes before that of the environment. The proxy resolves the server's name."""
    with running(proxy := Proxy(server.server_port)):
        address = f"http://me:p%40ss@127.0.0.1:{proxy.server_port}"
        assert kubeconfig.request({}, server="https://api.test:6443", proxy_url=address)
        monkeypatch.setenv("HTTPS_PROXY", address)
        assert kubeconfig.request({}, server="https://api.test:6444")
        credentials = f"Basic {base64_of(b'me:p@ss')}"
        assert proxy.tunnels == [("api.test:6443", credentials), ("api.test:6444", credentials)]
    with pytest.raises(ClusterError, match="the proxy does not connect: check proxy-url and HTTPS_PROXY"):
        kubeconfig.request({}, server="https://api.test:6443")


def test_a_socks_proxy(kubeconfig: Kubeconfig, server: EchoServer) -> None:
    pytest.importorskip("socks")
    with running(proxy := SocksProxy(server.server_port)):
        address = f"socks5://127.0.0.1:{proxy.server_address[1]}"
        assert kubeconfig.request({}, server="https://api.test:6443", proxy_url=address)
        assert proxy.tunnels == ["api.test:6443"]


@pytest.mark.parametrize(
    ("no_proxy", "server", "is_used"),
    [
        ("", "https://api.test:6443", True),
        ("api.test", "https://api.test:6443", False),
        ("test", "https://api.test:6443", False),
        (".test", "https://api.test:6443", False),
        ("*.test", "https://api.test", False),
        (".api.test", "https://api.test", True),
        ("*", "https://api.test", False),
        ("api.test:6443", "https://api.test:6443", False),
        ("api.test:1", "https://api.test:6443", True),
        ("10.0.0.0/8, other", "https://10.1.2.3", False),
        ("10.0.0.0/8", "https://11.1.2.3", True),
        ("11.1.2.3", "https://11.1.2.3:6443", False),
        ("", "https://127.0.0.1:6443", False),
        ("", "https://localhost", False),
        ("", "https://[::1]:6443", False),
        ("fd00::/8", "https://[fd00::1]:6443", False),
        ("", "http://api.test", False),
    ],
)
def test_no_proxy(monkeypatch: pytest.MonkeyPatch, no_proxy: str, server: str, is_used: bool) -> None:
    monkeypatch.setenv("https_proxy", "proxy:3128")
    monkeypatch.setenv("NO_PROXY", no_proxy)
    assert proxy_from_environment(server) == ("http://proxy:3128" if is_used else "")


def test_a_pods_service_account(server: EchoServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.sources.cluster.connect.SERVICE_ACCOUNT", tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
    monkeypatch.setenv("KUBERNETES_SERVICE_PORT", str(server.server_port))
    (tmp_path / "token").write_text("projected")
    (tmp_path / "ca.crt").write_bytes(AUTHORITY.certificate)
    (tmp_path / "namespace").write_text("prod\n")
    client = connect()
    assert (client.source, client.namespace) == ("this cluster", "prod")
    assert headers(received(client)) == ["Bearer projected"]


def test_files_with_a_private_key_are_removed(
    kubeconfig: Kubeconfig, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Python's ssl reads a key only from a file: nobody else can read that file, and it does not stay."""
    modes = []
    load = ssl.SSLContext.load_cert_chain

    def noted(self: ssl.SSLContext, certificate: Path, key: Path, password: Any = None) -> None:
        modes.append(stat.S_IMODE(key.parent.stat().st_mode))
        load(self, certificate, key, password)

    monkeypatch.setattr(ssl.SSLContext, "load_cert_chain", noted)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    made = AUTHORITY.client("ann")
    kubeconfig.request({"client-certificate-data": base64_of(made.certificate), "client-key-data": base64_of(made.key)})
    assert modes == [0o700]
    assert [file.name for file in tmp_path.iterdir()] == ["config"]
