"""Charts of the repository that no release refers to, each with its per-environment values files."""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path

from quorate.model.manifests import Chart, ValuesPlace
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import render
from quorate.sources.repository.tree import CHART, FileError, Repository, mappings_in
from quorate.sources.repository.units import Rendered, Unit

VALUES = r"(?:.*[-_./])?(?:values|env|envs|environments?|stages|clusters)[-_./].*ya?ml"
"""The path of a values file, from the chart or from the folder that has both."""
OWN = r"(templates|charts|crds|ci|tests?|files|values)/|[^/]+$"
NO_ENVIRONMENT = r"^(templates|charts|crds|ci|tests?|files)/|secret|schema|example|sample|\.enc\."


def chart_files(repository: Repository, folder: Path) -> frozenset[Path]:
    """Return the files of a chart, and those of the charts of the repository that it depends on."""
    folders = [folder]
    for chart in folders:
        with suppress(FileError):
            listed = (d.get("repository") for d in mappings_in(repository.mapping(chart / CHART).get("dependencies")))
            paths = (repository.resolve(chart, url[7:]) for url in map(str, listed) if url.startswith("file://"))
            folders += [path for path in paths if path not in folders]
    return frozenset(
        file for chart in folders for file in repository.below(chart) if is_of_chart(repository, chart, file)
    )


def is_of_chart(repository: Repository, chart: Path, file: Path) -> bool:
    """Whether a file under a chart is part of it. A chart at the root has the whole repository under it."""
    return chart not in repository.possible_roots or bool(re.match(OWN, file.relative_to(chart).as_posix()))


def local_charts(repository: Repository) -> Iterator[Unit]:
    """Yield a unit for each values file of each chart, except libraries and subcharts."""
    unclaimed = repository.unclaimed()
    charts = {file.parent: chart_files(repository, file.parent) for file in unclaimed if file.name == CHART}
    inner = {f.parent for chart, files in charts.items() for f in files if f.name == CHART and f.parent != chart}
    in_charts = frozenset().union(*charts.values())
    loose = [f for f in unclaimed if f not in in_charts and re.fullmatch(VALUES, repository.shown(f))]
    for folder, files in charts.items():
        if folder in inner or _mapping(repository, folder / CHART).get("type") == "library":
            continue
        near = [f for f in loose if len(charts) == 1 or folder.name in (f.stem, *f.parts[len(repository.root.parts) :])]
        values = [file for file in (*sorted(files), *near) if _is_values(repository, folder, file)]
        shared, defines = files.difference(values), frozenset([(CHART, folder.name)])
        for file in values:
            name = repository.shown(file)
            yield Unit(name, name, partial(render, _chart(repository, folder, file)), shared | {file}, defines=defines)
        if not any("prod" in repository.shown(file).removeprefix(repository.shown(folder)) for file in values):
            name = repository.shown(folder)  # the defaults may be what runs in production
            yield Unit(
                name, name, partial(_with_defaults, _chart(repository, folder), bool(values)), shared, defines=defines
            )


def _mapping(repository: Repository, file: Path) -> dict[str, object]:
    try:
        return repository.mapping(file)
    except FileError:
        return {}


def _is_values(repository: Repository, folder: Path, file: Path) -> bool:
    """Outside of the chart, most keys must be those of its values.yaml or its dependencies."""
    common = next(parent for parent in (folder, *folder.parents) if file.is_relative_to(parent))
    name = file.relative_to(common).as_posix()
    is_default = file.stem == "values" and (file.parent / CHART).exists()
    if is_default or not re.fullmatch(VALUES, name) or re.search(NO_ENVIRONMENT, name):
        return False
    keys = _mapping(repository, file).keys()
    if keys & {"apiVersion", "sops"}:
        return False
    dependencies = mappings_in(_mapping(repository, folder / CHART).get("dependencies"))
    known = {
        *_mapping(repository, folder / "values.yaml"),
        *(str(d.get("alias") or d.get("name")) for d in dependencies),
    }
    return common == folder or 2 * len(keys & known) > len(keys)


def _chart(repository: Repository, folder: Path, values: Path | None = None) -> Chart:
    place = repository.shown(values or folder / "values.yaml")
    return Chart(
        repository.shown(folder),
        (place,) if values else (),
        namespace=repository.namespace,
        place=place if values else repository.shown(folder / CHART),
        values_at=ValuesPlace(place),
        options=repository.options,
    )


def _with_defaults(chart: Chart, has_values: bool) -> Rendered:
    """A chart that requires values is not meant to be installed without one of its files."""
    try:
        return render(chart)
    except RenderError as error:
        if has_values and error.reason.startswith("helm template:"):
            return []
        raise
