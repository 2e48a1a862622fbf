"""Fixtures of the tests on a real cluster. `make test-cluster` runs them; tools/lab/README.md says how."""

import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from functools import partial

import pytest
from tests.cluster import writes
from tests.cluster.cluster import Cluster


@pytest.fixture(scope="session")
def cluster() -> Cluster:
    """The cluster that the user has named. These tests break things, so it is never just the current context."""
    if context := os.environ.get("QUORATE_TEST_CONTEXT"):
        return Cluster(context, lab="")
    if lab := os.environ.get("QUORATE_LAB_NAME"):
        return Cluster(f"lab-{lab}", lab)
    pytest.exit("These tests need a cluster: make test-cluster [LAB=NAME | CONTEXT=NAME]", returncode=2)


@pytest.fixture
def namespace(cluster: Cluster) -> Iterator[str]:
    """A new namespace, which is deleted after the test."""
    with cluster.namespace() as name:
        yield name


@pytest.fixture
def writing(cluster: Cluster, namespace: str) -> Callable[[str], AbstractContextManager[writes.Writes]]:
    """`with writing("etcd") as writes:` has a client write to that workload in `namespace` during the block."""
    return partial(writes.writing, cluster, namespace)


def pytest_runtest_setup(item: pytest.Item) -> None:
    if item.get_closest_marker("lab") and os.environ.get("QUORATE_TEST_CONTEXT"):
        pytest.skip(f"{item.name} needs the lab")
