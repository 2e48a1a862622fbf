"""Actions, applied to objects."""

from quorate.kube import Obj
from quorate.model.fix import Create, Delete, ObjectRef, Patch, apply_actions, changes_template, scale, set_env


def stateful_set(**container: object) -> Obj:
    spec = {"template": {"spec": {"containers": [{"name": "main", **container}, {"name": "exporter"}]}}}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "a"}, "spec": spec}


def test_a_variable_replaces_its_reference_and_leaves_the_rest() -> None:
    old = stateful_set(env=[{"name": "A", "valueFrom": {"secretKeyRef": {}}}, {"name": "B", "value": "1"}])
    patch = set_env(old, "main", {"A": "2", "B": None})
    assert apply_actions([old], [patch]) == (stateful_set(env=[{"name": "A", "value": "2"}]),)
    assert changes_template(patch)
    assert not changes_template(scale(patch.ref, 2))


def test_the_patch_between_two_objects_makes_one_of_the_other() -> None:
    old, new = stateful_set(image="db:1", tty=True), stateful_set(image="db:2")
    assert apply_actions([old], [Patch.between(old, new)]) == (new,)


def test_actions_are_applied_in_order() -> None:
    old = stateful_set(image="db:1")
    ref = ObjectRef.of(old)
    actions = [Delete(ref), scale(ref, 9), Create.of(old), Patch(ref, ("db:1", "db:2"), "text")]
    assert apply_actions([old], actions) == (stateful_set(image="db:2"),)
