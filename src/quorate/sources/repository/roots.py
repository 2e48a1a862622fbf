"""Where to begin among folders, overlays and charts whose objects refer to other folders of the repository."""

import re
from collections import Counter
from contextlib import suppress
from pathlib import Path

from quorate.sources.repository.kustomize import overlays
from quorate.sources.repository.local_charts import local_charts
from quorate.sources.repository.plain import folders
from quorate.sources.repository.tree import CHART, SUFFIXES, FileError, Repository, path_of
from quorate.sources.repository.units import Unit

PATH = r"""\bpath["']?: *["']?\.?/?([\w./-]+)"""
"""A path, up to its first wildcard or template."""


def outermost(repository: Repository, kinds: set[str], marker: str) -> list[Unit]:
    """Return the unread units that have objects of these kinds, and to which no other of them leads.

    marker   a pattern that the files of these objects have, or a chart that depends on one that makes them
    Whether one leads to another is guessed from the paths in its text. A guess only changes the order: what is left
    over comes with the next call.
    """
    marked = set()
    for file in repository.unclaimed():
        if file.name == CHART or (file.name.endswith(SUFFIXES) and repository.kinds(file) & kinds):
            with suppress(FileError):
                marked |= {file} if re.search(marker, repository.text(file)) else set()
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
    found: set[str] = set()
    for file in (file for file in unit.reads if file.name.endswith(SUFFIXES)):
        with suppress(FileError):
            found.update(re.findall(PATH, repository.text(file)))
    return {repository.root / path for path in found if path.strip("./")}
