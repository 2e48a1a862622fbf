"""A change of what an operator makes is a change of its resource."""

from tests.model.operators.resources import cluster, crunchy, kafka, pool, translation_of, zalando

from quorate.kube import Obj
from quorate.model.fix import Create, Fix, edit, edit_pod_spec, new_object
from quorate.model.operators.fixes import as_resource_fix

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def apart(*objects: Obj, position: int = 0) -> Fix:
    """Return the fix that keeps the pods of a set on different nodes."""
    translation = translation_of(*objects)
    obj = translation.made[position].obj
    terms = [{"topologyKey": "kubernetes.io/hostname", "labelSelector": obj["spec"]["selector"]}]
    terms += obj["spec"]["template"]["spec"].get("affinity", {}).get("podAntiAffinity", {}).get(REQUIRED, [])
    change = edit_pod_spec(obj, {"affinity": {"podAntiAffinity": {REQUIRED: terms}}})
    return as_resource_fix(Fix("apart", (change,)), [translation])


def test_the_operators_switch_comes_first() -> None:
    (patch,) = apart(cluster()).edits
    assert (patch.ref.label, patch.place) == ("Cluster/pg", "db.yaml:1")
    assert patch.body["spec"]["affinity"]["podAntiAffinityType"] == "required"


def test_a_switch_that_would_make_something_else_is_not_taken() -> None:
    (patch,) = apart(cluster(affinity={"topologyKey": "example.org/rack"})).edits
    assert list(patch.body["spec"]["affinity"]) == ["additionalPodAntiAffinity"]


def test_a_pool_keeps_the_template_that_it_had_from_its_kafka() -> None:
    inherited = kafka(template={"pod": {"priorityClassName": "high"}})
    (patch,) = apart(inherited, pool("c", "controller"), pool("b", "broker"), position=1).edits
    assert (patch.ref.label, patch.place) == ("KafkaNodePool/b", "db.yaml:3")
    assert list(patch.body["spec"]["template"]["pod"]) == ["priorityClassName", "affinity"]


def test_only_the_item_of_that_set_changes() -> None:
    (patch,) = apart(crunchy({"name": "a"}, {"name": "b"}), position=1).edits
    assert ["affinity" in item for item in patch.new["spec"]["instances"]] == [False, True]


def test_what_no_field_does_is_said_in_words() -> None:
    fix = apart(zalando())
    assert not fix.steps
    assert "enable_pod_antiaffinity" in fix.risk
    translation = translation_of(cluster())
    fix = as_resource_fix(
        Fix("wait", (edit(translation.made[0].obj, {"spec": {"minReadySeconds": 9}}),)), [translation]
    )
    assert not fix.steps
    assert fix.risk.startswith("no field of cluster.postgresql.cnpg.io/pg")


def test_a_new_budget_is_the_operators_own_if_it_has_a_switch() -> None:
    off = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "postgres-operator"}}
    off["data"] = {"enable_pod_disruption_budget": "false"}
    bodies = []
    for translation in (translation_of(cluster(enablePDB=False)), translation_of(zalando(), off)):
        spec = {"maxUnavailable": 1, "selector": translation.made[0].obj["spec"]["selector"]}
        budget = Create.of(new_object("policy/v1", "PodDisruptionBudget", "new", spec=spec))
        bodies += [change.body for change in as_resource_fix(Fix("add", (budget,)), [translation]).edits]
    assert bodies == [{"spec": {"enablePDB": True}}, budget.obj]


def test_a_budget_is_confirmed_by_the_evictions_that_it_allows() -> None:
    translation = translation_of(crunchy({"replicas": 3, "minAvailable": 3}))
    change = edit(translation.made[1].obj, {"spec": {"minAvailable": None, "maxUnavailable": 1}})
    (patch,) = as_resource_fix(Fix("allow one", (change,)), [translation]).edits
    assert patch.new["spec"]["instances"][0]["minAvailable"] == 2
