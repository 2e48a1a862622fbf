"""Applications of Argo CD, rendered with the real helm and kustomize."""

import json
from pathlib import Path
from typing import Any

import pytest
from tests.sources.repository.folders import needs
from tests.sources.repository.gitops import (
    URL,
    chart,
    read,
    reasons,
    replicas,
    resource,
    sets,
    stateful_set,
    values,
    write,
)

from quorate.kube import Obj
from quorate.model.manifests import ValuesPlace
from quorate.sources.repository.reader import read_environments

pytestmark = [needs("helm", "kustomize"), pytest.mark.usefixtures("repository")]


def application(name: str, *sources: Obj, cluster: str = "in-cluster", **one: Any) -> Obj:
    spec: Obj = {"destination": {"name": cluster, "namespace": name}, "source": {"repoURL": URL, **one}}
    spec |= {"sources": [{"repoURL": URL, **own} for own in sources]} if sources else {}
    return resource("argoproj.io/v1alpha1", "Application", name, "argocd", spec=spec)


def test_order_of_values() -> None:
    helm = {
        "releaseName": "own",
        "valueFiles": ["/env/b.yaml", "../../env/*.yaml", "absent.yaml"],
        "ignoreMissingValueFiles": True,
        "values": "ignored: true",
        "valuesObject": {"c": "object", "d": "object"},
        "parameters": [{"name": "d", "value": "$ARGOCD_APP_NAME,x"}, {"name": "e", "value": "1", "forceString": True}],
    }
    files = {"env/a.yaml": {"a": "a", "c": "a"}, "env/b.yaml": {"a": "b", "b": "b"}}
    db = sets(read(chart() | files | {"app.yaml": application("shop", path="charts/db", helm=helm)})[""])["shop/own"]
    assert values(db) == {"replicas": 1, "default": True, "a": "a", "b": "b", "c": "object", "d": "shop,x", "e": "1"}
    assert db.chart is not None
    assert db.chart.values_at == ValuesPlace("app.yaml", 1, ("spec", "source", "helm", "valuesObject"))


def test_sources_with_values_of_this_repository() -> None:
    remote = {"repoURL": "example.org/charts", "chart": "db", "targetRevision": "1.*"}
    own = application(
        "shop", remote | {"helm": {"valueFiles": ["$values/env/db.yaml"]}}, {"ref": "values"}, path="void"
    )
    other = application("other", remote | {"helm": {"valueFiles": ["$v/env/db.yaml"]}}, {"ref": "v", "repoURL": "https://example.org/b"})  # fmt: skip
    oci = application("oci", repoURL="oci://example.org/charts/db", path=".", targetRevision="1.0.0", helm={"values": "replicas: 2"})  # fmt: skip
    given = read(chart("../archives/db-1.0.0") | {"env/db.yaml": {"replicas": 3}, "apps.yaml": (own, other, oci)})[""]
    assert replicas(given) == {"shop/shop": 3, "oci/oci": 2}
    assert [m.chart.values_at for m in sets(given).values() if m.chart] == [
        ValuesPlace("env/db.yaml"),
        ValuesPlace("apps.yaml", 5, ("spec", "source", "helm", "values")),
    ]
    assert reasons(given) == {"Application/argocd/other": "it comes from another repository, https://example.org/b"}


def test_kustomize_options_and_source_files() -> None:
    options = {"namePrefix": "a-", "images": ["postgres=example.org:5000/postgres:17"], "commonLabels": {"team": "x"}}
    files = {
        "app.yaml": application(
            "shop", path="db", kustomize=options, targetRevision="v2", plugin={"name": "kustomize-helm"}
        ),
        "db/kustomization.yaml": {"resources": ["db.yaml"]},
        "db/db.yaml": stateful_set(),
        "db/.argocd-source.yaml": {"kustomize": {"namePrefix": "b-", "replicas": [{"name": "db", "count": "3"}]}},
        "db/.argocd-source-shop.yaml": {"kustomize": {"namePrefix": "c-"}},
    }
    given = read(files)[""]
    assert replicas(given) == {"shop/c-db": 3}
    spec = sets(given)["shop/c-db"].obj["spec"]
    assert spec["template"]["spec"]["containers"][0]["image"] == "example.org:5000/postgres:17"
    assert spec["selector"]["matchLabels"]["team"] == "x"
    assert "not at the revision v2" in given.remarks[0]
    assert "the plugin kustomize-helm only runs kustomize" in given.remarks[1]


@pytest.mark.parametrize(
    ("directory", "names"),
    [({}, "a b"), ({"recurse": True}, "a b c"), ({"recurse": True, "include": "*.{json,yml}", "exclude": "b*"}, "c")],
)
def test_directory(directory: Obj, names: str) -> None:
    files: Obj = {f"db/{file}": stateful_set(Path(file).stem) for file in ("a.yaml", "b.json", "sub/c.yml")}
    files["db/skipped.yaml"] = ("# +argocd:skip-file-rendering", stateful_set("skipped"))
    found = read(files | {"app.yaml": application("shop", cluster="prod", path="db", directory=directory)})
    assert list(sets(found["prod"])) == [f"shop/{name}" for name in names.split()]


@needs("jsonnet")
def test_jsonnet() -> None:
    settings = {"tlas": [{"name": "n", "value": "3", "code": True}], "libs": ["lib"]}
    files = {
        "db/db.jsonnet": "function(n) (import 'db.libsonnet') + {spec+: {replicas: n}}",
        "lib/db.libsonnet": stateful_set(),
    }
    given = read(files | {"app.yaml": application("shop", path="db", directory={"jsonnet": settings})})[""]
    assert replicas(given) == {"shop/db": 3}


def test_app_of_apps_from_a_chart_that_applies_itself() -> None:
    children = (
        application("root", path="root"),
        application("here", path="db"),
        application("there", cluster="prod", path="db"),
    )
    files = {"root/Chart.yaml": {"apiVersion": "v2", "name": "root", "version": "1.0.0"}, "db/db.yaml": stateful_set()}
    found = read(files | {"root/templates/all.yaml": (*children, stateful_set("own"))})
    assert {name: list(sets(given)) for name, given in found.items()} == {
        "prod": ["there/db"],
        "in-cluster": ["root/own", "here/db"],
    }
    assert sets(found["prod"])["there/db"].applications[-1] == "Application/argocd/there"


def test_overlays_of_applications_are_environments() -> None:
    files = chart() | {
        "base/app.yaml": application("db", path="charts/db"),
        "base/kustomization.yaml": {"resources": ["app.yaml"]},
    }
    for name, count in (("dev", 1), ("prod", 3)):
        patch = json.dumps(application("db", helm={"valuesObject": {"replicas": count}}))
        files[f"envs/{name}/kustomization.yaml"] = {"resources": ["../../base"], "patches": [{"patch": patch}]}
    assert {name: replicas(given) for name, given in read(files).items()} == {"dev": {"db/db": 1}, "prod": {"db/db": 3}}


@pytest.mark.parametrize(
    ("own", "reason"),
    [
        ({"plugin": {"name": "cue"}}, "the plugin cue renders it"),
        (
            {"directory": {"jsonnet": {"tlas": [{"name": "a", "value": "importstr 'a'", "code": True}]}}},
            "imports a file",
        ),
        ({"path": "../outside"}, "points outside the repository"),
        ({"helm": {"valueFiles": ["../../../outside/values.yaml"]}}, "points outside the repository"),
        ({"helm": {"valueFiles": ["absent.yaml"]}}, "charts/db/absent.yaml does not exist"),
        ({"helm": {"valueFiles": ["https://example.org/values.yaml"]}}, "its values come from a URL"),
    ],
)
def test_what_cannot_be_rendered_is_named(own: Obj, reason: str) -> None:
    files = chart() | {"../outside/values.yaml": {}, "app.yaml": application("db", **{"path": "charts/db", **own})}
    assert reason in reasons(read(files, "app.yaml")[""])["Application/argocd/db"]


def test_a_repository_that_has_moved_is_known_by_its_paths() -> None:
    moved = application("moved", repoURL="https://example.org/old-name", path="db")
    assert replicas(read({"db/db.yaml": stateful_set(), "apps.yaml": moved})[""]) == {"moved/db": 1}
    given = read({"apps.yaml": (moved, application("own", path="db"))})[""]
    assert (replicas(given), list(reasons(given))) == ({"own/db": 1}, ["Application/argocd/moved"])


@pytest.mark.parametrize(("key", "is_judged"), [("password", True), ("replicas", False)])
def test_encrypted_values(key: str, is_judged: bool) -> None:
    app = application("db", path="charts/db", helm={"valueFiles": ["secrets+age-import:///key.txt?/secret.yaml"]})
    given = read(
        chart() | {"secret.yaml": {key: "ENC[AES256_GCM,data:eA==]", "sops": {}}, "app.yaml": app}, "app.yaml"
    )[""]
    assert (bool(sets(given)), not reasons(given)) == (is_judged, is_judged)


def test_environments_are_named_among_those_that_are_most_alike() -> None:
    apps = tuple(application(name, path="db") for name in "abc")
    files: Obj = {"roots/dev/apps.yaml": apps[1:], "roots/qa/apps.yaml": apps, "bootstrap/apps.yaml": apps[0]}
    assert set(read(files | {"db/db.yaml": stateful_set()})) == {"bootstrap", "dev", "qa"}


def test_a_chart_whose_values_are_missing_is_not_judged_by_its_defaults() -> None:
    given = read(chart() | {"app.yaml": application("shop", path="charts/db", helm={"valueFiles": ["gone.yaml"]})})[""]
    assert (replicas(given), list(reasons(given))) == ({}, ["Application/argocd/shop"])


@pytest.mark.parametrize(("path", "is_suggested"), [("charts/db", True), ("deploy/crds", False), (".", False)])
def test_a_remote_is_suggested_only_for_what_may_be_this_repository(path: str, is_suggested: bool) -> None:
    other = application("other", path=path, repoURL="https://example.org/b")
    given = read(chart() | {"apps.yaml": (application("shop", path="charts/db"), other)})[""]
    assert [bool(entry.next_step.steps) for entry in given.not_judged] == [is_suggested]


def test_the_root_application_is_found_in_a_folder_that_is_not_the_root() -> None:
    apps = {"Chart.yaml": {"apiVersion": "v2", "name": "apps", "version": "1.0.0"}}
    apps["templates/db.yaml"] = application("shop", path="charts/db", repoURL="https://example.org/b")
    files = {f"copy/apps/{name}": content for name, content in apps.items()} | chart("copy/charts/db")
    found = read(files | {"copy/root.yaml": application("root", path="apps", repoURL="https://example.org/b")}, "copy")
    assert {name: replicas(given) for name, given in found.items()} == {"": {"shop/shop": 1}}


@pytest.mark.parametrize(("start", "path"), [(".", "copy"), ("copy", ".")])
def test_a_chart_at_the_root_of_a_copy_without_git(monkeypatch: pytest.MonkeyPatch, start: str, path: str) -> None:
    Path(".git").rmdir()
    write(chart("copy") | {"copy/deploy/a.yaml": application("shop", path=".", helm={"values": "replicas: 2"})})
    monkeypatch.chdir(start)
    assert [(replicas(given), given.not_judged) for given in read_environments([path])] == [({"shop/shop": 2}, ())]
