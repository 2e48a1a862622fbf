"""Worlds write the same bytes as an earlier build did. `python tests/simulator/worlds/recorded_traces.py check` compares many more."""

import orjson
import pytest
from recorded_traces import DIGESTS, digest, traces

CHOSEN = ("busy/lagging", "busy/prompt", "crowd/statefulsets", "crowd/deployments", "drills/etcd")


@pytest.mark.parametrize("name", CHOSEN)
def test_a_trace_is_as_recorded(name: str) -> None:
    assert digest(traces()[name]()) == orjson.loads(DIGESTS.read_bytes())[name], (
        "If behaviour has changed on purpose: python tests/simulator/worlds/recorded_traces.py record"
    )
