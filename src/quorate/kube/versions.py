"""Versions of Kubernetes."""

import re

from quorate.kube.schema import kubernetes_version


def minor_version(text: str) -> tuple[int, int] | None:
    """Return (1, 35) for "1.35" and "v1.35.2-gke.1"; None if the text is no version."""
    found = re.match(r"v?(\d+)\.(\d+)", text)
    return (int(found[1]), int(found[2])) if found is not None else None


def own_minor_version() -> tuple[int, int]:
    """Return the version of the simulated API server."""
    version = minor_version(kubernetes_version())
    assert version is not None
    return version
