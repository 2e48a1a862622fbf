"""Charts from a real chart repository and a real OCI registry on loopback, from the cache, and from folders."""

import base64
import json
import re
import shutil
import socket
import subprocess
import tarfile
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from tests.sources.repository.gitops import resource

from quorate.model.manifests import Chart, ChartReference, RenderOptions
from quorate.sources.manifests import fetching
from quorate.sources.manifests.chart_files import unpacked
from quorate.sources.manifests.fetching import fetch_chart
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import render
from quorate.sources.repository.reader import read_environments
from quorate.system.cache import cache_folder

pytestmark = pytest.mark.skipif(not shutil.which("helm"), reason="helm is not installed")

ONLINE, OFFLINE = RenderOptions(), RenderOptions(offline=True)
LOGIN = base64.b64encode(b"ann:open-sesame").decode()
HTPASSWD = "ann:$2b$04$tPHOiSic4OTUvn2MKhptZe3rJHGx6243JQvZzK9A5X/t4Pg.zRbLS\n"
"""bcrypt of open-sesame."""
TEMPLATE = "{apiVersion: v1, kind: Service, metadata: {name: '{{ .Chart.Name }}', labels: {v: '{{ .Chart.Version }}'}}}"


def write_chart(folder: Path, name: str, version: str, **more: object) -> Path:
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": name, "version": version, **more}))
    (folder / "templates/service.yaml").write_text(TEMPLATE)
    return folder


def pack(folder: Path, name: str, version: str, **more: object) -> Path:
    source = write_chart(folder / "source", name, version, **more)
    with tarfile.open(archive := folder / f"{name}-{version}.tgz", "w:gz") as tar:
        tar.add(source, name)
    shutil.rmtree(source)
    return archive


def helm(*words: object) -> str:
    done = subprocess.run(["helm", *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


def next_run() -> None:
    fetching._pull_once.cache_clear()
    fetching._dead_hosts.clear()


@pytest.fixture(autouse=True)
def user(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A user without credentials or proxy."""
    for name in ("HELM_CONFIG_HOME", "HELM_CACHE_HOME", "DOCKER_CONFIG"):
        monkeypatch.setenv(name, str(tmp_path / name))
    for name in ("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"):
        monkeypatch.delenv(name, raising=False)
    next_run()


REQUESTS: list[tuple[str, str]] = []
"""(path, header Authorization)"""


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        REQUESTS.append((self.path, login := self.headers.get("Authorization", "")))
        if self.path.startswith("/private/") and login != f"Basic {LOGIN}":
            self.send_error(401)
        else:
            super().do_GET()

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The chart repositories /public and /private."""
    root = tmp_path_factory.mktemp("repositories")
    for name, versions in (("public", ("1.0.0", "1.10.0", "v1.9.0", "2.0.0-rc.1")), ("private", ("1.0.0",))):
        for version in versions:
            pack(root / name, "db", version, description=name)
        helm("repo", "index", root / name)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=str(root))) as http:
        threading.Thread(target=http.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{http.server_port}"
        http.shutdown()


@pytest.fixture(scope="module")
def registry(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str]]:
    """(host, digest of charts/db:1.0.0)"""
    if not shutil.which("docker-registry"):
        pytest.skip("docker-registry is not installed")
    root = tmp_path_factory.mktemp("registry")
    (root / "htpasswd").write_text(HTPASSWD)
    auth = {"htpasswd": {"realm": "charts", "path": str(root / "htpasswd")}}
    storage = {"filesystem": {"rootdirectory": str(root)}}
    (root / "config").write_text(
        json.dumps({"version": "0.1", "storage": storage, "http": {"addr": "127.0.0.1:0"}, "auth": auth})
    )
    with (
        (root / "log").open("w+") as log,
        subprocess.Popen(["docker-registry", "serve", root / "config"], stdout=log, stderr=log) as process,
    ):
        try:
            while not (found := re.search(r"listening on ([\d.:]+)", (root / "log").read_text())):
                assert process.poll() is None, (root / "log").read_text()
                threading.Event().wait(0.02)
            login = ("--plain-http", "--username=ann", "--password=open-sesame")
            pushed = [
                helm("push", pack(root, "db", v), f"oci://{found[1]}/charts", *login) for v in ("1.0.0", "1.1.0+a")
            ]
            yield found[1], re.findall(r"sha256:\w+", pushed[0])[0]
        finally:
            process.kill()


def test_a_pinned_chart_is_pulled_once_and_serves_offline(server: str) -> None:
    reference = ChartReference(f"{server}/public/", "db", "1.9.0")
    pulled = fetch_chart(reference, ONLINE)
    assert (pulled.version, pulled.note) == ("v1.9.0", "")
    next_run()
    REQUESTS.clear()
    assert fetch_chart(reference, ONLINE) == fetch_chart(reference, OFFLINE) == pulled
    with pytest.raises(RenderError, match=r"db 1.0.0 is not in the cache \(available: v1.9.0\)"):
        fetch_chart(ChartReference(f"{server}/public", "db", "1.0.0"), OFFLINE)
    with pytest.raises(RenderError, match=r"is not in the cache\. "):
        fetch_chart(ChartReference(f"{server}/private", "db", "1.9.0"), OFFLINE)
    assert REQUESTS == []
    for entry in (cache_folder() / "entries").iterdir():
        entry.write_bytes(entry.read_bytes()[:-5])
    assert fetch_chart(reference, ONLINE) == pulled


def test_of_a_range_the_version_is_told(server: str) -> None:
    reference = ChartReference(f"{server}/public", "db", ">=1.0.0")
    assert fetch_chart(reference, ONLINE).note.endswith("took 1.10.0, the newest of its repository")
    assert fetch_chart(reference, OFFLINE).note.endswith("took 1.10.0, the newest in the cache")


def test_credentials_go_only_to_the_repository_for_which_they_were_added(server: str) -> None:
    private = ChartReference(f"{server}/private", "db", "1.0.0")
    with pytest.raises(RenderError, match=r"401.* Give helm access with helm repo add"):
        fetch_chart(private, ONLINE)
    helm("repo", "add", "firm", private.repository, "--username=ann", "--password=open-sesame", "--pass-credentials")
    next_run()
    for reference in (private, ChartReference("@firm", "db", "1.0.0")):
        assert b"private" in unpacked(fetch_chart(reference, ONLINE).package)["Chart.yaml"]
    REQUESTS.clear()
    fetch_chart(ChartReference(f"{server}/public", "db", "1.0.0"), ONLINE)
    assert {login for _, login in REQUESTS} == {""}


def test_the_command_of_the_error_fills_the_folder(server: str, tmp_path: Path) -> None:
    reference = ChartReference(f"{server}/public", "db", "1.0.0")
    options = RenderOptions(offline=True, chart_folders=(str(tmp_path / "my charts"),))
    with pytest.raises(RenderError) as raised:
        fetch_chart(reference, options)
    assert raised.value.next_step is not None
    subprocess.run(str(raised.value.next_step.steps[0]), shell=True, check=True)
    assert fetch_chart(reference, options).version == "1.0.0"


def test_a_registry_by_version_range_and_digest(registry: tuple[str, str], tmp_path: Path) -> None:
    host, digest = registry
    reference = partial(ChartReference, f"oci://{host}/charts", "db")
    with pytest.raises(RenderError, match="Give helm access with helm registry login"):
        fetch_chart(reference("1.0.0"), ONLINE)
    helm("registry", "login", host, "--plain-http", "--username=ann", "--password=open-sesame")
    next_run()
    assert fetch_chart(reference("1.x", plain_http=True), ONLINE).version == "1.1.0+a"
    by_digest = fetch_chart(reference("1.1.0+a", digest), ONLINE)
    assert b"1.0.0" in unpacked(by_digest.package)["Chart.yaml"]
    assert fetch_chart(reference("", digest), OFFLINE) == by_digest


def test_a_registry_with_the_credentials_of_docker(registry: tuple[str, str], tmp_path: Path) -> None:
    (tmp_path / "DOCKER_CONFIG").mkdir()
    (tmp_path / "DOCKER_CONFIG/config.json").write_text(json.dumps({"auths": {registry[0]: {"auth": LOGIN}}}))
    assert render(Chart(f"oci://{registry[0]}/charts/db:1.0.0"))[0].obj["metadata"]["labels"] == {"v": "1.0.0"}


def test_a_repository_cannot_have_credentials_sent_in_the_clear(registry: tuple[str, str], tmp_path: Path) -> None:
    host = registry[0].replace("127.0.0.1", "0.0.0.0")  # this machine, by a name that could be another's
    (tmp_path / "DOCKER_CONFIG").mkdir()
    (tmp_path / "DOCKER_CONFIG/config.json").write_text(json.dumps({"auths": {host: {"auth": LOGIN}}}))
    reference = ChartReference(f"oci://{host}/charts", "db", "1.0.0", plain_http=True)
    with pytest.raises(RenderError, match="credential"):
        fetch_chart(reference, ONLINE)
    assert fetch_chart(reference, RenderOptions(allow_exec=True)).version == "1.0.0"


def test_the_url_of_an_archive(server: str) -> None:
    assert render(Chart(f"{server}/public/db-1.10.0.tgz"))[0].obj["metadata"]["labels"] == {"v": "1.10.0"}


def test_a_silent_host_is_waited_for_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fetching, "CONNECT_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        for name in "abc":
            with pytest.raises(RenderError, match=r"cannot be reached \(timed out\)"):
                fetch_chart(ChartReference(f"http://127.0.0.1:{silent.getsockname()[1]}/{name}", name, "1.0.0"), ONLINE)
        silent.setblocking(False)
        silent.accept()[0].close()
        with pytest.raises(BlockingIOError):
            silent.accept()


@pytest.mark.parametrize(
    ("wanted", "taken"),
    [
        ("v1.0.0", "1.0.0"),
        ("1.9.0", "v1.9.0"),
        ("1.x", "1.10.0"),
        (">=1.0.0, <1.10.0", "v1.9.0"),
        ("", "1.10.0"),
        ("0.5.0", "0.5.0"),
    ],
)
def test_a_folder_has_archives_and_unpacked_charts(tmp_path: Path, wanted: str, taken: str) -> None:
    for version in ("1.0.0", "v1.9.0", "1.10.0", "2.0.0-rc.1"):
        pack(tmp_path, "db", version)
    pack(tmp_path, "db-operator", "1.11.0")
    write_chart(tmp_path / "unpacked", "db", "0.5.0")
    assert (
        fetch_chart(ChartReference("https://a.test", "db", wanted), RenderOptions(True, (str(tmp_path),))).version
        == taken
    )


def test_equal_names_are_told_apart_by_subfolders(tmp_path: Path) -> None:
    for folder in ("ann", "bob", "c.test/stable"):
        pack(tmp_path / folder, "db", "1.0.0", home=folder)
    pack(tmp_path / "c.test/stable", "db", "2.0.0")
    options = RenderOptions(True, (str(tmp_path),))
    for url, home in (("oci://a.test/bob", b"bob"), ("https://c.test/stable", b"c.test")):
        assert home in unpacked(fetch_chart(ChartReference(url, "db", "1.0.0"), options).package)["Chart.yaml"]
    with pytest.raises(RenderError, match=r"may be any of .*Move the right one into the subfolder d.test/x"):
        fetch_chart(ChartReference("https://d.test/x", "db", "1.0.0"), options)
    with pytest.raises(RenderError, match=r"\(available: 1.0.0\)"):
        fetch_chart(ChartReference("https://d.test/x", "db", "2.0.0"), options)


@pytest.mark.parametrize(
    ("reference", "message"),
    [
        (ChartReference("https://a.test", "--help"), "the name of a chart cannot be"),
        (ChartReference("https://a.test", "../db"), "the name of a chart cannot be"),
        (ChartReference("file:///etc", "db"), "the repository of a chart cannot be"),
        (ChartReference("s3://bucket/charts", "db"), "was not added with helm repo add"),
        (ChartReference("http://ann:open-sesame@127.0.0.1:1", "db"), "cannot be reached"),
    ],
)
def test_what_is_refused(reference: ChartReference, message: str) -> None:
    with pytest.raises(RenderError, match=message) as raised:
        fetch_chart(reference, ONLINE)
    assert "open-sesame" not in str(raised.value)


def test_dependencies_are_added_in_a_copy(server: str, tmp_path: Path) -> None:
    remote = {"name": "db", "repository": f"{server}/public", "version": "1.x"}
    local = {"name": "app", "repository": "file://../app", "version": "*"}
    absent = {
        "name": "mq",
        "alias": "bus",
        "repository": f"{server}/public",
        "version": "~3.1",
        "condition": "bus.enabled",
    }
    write_chart(tmp_path / "repo/app", "app", "0.1.0", dependencies=[remote])
    shop = write_chart(
        tmp_path / "repo/shop", "shop", "0.1.0", dependencies=[remote | {"alias": "store"}, local, absent]
    )
    (shop / "Chart.lock").write_text(json.dumps({"dependencies": [remote | {"version": "1.0.0"}]}))
    before = sorted((tmp_path / "repo").rglob("*"))
    rendered = [m.obj["metadata"] for m in render(Chart(str(shop), settings=("bus.enabled=false",)))]
    assert {m["name"]: m["labels"]["v"] for m in rendered} == {
        "shop": "0.1.0",
        "app": "0.1.0",
        "store": "1.0.0",
        "db": "1.10.0",
    }
    assert sorted((tmp_path / "repo").rglob("*")) == before
    with pytest.raises(RenderError, match=r"the chart mq ~3\.1 cannot be pulled"):
        render(Chart(str(shop)))


def test_releases_of_flux_and_argo_are_pulled_and_then_read_offline(
    server: str, registry: tuple[str, str], tmp_path: Path
) -> None:
    host, flux = registry[0], "source.toolkit.fluxcd.io/v1"
    helm("registry", "login", host, "--plain-http", "--username=ann", "--password=open-sesame")
    by_http = {
        "chart": {"spec": {"chart": "db", "version": "1.10.0", "sourceRef": {"kind": "HelmRepository", "name": "a"}}}
    }
    application = {
        "source": {"repoURL": f"{server}/public", "chart": "db", "targetRevision": "1.9.0"},
        "destination": {"server": "https://kubernetes.default.svc", "namespace": "c"},
    }
    objects = (
        resource(flux, "HelmRepository", "a", "a", spec={"url": f"{server}/public"}),
        resource(
            flux,
            "OCIRepository",
            "b",
            "b",
            spec={"url": f"oci://{host}/charts/db", "insecure": True, "ref": {"tag": "1.0.0"}},
        ),
        resource("helm.toolkit.fluxcd.io/v2", "HelmRelease", "a", "a", spec=by_http),
        resource(
            "helm.toolkit.fluxcd.io/v2",
            "HelmRelease",
            "b",
            "b",
            spec={"chartRef": {"kind": "OCIRepository", "name": "b"}},
        ),
        resource("argoproj.io/v1alpha1", "Application", "c", "argocd", spec=application),
    )
    (folder := tmp_path / "apps").mkdir()
    (folder / "all.yaml").write_text("\n---\n".join(map(json.dumps, objects)))

    def versions(options: RenderOptions) -> dict[str, str]:
        next_run()
        services = (
            s["metadata"] for e in read_environments([str(folder)], options=options) for s in e.list("services")
        )
        return {meta["namespace"]: meta["labels"]["v"] for meta in services}

    assert versions(OFFLINE) == {}
    assert versions(ONLINE) == versions(OFFLINE) == {"a": "1.10.0", "b": "1.0.0", "c": "v1.9.0"}
