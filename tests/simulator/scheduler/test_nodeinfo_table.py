"""Filters and scores on sets of nodes, with results kept between pods, choose as the reference does node by node."""

import pickle
from random import Random
from typing import Any
from zlib import crc32

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.simulator.scheduler import reference
from tests.simulator.scheduler.random_cluster import RandomCluster

from quorate.simulator.scheduler import cycle, nodeinfo
from quorate.simulator.scheduler.cycle import Cycle, select_host
from quorate.simulator.scheduler.nodeinfo import node_set
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.scores import SCORES


def compare(stage: Any, pod: PodInfo) -> None:
    cluster = stage.cluster()
    attempt = Cycle(pod, cluster)
    found = attempt.find_nodes()
    nodes, statuses = reference.find_nodes(pod, cluster)
    assert found == node_set(nodes)
    if not nodes:
        assert attempt.diagnose().statuses == statuses
        return
    for plugin, _ in SCORES:
        expected = reference.SCORES[plugin.__name__][1](pod, cluster, nodes)
        points = plugin(pod, cluster, found) or {expected[0]: found}
        assert [number for node in nodes for number, some in points.items() if some & node.bit] == expected
    assert select_host(pod, cluster, found, attempt.first) is reference.select_host(pod, cluster, nodes)


@given(st.integers(0, 1 << 32), st.sampled_from((2, 100)), st.sampled_from((3, 256)))
@settings(max_examples=40, deadline=None)
def test_the_choice_is_that_of_the_reference(new_stage: Any, seed: int, enough: int, kept: int) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cycle, "MIN_FEASIBLE_NODES", enough)
        patch.setattr(nodeinfo, "MAX_GROUPINGS", kept)
        stage = new_stage()
        cluster = RandomCluster(stage, Random(seed))
        for step in range(40):
            cluster.change()
            if step == 20:
                stage.cache = pickle.loads(pickle.dumps(stage.cache))
            # Some pods stay in the queue, so that their nominations last.
            for _ in range(min(len(stage.enqueued), 2)):
                key = stage.enqueued.pop(0)
                if key in stage.view.pending:
                    compare(stage, stage.view.pods[key])
                stage.sync(key[1])


def test_of_equal_hashes_the_first_that_was_found_wins(stage: Any) -> None:
    assert crc32(b"buckeroo") == crc32(b"plumless")
    stage.node("buckeroo")
    stage.node("plumless")
    stage.pod()
    chosen = [select_host(stage.info("app"), stage.cluster(), stage.view.table().all, first) for first in (0, 1)]
    assert [node.name for node in chosen] == ["buckeroo", "plumless"]


def test_pods_that_request_the_same_share_their_requests(stage: Any) -> None:
    stage.pod("one", requests={"cpu": "1"})
    stage.pod("two", requests={"cpu": "1"}, hostname="two")
    assert stage.info("one").requests is stage.info("two").requests
