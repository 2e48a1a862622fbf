"""Generators and templates of ApplicationSets. Go templates are rendered with the real helm."""

from typing import Any

import pytest
from tests.sources.repository.folders import needs
from tests.sources.repository.gitops import URL, read, resource, sets, stateful_set

from quorate.kube import Obj

pytestmark = [needs("helm"), pytest.mark.usefixtures("repository")]

FILES = {
    "apps/a/db.yaml": stateful_set(),
    "apps/B_b/db.yaml": stateful_set(),
    "apps/old/deep/config.txt": "",
    "envs/eu/dev/config.json": {"cluster": {"name": "dev"}},
    "envs/prod/config.json": [{"cluster": {"name": "prod"}}],
}
FOLDERS = {"git": {"repoURL": URL, "directories": [{"path": "apps/*"}, {"path": "apps/old", "exclude": True}]}}
CONFIGS = {"git": {"repoURL": URL, "files": [{"path": "envs/*/config.json"}]}}


def generated(
    generators: list[Obj], name: str, *more: Obj, path: str = "apps/a", cluster: str = "prod", **spec: Any
) -> Obj:
    """Return the namespaces that get a workload in each cluster, and under "" the reasons for what does not."""
    own = {"source": {"repoURL": URL, "path": path}, "destination": {"name": cluster, "namespace": name}}
    spec |= {"generators": generators, "template": {"metadata": {"name": name}, "spec": own}}
    found = read(
        FILES | {"set.yaml": (resource("argoproj.io/v1alpha1", "ApplicationSet", "all", spec=spec), *more)}, "set.yaml"
    )
    failed = [item.reason for given in found.values() for item in given.not_judged]
    named = {name: [key.removesuffix("/db") for key in sets(given)] for name, given in found.items() if sets(given)}
    return named | ({"": failed} if failed else {})


def elements(*rows: Obj) -> Obj:
    return {"list": {"elements": rows}}


def test_list_with_a_selector_and_its_own_template() -> None:
    first = elements({"n": "a", "values": {"x": "1"}}, {"n": "b"}) | {"selector": {"matchLabels": {"n": "a"}}}
    second = {
        "list": {
            "elementsYaml": "[{'n': c}]",
            "template": {"metadata": {}, "spec": {"destination": {"namespace": "own"}}},
        }
    }
    assert generated([first, second], "{{ n }}-{{values.x}}") == {"prod": ["a-1", "own"]}


@pytest.mark.parametrize(
    ("is_go", "cluster", "name", "path"),
    [
        (False, "{{cluster.name}}", "{{path[0]}}-{{path.basenameNormalized}}", "{{path}}"),
        (True, "{{.cluster.name}}", "{{index .path.segments 0}}-{{.path.basename | normalize}}", "{{.path.path}}"),
    ],
)
def test_matrix_of_files_and_directories(is_go: bool, cluster: str, name: str, path: str) -> None:
    matrix = {"matrix": {"generators": [{"git": CONFIGS["git"] | {"pathParamPrefix": "config"}}, FOLDERS]}}
    found = generated([matrix], name, path=path, cluster=cluster, goTemplate=is_go)
    assert found == dict.fromkeys(("dev", "prod"), ["apps-b-b", "apps-a"])  # noqa: RUF024


def test_the_second_generator_uses_the_first_and_a_patch_follows() -> None:
    inner = {
        "git": {"repoURL": URL, "directories": [{"path": "apps/{{.app}}"}], "values": {"v": "{{.path.basename}}-v"}}
    }
    matrix = {"matrix": {"generators": [elements({"app": "a", "far": True}, {"app": "absent"}), inner]}}
    patch = "{{ if .far }}\nspec: {destination: {name: {{ upper `far` }} }}\n{{ end }}"
    assert generated([matrix], "{{.values.v}}", goTemplate=True, templatePatch=patch) == {"FAR": ["a-v"]}


def test_merge_of_registered_clusters() -> None:
    secrets = []
    for name, tier in (("one", "db"), ("two", "db"), ("three", "web")):
        secrets.append(resource("v1", "Secret", name, stringData={"name": name, "server": f"https://{name}"}))
        secrets[-1]["metadata"]["labels"] = {"argocd.argoproj.io/secret-type": "cluster", "tier": tier}
    clusters = {
        "clusters": {"selector": {"matchLabels": {"tier": "db"}}, "values": {"size": "{{metadata.labels.tier}}"}}
    }
    merge = {
        "merge": {"mergeKeys": ["name"], "generators": [clusters, elements({"name": "two", "values.size": "big"})]}
    }
    assert generated([merge], "{{values.size}}", *secrets, cluster="{{name}}") == {"one": ["db"], "two": ["big"]}


def test_generators_that_need_a_server_are_named() -> None:
    unknown = [{"pullRequest": {}}, {"clusters": {"selector": {"matchLabels": {"a": "b"}}}}]
    found = generated([*unknown, {"clusters": {}}], "{{name}}")
    assert found["prod"] == ["in-cluster"]
    assert [reason.split()[1] for reason in found[""]] == ["pullRequest", "clusters"]
