"""Kustomizations, built by the real kustomize."""

import json
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from tests.sources.repository.folders import budget, manifest, needs, not_judged, read, replicas, stateful_set, write

from quorate.sources.manifests.documents import ManifestError
from quorate.sources.repository import kustomize
from quorate.sources.repository.reader import read_environments

pytestmark = [pytest.mark.usefixtures("repository"), needs("kustomize")]
PATCH = manifest("StatefulSet", "db", "apps/v1", spec={"replicas": 5})
OVERLAYS = {
    "base/kustomization.yaml": "resources: [all.yaml]",
    "base/all.yaml": "---\n".join((manifest("Service", "db"), stateful_set("mq"), stateful_set())),
    "overlays/dev/kustomization.yaml": "resources: [../../base]\nnamePrefix: dev-",
    "overlays/prod/kustomization.yaml": "bases: [../../base]\npatchesStrategicMerge: [more.yaml]",
    "overlays/prod/more.yaml": PATCH,
}


def test_overlays_of_one_base_are_environments_and_objects_know_their_place() -> None:
    write(OVERLAYS)
    dev, prod = read()
    assert replicas([dev, prod]) == {"dev": {"dev-db": 1, "dev-mq": 1}, "prod": {"db": 5, "mq": 1}}
    assert sorted(m.source for m in dev.manifests) == ["base/all.yaml:1", "base/all.yaml:17", "base/all.yaml:6"]
    assert [(m.source, m.patches) for m in prod.manifests if m.patches] == [
        ("base/all.yaml:17", ("overlays/prod/more.yaml:1",))
    ]
    assert not any("annotations" in m.obj["metadata"] for m in prod.manifests)


def test_applications_that_share_a_component_are_one_environment() -> None:
    write(
        {
            "common/kustomization.yaml": "kind: Component\nresources: [a.yaml]",
            "common/a.yaml": manifest("ConfigMap", "a"),
        }
    )
    for name in ("db", "mq"):
        write(
            {
                f"{name}/kustomization.yaml": "resources: [a.yaml]\ncomponents: [../common]",
                f"{name}/a.yaml": stateful_set(name),
            }
        )
    assert replicas(read()) == {"": {"db": 1, "mq": 1}}


def test_a_file_that_the_kustomization_does_not_list_is_judged_apart_unless_it_is_a_patch() -> None:
    write(
        {
            "kustomization.yaml": "resources: [db.yaml]",
            "db.yaml": stateful_set(),
            "old.yaml": PATCH,
            "pdb.yaml": budget(),
        }
    )
    (given,) = read()
    assert len(given.manifests) == 1
    write({"mq.yaml": stateful_set("mq")})
    assert replicas(read()) == {"": {"db": 1}, "unreferenced": {"mq": 1}}


def test_what_cannot_be_had_is_left_out_and_the_rest_is_built() -> None:
    write(
        {
            "kustomization.yaml": """
                resources: [db.yaml, secret.yaml, keys, "https://example.org/mq?ref=v1.0.0"]
                patches: [{path: mq.yaml}, {path: more.yaml}]
                secretGenerator: [{name: a, envs: [a.env], literals: [a=b]}]
                replicas: [{name: mq, count: 1}, {name: queue, count: 2}]
            """,
            "db.yaml": stateful_set() + "---\n" + stateful_set("queue"),
            "more.yaml": PATCH,
            "mq.yaml": PATCH.replace("db", "mq"),
            "keys/kustomization.yaml": "generators: [ksops.yaml]",
            "keys/ksops.yaml": manifest("ksops", "keys", "viaduct.ai/v1"),
        }
    )
    (given,) = read()
    assert replicas([given]) == {"": {"db": 5, "queue": 2}}
    remote = "https://example.org/mq?ref=v1.0.0"
    assert not_judged([given]) == {"secret.yaml": "no", remote: "maybe", "ksops/keys": "no", "a.env": "no"}
    assert [m.obj["kind"] for m in given.manifests if kustomize.is_incomplete(m)] == ["Secret"]


@pytest.mark.parametrize(
    "text",
    [
        "resources: [../outside.yaml]",
        "Resources: [link.yaml]",
        "configMapGenerator: [{name: a, Files: [OUTSIDE]}]",
        "configMapGenerator: [{name: a, files: [.git/config]}]",
        "generators: [generator.yaml]",
    ],
)
def test_nothing_outside_the_repository_is_read(text: str, repository: Path) -> None:
    outside = str(repository.parent / "outside.yaml")
    write({outside: manifest("ConfigMap", "a", data={"a": "private"}), ".git/config": "private"})
    write({"generator.yaml": manifest("ConfigMapGenerator", "a", "builtin", files=[outside])})
    write({"kustomization.yaml": text.replace("OUTSIDE", outside)})
    Path("link.yaml").symlink_to(outside)
    found = read()
    assert any("points outside the repository" in item.reason for item in found[0].not_judged)
    assert "private" not in repr([given.documents for given in found])


@needs("helm")
def test_helm_charts_are_patched_and_know_where_their_values_are() -> None:
    write(
        {
            "kustomization.yaml": "helmCharts: [{name: db, valuesFile: v.yaml}, {name: x, repo: 'https://example.org'}]\nnamePrefix: a-",
            "v.yaml": "replicas: 3",
            "charts/db/Chart.yaml": "apiVersion: v2\nname: db\nversion: 1.0.0",
            "charts/db/templates/set.yaml": stateful_set("db", "{{ .Values.replicas }}"),
        }
    )
    (given,) = read()
    assert (replicas([given]), not_judged([given])) == ({"": {"a-db": 3}}, {"HelmChart/x": "maybe"})
    (built,) = given.manifests
    assert built.chart and built.chart.values_at and built.chart.values_at.file == "v.yaml"
    assert built.source == "charts/db/templates/set.yaml"


def test_a_build_that_fails_is_named_in_a_folder_and_an_error_if_it_is_named() -> None:
    write({"a/kustomization.yaml": "resources: [../b, db.yaml]", "b/kustomization.yaml": "resources: [../a]"})
    write({"a/db.yaml": stateful_set()})
    assert not_judged(read()) == {"a": "yes", "b": "yes"}
    with pytest.raises(ManifestError, match=r"^a: kustomize build: .*cycle"):
        read_environments([], ["a"])
    with pytest.raises(ManifestError, match=r"no kustomization\.yaml in this folder"):
        read_environments([], ["."])


def test_only_what_has_changed_is_built_again(monkeypatch: pytest.MonkeyPatch) -> None:
    write(OVERLAYS)
    first, built, build = read(), list[str](), kustomize.build_folder
    monkeypatch.setattr(kustomize, "build_folder", lambda folder: built.append(folder.name) or build(folder))  # type: ignore[func-returns-value]
    assert [given.documents for given in read()] == [given.documents for given in first] and not built
    write({"overlays/prod/more.yaml": PATCH.replace("5", "7")})
    assert replicas(read())["prod"]["db"] == 7 and built == ["prod"]


def test_without_git_an_overlay_finds_its_base(monkeypatch: pytest.MonkeyPatch) -> None:
    write(OVERLAYS)
    Path(".git").rmdir()
    monkeypatch.chdir("overlays/prod")
    assert replicas(read()) == {"": {"db": 5, "mq": 1}}


def test_the_schema_of_a_custom_resource_says_how_a_patch_is_merged() -> None:
    merged = {"type": "array", "x-kubernetes-patch-merge-key": "name", "x-kubernetes-patch-strategy": "merge"}
    kind = {"x-kubernetes-group-version-kind": [{"group": "example.org", "version": "v1", "kind": "Pools"}]}
    schema = {"definitions": {"Pools": {"properties": {"pools": merged | {"items": {"type": "object"}}}, **kind}}}
    write({f"{name}.yaml": manifest("Pools", "a", "example.org/v1", pools=[{"name": name}]) for name in "ab"})
    write({"kustomization.yaml": "resources: [a.yaml]\npatches: [{path: b.yaml}]\nopenapi: {path: s.json}"})
    write({"s.json": json.dumps(schema)})
    assert len(read()[0].manifests[0].obj["pools"]) == 2


def test_a_missing_program_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    write(OVERLAYS)
    monkeypatch.setenv("PATH", "")
    (given,) = read("overlays/dev")
    assert [item.next_step.title.split(" (")[0] for item in given.not_judged] == ["Install kustomize"]


def test_a_remote_base_is_fetched_and_then_serves_offline(repository: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    write({"../served/v1.0.0/db.yaml": stateful_set(), "more.yaml": PATCH})
    handler = partial(SimpleHTTPRequestHandler, directory=str(repository.parent / "served"))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        url = f"http://127.0.0.1:{server.server_port}/v1.0.0/db.yaml"
        write({"kustomization.yaml": f"resources: ['{url}']\npatches: [{{path: more.yaml}}]"})
        Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            before, online = read(), read_environments(["."])
        finally:
            server.shutdown()
    assert not_judged(before) == {url: "maybe"}
    assert replicas(online) == replicas(read()) == {"": {"db": 5}}
