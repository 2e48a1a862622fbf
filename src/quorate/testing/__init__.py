"""Test operators and clients against a Kubernetes control plane in the test's own process.

    def test_my_operator(cluster):
        cluster.apply("deploy/")
        cluster.wait_for("deployment/my-operator", "rollout")
        cluster.advance("10m")

The pytest plugin provides the fixtures `cluster`, `cluster_factory` and `world` (quorate.testing.plugin); `Cluster` can be used
without pytest.
"""

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from quorate.testing.clients import ClientMissingError
    from quorate.testing.cluster import Cluster, KubectlError
    from quorate.testing.conditions import WaitTimeoutError
    from quorate.testing.world import apply

    ClientMissing, KubectlFailed, NotYet = ClientMissingError, KubectlError, WaitTimeoutError

_MODULES = {
    "Cluster": "cluster",
    "KubectlError": "cluster",
    "ClientMissingError": "clients",
    "WaitTimeoutError": "conditions",
    "apply": "world",
}
_OLD_NAMES = {"ClientMissing": "ClientMissingError", "KubectlFailed": "KubectlError", "NotYet": "WaitTimeoutError"}


def __getattr__(name: str) -> Any:
    """Import names at their first use, because every run of pytest imports this package, but few tests need a cluster."""
    from importlib import import_module

    current = _OLD_NAMES.get(name, name)
    if current not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.{_MODULES[current]}"), current)


__all__ = [
    "ClientMissing",
    "ClientMissingError",
    "Cluster",
    "KubectlError",
    "KubectlFailed",
    "NotYet",
    "WaitTimeoutError",
    "apply",
]
