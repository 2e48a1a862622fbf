"""Render a chart with the user's helm, in a copy that has its dependencies. The result is cached by content."""

import json
import os
import re
from collections.abc import Iterable, Sequence
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources, resource_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.versions import DEFAULT
from quorate.model.evidence import is_namespaced
from quorate.model.fix import Fix, value_at
from quorate.model.manifests import HELM_HOOK, Chart, ChartReference, Manifest
from quorate.model.not_judged import NotJudged, Stateful
from quorate.software.configuration import names_server
from quorate.software.servers import WITHOUT_DATA, images_where, usual_ports
from quorate.sources.manifests.chart_files import (
    Files,
    Package,
    all_files,
    dependencies_in,
    mapping_in,
    read_file,
    read_package,
    subchart,
    unpacked,
    within,
    write_files,
)
from quorate.sources.manifests.documents import ManifestError, complete, documents_in
from quorate.sources.manifests.fetching import NO_PLUGINS, VERSION, fetch_chart, reference_in
from quorate.sources.manifests.programs import RenderError, installed, kustomize_command, locate, run
from quorate.system.cache import cache_key, load, store

BIG_SCHEMA = lazy_regex(r"^( +)openAPIV3Schema:\n(?>\1 .*\n|\n){300,}+", re.MULTILINE)
STORAGE = lazy_regex(r"statefulset|volumeclaim|storageclass|persistence")
"""Every chart that can create a stateful workload has one of these words in lower case, or the name of a server."""
FAILED = Fix("Set the value that the chart needs, or correct its template")
MAX_SUBCHARTS = 200
MAX_RETRIES = 5
STAND_IN = b"""apiVersion: quorate.dev/v1
kind: MissingChart
metadata: {name: {{ quote .Chart.Name }}}
chart: {{ quote .Chart.Description }}
values: {{ omit .Values "global" | toJson }}"""
"""A stub template for an unavailable dependency. It shows whether that is enabled, its alias and its values."""


def render(chart: Chart, values: Obj | None = None) -> list[Manifest | NotJudged]:
    """Return the objects that run after `helm install`, with the chart's CRDs. Every thread may call it. Raises RenderError.

    values   override all others
    The source of an object is its template; the chart's `place` if the chart is not in the repository.
    A dependency that cannot be had is a `NotJudged`; for a chart of the command line it is an error.
    """
    loaded, texts = _LoadedChart(chart), []
    try:
        texts = [*map(loaded.values_file, chart.values), *(text.encode() for text in chart.inline)]
        loaded.load()
        rendered = _cached(loaded, texts, values)
        missing = list(map(loaded.not_judged, rendered["missing"]))
    except RenderError as error:
        reason = error.reason if chart.place else f"{chart.path}: {error.reason}"
        raise RenderError(reason, error.next_step, _stateful(loaded, texts)) from None
    notes = tuple(f"{chart.place or chart.path}: {note}" for note in (*loaded.notes, *rendered["notes"]))
    manifests = []
    for template, obj, warnings in rendered["objects"]:
        if chart.namespace and not obj["metadata"].get("namespace") and is_namespaced(resource_of(obj)):
            obj["metadata"]["namespace"] = chart.namespace
        file = f"{chart.path or chart.reference}/{template.partition('/')[2]}".removeprefix("./")
        source = chart.place if chart.place and not os.path.isfile(file) else file
        own = (
            [] if chart.reference else [f"{source}: {warning}" for warning in warnings]
        )  # a pulled chart is not edited
        manifests.append(Manifest(source, obj, warnings=(*notes, *own), template=template, chart=chart))
        notes = ()
    return [*manifests, *missing]


def objects_of(rendered: Iterable[Manifest | NotJudged]) -> list[Manifest]:
    """Drop the objects that are not judged."""
    return [item for item in rendered if isinstance(item, Manifest)]


def release_name(chart: Chart) -> str:
    """Return the name of the release; by default that of the chart."""
    file = Path(chart.reference.name if chart.reference else chart.path).resolve().name
    name = re.sub(r"[-:]v?\d[^/]*$|\.tgz$", "", file).lower()
    return chart.release or re.sub(r"[^a-z0-9.]+", "-", name).strip("-.")  # a folder may have a name that helm rejects


def files_of(chart: Chart) -> Files:
    """Return the files of a chart, with its dependencies. Raises RenderError."""
    return unpacked(_LoadedChart(chart).load())


def values_given(chart: Chart) -> list[bytes]:
    """Return the texts of a release's values, lowest precedence first. Raises RenderError."""
    loaded = _LoadedChart(chart)
    if chart.default_values:
        loaded.load()
    return [*loaded.default_values(), *map(loaded.values_file, chart.values), *map(str.encode, chart.inline)]


class _LoadedChart:
    """A chart in memory.

    notes     what was assumed
    missing   why dependencies cannot be had. Each has a stand-in
    """

    def __init__(self, chart: Chart) -> None:
        self.chart = chart
        self.package: Package = {}
        self.notes: list[str] = []
        self.missing: dict[str, RenderError] = {}
        self._subcharts = 0
        path = Path(os.path.abspath(chart.path))
        work_tree = next((folder for folder in (path, *path.parents) if (folder / ".git").exists()), None)
        # Outside a repository, paths on the command line are trusted.
        self._root = Path(chart.options.root or work_tree or (path.parent if chart.place else path.anchor))

    def load(self) -> Package:
        chart, path = self.chart, Path(self.chart.path)
        if chart.reference or not (chart.place or path.exists()):
            self.package = self._fetch(chart.reference or reference_in(chart.path))
        else:
            self.package = self._local(path)
        return self.package

    def values_file(self, name: str) -> bytes:
        if name == "-" and not self.chart.place:
            return self.chart.stdin or b""
        return read_file(within(Path(name), self._root) if self.chart.place else Path(name))

    def default_values(self) -> list[bytes]:
        """Return the texts that replace the chart's values.yaml."""
        files = unpacked(self.package) if self.chart.default_values else {}
        names = [os.path.normpath(name) for name in self.chart.default_values]
        if self.chart.reference and (absent := [name for name in names if name not in files]):
            raise RenderError(f"the chart {self.chart.reference} has no file {absent[0]}")
        return [files[n] if n in files else read_file(within(Path(self.chart.path, n), self._root)) for n in names]

    def not_judged(self, stand_in: Obj) -> NotJudged:
        """Return the dependency that has this stub. Raises RenderError for a chart of the command line."""
        chart, name = self.chart, stand_in["chart"]
        cause = self.missing[name]
        if not chart.place:
            raise cause
        stateful: Stateful = "yes" if _surely_stateful(name, [stand_in["values"]]) else "maybe"
        parts = ("Subchart", chart.namespace, f"{release_name(chart)}-{stand_in['metadata']['name']}")
        return RenderError(cause.reason, cause.next_step, stateful).not_judged(
            "/".join(filter(None, parts)), chart.place
        )

    def _fetch(self, reference: ChartReference) -> Package:
        fetched = fetch_chart(reference, self.chart.options)
        self.notes += filter(None, [fetched.note])
        return self._completed(fetched.package, None)

    def _local(self, path: Path) -> Package:
        return self._completed(read_package(path, self._root), path)

    def _completed(self, package: Package, folder: Path | None) -> Package:
        """Do what `helm dependency build` does, also for subcharts that are folders. An archive is complete."""
        if isinstance(package, bytes):
            return package
        files = dict(package)
        locked = {
            (d["name"], d.get("repository")): d for d in dependencies_in(files, "Chart.lock", "requirements.lock")
        }
        for dependency in dependencies_in(package):
            name, repository = str(dependency["name"]), str(dependency.get("repository") or "")
            version = str(dependency.get("version") or "")
            if not VERSION.fullmatch(version):
                version = str(locked.get((name, repository), {}).get("version") or version)
            self._subcharts += 1
            if self._subcharts > MAX_SUBCHARTS:
                raise RenderError(f"the chart depends on itself, or on more than {MAX_SUBCHARTS} charts")
            if vendored := subchart(package, name):
                added = (
                    self._completed(vendored, folder and folder / "charts" / name) if isinstance(vendored, dict) else {}
                )
            else:
                added = self._dependency(ChartReference(repository, name, version), folder)
            if isinstance(added, bytes):
                files[f"charts/{name}-{'.'.join(re.findall('[0-9]+', version)) or 0}.tgz"] = added
            else:
                files |= {f"charts/{name}/{file}": content for file, content in added.items()}
        return files

    def _dependency(self, reference: ChartReference, folder: Path | None) -> Package:
        if reference.repository.startswith("file://") and folder:
            return self._local(folder / reference.repository.removeprefix("file://"))
        if not reference.repository:  # it is in charts/ under another name, or helm says that it is missing
            return {}
        try:
            return self._fetch(reference)
        except RenderError as error:
            self.missing[reference.name] = error
        version = ".".join([*re.findall(r"\d+", reference.version), "0", "0", "0"][:3])
        described = {"apiVersion": "v2", "name": reference.name, "version": version, "description": reference.name}
        return {"Chart.yaml": orjson.dumps(described), "templates/stand-in.yaml": STAND_IN}


def _cached(loaded: _LoadedChart, texts: list[bytes], values: Obj | None) -> Obj:
    """Return {"objects": [[template, object, warnings]], "missing": [stand-in], "notes": [text]}."""
    chart, package = loaded.chart, loaded.package
    all_texts = [*loaded.default_values(), *texts, *([json.dumps(values).encode()] if values else [])]
    arguments = _arguments(chart)
    content = [package] if isinstance(package, bytes) else [part for file in sorted(package.items()) for part in file]
    settings = repr((arguments, chart.post_renderers, len(chart.default_values), len(all_texts), bool(chart.place)))
    settings += installed("kustomize", "kubectl") if chart.post_renderers else ""
    key = cache_key("render", _helm_version(locate("helm")), settings, *all_texts, *content)
    if (stored := load(key)) is not None:
        return dict(orjson.loads(stored))
    files = unpacked(package) | ({"values.yaml": b""} if chart.default_values else {})
    validation = ["--skip-schema-validation"] if _has_foreign_schema(files) else []
    notes: list[str] = []
    while True:  # a repository may lack what only the cluster knows, or have placeholders for it
        try:
            text = _template(files, all_texts, [*validation, *arguments])
            break
        except RenderError as error:
            is_invalid = "specifications of the schema" in error.reason and not validation
            # Our own values must be valid, if the others are.
            if chart.place and is_invalid and not (values and not _cached(loaded, texts, None)["notes"]):
                validation = ["--skip-schema-validation"]
                notes.append(
                    f"rendered although the chart's schema rejects the values:{error.reason.partition('(s):')[2]}"
                )
            elif len(notes) < MAX_RETRIES and (needless := _needless(files, error.reason, bool(chart.place))):
                files[needless[0]] = b""
                notes.append(f"rendered without {needless[1]}")
            elif loaded.missing and "execution error at" not in error.reason:  # else the chart requires a value
                raise next(iter(loaded.missing.values())) from None  # it needs their named templates or defaults
            else:
                raise RenderError(error.reason, error.next_step or (FAILED if chart.place else None)) from None
    parsed = _parsed(text)
    missing = [m.obj for m in parsed if m.obj["kind"] == "MissingChart" and str(m.obj.get("chart")) in loaded.missing]
    objects = [[m.template, m.obj, [w.partition(": ")[2] for w in m.warnings]] for m in parsed if m.obj not in missing]
    for post_renderer in chart.post_renderers:
        objects = _post_rendered(objects, post_renderer)
    rendered = {"objects": objects, "missing": missing, "notes": notes}
    if chart.place or not (texts or chart.settings):  # the command line may have passwords that no file has
        store(key, json.dumps(rendered).encode())
    return rendered


@cache
def _helm_version(path: str) -> str:
    return run(["helm", "version", "--short"], environment=NO_PLUGINS)


def _arguments(chart: Chart) -> list[str]:
    common = Path(__file__).with_name("api_versions.txt").read_text().split()
    kinds = {*(f"{r.api_version}/{r.kind}" for r in built_in_resources()), *common, *chart.options.api_versions}
    served = sorted(kinds | {kind.rpartition("/")[0] for kind in kinds})
    version = chart.options.kubernetes_version.removeprefix("v") or str(DEFAULT)
    return [
        f"--namespace={chart.namespace or 'default'}",
        *(f"--set={setting}" for setting in chart.settings),
        *(f"--set-string={setting}" for setting in chart.string_settings),
        f"--kube-version={version}{'.0' if version.count('.') == 1 else ''}",
        f"--api-versions={','.join(served)}",
        "--include-crds",
        "--skip-tests",
        *("--", release_name(chart), "./chart"),
    ]


def _has_foreign_schema(files: Files) -> bool:
    """Whether a schema of values refers to a URL or a file, which helm would read."""
    for name, content in all_files(files):
        if name.endswith("values.schema.json"):
            text = re.sub(rb"\\u00([2-7][0-9a-fA-F])", lambda escape: bytes([int(escape[1], 16)]), content)
            if re.search(rb'"\$(\w*[rR]ef"\s*:\s*"(?!#)|schema"\s*:\s*"(?!https?://json-schema\.org/))', text):
                return True
    return False


def _template(files: Files, values: list[bytes], arguments: list[str]) -> str:
    with TemporaryDirectory() as folder:
        write_files(files, Path(folder, "chart"))
        write_files(named := {f"values-{number}.yaml": text for number, text in enumerate(values, 1)}, Path(folder))
        command = ["helm", "template", *(f"--values={name}" for name in named), *arguments]
        text = run(command, cwd=folder, seconds=60, environment=NO_PLUGINS)
    if text.strip() and "---" not in text:
        raise RenderError("helm printed no manifests", Fix("Check which program is called helm"))
    return text


def _needless(files: Files, error: str, may_lack_secrets: bool) -> tuple[str, str] | None:
    """Return a template that no verdict needs and that the error names (or that includes it), and what it creates."""
    names = re.findall(r"(?<![\w./-])[\w.-]+/((?:charts/[\w.-]+/)*templates/[\w./-]+)", error)
    included = re.findall(rb'BasePath "/([\w./-]+)"', files.get(names[0], b"")) if names else []
    names += [f"{names[0].rpartition('templates/')[0]}templates/{name.decode()}" for name in included]
    for name in names:
        kinds = set(re.findall(rb"(?m)^kind: *(\S+)", text := files.get(name, b"")))
        if kinds == {b"Secret"} and may_lack_secrets:
            return name, f"the Secret of {name}, whose values are not in the repository"
        if 0 < len(re.findall(rb"helm\.sh/hook\W+test", text)) >= len(re.findall(rb"(?m)^kind:", text)):
            return name, f"the test {name}, on which helm fails"
    return None


def without_big_schemas(text: str) -> str:
    """Return YAML in which the long schemas of CRDs accept anything. They can be nine tenths of a chart's output."""
    anything = r"\1openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}\n"
    return BIG_SCHEMA.sub(anything, text) if "openAPIV3Schema" in text else text


def _parsed(text: str) -> list[Manifest]:
    try:
        objects, others = documents_in(without_big_schemas(text), "the output")
        complete((), others)
    except ManifestError as error:
        raise RenderError(str(error)) from None
    return [m for m in objects if _stays_installed(m.obj)]


def _stays_installed(obj: Obj) -> bool:
    """Whether an object of a chart runs after `helm install`. Some charts install their database as a hook."""
    annotations = obj["metadata"].get("annotations")
    if not isinstance(annotations, dict) or HELM_HOOK not in annotations:  # the API server reports what is wrong
        return True
    hooks = re.split(r"[\s,]+", str(annotations[HELM_HOOK]))
    is_deleted = "hook-succeeded" in str(annotations.get(f"{HELM_HOOK}-delete-policy"))
    return (
        obj["kind"] not in ("Job", "Pod") and not is_deleted and not {"pre-install", "post-install"}.isdisjoint(hooks)
    )


def _post_rendered(objects: list[Any], post_renderer: str) -> list[Any]:
    """Apply patches and images as Flux does. Only what is written inline is taken: no file or URL."""
    given = mapping_in(post_renderer)
    patches = [{key: p[key] for key in ("patch", "target", "options") if key in p} for p in given.get("patches") or ()]
    kustomization = {"resources": ["all.yaml"], "patches": patches, "images": given.get("images") or []}
    origins = {(obj["kind"], obj["metadata"].get("name")): (template, warnings) for template, obj, warnings in objects}
    text = "\n---\n".join(json.dumps(obj, ensure_ascii=False) for _, obj, _ in objects)
    with TemporaryDirectory() as folder:
        write_files({"kustomization.yaml": orjson.dumps(kustomization), "all.yaml": text.encode()}, Path(folder))
        built = [m.obj for m in _parsed(run([*kustomize_command(), "."], cwd=folder))]
    found = (origins.get((obj["kind"], obj["metadata"].get("name")), ("", [])) for obj in built)
    return [[template, obj, warnings] for obj, (template, warnings) in zip(built, found, strict=True)]


def _stateful(loaded: _LoadedChart, texts: list[bytes]) -> Stateful:
    """Infer from its name, values and files whether a chart that was not rendered has a stateful workload."""
    chart = loaded.chart
    if _surely_stateful(chart.reference.name if chart.reference else Path(chart.path).name, [*map(mapping_in, texts)]):
        return "yes"
    if loaded.missing or not loaded.package:
        return "maybe"
    try:
        files = [
            content for name, content in all_files(unpacked(loaded.package)) if not name.endswith((".md", ".json"))
        ]
    except RenderError:
        return "maybe"
    text = b" ".join((*files, *texts)).decode(errors="replace").lower() + repr(chart.settings).lower()
    return "maybe" if STORAGE.search(text) or not _servers().isdisjoint(re.findall("[a-z0-9]+", text)) else "no"


def _servers() -> set[str]:
    return usual_ports().keys() - WITHOUT_DATA.keys()


def _surely_stateful(name: str, values: Sequence[Obj]) -> bool:
    """Whether a chart is named like a data store, or its values ask for one or for a StatefulSet.

    A PVC is not enough: it may hold a cache, or be for an operator's resources, which are judged separately.
    """
    if name.endswith("operator"):
        return False
    images = images_where(lambda entry: entry.storage.holds_data and not entry.storage.only_in_volumes)
    # Many charts only work with a server, and are named after it: PRODUCT-webhook.
    product = re.sub(r"(-(k8s|stack|single|standalone|cluster|ha|distributed))+$", "", name)
    subcharts = [key for own in values for key in own if value_at(own, (key, "enabled")) is True]
    return (
        any(f"-{product}".endswith(f"-{image}") for image in images)
        or any(names_server(word, server) for word in (name, *subcharts) for server in _servers())
        or any(map(_asks_for_set, values))
    )


def _asks_for_set(values: Any) -> bool:
    if not isinstance(values, dict):
        return isinstance(values, str) and values.lower() == "statefulset"
    has_claims = values.get("volumeClaimTemplates") or values.get("volumeClaimTemplate")
    return values.get("enabled") is not False and bool(has_claims or any(map(_asks_for_set, values.values())))
