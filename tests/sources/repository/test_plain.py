"""Folders of plain files: their environments, and what is named or passed over in them."""

from pathlib import Path

import pytest
from tests.sources.repository.folders import budget, manifest, not_judged, read, replicas, stateful_set, write

from quorate.sources.repository import tree

pytestmark = pytest.mark.usefixtures("repository")
SET = stateful_set()


def test_folders_that_define_the_same_workload_are_environments_and_share_the_others() -> None:
    write({"k8s/dev/db.yaml": SET, "k8s/prod/data/db.yaml": stateful_set("db", 3), "k8s/prod/pdb.yaml": budget()})
    write({"k8s/shared/mq.yaml": stateful_set("mq")})
    found = read("k8s")
    assert replicas(found) == {"dev": {"db": 1, "mq": 1}, "prod": {"db": 3, "mq": 1}}
    assert [len(given.list("poddisruptionbudgets.policy")) for given in found] == [0, 1]


def test_environments_of_the_same_name_are_one() -> None:
    write(
        {f"{app}/{env}/set.yaml": stateful_set(app, n) for app in ("db", "mq") for n, env in enumerate(("dev", "prod"))}
    )
    assert replicas(read()) == {"dev": {"db": 0, "mq": 0}, "prod": {"db": 1, "mq": 1}}


def test_files_side_by_side_that_define_the_same_workload_are_both_judged() -> None:
    write({"dev.yaml": SET, "prod.yaml": stateful_set("db", 3), "mq.yaml": stateful_set("mq")})
    assert replicas(read()) == {"dev": {"db": 1, "mq": 1}, "prod": {"db": 3, "mq": 1}}


def test_the_resource_of_an_operator_with_a_placeholder_is_a_stateful_workload() -> None:
    spec = "spec: {instances: 3, storage: {size: '${SIZE}'}}"
    write({"db.yaml": f"apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {{name: db}}\n{spec}"})
    assert [(entry.name, entry.stateful) for entry in read()[0].not_judged] == [("Cluster/db", "yes")]


def test_a_named_file_belongs_to_each_environment() -> None:
    write({"k8s/dev/db.yaml": SET, "k8s/prod/db.yaml": SET, "mq.yaml": stateful_set("mq")})
    assert replicas(read("k8s", "mq.yaml")) == {"dev": {"db": 1, "mq": 1}, "prod": {"db": 1, "mq": 1}}


@pytest.mark.parametrize(
    ("file", "text", "name", "stateful"),
    [
        ("a.yaml", SET + "\tbroken", "a.yaml", "yes"),
        ("a.yaml", SET + SET, "a.yaml", "yes"),
        ("a.yaml", stateful_set("{{ name }}"), "a.yaml", "yes"),
        ("a.yaml.j2", SET, "a.yaml.j2", "yes"),
        ("a.yaml.j2", manifest("ConfigMap", "a"), "a.yaml.j2", "no"),
        ("a.yaml", stateful_set("db", "${REPLICAS}"), "StatefulSet/db", "yes"),
        ("a.yaml", manifest("Secret", "a", sops={"mac": "ENC[AES256_GCM,]"}), "Secret/a", "no"),
        ("a.yaml", SET + "sops: {version: 3.9.0}", "StatefulSet/db", "yes"),
        ("a.yaml", "apiVersion: ENC[AES256_GCM,data:x]\nkind: ENC[AES256_GCM,data:y]", "a.yaml", "maybe"),
        ("secret.yaml", "\0GITCRYPT\0abc", "secret.yaml", "no"),
        ("a.yaml", "version https://git-lfs.github.com/spec/v1\n", "a.yaml", "maybe"),
        ("a.tf", 'resource "helm_release" "db" {}', "a.tf", "maybe"),
        ("a.yaml", "- k8s: {definition: {kind: StatefulSet, spec: {containers: []}}}", "a.yaml", "maybe"),
        ("a.cue", 'db: kind: "StatefulSet"', "a.cue", "yes"),
        ("a.ts", "import { Chart } from 'cdk8s';\nnew KubeStatefulSet(this, 'db', {});", "a.ts", "yes"),
        ("a.yaml", '#@ load("@ytt:data", "data")\n' + SET, "a.yaml", "yes"),
        (
            "a.yaml",
            manifest("Template", "a", objects=[{"kind": "StatefulSet", "spec": {"containers": []}}]),
            "Template/a",
            "yes",
        ),
    ],
)
def test_what_cannot_be_read_is_named_and_the_rest_is_read(file: str, text: str, name: str, stateful: str) -> None:
    write({file: text, "mq.yaml": stateful_set("mq")})
    found = read()
    assert (not_judged(found), replicas(found)) == ({name: stateful}, {"": {"mq": 1}})


def test_files_that_cannot_hold_a_workload_are_no_noise() -> None:
    write(
        {
            "db.yaml": SET,
            "values.yaml": "kind: StatefulSet\nreplicas: 3",
            "Taskfile.yaml": "tasks:\n  a: {{.X}} kind",
            "talos/machine.yaml.j2": "apiVersion: v1alpha1\nkind: HostnameConfig\nhostname: {{ name }}",
            "renovate.json": '{"kind": // comment\n "x", "extends": []}',
            "main.tf": 'resource "aws_vpc" "a" {}',
            ".github/workflows/a.yaml": "kind: [",
            "node_modules/a/db.yaml": SET,
        }
    )
    (given,) = read()
    assert (len(given.documents), given.not_judged, given.remarks) == (1, (), ())


def test_what_git_ignores_is_left_out_unless_it_is_committed_or_asked_for() -> None:
    write({".gitignore": "out/\n*.local.yaml", "a/.gitignore": "!b.local.yaml", ".git/index": "DIRC\0\0c.local.yaml\0"})
    write(
        {f"{path}.local.yaml": stateful_set(path[-1]) for path in ("a/a", "a/b", "c")}
        | {"out/d.yaml": stateful_set("d")}
    )
    assert replicas(read()) == {"": {"b": 1, "c": 1}}
    assert replicas(read("out")) == {"": {"d": 1}}


def test_links_out_of_the_repository_and_large_files_are_not_read(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tree, "MAX_FILE", 1000)
    write({"../outside/db.yaml": SET, "large.yaml": SET + "#" * 1000})
    Path("file.yaml").symlink_to("../outside/db.yaml")
    Path("folder").symlink_to("../outside")
    Path("loop").symlink_to(".")
    found = read()
    assert not_judged(found) == {"file.yaml": "maybe", "folder": "maybe", "large.yaml": "maybe"}
    assert replicas(found) == {"": {}}
