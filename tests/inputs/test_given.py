"""Words become paths and objects; every source can be read as a cluster."""

import shlex
from pathlib import Path
from typing import Any

import pytest
import yaml

from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.kube.objects import name_of
from quorate.model.fix import Delete, ObjectRef
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import live_writer

EXAMPLES = Path(__file__).parents[2] / "examples"
ETCD, KAFKA, DUMP = (str(EXAMPLES / name) for name in ("etcd.yaml", "kafka.yaml", "broken-rollback.tar.xz"))


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for folder in ("deploy/web", "k8s/db", "kafka"):
        (tmp_path / folder).mkdir(parents=True)
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("words", "for_files", "for_clusters"),
    [
        ("sts/db", "statefulset/db", None),
        ("statefulsets.apps/db sts.v1.apps/a StatefulSet/b", "statefulset/db statefulset/a statefulset/b", None),
        ("sts db kafka", "statefulset/db statefulset/kafka", None),
        ("node/ip-10.ec2.internal", "node/ip-10.ec2.internal", None),
        ("clusters.postgresql.cnpg.io/db", "clusters.postgresql.cnpg.io/db", None),
        (". sts/db", ". statefulset/db", None),
        ("k8s/db k8s/misspelt", "./k8s/db ./k8s/misspelt", None),
        ("deploy/gone.yaml - ./deploy/web kafka/", "deploy/gone.yaml - ./deploy/web kafka/", None),
        ("deploy/web", "./deploy/web", "deployment/web"),
        ("deploy/other", "deployment/other", None),
        ("kafka", "./kafka", "kafka"),
        ("misspelt", "./misspelt", "misspelt"),
        ("deploy k8s", "./deploy ./k8s", "deployment/k8s"),
        ("bundle.tar.gz", "--dump bundle.tar.gz", None),
    ],
)
def test_a_word_is_a_path_or_an_object(words: str, for_files: str, for_clusters: str | None) -> None:
    for prefer_paths, expected in ((True, for_files), (False, for_clusters or for_files)):
        assert shlex.join(Input.of(words.split(), prefer_paths=prefer_paths).arguments()) == expected


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"paths": ["k8s"], "dump": [Path("d")]}, "manifests or a dump"),
        ({"namespace": "a", "everywhere": True}, "-n or -A"),
        ({"namespace": "Prod"}, "not a valid namespace name"),
        ({"namespace": ""}, "not a valid namespace name"),
        ({"paths": ["k8s"], "context": "prod"}, "select a cluster"),
        ({"paths": ["k8s"], "release": "a"}, "need --chart"),
        ({"patterns": ("prod",)}, "give its folder"),
        ({"selector": "a in"}, "-l a in: "),
    ],
)
def test_fields_that_do_not_fit(fields: dict[str, Any], message: str) -> None:
    with pytest.raises(UsageError, match=message):
        Input.of(**fields)


def test_with_a_context_an_object_is_no_path() -> None:
    given = Input.of(["deploy/web", "pods/a.log"], context="prod")
    assert [target.label for target in given.targets] == ["deployment/web", "pod/a.log"]
    with pytest.raises(UsageError, match="select a cluster"):
        Input.of(["k8s/db"], context="prod")


def test_custom_resources_are_selected_by_any_of_their_names() -> None:
    obj = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "db", "namespace": "a"}}
    for word in ("cluster/db", "Cluster/db", "clusters/db", "clusters.postgresql.cnpg.io/db"):
        assert Input.of([word]).selects(obj)
    for word in ("clusters.x-k8s.io/db", "cluster/other", "sts/db"):
        assert not Input.of([word]).selects(obj)
    assert not Input.of(["cluster/db"], namespace="b").selects(obj)


def test_a_selection_that_matches_nothing_is_an_error() -> None:
    objects = [obj for obj in yaml.safe_load_all(Path(ETCD).read_text()) if obj["kind"] == "StatefulSet"]
    assert Input.of([ETCD], selector="app.kubernetes.io/name=etcd").select(objects) == objects
    with pytest.raises(QuorateError, match=r"statefulset/ectd \(found: statefulset/etcd\)"):
        Input.of([ETCD, "sts/etcd", "sts/ectd"]).select(objects)
    with pytest.raises(QuorateError, match="matches -l a=b"):
        Input.of([ETCD], selector="a=b").select(objects)


def test_one_statefulset_is_found_in_any_namespace() -> None:
    assert Input.of([DUMP, "sts/db"]).statefulset() == ("prod", "db")
    with pytest.raises(UsageError, match="several StatefulSets match"):
        Input.of([KAFKA], selector="app.kubernetes.io/name=kafka").statefulset()
    with pytest.raises(UsageError, match="deployment/db is not a StatefulSet"):
        Input.of([DUMP, "deploy/db"]).statefulset()


def test_manifests_run_in_a_simulated_cluster_that_says_so() -> None:
    given = Input.of([ETCD], namespace="shop")
    assert [name_of(pod) for pod in given.cluster.list("pods", "shop")] == ["etcd-0", "etcd-1", "etcd-2"]
    assert "simulation" in given.cluster.source and "assumed to work" in given.snapshot.remarks[0]


def test_exported_pods_are_a_dump_and_are_not_simulated() -> None:
    objects = [obj for resource in ("pods", "statefulsets.apps") for obj in Input.of([DUMP]).cluster.list(resource)]
    Path("export.yaml").write_text(yaml.safe_dump({"apiVersion": "v1", "kind": "List", "items": objects}))
    snapshot = Input.of(["export.yaml"]).snapshot
    assert snapshot.kind == "dump" and snapshot.list("statefulsets.apps")[0]["status"]["readyReplicas"] == 2


def test_a_dump_is_read_only_and_what_it_lacks_is_not_empty() -> None:
    cluster = Input.of([DUMP]).cluster
    with pytest.raises(RequestError, match="not in the dump"):
        cluster.list("cronjobs.batch")
    with pytest.raises(RequestError, match="cannot be changed"):
        live_writer(cluster).send(Delete(ObjectRef("Pod", "prod", "db-2", "pods")), "", "", False)
    assert len(cluster.list("pods", "prod")) == 3


def test_a_namespace_that_a_dump_lacks_is_not_empty() -> None:
    with pytest.raises(UsageError, match=r"has nothing of namespace prdo \(found: .*prod"):
        Input.of([DUMP], namespace="prdo").read()
