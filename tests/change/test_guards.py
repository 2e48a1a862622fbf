"""A rollout refuses a version that does not go with the data, and warns of one that may not."""

import pytest
from tests.change.cluster import statefulset

from quorate.change.guards import check_set, check_versions, operators_way
from quorate.engine.steps import RefusedError
from quorate.engine.view import SetView


def running(image: str, mount: str = "data") -> dict:
    paths = ("/var/lib/postgresql/data", "/var/lib/rabbitmq", "/data")
    containers = [{"name": "db", "image": image, "volumeMounts": [{"name": mount, "mountPath": p} for p in paths]}]
    return statefulset(template={"spec": {"containers": containers}})


@pytest.mark.parametrize(
    ("old", "new", "mount", "note"),
    [
        ("hub:5000/db:8.4@sha256:00", "hub:5000/db:9.0", "data", "another major version"),
        ("rabbitmq:3.11.23", "rabbitmq:3.12.10", "data", "feature flags"),
        ("rabbitmq:3.10.23", "rabbitmq:3.10.25", "data", ""),
        ("postgres:17.2", "postgres:17.10", "data", ""),
        ("postgres:17.2", "postgres:17", "data", ""),
        ("postgres:17.2", "postgres:18", "scratch", ""),
        ("hub:5000/db:9f3a", "hub:5000/db:1c2b", "data", "not known"),
        ("redis:7", "valkey:8", "data", "may be newer"),
    ],
)
def test_a_version(old: str, new: str, mount: str, note: str) -> None:
    notes = check_versions(running(old), running(new, mount), ())
    assert [note in n for n in notes] == ([True] if note else [])


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("postgres:17.2", "postgres:18-alpine", "pg_upgrade"),
        ("etcd:v3.6.5", "etcd:v3.5.9", "downgrade is not supported"),
        ("rabbitmq:3.10.23", "rabbitmq:3.12.10", "skips 3.11"),
    ],
)
def test_an_unsupported_step_is_refused_unless_the_user_insists(old: str, new: str, reason: str) -> None:
    with pytest.raises(RefusedError, match=f"(?s){reason}.*--ignore-problem unsupported-version"):
        check_versions(running(old), running(new), ())
    assert reason in check_versions(running(old), running(new), ["unsupported-version"])[0]


def owned_by(api_version: str, kind: str) -> dict:
    return {"ownerReferences": [{"apiVersion": api_version, "kind": kind, "name": "db", "controller": True}]}


SPILO = {"application": "spilo", "cluster-name": "db"}


@pytest.mark.parametrize(
    ("meta", "labels", "way"),
    [
        (owned_by("rabbitmq.com/v1beta1", "RabbitmqCluster"), {}, "raise spec.persistence.storage"),
        (owned_by("example.com/v1", "Database"), {}, r"kubectl edit database.example.com/db -n shop\)$"),
        ({"labels": {"app.kubernetes.io/managed-by": "postgres-operator"}}, SPILO, "raise spec.volume.size"),
    ],
)
def test_an_operator_has_its_own_way_to_change_volumes(meta: dict, labels: dict, way: str) -> None:
    obj = statefulset(template={"metadata": {"labels": labels}})
    view = SetView("shop", "db", obj, {}, {}, None)
    assert check_set(view, needs_members=False, of_volumes=True) is obj
    obj["metadata"] |= meta
    with pytest.raises(RefusedError, match=way):
        check_set(view, needs_members=False, of_volumes=True)


def test_so_has_one_that_creates_pods_without_a_statefulset() -> None:
    meta = {"name": "db-1", "labels": {"cnpg.io/cluster": "db"}, **owned_by("postgresql.cnpg.io/v1", "Cluster")}
    advice = [operators_way([{"metadata": meta, "spec": {}}], name) for name in ("db", "db-1", "other")]
    assert ["spec.storage.storageClass" in way for way in advice] == [True, True, False]
