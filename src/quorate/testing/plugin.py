"""The pytest plugin: fixtures with a cluster that lives as long as the test.

    cluster            a served cluster; `@pytest.mark.cluster(nodes=5, zones=3)` configures it
    cluster_factory    creates further clusters: cluster_factory(nodes=1)
    world              a simulated cluster without a socket, on virtual time; uses the same mark

Each cluster has its own port, token and folder, so tests may run in parallel (pytest-xdist).
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from quorate.simulator.world import World
    from quorate.testing.cluster import Cluster


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers", "cluster(nodes=3, zones=3, seed=0, ...): arguments of quorate's `cluster` and `world` fixtures"
    )


@pytest.fixture
def cluster_factory() -> Iterator[Callable[..., "Cluster"]]:
    """Creates clusters (arguments as for `quorate.testing.Cluster`), and stops them at the end of the test."""
    from quorate.testing.cluster import Cluster

    with ExitStack() as stack:
        yield lambda **arguments: stack.enter_context(Cluster(**arguments))


@pytest.fixture
def cluster(request: pytest.FixtureRequest, cluster_factory: Callable[..., "Cluster"]) -> "Cluster":
    """A Kubernetes control plane with simulated nodes, served on loopback."""
    return cluster_factory(**_cluster_arguments(request))


@pytest.fixture
def world(request: pytest.FixtureRequest) -> "World":
    """A simulated cluster in this thread, without a socket. Its time passes only in methods such as `world.run_for`."""
    from quorate.testing.cluster import in_memory_world

    return in_memory_world(**_cluster_arguments(request))


def _cluster_arguments(request: pytest.FixtureRequest) -> dict[str, Any]:
    mark = request.node.get_closest_marker("cluster")
    if mark is None:
        return {}
    if mark.args:
        raise pytest.UsageError("@pytest.mark.cluster takes named arguments: @pytest.mark.cluster(nodes=5)")
    return dict(mark.kwargs)
