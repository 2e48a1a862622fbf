"""Find the entry points among folders, overlays and charts whose objects refer to other folders of the repository."""

from collections import Counter
from pathlib import Path

from quorate.sources.repository.kustomize import overlays
from quorate.sources.repository.local_charts import local_charts
from quorate.sources.repository.plain import folders
from quorate.sources.repository.tree import CHART, SUFFIXES, Repository, path_of
from quorate.sources.repository.units import Unit

PATH = r"""\bpath["']?: *["']?\.?/?([\w./-]+)"""
"""A path, up to its first wildcard or template."""


def outermost(repository: Repository, kinds: set[str], marker: str) -> list[Unit]:
    """Return the unread units that have objects of these kinds, and to which no other of them leads.

    marker   a pattern that the files of these objects have, or a chart that depends on one that makes them
    Whether one leads to another is guessed from the paths in its text. A guess only changes the order: what is left
    over comes with the next call.
    """
    files = (f for f in repository.unclaimed() if f.name.endswith(SUFFIXES))
    candidates = (file for file in files if file.name == CHART or repository.kinds(file) & kinds)
    marked = {file for file in candidates if any(repository.findall(marker, [file]))}
    if not marked:
        return []
    built = [unit for unit in (*overlays(repository), *local_charts(repository)) if unit.reads & marked]
    marked -= {file for unit in built for file in unit.reads}
    units = [*built, *(unit for unit in folders(repository) if unit.reads & marked)]
    paths = {unit.name: _paths_in(repository, unit) for unit in units}
    above = {unit.name: {(own := path_of(unit.name)), *own.parents} for unit in units}
    leads = [(a, b) for a in paths for b in above if a != b and not paths[a].isdisjoint(above[b])]
    free = paths.keys() - {b for _, b in leads}
    chosen = free & {a for a, _ in leads} or free or {name for name, _ in Counter(a for a, _ in leads).most_common(1)}
    return [unit for unit in units if unit.name in chosen]


def _paths_in(repository: Repository, unit: Unit) -> set[Path]:
    found = repository.findall(PATH, (file for file in unit.reads if file.name.endswith(SUFFIXES)))
    starts = (repository.root, *repository.scope)  # without Git, the root is a guess
    return {start / path for path in found if path.strip("./") for start in starts}
