"""A stranger's repository as a whole: nothing outside it is read or run, and no workload is passed over in silence."""

import io
import json
import os
import shutil
import tarfile
from pathlib import Path
from typing import Any

import pytest
from tests.sources.repository.folders import needs, not_judged, read
from tests.sources.repository.gitops import URL, chart, kustomization, resource, stateful_set, write

from quorate.cli.main import main
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.manifests import Chart, RenderOptions
from quorate.sources.manifests.chart_files import unpacked
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import render
from quorate.sources.repository.reader import read_environments
from quorate.sources.repository.tree import root_of

pytestmark = [needs("helm", "kustomize", "flux", "jsonnet", "helmfile"), pytest.mark.usefixtures("repository")]

K = "kustomization.yaml"
OTHER = {"other.yaml": stateful_set("other")}
CLUSTER = resource("postgresql.cnpg.io/v1", "Cluster", "db", "", spec={"instances": 1, "storage": {"size": "1Gi"}})
BROKER = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata:\n  name: {{ name }}\n"
REMOTE = {"repoURL": "https://charts.example.org", "chart": "db", "targetRevision": "1.0.0"}
EVERY_TOOL = {
    **chart(),
    f"overlay/{K}": {"resources": ["db.yaml"]},
    "overlay/db.yaml": stateful_set("built"),
    "flux.yaml": kustomization("apps", "./apps"),
    "apps/db.yaml": stateful_set("applied"),
    "db.jsonnet": stateful_set("evaluated"),
    "helmfile.yaml.gotmpl": "releases: {{ list | toJson }}",
}


def application(cluster: str = "in-cluster", namespace: str = "shop", **source: Any) -> Obj:
    spec = {"destination": {"name": cluster, "namespace": namespace}, "source": {"repoURL": URL, **source}}
    return resource("argoproj.io/v1alpha1", "Application", "shop", "", spec=spec)


def names(environments: list[Evidence]) -> set[str]:
    return {m.obj["metadata"]["name"] for given in environments for m in given.manifests}


def with_programs(monkeypatch: pytest.MonkeyPatch, script: str, *programs: str) -> None:
    """Put scripts before the real programs, which they can call as $REAL."""
    for name in programs:
        write({f"../bin/{name}": f"#!/bin/sh\nREAL='{shutil.which(name)}'\n{script}\n"})
        Path("../bin", name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{Path('../bin').resolve()}{os.pathsep}{os.environ['PATH']}")


@pytest.mark.parametrize(
    "files",
    [
        {"db.yaml": stateful_set(), "app.yaml": application("far", path="app"), "app/a.yaml": stateful_set("a")},
        {"app.yaml": application(path="a", directory={"recurse": True}), "a/vendor/db.yaml": stateful_set()},
        {**chart("."), "deploy/db.yaml": stateful_set()},
        {**chart("."), **chart("apps/db")},
        {f"dispatch/{K}": {"resources": ["../other.yaml"]}, "dispatch/db.yaml": CLUSTER},
        {K: {"resources": ["other.yaml"]}, "dev/db.yaml": CLUSTER, "prod/db.yaml": CLUSTER},
        {
            K: {"resources": ["other.yaml"]},
            "db.yaml": resource("operator.victoriametrics.com/v1beta1", "VMSingle", "db"),
        },
    ],
    ids=["beside an Application", "vendor", "below a chart", "two charts", "dispatch", "unlisted twins", "operator"],
)
def test_a_workload_is_found(files: dict[str, Any]) -> None:
    write(OTHER | files)
    assert "db" in names(read())


@pytest.mark.parametrize(
    ("files", "name"),
    [
        ({"a.yaml": "apiVersion: v1\nkind: List\nitems:\n- kind: StatefulSet\n  spec: ["}, "a.yaml"),
        ({"a.yaml.j2": BROKER}, "a.yaml.j2"),
        ({"a.j2": "apiVersion: apps/v1\nkind: StatefulSet\n---\nspec: {scaleTargetRef: {}}"}, "a.j2"),
        ({f"a/{K}": {"resources": ["db.yaml"]}, "a/db.yaml": json.dumps(stateful_set()).replace('"db"', "1", 1)}, "a"),
        ({f"a/{K}": {"resources": ["x" * 300]}}, "a"),
        ({"a/fleet.yaml": "helm:\n  repo: https://charts.example.org\n  chart: db"}, "a/fleet.yaml"),
        ({"a.yaml": "apiVersion: helm.fluxcd.io/v1\nkind: HelmRelease\nmetadata: {name: a}"}, "a.yaml"),
        ({"helmfile.yaml": "releases: [{name: a, chart: ./.raw}]", ".raw/db.yaml": stateful_set()}, "Release/a"),
        ({"d/" * 120 + "db.yaml": stateful_set()}, "d/d/"),
    ],
)
def test_what_may_hide_a_workload_fails_the_run(files: dict[str, Any], name: str) -> None:
    write(OTHER | files)
    [(found, stateful)] = not_judged(read()).items()
    assert found.startswith(name)
    assert stateful != "no"


def test_a_second_application_of_one_name_is_named_unless_it_is_the_same() -> None:
    first, second = (application(path="charts/db", helm={"values": f"replicas: {n}"}) for n in (3, 1))
    write(chart() | {"a.yaml": first, "b.yaml": first, "c.yaml": second})
    assert [item.place for given in read() for item in given.not_judged] == ["c.yaml:1"]


def test_a_submodule_that_is_not_checked_out_is_named() -> None:
    write({"app.yaml": application(path="db"), ".gitmodules": ""})
    Path("db").mkdir()
    assert not_judged(read()) == {"Application/shop": "maybe"}


def test_a_linked_work_tree_knows_what_is_committed() -> None:
    Path(".git").rmdir()
    write({".git": "gitdir: ../git\n", "../git/index": "db.yaml\0", ".gitignore": "*.yaml", "db.yaml": stateful_set()})
    assert names(read()) == {"db"}


def test_kustomize_gets_no_text_where_it_also_takes_a_path(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    with_programs(monkeypatch, f'cat "$3/{K}" > {tmp_path}/seen; exec "$REAL" "$@"', "kustomize")
    plugin = resource("builtin", "PrefixTransformer", "a", "", prefix="a-", fieldSpecs=[{"path": "metadata/name"}])
    own = {"patchesStrategicMerge": [json.dumps(stateful_set(replicas=5), indent=1)], "transformers": ["plugin.yaml"]}
    write({f"a/{K}": own | {"resources": ["db.yaml"]}, "a/db.yaml": stateful_set(), "a/plugin.yaml": plugin})
    write({"a/part/" + K: {"kind": "Component"}, "app.yaml": application(path="a", kustomize={"components": ["part"]})})
    [built] = read()[0].list("statefulsets.apps")
    assert (built["metadata"]["name"], built["spec"]["replicas"]) == ("a-db", 5)
    seen = json.loads((tmp_path / "seen").read_text())
    assert seen["patchesStrategicMerge"] + seen["transformers"] == ["inline-0.quorate.yaml", "inline-1.quorate.yaml"]
    assert seen["components"] == ["./part"]


@needs("git")
@pytest.mark.parametrize("allow_exec", [False, True])
def test_a_remote_base_uses_ssh_only_if_allowed(monkeypatch: pytest.MonkeyPatch, allow_exec: bool) -> None:
    marker = Path("../marker").resolve()
    monkeypatch.setenv("GIT_SSH_COMMAND", f"touch {marker}; false")
    write({K: {"resources": ["ssh://git@localhost/shop/base.git"]}})
    [item] = read_environments(["."], options=RenderOptions(allow_exec=allow_exec))[0].not_judged
    assert marker.exists() == allow_exec
    assert ("--allow-exec" in item.next_step.title) != allow_exec


@pytest.mark.parametrize("variable", [{"name": "a", "value": "$ARGOCD_APP_NAMESPACE"}, {"name": "a=importstr 'a'//"}])
def test_no_part_of_a_variable_of_jsonnet_imports(variable: Obj) -> None:
    directory = {"jsonnet": {"extVars": [variable | {"code": True}]}}
    write({"app.yaml": application(namespace="importstr 'a'", path="a", directory=directory), "a/a.jsonnet": "{}"})
    assert [item.reason for item in read()[0].not_judged] == ["a Jsonnet variable imports a file"]


def test_a_link_in_a_chart_of_the_repository_stays_in_it_wherever_the_chart_is_named() -> None:
    write(chart("vendor/db") | {"../outside": "", "app.yaml": application(**REMOTE)})
    Path("vendor/db/link").symlink_to("../../../outside")
    options = RenderOptions(offline=True, chart_folders=(os.path.abspath("vendor"),))
    assert "points outside" in read_environments(["."], options=options)[0].not_judged[0].reason
    with pytest.raises(RenderError, match="points outside"):
        render(Chart("vendor/db"))


@pytest.mark.parametrize("words", ["audit link", "rehearse -k link", "audit . --baseline link", "audit ."])
def test_what_the_command_line_names_is_no_link_out(words: str, capsys: pytest.CaptureFixture[str]) -> None:
    write(OTHER | {"../outside": "canary: 1"})
    Path("link" if "link" in words else ".quorate.yaml").symlink_to("../outside")
    with pytest.raises(SystemExit, match="2"):
        main(words.split())
    assert "is a symlink to outside the repository" in capsys.readouterr().err


def test_the_names_in_an_archive_are_checked_as_they_will_be_written() -> None:
    with tarfile.open(fileobj=(archive := io.BytesIO()), mode="w:gz") as tar:
        tar.addfile(tarfile.TarInfo("db/./templates//a.yaml"))
    assert list(unpacked(archive.getvalue())) == ["templates/a.yaml"]


def test_a_pipe_is_no_file_of_values() -> None:
    write(chart() | {K: {"helmCharts": [{"name": "db", "valuesFile": "pipe"}]}})
    os.mkfifo("pipe")
    assert "pipe is not a regular file" in [item.reason for given in read() for item in given.not_judged]


def test_links_do_not_multiply_the_matches_of_a_helmfile() -> None:
    write({"helmfile.yaml": f"helmfiles: ['{'*/' * 20}absent.yaml']"})
    for name in "abcd":
        Path(name).symlink_to(".")
    assert not_judged(read()) == {"helmfile.yaml": "maybe"}


def test_without_git_a_file_cannot_make_the_home_a_part_of_the_repository(monkeypatch: pytest.MonkeyPatch) -> None:
    Path(".git").rmdir()
    write({K: "resources: [../base]", f"../base/{K}": ""})
    assert root_of([Path.cwd()]) == Path.cwd().parent
    monkeypatch.setenv("HOME", str(Path.cwd().parent))
    assert root_of([Path.cwd()]) == Path.cwd()


def test_programs_start_away_from_its_files_and_a_new_one_renders_again(monkeypatch: pytest.MonkeyPatch) -> None:
    write(EVERY_TOOL)
    before, log = names(read()), Path("../log").resolve()
    programs = ("kustomize", "flux", "jsonnet", "helmfile")
    with_programs(monkeypatch, f'echo "${{0##*/}}" $(ls -d db.*) >> {log}; exec "$REAL" "$@"', *programs)
    assert names(read()) == before >= {"db", "built", "applied", "evaluated"}
    assert set(log.read_text().splitlines()) == set(programs)


def test_a_program_that_prints_garbage_passes_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    write(EVERY_TOOL)
    with_programs(monkeypatch, "echo garbage", "helm", "kustomize", "flux", "jsonnet", "helmfile")
    failed = {name for name, stateful in not_judged(read()).items() if stateful != "no"}
    assert failed == {"charts/db", "overlay", "Kustomization/flux-system/apps", "db.jsonnet", "helmfile.yaml.gotmpl"}
