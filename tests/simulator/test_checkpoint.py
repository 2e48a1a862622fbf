"""Copies of a checkpoint share what is immutable, and nothing else."""

import pickle

import pytest

from quorate.simulator.checkpoint import Checkpoint


@pytest.mark.parametrize("is_sent", [False, True])
def test_copies_share_only_what_is_immutable(is_sent: bool) -> None:
    pod = {"spec": {"containers": [{"name": "c"}]}}
    state = {"pods": [pod], "first": pod["spec"]["containers"][0], "counts": {}}
    checkpoint = Checkpoint(state, [pod])
    state["counts"]["later"] = 1
    one, other = ((pickle.loads(pickle.dumps(checkpoint)) if is_sent else checkpoint).load() for _ in range(2))
    one["pods"].append(None)
    assert other == {"pods": [pod], "first": {"name": "c"}, "counts": {}}
    assert one["pods"][0] is other["pods"][0]
    assert one["first"] is one["pods"][0]["spec"]["containers"][0]
    assert (one["pods"][0] is pod) != is_sent


def test_a_tuple_is_shared_unless_something_in_it_can_change() -> None:
    state = (("default", "web", 0), ("default", []), frozenset({"a"}))
    key, holder, names = Checkpoint(state).load()
    assert key is state[0] and names is state[2]
    assert holder == state[1] and holder[1] is not state[1][1]
