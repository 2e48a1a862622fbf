"""Copies of a checkpoint are independent."""

import pickle

from quorate.simulator.checkpoint import Checkpoint


def test_copies_share_nothing_with_the_state_or_each_other() -> None:
    state = {"pods": ["a"]}
    checkpoint = Checkpoint(state)
    state["pods"].append("b")
    checkpoint.load()["pods"].append("c")
    assert checkpoint.load() == pickle.loads(pickle.dumps(checkpoint)).load() == {"pods": ["a"]}
