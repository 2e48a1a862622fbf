"""Files of manifests that are applied as they are."""

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from quorate.model.fix import Fix
from quorate.model.manifests import Manifest, group_and_kind, name_of
from quorate.model.not_judged import NotJudged, Stateful
from quorate.sources.manifests.documents import ManifestError, complete
from quorate.sources.repository import unread
from quorate.sources.repository.local_charts import is_of_chart
from quorate.sources.repository.tree import CHART, KUSTOMIZATIONS, SUFFIXES, FileError, Repository
from quorate.sources.repository.units import PARENT_KINDS, Rendered, Unit, key_of

TEMPLATES = (".j2", ".jinja", ".jinja2", ".tpl", ".tmpl", ".tftpl", ".gotmpl", ".template", ".erb", ".envsubst", ".in")
PATCH = "(?<!dis)patch"
READ = (*SUFFIXES, *TEMPLATES, *(suffix for other in unread.OTHER_TOOLS for suffix in other["suffixes"]))


def folders(repository: Repository) -> Iterator[Unit]:
    """Yield each folder with files that nothing has read, except those of charts."""
    files = repository.files
    charts = {file.parent for file in files if file.name == CHART}
    built = {file.parent for file in files if file.name in KUSTOMIZATIONS}
    by_folder: dict[Path, list[Path]] = {}
    for file in repository.unclaimed():
        is_folder = "." not in file.name and (os.path.islink(file) or os.path.isdir(file))
        if (file.name.lower().endswith(READ) or is_folder) and file.name not in KUSTOMIZATIONS:
            by_folder.setdefault(file.parent, []).append(file)
    for folder, own in by_folder.items():
        above = (folder, *folder.parents)
        if not any(is_of_chart(repository, chart, own[0]) for chart in charts.intersection(above)):
            is_stray = not built.isdisjoint(above)
            variants = [] if is_stray else _variants(repository, own)
            rest = [file for file in own if file not in variants]
            for name, files in ((repository.shown(folder), rest), *((repository.shown(v), [v]) for v in variants)):
                read = partial(_without_patches if is_stray else read_files, repository, files)
                reads = frozenset(
                    file for file in files if repository.kinds(file)
                )  # the others may be values of a chart
                yield Unit(name, name, read, reads, origin="stray" if is_stray else "plain")


def _variants(repository: Repository, files: Sequence[Path]) -> list[Path]:
    """Return the files that define a workload which another defines too, as db-dev.yaml and db-prod.yaml do."""
    by_key: dict[tuple[str, ...], set[Path]] = {}
    for file in (file for file in files if file.name.endswith(SUFFIXES) and repository.kinds(file)):
        own = (manifest.obj for manifest in repository.manifests(file) if manifest.obj["kind"] not in PARENT_KINDS)
        for key in filter(None, map(key_of, own)):
            by_key.setdefault(key, set()).add(file)
    return sorted({file for defining in by_key.values() if len(defining) > 1 for file in defining})


def read_files(repository: Repository, files: Iterable[Path]) -> list[Manifest | NotJudged]:
    """Return the objects of these files, and those files that cannot be read but are meant for Kubernetes."""
    return [found for file in files for found in _read(repository, file)]


def _read(repository: Repository, file: Path) -> Rendered:
    name = repository.shown(file)
    try:
        if os.path.isdir(repository.resolve(file)):
            closed = unread.absent(
                name, name, "the folder cannot be searched", Fix("Make it readable, or let Git ignore it")
            )
            return [] if file.is_symlink() else [closed]
        text = repository.text(file)
    except FileError as error:
        return [unread.absent(name, name, error.reason, error.next_step)] if _may_be_manifest(file) else []
    if found := unread.of_another_tool(name, text) or (_may_be_manifest(file) and unread.opaque(name, text)):
        return [found]
    if "kind" not in text and "apiVersion" not in text:
        return []
    if name.endswith(SUFFIXES):
        return _objects(repository, file, text)
    if not _is_meant(text) or not name.lower().endswith((*SUFFIXES, *TEMPLATES)):
        return []
    if name.endswith(TEMPLATES):
        return [unread.template(name, name, text)]
    reason = "its suffix is not in lower case, so kubectl skips it"
    return [NotJudged(name, name, reason, Fix("Rename the file"), unread.stateful_in(text))]


def _objects(repository: Repository, file: Path, text: str) -> Rendered:
    name = repository.shown(file)
    try:
        objects = complete(*repository.documents(file))
    except ManifestError as error:
        if not _is_meant(text):
            return []
        line, problem = re.findall(r"(?s)^(:\d+)?: (.*)", str(error).removeprefix(name))[0]
        if unread.TEMPLATE.search(text):
            return [unread.template(name, name + line, text)]
        stateful: Stateful = "yes" if unread.stateful_in(text) == "yes" else "maybe"  # kubectl would fail, too
        return [NotJudged(name, name + line, problem, Fix("Repair the manifest"), stateful)]
    if not objects and "StatefulSet" in repository.kinds(file) and "containers" in text:  # as in a task of Ansible
        return [replace(unread.template(name, name, text, "with a StatefulSet inside"), stateful="maybe")]
    return objects


def _may_be_manifest(file: Path) -> bool:
    return file.suffix in (*SUFFIXES, "")


def _is_meant(text: str) -> bool:
    """Whether a text is intended for Kubernetes. Talos, Ansible and kind have a kind, but no metadata or spec beside it."""
    keys = set(re.findall(r"""^(?:\{? {0,4}["'])?(\w+)["']?:""", text, re.MULTILINE))
    head = keys & {"apiVersion", "kind"}
    return bool(head and (keys & {"metadata", "spec", "items"} or keys == head))


def _without_patches(repository: Repository, files: Iterable[Path]) -> Rendered:
    """Beside a kustomization, an object that is incomplete or has the name of another is a patch that is not in use."""
    return [found for found in read_files(repository, files) if not _is_patch(repository, found)]


def _is_patch(repository: Repository, found: Manifest | NotJudged) -> bool:
    if isinstance(found, NotJudged):
        return bool(re.search(PATCH, found.name))
    spec = found.obj.get("spec")
    if found.obj["kind"] in ("StatefulSet", "Deployment"):
        return not (isinstance(spec, dict) and spec.keys() >= {"selector", "template"})
    named = (m for m in repository.objects(*group_and_kind(found.obj)) if name_of(m.obj) == name_of(found.obj))
    twins = set(map(repository.file_of, named))
    is_built = any((file.parent / name).exists() for file in twins for name in KUSTOMIZATIONS)
    return (spec is not None and len(twins) > 1 and is_built) or bool(re.search(PATCH, found.source))
