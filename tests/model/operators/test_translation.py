"""What operators make of their resources. The expected values are from the sources that their files name."""

from typing import Any

import pytest
from tests.model.operators.resources import (
    CLAIM,
    cluster,
    crunchy,
    kafka,
    made,
    manifests,
    pool,
    resource,
    translation_of,
    zalando,
)

from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.model.operators.translation import in_place_of_resources, translate

BUDGET, REQUIRED = "PodDisruptionBudget", "requiredDuringSchedulingIgnoredDuringExecution"
WINDOW = {"nodeMaintenanceWindow": {"inProgress": True}}


def test_defaults_and_the_place_of_the_resource() -> None:
    stateful_set, *others = translation_of(cluster(walStorage={"size": "1Gi", "storageClass": "fast"})).made
    spec = stateful_set.obj["spec"]
    assert stateful_set.source == "db.yaml:1"
    assert stateful_set.obj["metadata"]["annotations"]["quorate.dev/made-from"] == "Cluster/pg"
    assert [t["spec"].get("storageClassName") for t in spec["volumeClaimTemplates"]] == [None, "fast"]
    assert list(spec["template"]["spec"]["affinity"]["podAntiAffinity"]) == [REQUIRED.replace("required", "preferred")]
    assert [m.obj["kind"] for m in others] == [BUDGET, "Service"]


@pytest.mark.parametrize(
    ("obj", "pods", "allowed"),
    [
        (cluster(instances=1), 1, [0]),
        (cluster(instances=2), 2, [1]),
        (cluster(instances=5), 5, [1]),
        (cluster(enablePDB=False), 3, []),
        (cluster(instances=1, **WINDOW), 1, []),
        (cluster(**WINDOW), 3, [2]),
        (zalando(numberOfInstances=3), 3, [2]),
        (zalando(numberOfInstances=1), 1, [0]),
        (crunchy({}), 1, []),
        (crunchy({"replicas": 3}), 3, [2]),
        (crunchy({"replicas": 4, "minAvailable": "75%"}), 4, [1]),
    ],
)
def test_evictions_that_the_operator_allows(obj: Obj, pods: int, allowed: list[int]) -> None:
    assert [allowed_evictions({"spec": spec}, pods) for spec in made(BUDGET, obj).values()] == allowed


def test_pools_are_joined_by_label_and_their_template_replaces_that_of_the_kafka() -> None:
    own = pool("b", "broker", template={"pod": {"priorityClassName": "high"}})
    objects = kafka(template={"pod": {"terminationGracePeriodSeconds": 90}}), pool("c", "controller"), own
    sets = made("StatefulSet", *objects)
    graces = {name: spec["template"]["spec"].get("terminationGracePeriodSeconds") for name, spec in sets.items()}
    assert graces == {"events-c": 90, "events-b": None}
    assert [m.source for m in translation_of(*objects).made][:3] == ["db.yaml:2", "db.yaml:3", "db.yaml:1"]
    assert list(made(BUDGET, *objects)) == ["events-kafka"]


def test_kafka_with_zookeeper() -> None:
    obj = kafka(replicas=4, storage={"type": "jbod", "volumes": [CLAIM, CLAIM]}) | {
        "apiVersion": "kafka.strimzi.io/v1beta2"
    }
    obj["spec"]["zookeeper"] = {"replicas": 3, "storage": {"type": "ephemeral"}}
    sets = {
        name: (s["replicas"], len(s.get("volumeClaimTemplates", ()))) for name, s in made("StatefulSet", obj).items()
    }
    assert sets == {"events-kafka": (4, 2), "events-zookeeper": (3, 0)}


@pytest.mark.parametrize(
    "configuration",
    [
        {
            **resource("acid.zalan.do/v1", "OperatorConfiguration", "any"),
            "configuration": {"min_instances": 3, "kubernetes": {"enable_pod_antiaffinity": True}},
        },
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": "postgres-operator", "namespace": "operators"},
            "data": {"min_instances": "3", "enable_pod_antiaffinity": "true"},
        },
    ],
)
def test_defaults_from_another_object_are_else_assumed(configuration: Obj) -> None:
    spec = made("StatefulSet", zalando(), configuration)["acid"]
    assert (spec["replicas"], list(spec["template"]["spec"]["affinity"]["podAntiAffinity"])) == (3, [REQUIRED])
    assert not translation_of(zalando(), configuration).remarks
    assert "assumed: the operator has its default configuration" in translation_of(zalando()).remarks[0]


@pytest.mark.parametrize(
    ("objects", "name", "reason"),
    [
        ([cluster(instances="${N}")], "Cluster/pg", "spec.instances is not a whole number"),
        ([cluster(affinity=[])], "Cluster/pg", "spec.affinity is not a map"),
        ([cluster(plugins=["barman"])], "Cluster/pg", "spec.plugins[0] is not a map"),
        ([cluster(topologySpreadConstraints="zone")], "Cluster/pg", "has a wrong type"),
        ([cluster(storage={})], "Cluster/pg", "neither size nor pvcTemplate"),
        ([cluster() | {"apiVersion": "postgresql.cnpg.io/v2"}], "Cluster/pg", "v2 is not known"),
        ([kafka()], "Kafka/events", "no KafkaNodePool with the label"),
        ([kafka(), pool("b", "broker")], "Kafka/events", "role controller"),
        ([pool("b", "broker", of="other")], "KafkaNodePool/b", "is not among these manifests"),
    ],
)
def test_what_cannot_be_translated_is_not_judged(objects: list[Obj], name: str, reason: str) -> None:
    translations, (not_judged,) = translate(manifests(*objects))
    assert (translations, not_judged.name, not_judged.stateful) == ([], name, "yes")
    assert reason in not_judged.reason


def leaves(value: Any, path: tuple[Any, ...] = ()) -> list[tuple[Any, ...]]:
    inner = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    return [path, *(found for key, item in inner for found in leaves(item, (*path, key)))]


def replaced(value: Any, path: tuple[Any, ...], new: Any) -> Any:
    if not path:
        return new
    copy = value.copy()
    copy[path[0]] = replaced(value[path[0]], path[1:], new)
    return copy


@pytest.mark.parametrize(
    "objects",
    [
        [
            cluster(
                inheritedMetadata={"labels": {"a": "b"}},
                walStorage={"pvcTemplate": {"accessModes": ["x"]}, "size": "1"},
            )
        ],
        [
            kafka(),
            pool("all", "broker", "controller", storage={"type": "jbod", "volumes": [CLAIM]}, template={"pod": {}}),
        ],
        [zalando(env=[{"name": "A"}])],
        [crunchy({"name": "a", "minAvailable": 1})],
    ],
)
def test_no_value_of_a_resource_raises(objects: list[Obj]) -> None:
    for path in (p for p in leaves(objects) if len(p) > 1 and (p[1] == "spec" or p[1:3] == ("metadata", "labels"))):
        for wrong in (None, "x", -1, 1.5, True, [1], {"a": []}):
            translations, not_judged = translate(manifests(*replaced(objects, path, wrong)))
            assert translations or not_judged


def test_what_the_operator_has_really_made_is_judged_instead() -> None:
    real = translation_of(zalando()).made[0].obj | {"metadata": {"name": "acid", "uid": "1"}}
    given = manifests(zalando(), real)
    assert in_place_of_resources(given, translate(given)[0]) == given[1:]
