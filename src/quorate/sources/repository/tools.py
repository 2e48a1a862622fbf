"""The ways to deliver manifests, in the order in which they may claim files."""

from collections.abc import Iterator

from quorate.sources.repository import argo, flux, helmfile
from quorate.sources.repository.jsonnet import programs
from quorate.sources.repository.kustomize import overlays
from quorate.sources.repository.local_charts import local_charts
from quorate.sources.repository.plain import folders
from quorate.sources.repository.tree import Repository
from quorate.sources.repository.units import Tool, Unit


def _overlays_and_folders(repository: Repository) -> Iterator[Unit]:
    """They are walked together, because a release in one may need a ConfigMap of the other."""
    for overlay in list(overlays(repository)):
        repository.claimed |= overlay.reads
        yield overlay
    yield from folders(repository)


TOOLS = (flux.TOOL, helmfile.TOOL, argo.TOOL, Tool(programs), Tool(_overlays_and_folders), Tool(local_charts))
