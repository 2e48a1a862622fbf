"""Objects with the same outline have the same owned fields."""

from typing import Any

import orjson
from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.fieldset import shape_of
from quorate.kube.patch.managed import STRIPPED, fields_of_new, reset_fields
from quorate.kube.patch.typed import compare

Obj = dict[str, Any]
POD = "io.k8s.api.core.v1.Pod"

VALUES = st.sampled_from(
    ["a", "b", "0", "", 0, 1, False, None, [], ["a"], ["b"], ["a", "a"], {}, {"a": "b"}, {"b": ""}]
)


def struct(**fields: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    return st.fixed_dictionaries({}, optional=fields)


CONTAINERS = st.lists(struct(name=VALUES, args=VALUES, resources=VALUES), max_size=2)
OBJECTS = struct(
    metadata=struct(name=VALUES, labels=VALUES, finalizers=VALUES, creationTimestamp=VALUES),
    spec=struct(containers=CONTAINERS, nodeSelector=VALUES, serviceName=VALUES, scaleTargetRef=struct(name=VALUES))
    | VALUES,
    status=VALUES,
    value=VALUES,
    reportingInstance=VALUES,
)
TYPES = [
    POD,
    "io.k8s.api.apps.v1.StatefulSet",
    "io.k8s.api.core.v1.Event",
    "io.k8s.api.scheduling.v1.PriorityClass",
    "",
]


@given(st.sampled_from(TYPES), st.lists(st.tuples(OBJECTS, st.booleans()), min_size=5))
def test_the_fields_are_those_of_a_comparison_with_nothing(type: str, objects: list[tuple[Obj, bool]]) -> None:
    shape = shape_of(type)
    for obj, has_status_subresource in objects:
        reset = reset_fields(shape, "") if has_status_subresource else sets.EMPTY
        expected = sets.difference(sets.recursive_difference(compare(shape, {}, obj)[0], reset), STRIPPED)
        assert orjson.dumps(fields_of_new(shape, obj, reset)) == orjson.dumps(sets.ordered_through(expected))


def test_the_pods_of_a_template_share_their_fields() -> None:
    first, second = (
        fields_of_new(shape_of(POD), {"metadata": {"name": name}, "spec": {"hostname": name}}, sets.EMPTY)
        for name in "ab"
    )
    assert first is second
    assert first == {"f:spec": {"f:hostname": {}}}
