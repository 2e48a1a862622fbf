"""A failing pod is compared with its ready peers."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, runs

NOISE = "ERROR dial tcp 10.9.9.9:8500: connect: connection refused\n" * 4
OWN = "the journal stays closed\n"


@pytest.mark.parametrize(("of_peers", "words"), [(NOISE, OWN), ("started\n", "10.9.9.9")])
def test_what_ready_peers_also_log_is_no_cause(tmp_path: Path, of_peers: str, words: str) -> None:
    cluster = Cluster()
    pods = cluster.members("db", runs(), 3)
    cluster.logs["db-0", "main"] = cluster.logs["db-1", "main"] = of_peers
    cluster.fail(pods[2], log=OWN + NOISE)
    first = cluster.first(tmp_path, "sts/db")
    assert first is not None and words.strip() in first.sentence
    assert ("10.9.9.9" in first.sentence) == (of_peers != NOISE)


@pytest.mark.parametrize(("kernels", "differs"), [(("6.1", "6.1", "5.4"), True), (("6.1", "5.4", "5.4"), False)])
def test_a_node_differs_only_from_all_healthy_ones(tmp_path: Path, kernels: tuple[str, ...], differs: bool) -> None:
    cluster = Cluster()
    for node, kernel in zip(cluster.nodes, kernels, strict=True):
        node["status"]["nodeInfo"] = {"kernelVersion": kernel}
    cluster.crash(cluster.members("db", runs(), 3)[2], "FATAL the ring cannot be set up\n")
    first = cluster.first(tmp_path, "sts/db")
    assert first is not None
    assert ("n2 has kernel 5.4, where the others have 6.1" in first.sentence) == ("Node/n2" in first.objects) == differs
