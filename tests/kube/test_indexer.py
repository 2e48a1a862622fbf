"""An Indexer answers as a scan of its objects would, whenever an index is first read."""

import pickle

from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.kube import Obj
from quorate.kube.indexer import Indexer

RESOURCES, SPACES, NAMES, VALUES = ("pods", "secrets"), ("a", "b"), ("x", "y", "z"), ("1", "2")
KEYS = st.tuples(*map(st.sampled_from, (RESOURCES, SPACES, NAMES)))
STEPS = st.one_of(
    st.tuples(st.sampled_from(("tags", "owners")), KEYS, st.lists(st.sampled_from(VALUES), max_size=3)),
    st.tuples(st.sampled_from(("touch", "delete", "read", "copy", "pickle")), KEYS, st.just([])),
)


def tags(obj: Obj) -> list[str]:
    return obj["spec"].get("tags", [])


def owners(obj: Obj) -> list[str]:
    return [owner["uid"] for owner in obj["metadata"].get("ownerReferences", ())]


def compare(indexer: Indexer, model: dict[tuple[str, str, str], Obj], resource: str) -> None:
    objects = [model[key] for key in sorted(model)]
    own = [obj for obj in objects if obj["kind"] == resource]
    assert (list(indexer.list(resource)), indexer.count(resource)) == (own, len(own))
    assert list(indexer.list(resource, "a")) == [obj for obj in own if obj["metadata"]["namespace"] == "a"]
    for value in VALUES:
        assert list(indexer.indexed(resource, "tag", value)) == [obj for obj in own if value in tags(obj)]
        assert list(indexer.indexed(resource, "owners", value)) == [obj for obj in own if value in owners(obj)]
        assert list(indexer.indexed("*", "owners", value)) == [obj for obj in objects if value in owners(obj)]


@settings(max_examples=60)
@given(st.lists(STEPS, min_size=10, max_size=40))
def test_lists_and_indexes_equal_a_scan(steps: list) -> None:
    indexer, model = Indexer(), dict[tuple[str, str, str], Obj]()
    for resource in RESOURCES:
        indexer.add_index(resource, "tag", tags)
    for number, (verb, key, values) in enumerate(steps):
        old = model.get(key)
        new = {
            **(old or {"kind": key[0], "metadata": {"namespace": key[1], "name": key[2]}, "spec": {}}),
            "status": number,
        }
        if verb == "read":
            compare(indexer, model, key[0])
        elif verb in ("copy", "pickle"):
            indexer = indexer.copy() if verb == "copy" else pickle.loads(pickle.dumps(indexer))
        elif verb == "delete":
            indexer.apply(key[0], model.pop(key, new), None, number)
        else:
            if verb == "tags":
                new["spec"] = {"tags": values}
            elif verb == "owners":
                new["metadata"] = {**new["metadata"], "ownerReferences": [{"uid": value} for value in values]}
            indexer.apply(key[0], old, new, number)
            model[key] = new
        assert indexer.get(*key) == model.get(key)
    for resource in RESOURCES:
        compare(indexer, model, resource)


def test_a_list_that_was_returned_does_not_change() -> None:
    indexer, old = Indexer(), {"metadata": {"name": "a"}}
    indexer.apply("nodes", None, old, 1)
    listed = indexer.list("nodes")
    indexer.apply("nodes", old, {**old, "spec": {}}, 2)
    assert listed == [old] != indexer.list("nodes")
