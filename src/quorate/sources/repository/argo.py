"""Applications of Argo CD, rendered as its repo server does (reposerver/repository of Argo CD 3.5)."""

import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path
from string import Template

from quorate.kube import Obj
from quorate.kube.objects import field_at, labels_of, name_of, namespace_of, spec_of, with_metadata
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.command import Command, quorate
from quorate.model.fix import Fix
from quorate.model.manifests import Chart, ChartReference, Manifest, ValuesPlace, full_name
from quorate.model.not_judged import NotJudged
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import render
from quorate.sources.repository.application_sets import IN_CLUSTER, ApplicationSet
from quorate.sources.repository.jsonnet import Program
from quorate.sources.repository.kustomize import Overlay, build_folder, kustomization_in
from quorate.sources.repository.local_charts import chart_files
from quorate.sources.repository.plain import read_files
from quorate.sources.repository.references import (
    as_yaml,
    checkout_of,
    components_of,
    data_of,
    folder_in,
    parsed,
    values_place,
)
from quorate.sources.repository.roots import outermost
from quorate.sources.repository.tree import CHART, KUSTOMIZATIONS, SUFFIXES, Repository
from quorate.sources.repository.units import Context, Declared, Rendered, Tool, Unit
from quorate.sources.repository.unknown_values import NEXT_STEP, decisive_unknown, without_unknown

GROUP = "argoproj.io"
Part = tuple[Callable[[], Rendered], frozenset[Path]]
"""How to render a source, and the files that it reads."""


def find(repository: Repository) -> Declared:
    """Return the folders, overlays and charts with Applications that no other Application leads to."""
    return outermost(repository, {"Application", "ApplicationSet"}, r"argoproj\.io/v|name: *argocd-apps\b")


def application_set(manifest: Manifest, context: Context) -> Declared:
    """Declare the Applications of each generator. One that needs a server does not block the others."""
    generated = ApplicationSet(manifest, context.repository, _clusters(context))
    for generator in spec_of(manifest.obj).get("generators") or ():
        try:
            applications = list(generated.applications(generator))
        except RenderError as error:
            yield error.not_judged(full_name(manifest.obj), manifest.source)
            continue
        for obj in applications:
            try:
                yield from application(replace(manifest, obj=obj), context, ("spec", "template", "spec"))
            except RenderError as error:
                yield error.not_judged(full_name(obj), manifest.source)


def application(manifest: Manifest, context: Context, at: tuple[str, ...] = ("spec",)) -> Iterator[Unit]:
    """Declare what an Application applies to its destination. `at` leads to its spec in the document."""
    spec, name = spec_of(manifest.obj), full_name(manifest.obj)
    sources = spec.get("sources") or [spec.get("source") or field_at(spec, "sourceHydrator", "drySource")]
    namespace = field_at(spec, "destination").get("namespace") or ""
    parts, failed, assumed = [], [], []
    for number, source in enumerate(sources):
        if source.get("ref") and not (source.get("path") or source.get("chart")):
            continue
        own: tuple[str | int, ...] = (*at, "sources", number) if spec.get("sources") else (*at, "source")
        if source.get("path") and source.get("targetRevision") not in (None, "", "HEAD", "main", "master"):
            assumed.append(f"the files are judged as they are here, not at the revision {source['targetRevision']}")
        if field_at(source, "helm").get("fileParameters"):
            assumed.append("rendered without helm.fileParameters")
        if plugin := field_at(source, "plugin").get("name"):
            assumed.append(f"assumed that the plugin {plugin} only runs kustomize")
        try:
            parts.append(_Source(manifest, context.repository, source, own, namespace).part())
        except RenderError as error:
            failed.append(error.not_judged(name, manifest.source))

    def rendered() -> Rendered:
        yield from failed
        for render_part, _ in parts:
            try:
                yield from (_in_namespace(found, namespace) for found in render_part())
            except RenderError as error:
                yield error.not_judged(name, manifest.source)

    reads = frozenset(file for _, files in parts for file in files)
    environment = _environment(field_at(spec, "destination"), context)
    yield Unit(name, manifest.source, lambda: without_unknown(rendered(), manifest.source, assumed), reads, environment)


def _in_namespace(found: Manifest | NotJudged, namespace: str) -> Manifest | NotJudged:
    if isinstance(found, NotJudged) or namespace_of(found.obj) or not namespace:
        return found
    return replace(found, obj=with_metadata(found.obj, namespace=namespace))


def _clusters(context: Context) -> list[Obj]:
    """Return the Secrets that register clusters."""
    secrets = (*context.repository.objects("", "Secret", everywhere=True), *context.all("Secret"))
    by_name = {
        name_of(m.obj): m.obj for m in secrets if labels_of(m.obj).get(f"argocd.{GROUP}/secret-type") == "cluster"
    }
    return list(by_name.values())


def _environment(destination: Obj, context: Context) -> str | None:
    """Return the cluster's name; None for the one in which Argo CD runs."""
    name, server = destination.get("name"), str(destination.get("server") or "").rstrip("/")
    if name == IN_CLUSTER["name"] or server.startswith("https://kubernetes.default") or not (name or server):
        return None
    named = (data.get("name") for data in map(data_of, _clusters(context)) if data.get("server") == server)
    return str(name or next(named, None) or re.split("//|@", server)[-1])


@dataclass(frozen=True, slots=True)
class _Source:
    """One source of an Application. `at` leads to it in the document. The methods raise RenderError."""

    manifest: Manifest
    repository: Repository
    spec: Obj
    at: tuple[str | int, ...]
    namespace: str

    def part(self) -> Part:
        url, path = self.spec["repoURL"], self.spec.get("path") or "."
        if self.spec.get("chart") or url.startswith("oci://"):
            return self._helm(None, None)
        root = checkout_of(self.repository, self.manifest, url, path)
        folder = folder_in(self.repository, root, path)
        overrides = [folder / f".argocd-source{end}.yaml" for end in ("", f"-{name_of(self.manifest.obj)}")]
        source = self
        for file in filter(Path.is_file, overrides):
            source = replace(source, spec=apply_merge_patch(source.spec, self.repository.mapping(file)))
        return source._of_folder(root, folder)

    def _of_folder(self, root: Path, folder: Path) -> Part:
        has_kustomization, has_chart = kustomization_in(folder) is not None, (folder / CHART).is_file()
        if plugin := self.spec.get("plugin"):
            if has_kustomization and not has_chart and plugin.keys() == {"name"} and "kustomize" in plugin["name"]:
                return self._kustomize(folder)  # most are there for --enable-helm
            manifests = Command(("argocd", "app", "manifests", "--", name_of(self.manifest.obj)))
            step = Fix("Let Argo CD render it", (manifests | quorate("audit").followed_by("-"),))
            raise RenderError(f"the plugin {plugin.get('name') or 'of Argo CD'} renders it", step)
        if any(field_at(self.spec, "directory").values()):
            return self._directory(root, folder)
        if has_chart and (self.spec.get("helm") or not has_kustomization):
            return self._helm(root, folder)
        return self._kustomize(folder) if has_kustomization else self._directory(root, folder)

    def _expanded(self, text: object) -> str:
        """Return a value with Argo CD's build environment variables expanded."""
        variables = {
            "ARGOCD_APP_NAME": name_of(self.manifest.obj),
            "ARGOCD_APP_NAMESPACE": self.namespace,
            "ARGOCD_APP_SOURCE_PATH": self.spec.get("path", ""),
            "ARGOCD_APP_SOURCE_REPO_URL": self.spec["repoURL"],
            "ARGOCD_APP_SOURCE_TARGET_REVISION": self.spec.get("targetRevision", ""),
            **dict.fromkeys(("ARGOCD_APP_REVISION", "ARGOCD_APP_REVISION_SHORT"), "revision"),
        }
        return Template(text if isinstance(text, str) else json.dumps(text)).safe_substitute(variables)

    def _helm(self, root: Path | None, folder: Path | None) -> Part:
        helm, shown = field_at(self.spec, "helm"), self.repository.shown
        own = chart_files(self.repository, folder) if folder else frozenset()
        self.repository.claimed |= own  # also if its values fail: the chart's defaults are not what runs
        files, of_chart = self._value_files(root, folder)
        encrypted = (values for values in map(self.repository.mapping, files) if "sops" in values)
        if unknown := decisive_unknown(list(encrypted)).partition(".")[2]:
            raise RenderError(unknown, NEXT_STEP)
        settings: dict[bool, list[str]] = {False: [], True: []}
        for parameter in helm.get("parameters") or ():
            value = self._expanded(parameter.get("value", ""))
            value = value if value.startswith("{") and value.endswith("}") else re.sub(r"(?<!\\),", r"\\,", value)
            settings[bool(parameter.get("forceString"))].append(f"{parameter['name']}={value}")
        key = "values" if helm.get("values") and not helm.get("valuesObject") else "valuesObject"
        inline = helm.get(key) or {}
        inline = parsed(inline, "helm.values") if isinstance(inline, str) else inline
        values_at = None if self.manifest.chart else values_place(self.manifest.source, *self.at, "helm", key)
        if not inline and (files or folder):
            values_at = ValuesPlace(shown(files[-1] if files else Path(folder or "", "values.yaml")))
        chart = Chart(
            shown(folder) if folder else "",
            values=tuple(map(shown, files)),
            settings=tuple(settings[False]),
            string_settings=tuple(settings[True]),
            release=helm.get("releaseName") or name_of(self.manifest.obj),
            namespace=helm.get("namespace") or self.namespace,
            inline=(as_yaml(inline),),
            place=self.manifest.source,
            values_at=values_at,
            reference=None if folder else self._reference(),
            default_values=("values.yaml", *of_chart) if of_chart else (),
            options=self.repository.options,
        )
        return partial(render, chart), own.union(files)

    def _reference(self) -> ChartReference:
        """A URL without a scheme is that of an OCI registry. One with oci:// names the chart itself."""
        url, name = self.spec["repoURL"].rstrip("/"), self.spec.get("chart", "")
        if url.startswith("oci://") and (not name or url.endswith(f"/{name}")):
            url, _, name = url.rpartition("/")
        version = str(self.spec.get("targetRevision") or "").removeprefix("HEAD")
        version, digest = ("", version) if version.startswith("sha256:") else (version, "")
        return ChartReference(url if "://" in url else f"oci://{url}", name, version, digest)

    def _value_files(self, root: Path | None, folder: Path | None) -> tuple[list[Path], list[str]]:
        """Return the files of the repository, each at its first place, and those in the archive of the chart."""
        helm = field_at(self.spec, "helm")
        refs = {f"${s['ref']}": s["repoURL"] for s in spec_of(self.manifest.obj).get("sources") or () if s.get("ref")}
        files, of_chart = [], []
        for written in helm.get("valueFiles") or ():
            name = re.sub(r"^secrets[\w+-]*://(.*\?)?", "", written)  # helm-secrets: the keys of the file are readable
            ref, _, path = name.partition("/")
            if "://" in name:
                raise RenderError("its values come from a URL", Fix("Copy the file into the repository"))
            if ref in refs:
                start = checkout_of(self.repository, self.manifest, refs[ref], re.split("[/*]", path)[0])
            elif root and folder:
                start, path = (root, path) if name.startswith("/") else (folder, name)
            else:
                of_chart += [name] if name != "values.yaml" else []
                continue
            file = self.repository.resolve(start, self._expanded(path))
            found = self._glob(file) if re.search(r"[*?\[]", path) else [file] * file.is_file()
            if not (found or helm.get("ignoreMissingValueFiles")):
                raise RenderError(f"{self.repository.shown(file)} does not exist", Fix("Correct helm.valueFiles"))
            files += found
        return list(dict.fromkeys(files)), [] if helm.get("ignoreMissingValueFiles") else of_chart

    def _glob(self, pattern: Path) -> list[Path]:
        folder = next(parent for parent in pattern.parents if not re.search(r"[*?\[]", str(parent)))
        is_deep, flat = "**" in pattern.parts, str(pattern).replace("**/", "*")
        files = self.repository.below(folder)
        return [f for f in files if fnmatchcase(str(f), flat) and (is_deep or len(f.parts) == len(pattern.parts))]

    def _kustomize(self, folder: Path) -> Part:
        options = field_at(self.spec, "kustomize")
        components = components_of(self.repository, folder, options)
        overlay = Overlay(self.repository, folder, components)
        options = {
            **options,
            "components": components,
            "images": [self._expanded(image) for image in options.get("images") or ()],
        }
        if not any(options.values()):
            return overlay.build, overlay.reads
        return partial(overlay.build, partial(_build, options), json.dumps(options)), overlay.reads

    def _directory(self, root: Path, folder: Path) -> Part:
        options = field_at(self.spec, "directory")
        include, exclude = options.get("include") or "*", options.get("exclude") or ""
        names = {f: f.relative_to(folder).as_posix() for f in self.repository.below(folder, hidden=True)}
        files = [
            file
            for file, name in names.items()
            if name.endswith((*SUFFIXES, ".jsonnet")) and (options.get("recurse") or "/" not in name)
            if _matches(name, include) and not _matches(name, exclude)
            if not self.repository.mentions([file], ["+argocd:skip-file-rendering"])
        ]
        settings = field_at(options, "jsonnet")
        libraries = [self.repository.resolve(root, name) for name in settings.get("libs") or ()]
        programs = [Program(self.repository, file, libraries) for file in files if file.suffix == ".jsonnet"]
        arguments = []
        for option, key in (("ext", "extVars"), ("tla", "tlas")):
            for variable in settings.get(key) or ():
                form = "code" if variable.get("code") else "str"
                arguments += [f"--{option}-{form}={variable['name']}={self._expanded(variable.get('value', ''))}"]
                if form == "code" and "import" in arguments[-1]:  # it could read any file of the machine
                    raise RenderError("a Jsonnet variable imports a file", Fix("Import it in the Jsonnet file"))

        def rendered() -> Rendered:
            yield from read_files(self.repository, (file for file in files if file.suffix != ".jsonnet"))
            for program in programs:
                yield from program.evaluate(arguments)

        return rendered, frozenset(files).union(*(program.reads for program in programs))


def _matches(name: str, pattern: str) -> bool:
    """As Argo CD matches include and exclude: a star matches slashes too, and {a,b} either."""
    start, choices, end = re.findall(r"(?s)^([^{]*)(?:\{([^}]*)\})?(.*)", pattern)[0]
    return any(fnmatchcase(name, start + choice + end) for choice in choices.split(","))


def _build(options: Obj, folder: Path) -> str:
    """Build a copy of the kustomization, after the changes that `kustomize edit` would make."""
    file = folder / KUSTOMIZATIONS[0]
    own = parsed(file.read_text("utf-8"), file.name)
    own |= {key: options[key] for key in ("namePrefix", "nameSuffix", "namespace") if options.get(key)}
    own["commonAnnotations"] = field_at(own, "commonAnnotations") | field_at(options, "commonAnnotations")
    labels = {
        "pairs": field_at(options, "commonLabels"),
        "includeSelectors": not options.get("labelWithoutSelector"),
        "includeTemplates": bool(options.get("labelIncludeTemplates")),
    }
    own["labels"] = [*(own.get("labels") or ()), labels]
    patches = [
        {key: p[key] for key in ("patch", "target", "options") if key in p} for p in options.get("patches") or ()
    ]
    own["components"] = [*(own.get("components") or ()), *options["components"]]
    own["patches"] = [*(own.get("patches") or ()), *patches]
    replicas = [{"name": replica["name"], "count": int(replica["count"])} for replica in options.get("replicas") or ()]
    for key, entries in (("images", map(_image, options["images"])), ("replicas", replicas)):
        own[key] = list({entry["name"]: entry for entry in (*(own.get(key) or ()), *entries)}.values())
    file.write_text(as_yaml(own), "utf-8")
    return build_folder(folder)


def _image(text: str) -> Obj:
    """Return the entry for [OLD=]NAME[:TAG][@DIGEST]."""
    old, name, tag, digest = re.findall(r"(?s)^(?:([^=]*)=)?(.*?)(?::([^:/@]*))?(?:@(.*))?$", text)[0]
    return {"name": old or name, "newName": name, "newTag": tag, "digest": digest}


TOOL = Tool(find, {(GROUP, "Application"): application, (GROUP, "ApplicationSet"): application_set})
