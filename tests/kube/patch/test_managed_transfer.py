"""What is remembered of an update is what the operations on sets give."""

import orjson
from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.fieldset import Node
from quorate.kube.patch.managed import STRIPPED, transfer_of

NAMES = st.sampled_from(["f:status", "f:kind", "f:b", "f:a"])
SETS = st.dictionaries(NAMES, st.dictionaries(NAMES, st.just({}), max_size=2), max_size=3)
RESETS: list[Node] = [sets.EMPTY, {"f:status": {}}]


@given(SETS, SETS, st.lists(SETS, min_size=1, max_size=3))
def test_results_do_not_depend_on_what_is_remembered(changed: Node, removed: Node, owned: list[Node]) -> None:
    for reset in RESETS * 2:
        counted, gone = sets.recursive_difference(changed, reset), sets.recursive_difference(removed, reset)
        own = sets.ordered_through(sets.difference(counted, STRIPPED))
        for fields in owned * 2:
            transfer = transfer_of(changed, removed, reset)
            expected = (
                sets.union(sets.difference(fields, gone), own),
                sets.difference(fields, sets.union(counted, gone)),
            )
            assert orjson.dumps((transfer.of_writer(fields), transfer.of_other(fields))) == orjson.dumps(expected)
            assert (transfer.of_other(fields) is fields) == (expected[1] is fields)


def test_equal_updates_share_their_result() -> None:
    fields: Node = {"f:a": {}}
    first, second = (transfer_of({"f:b": {}}, {}, sets.EMPTY).of_writer(fields) for _ in range(2))
    assert first is second
