"""Build a kustomization in a copy that has only the files it refers to, and find where each object is written.

Every reference is rewritten to a file of the copy, so kustomize reads nothing else, fetches nothing and runs nothing.
Unavailable references are skipped and reported, and the rest is built.
"""

import json
import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import orjson

from quorate.kube import Obj, go_yaml
from quorate.model.fix import Fix
from quorate.model.manifests import (
    Chart,
    ChartReference,
    Manifest,
    RenderOptions,
    ValuesPlace,
    is_custom,
    name_of,
    split_place,
)
from quorate.model.not_judged import NotJudged, Stateful
from quorate.sources.manifests.chart_files import Files, mapping_in, write_files
from quorate.sources.manifests.documents import ManifestError, manifests_in
from quorate.sources.manifests.programs import TRUST, RenderError, installed, kustomize_command, run
from quorate.sources.manifests.rendering import objects_of, render, without_big_schemas
from quorate.sources.repository import unread
from quorate.sources.repository.local_charts import chart_files
from quorate.sources.repository.plain import read_files
from quorate.sources.repository.tree import CHART, KUSTOMIZATIONS, FileError, Repository, mappings_in
from quorate.sources.repository.units import Rendered, Unit, key_of
from quorate.system.cache import cache_key, load, store

ORIGIN = "config.kubernetes.io/origin"
INCOMPLETE = "quorate.dev/incomplete"
"""The annotation of a generated ConfigMap or Secret of which a file could not be read."""
REMOTE = r"(https?|ssh)://|git@|git::(https|ssh)://|(github|gitlab)\.com[/:]|bitbucket\.org/"
PINNED = r"\b(v?\d+\.\d+\.\d+|[0-9a-f]{40})\b"
PLUGINS = ("generators", "transformers", "validators")
WITH_FILES = ("patches", "patchesjson6902", "replacements", "configmapgenerator", "secretgenerator")
FILE_KEYS = ("path", "paths", "files", "env", "envs", "targetfilepath")
MAY_DEFINE = re.compile(rb"StatefulSet|Deployment|HelmRelease|Application|replicas|instances|storage")
MAX_FOLDERS = 5000


def kustomization_in(folder: Path) -> Path | None:
    """Return the file that makes the folder a kustomization."""
    return next((folder / name for name in KUSTOMIZATIONS if os.path.lexists(folder / name)), None)


def overlays(repository: Repository) -> Iterator[Unit]:
    """Yield the kustomizations that nothing has read, and that are no base or component of another."""
    found = {f: Overlay(repository, f.parent) for f in repository.unclaimed() if f.name in KUSTOMIZATIONS}
    used = {read for file, overlay in found.items() for read in overlay.reads if read != file}
    for file, overlay in found.items():
        is_cycle = file in used and all(other in overlay.reads for other, o in found.items() if file in o.reads)
        if (file not in used or is_cycle) and not overlay.is_component:
            yield overlay.unit()


def is_incomplete(manifest: Manifest) -> bool:
    """Whether the data of a ConfigMap or Secret is unknown: it is encrypted, or a file of its generator is missing."""
    return "sops" in manifest.obj or INCOMPLETE in (manifest.obj["metadata"].get("annotations") or ())


def build_folder(folder: Path) -> str:
    """Return the output of kustomize for the copy that `Overlay.build` has made. Raises RenderError."""
    return run(
        [*kustomize_command(), "--load-restrictor=LoadRestrictionsNone", str(folder)], environment={"GOGC": "400"}
    )


class Overlay:
    """A folder as kustomize reads it. If it has no kustomization.yaml, it gets one with its manifests, as by Flux.

    components   further folders, relative to this one, that are copied for a caller who adds them to the kustomization
    reads        the files of the repository that it is made from
    """

    def __init__(self, repository: Repository, folder: Path, components: Iterable[str] = ()) -> None:
        self._repository, self._folder = repository, folder
        self._reads: set[Path] = set()
        self._kustomizations: dict[Path, Obj] = {}
        self._components: set[Path] = set()
        self._files: dict[Path, bytes] = {}
        self._inline: dict[Path, bytes] = {}
        self._resources: dict[Path, bool] = {}
        self._included: dict[Path, tuple[str, str, Callable[[], Rendered]]] = {}
        self._patches: list[tuple[str, Obj]] = []
        self._left_out: list[NotJudged] = []
        self._error: RenderError | None = None
        try:
            self._folder = repository.resolve(folder)
            self._add_folder(self._folder)
            for component in components:
                self._resource(self._folder, component, repository.shown(folder))
        except RenderError as error:
            self._error = error
        except (RecursionError, OSError) as error:
            self._error = RenderError(getattr(error, "strerror", "its bases are nested too deeply"))
        self.reads = frozenset(self._reads)

    @property
    def is_component(self) -> bool:
        return self._folder in self._components

    def unit(self) -> Unit:
        name = self._repository.shown(self._folder)
        return Unit(name, name, self.build, self.reads, defines=frozenset(self._defined()))

    def _defined(self) -> Iterator[tuple[str, ...]]:
        """Overlays of one base are environments even if they rename its workloads; users of one component are not."""
        own = self._kustomizations.values()
        namespace = next((str(k["namespace"]) for k in own if k.get("namespace")), "")
        affixes = "".join(str(k.get(field) or "") for k in own for field in ("namePrefix", "nameSuffix"))
        for file, is_base in self._resources.items():
            if file in self._files and MAY_DEFINE.search(self._files[file]):
                for key in filter(None, (key_of(m.obj, namespace) for m in self._repository.manifests(file))):
                    yield from ((*key[:2], key[2] + affixes), *([(str(file),)] * is_base))
        yield from ((name, namespace) for name, _, _ in self._included.values() if name.startswith("HelmChart/"))

    # Follow the references.

    def _add_folder(self, folder: Path) -> None:
        if folder in self._kustomizations:
            return
        if len(self._kustomizations) > MAX_FOLDERS or not folder.is_dir():
            raise FileError(f"{self._repository.shown(folder)} is not a folder, or has too many bases")
        file = kustomization_in(folder)
        self._reads.update([file] if file else ())
        written = self._repository.mapping(file) if file else {"resources": list(self._manifests_below(folder))}
        place = self._repository.shown(file or folder)
        own = self._kustomizations[folder] = {}
        self._components.update([folder] if written.get("kind") == "Component" else ())
        fields = {key.casefold(): key for key in written}  # Go matches keys in any case
        try:
            charts = self._charts(folder, {field: written[key] for field, key in fields.items()}, place)
            for field, key in fields.items():
                if field not in ("sops", "buildmetadata") and not field.startswith("helm"):
                    own[key] = self._field(folder, field, written[key], place)
            own[fields.get("resources", "resources")] = [*(own.get(fields.get("resources", "")) or ()), *charts]
        except (TypeError, AttributeError):
            raise RenderError(f"{place} has a field of a wrong type") from None

    def _manifests_below(self, folder: Path) -> Iterator[str]:
        files = self._repository.below(folder, hidden=True, ignore=".sourceignore")
        own = {file.parent for file in files if file.name in (*KUSTOMIZATIONS, CHART)}
        for file in files:
            outermost = next((parent for parent in reversed(file.parents) if parent in own), None)
            if outermost == file.parent and file.name in KUSTOMIZATIONS:
                yield os.path.relpath(outermost, folder)
            elif outermost is None and file.suffix in (".yaml", ".yml"):
                found = read_files(self._repository, [file])
                self._left_out += [item for item in found if isinstance(item, NotJudged)]
                self._reads.update([file] if found else ())
                if any(isinstance(item, Manifest) for item in found):
                    yield os.path.relpath(file, folder)

    def _field(self, folder: Path, field: str, value: Any, place: str) -> Any:
        """Return the value of a field of a kustomization as the copy has it."""
        if not value:
            return value
        if field in ("resources", "bases", "components"):
            return [found for name in value if name and (found := self._resource(folder, str(name), place, field))]
        if field in ("crds", "configurations"):
            return [self._file(folder, name) for name in value]
        if field == "openapi":
            return self._with_files(folder, value, place, is_patch=False)
        if field == "patchesstrategicmerge":
            return [
                self._patch(folder, {"patch" if "\n" in text else "path": text}, place) or self._as_file(folder, text)
                for text in value
            ]
        if field in WITH_FILES:
            return [self._with_files(folder, entry, place, is_patch=field.startswith("patches")) for entry in value]
        if field in PLUGINS:
            return [
                self._as_file(folder, json.dumps(found))
                for name in value
                for found in self._built_in_plugins(folder, name, place)
            ]
        return value

    def _file(self, folder: Path, name: str) -> str:
        """Copy a file, and return its name in the copy. Raises FileError."""
        if re.match(REMOTE, name):
            raise FileError(f"{name} is not fetched: only resources are", Fix("Copy it into the repository"))
        file = self._repository.resolve(folder, name)
        self._reads.update((file, Path(os.path.normpath(folder / name))))
        content = self._repository.read(file)
        if found := unread.opaque(self._repository.shown(file), go_yaml.decode(content)):
            raise FileError(f"{found.name}: {found.reason}", found.next_step)
        self._files[file] = content
        return "./" + os.path.relpath(file, folder)

    def _as_file(self, folder: Path, text: str) -> str:
        """Return the name of a file with this text. Where a field accepts either, kustomize may read a text as a path."""
        self._inline[folder / (name := f"inline-{len(self._inline)}.quorate.yaml")] = text.encode()
        return name

    def _resource(self, folder: Path, name: str, place: str, field: str = "resources") -> str:
        """Return the name of a file or base in the copy; "" if it is left out."""
        try:
            if re.match(REMOTE, name):
                if field == "components":
                    raise FileError("a remote component is not fetched", Fix("Copy it into the repository"))
                return self._include(folder, name, place, lambda: _fetched(name, self._repository.options))
            if not (path := self._repository.resolve(folder, name)).is_dir():
                self._resources[path] = folder not in self._components
                return self._file(folder, name)
        except FileError as error:
            self._leave_out(folder, name, place, error)
            return ""
        if kustomization_in(path) is None:
            raise RenderError(f"{place} refers to {name}, which has no kustomization.yaml")
        self._add_folder(path)
        return "./" + os.path.relpath(path, folder)

    def _leave_out(self, folder: Path, name: str, place: str, error: RenderError, *, is_data: bool = False) -> None:
        shown = name if re.match(REMOTE, name) else self._repository.shown(Path(os.path.normpath(folder / name)))
        found = unread.absent(shown, place, error.reason.removeprefix(f"{shown}: "), error.next_step)
        self._left_out.append(replace(found, stateful="no") if is_data else found)

    def _include(self, folder: Path, name: str, place: str, make: Callable[[], Rendered]) -> str:
        """Return the name of a file that will have the objects of a chart or a remote base."""
        file = f"included-{len(self._included)}.quorate.yaml"
        self._included[folder / file] = (name, place, make)
        return file

    def _patch(self, folder: Path, entry: Obj, place: str) -> str:
        """Note which objects a patch is for. Return its name in the copy; "" if it is inline."""
        name = self._file(folder, entry["path"]) if entry.get("path") else ""
        file = self._repository.resolve(folder, name)
        documents = self._repository.manifests(file) if name else []
        inline = mapping_in(str(entry.get("patch")))
        if target := entry.get("target"):
            self._patches.append((f"{self._repository.shown(file)}:1" if name else place, target))
        for source, obj in [] if target else [(m.source, m.obj) for m in documents] or [(place, inline)]:
            self._patches.append((source, {"kind": obj.get("kind"), "name": (obj.get("metadata") or {}).get("name")}))
        return name

    def _with_files(self, folder: Path, entry: Obj, place: str, *, is_patch: bool) -> Obj:
        """Return a patch, a replacement or a generator as the copy has it."""
        own = {key.casefold() if key.casefold() in FILE_KEYS else key: value for key, value in entry.items()}
        if is_patch:
            self._patch(folder, own, place)
        for key in (key for key in FILE_KEYS if own.get(key)):
            names = own[key] if isinstance(own[key], list) else [own[key]]
            if key in ("files", "env", "envs"):
                copied = [found for name in names if (found := self._data_file(folder, name, place, key == "files"))]
                if len(copied) < len(names):
                    options = own.get("options") or {}
                    own["options"] = options | {
                        "annotations": (options.get("annotations") or {}) | {INCOMPLETE: "true"}
                    }
            else:
                copied = [self._file(folder, name) for name in names]
            own[key] = copied if isinstance(own[key], list) else "".join(copied)
        return own

    def _data_file(self, folder: Path, entry: str, place: str, has_key: bool) -> str:
        """Return "KEY=FILE" or "FILE" of a generator as the copy has it; "" if it is left out."""
        key, _, name = entry.rpartition("=") if has_key else ("", "", entry)
        try:
            copied = self._file(folder, name)
            if unread.SOPS.search(self._repository.text(folder / copied)):
                raise FileError("it is encrypted with SOPS", unread.decrypt())
        except FileError as error:
            self._leave_out(folder, name, place, error, is_data=True)
            return ""
        return f"{key or Path(name).name}={copied}" if has_key else copied

    def _built_in_plugins(self, folder: Path, name: str, place: str) -> Iterator[Obj]:
        """Yield the configurations of kustomize's own plugins. Others are programs, such as ksops, and are left out."""
        try:
            text = name if "\n" in name else self._repository.text(folder / self._file(folder, name))
            configurations = [manifest.obj for manifest in manifests_in(text, place)]
        except (FileError, ManifestError) as error:
            self._leave_out(folder, name, place, error if isinstance(error, FileError) else FileError(str(error)))
            return
        for obj in configurations:
            is_function = "config.k" in str(obj["metadata"].get("annotations"))
            if obj["apiVersion"] == "builtin" and not is_function and "helm" not in obj["kind"].casefold():
                keys = (key for key in obj if key.casefold() == "replacements")
                nested = {key: self._field(folder, "replacements", obj[key], place) for key in keys}
                yield self._with_files(folder, obj | nested, place, is_patch=False)
                continue
            stateful: Stateful = "no" if re.search("(?i)sops|secret", obj["kind"] + obj["apiVersion"]) else "maybe"
            own, reason = f"{obj['kind']}/{name_of(obj)}", f"the plugin {obj['kind']} is a program, and is not run"
            self._left_out.append(NotJudged(own, place, reason, unread.render_elsewhere(), stateful))

    def _charts(self, folder: Path, fields: Obj, place: str) -> list[str]:
        """Return the files that will have the objects of `helmCharts`."""
        if fields.get("helmchartinflationgenerator"):
            raise RenderError("helmChartInflationGenerator is not read", Fix("Replace it with helmCharts"))
        home = (fields.get("helmglobals") or {}).get("chartHome") or "charts"
        included = []
        for number, entry in enumerate(mappings_in(fields.get("helmcharts"))):
            chart = self._chart(folder, home, entry, ValuesPlace(place, 1, ("helmCharts", number, "valuesInline")))
            chart = replace(chart, namespace=chart.namespace or str(fields.get("namespace") or ""))
            name = "/".join(filter(None, ("HelmChart", chart.namespace, chart.release)))
            included.append(self._include(folder, name, place, lambda chart=chart: render(chart)))  # type: ignore[misc]
        return included

    def _chart(self, folder: Path, home: str, entry: Obj, inline_at: ValuesPlace) -> Chart:
        """Kustomize's order of values: valuesFile, valuesInline, additionalValuesFiles (HelmChartInflationGenerator.go)."""
        repository, name, version = self._repository, str(entry.get("name")), str(entry.get("version") or "")
        local = repository.resolve(folder, f"{home}/{name}")
        reference = ChartReference(str(entry["repo"]), name, version) if entry.get("repo") else None
        pulled = repository.resolve(folder, f"{home}/{name}-{version}/{name}") if reference and version else local
        self._reads |= chart_files(repository, pulled)
        reference = None if (pulled / CHART).exists() else reference
        first, last = (
            [repository.resolve(folder, file) for file in files if file]
            for files in ([entry.get("valuesFile")], entry.get("additionalValuesFiles") or ())
        )
        self._reads.update(first, last)
        inline = [json.dumps(entry["valuesInline"])] if entry.get("valuesInline") else []
        if entry.get("valuesMerge") == "merge":
            first, last = [], [*first, *last]
        elif entry.get("valuesMerge") == "replace":
            first = [] if inline else first
        outermost = last or ([] if inline else first)
        return Chart(
            "" if reference else repository.shown(pulled),
            tuple(map(repository.shown, first if inline else [*first, *last])),
            release=str(entry.get("releaseName") or name),
            namespace=str(entry.get("namespace") or ""),
            inline=(*inline, *map(repository.text, last)) if inline else (),
            place=inline_at.file,
            values_at=ValuesPlace(repository.shown(outermost[-1])) if outermost else inline_at,
            reference=reference,
            options=repository.options,
        )

    # Build.

    def build(self, run: Callable[[Path], str] | None = None, key: str = "") -> list[Manifest | NotJudged]:
        """Return the objects, and what was left out. The result is cached by content. Raises RenderError.

        run   returns the output for the copy of the folder, in which it may change kustomization.yaml; by default kustomize's
        key   stands for all else that `run` depends on
        """
        if self._error is not None:
            is_known = any("StatefulSet" in self._repository.kinds(file) for file in self._resources)
            raise RenderError(self._error.reason, self._error.next_step, "yes" if is_known else "maybe")
        left_out, included = list(self._left_out), dict[Path, list[Manifest]]()
        for file, (name, place, make) in self._included.items():
            try:
                made = list(make())
                included[file] = [manifest for manifest in objects_of(made) if not self._is_also_written(manifest)]
                left_out += [item for item in made if isinstance(item, NotJudged)]
            except RenderError as error:
                included[file] = []
                left_out.append(error.not_judged(name, place))
        files = self._copy(included, is_partial=any(item.stateful != "no" for item in left_out))
        names = (self._relative(self._folder), key, installed("kustomize", "kubectl", "flux"))
        key = cache_key("kustomize", *names, *(part for item in files.items() for part in item))
        if (stored := load(key)) is None:
            try:
                stored = json.dumps(list(self._run(files, run or build_folder))).encode()
            except RenderError as error:
                texts = (go_yaml.decode(content) for content in files.values())
                worst = unread.stateful_in(*texts)
                cause = next((item for item in left_out if item.stateful != "no"), None)
                if cause is not None:
                    stateful: Stateful = "yes" if "yes" in (worst, cause.stateful) else "maybe"
                    raise RenderError(f"{cause.name}: {cause.reason}", cause.next_step, stateful) from None
                raise RenderError(error.reason, error.next_step, worst) from None
            store(key, stored)
        return [*(self._located(obj, name, line, included) for obj, name, line in orjson.loads(stored)), *left_out]

    def _is_also_written(self, manifest: Manifest) -> bool:
        """We pass common CRDs to charts and kustomize does not, so users write such objects by hand."""
        kind, name = manifest.obj["kind"], name_of(manifest.obj)
        files = (file for file in self._resources if is_custom(manifest.obj) and kind in self._repository.kinds(file))
        return any(
            (m.obj["kind"], name_of(m.obj)) == (kind, name) for f in files for m in self._repository.manifests(f)
        )

    def _relative(self, path: Path) -> str:
        return str(path)[len(str(self._repository.root)) :].lstrip(os.sep)

    def _copy(self, included: dict[Path, list[Manifest]], *, is_partial: bool) -> Files:
        files = {self._relative(file): content for file, content in (self._files | self._inline).items()}
        for file, manifests in included.items():
            files[self._relative(file)] = "\n---\n".join(
                json.dumps(m.obj, ensure_ascii=False) for m in manifests
            ).encode()
        for folder, kustomization in self._kustomizations.items():
            own = self._with_targets(folder, kustomization) if is_partial else kustomization
            origins = {"buildMetadata": ["originAnnotations"]} if folder == self._folder else {}
            files[self._relative(folder / KUSTOMIZATIONS[0])] = json.dumps(own | origins, ensure_ascii=False).encode()
        return files

    def _with_targets(self, folder: Path, kustomization: Obj) -> Obj:
        """A patch or `replicas` for an object that was left out fails the build; a patch with a target does not."""
        merged = kustomization.get("patchesStrategicMerge") or ()
        patches = []
        for entry in (*({"path": name} for name in merged), *(kustomization.get("patches") or ())):
            file = Path(os.path.normpath(folder / (entry.get("path") or "")))
            text = go_yaml.decode(self._inline.get(file) or self._files.get(file, b"")) or str(entry.get("patch"))
            objects = [] if entry.get("target") else [m.obj for m in manifests_in(text, strict=False)]
            patches += [
                {"patch": json.dumps(obj), "target": {"kind": obj["kind"], "name": re.escape(name_of(obj))}}
                for obj in objects
            ] or [entry]
        for entry in mappings_in(kustomization.get("replicas")):
            change = [{"op": "add", "path": "/spec/replicas", "value": entry.get("count", 0)}]
            target = {"kind": "Deployment|StatefulSet|ReplicaSet", "name": re.escape(str(entry.get("name")))}
            patches.append({"patch": json.dumps(change), "target": target})
        return kustomization | {"patchesStrategicMerge": [], "patches": patches, "replicas": []}

    def _run(self, files: Files, run: Callable[[Path], str]) -> Iterator[tuple[Obj, str, int]]:
        """Yield (object, its file relative to the root, its line). Raises RenderError, ManifestError."""
        with TemporaryDirectory() as temporary:
            copy = Path(temporary).resolve() / "repository"
            write_files(files, copy)
            try:
                text = run(copy / self._relative(self._folder))
            except RenderError as error:
                root = self._repository.shown(self._repository.root)
                reason = error.reason.replace(f"{copy}/", "" if root == "." else f"{root}/").replace(str(copy), root)
                raise RenderError(reason, error.next_step) from None
        for manifest in manifests_in(without_big_schemas(text), "the output of kustomize"):
            meta = manifest.obj["metadata"]
            origin = mapping_in(str((meta.get("annotations") or {}).pop(ORIGIN, "")))
            if not meta.get("annotations"):
                meta.pop("annotations", None)
            name = origin.get("path") or origin.get("configuredIn") or KUSTOMIZATIONS[0]
            file = Path(os.path.normpath(self._folder / str(name)))
            written = built_from(manifest.obj, self._repository.manifests(file) if file in self._files else ())
            yield manifest.obj, self._relative(file), split_place(written.source)[1] if written else 1

    def _located(self, obj: Obj, name: str, line: int, included: dict[Path, list[Manifest]]) -> Manifest:
        file = self._repository.root / name
        patches = tuple(dict.fromkeys(place for place, target in self._patches if may_target(target, obj)))
        if file in included:
            written = built_from(obj, included[file]) or Manifest("", obj)
            return replace(written, obj=obj, source=written.source or self._included[file][1], patches=patches)
        if file not in self._files:
            file = kustomization_in(file.parent) or file.parent
        return Manifest(f"{self._repository.shown(file)}:{line}", obj, patches=patches)


def built_from(obj: Obj, candidates: Sequence[Manifest]) -> Manifest | None:
    """Return the document from which an object was built. Its name may have a prefix, a suffix or a variable's value."""

    def likeness(manifest: Manifest) -> tuple[bool, int, bool]:
        name, namespace = name_of(manifest.obj), manifest.obj["metadata"].get("namespace")
        return name == name_of(obj), len(name) * (name in name_of(obj)), namespace == obj["metadata"].get("namespace")

    return max((m for m in candidates if m.obj["kind"] == obj["kind"]), key=likeness, default=None)


def may_target(target: Obj, obj: Obj) -> bool:
    """Selectors of labels and annotations are not evaluated, and of a regular expression only its plain beginning."""
    name = re.split(r"[^\w-]", str(target.get("name") or ""))[0]
    return target.get("kind") in (None, "", obj["kind"]) and name in name_of(obj)


def _fetched(url: str, options: RenderOptions) -> list[Manifest]:
    """Return the objects of a remote base; one that is pinned is cached. Raises RenderError."""
    key = cache_key("remote base", url, versioned=False)
    stored = load(key) if options.offline or re.search(PINNED, url) else None
    try:
        if stored is None and options.offline:
            raise RenderError("the remote base is not in the cache", Fix("Run once without --offline"))
        if stored is None:
            with TemporaryDirectory() as folder:
                write_files({KUSTOMIZATIONS[0]: orjson.dumps({"resources": [url]})}, Path(folder))
                # SSH would use the user's keys on any host that the base, or one of its bases, names.
                protocols = "http:https" + ":ssh" * options.allow_exec
                variables = {"GIT_TERMINAL_PROMPT": "0", "GIT_ALLOW_PROTOCOL": protocols}
                stored = run([*kustomize_command(), "."], cwd=folder, network=True, environment=variables).encode()
            store(key, stored)
        return [Manifest("", m.obj) for m in manifests_in(without_big_schemas(stored.decode()), url)]
    except RenderError as error:
        step = TRUST if "'ssh' not allowed" in error.reason else error.next_step
        raise RenderError(error.reason, step, unread.stateful_by_name(url)) from None
