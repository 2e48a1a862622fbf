"""The ways to deliver manifests, in the order in which they may claim files."""

from collections.abc import Iterator

from quorate.sources.repository.jsonnet import programs
from quorate.sources.repository.kustomize import overlays
from quorate.sources.repository.local_charts import local_charts
from quorate.sources.repository.plain import folders
from quorate.sources.repository.tree import Repository
from quorate.sources.repository.units import PARENT_KINDS, Tool, Unit, kinds_in


def _parents(repository: Repository) -> list[Unit]:
    """An overlay or chart with Applications comes before the folders that those may refer to."""
    if not any(
        repository.kinds(f) & PARENT_KINDS
        for f in repository.unclaimed()
        if f.suffix in (".yaml", ".yml") and f.stem != "kustomization"
    ):
        return []
    found = (*overlays(repository), *local_charts(repository))
    return [unit for unit in found if kinds_in(repository, unit) & PARENT_KINDS]


def _overlays_and_folders(repository: Repository) -> Iterator[Unit]:
    """They are walked together, because a release in one may need a ConfigMap of the other."""
    for overlay in list(overlays(repository)):
        repository.claimed |= overlay.reads
        yield overlay
    yield from folders(repository)


TOOLS = (Tool(_parents), Tool(programs), Tool(_overlays_and_folders), Tool(local_charts))
