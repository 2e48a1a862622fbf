"""A served cluster whose time passes when a command waits, and not with the wall clock.

With `Cluster(speed=60)`, a second that a busy machine takes between two requests is a minute in the cluster.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from quorate.kube.clock import Duration, Instant
from quorate.kube.times import duration_text
from quorate.sources.cluster.writer import ClusterTransport
from quorate.testing import Cluster

STANDING = 1e-6


@contextmanager
def stepped_cluster(*, speed: int, **options: Any) -> Iterator[Cluster]:
    """Serve a `Cluster(**options)`. A wait of a command in this process returns at once, and advances it `speed` times as far."""
    waited: Instant = 0

    def wait(_: ClusterTransport, by: Duration) -> None:
        nonlocal waited
        waited += by
        cluster.advance(duration_text(by * speed))

    with (
        Cluster(speed=STANDING, **options) as cluster,
        patch.multiple(ClusterTransport, wait=wait, now=lambda _: waited),
    ):
        cluster.advance("1m")  # the control plane starts
        yield cluster
