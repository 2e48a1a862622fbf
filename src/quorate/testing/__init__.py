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
    from quorate.inputs.apply import apply
    from quorate.testing.clients import ClientMissingError
    from quorate.testing.cluster import Cluster, KubectlError
    from quorate.testing.conditions import WaitTimeoutError

_MODULES = {
    "Cluster": "testing.cluster",
    "KubectlError": "testing.cluster",
    "ClientMissingError": "testing.clients",
    "WaitTimeoutError": "testing.conditions",
    "apply": "inputs.apply",
}


def __getattr__(name: str) -> Any:
    """Import names at their first use, because every run of pytest imports this package, but few tests need a cluster."""
    from importlib import import_module

    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"quorate.{_MODULES[name]}"), name)


__all__ = ["ClientMissingError", "Cluster", "KubectlError", "WaitTimeoutError", "apply"]
