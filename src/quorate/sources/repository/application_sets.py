"""ApplicationSets of Argo CD: the Applications that their generators and templates produce (applicationset/ of Argo CD 3.5)."""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import field_at, labels_of, namespace_of, spec_of, without
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.selectors import matches
from quorate.model.command import Command, quorate
from quorate.model.fix import Fix
from quorate.model.manifests import Chart, Manifest
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import objects_of, render
from quorate.sources.repository.references import checkout_of, data_of, parsed
from quorate.sources.repository.tree import Repository
from quorate.sources.repository.unknown_values import leaves

IN_CLUSTER = {"name": "in-cluster", "server": "https://kubernetes.default.svc"}
MAX_APPLICATIONS = 5000
GO_TEMPLATES = Path(__file__).parent / "go_templates"


@dataclass(frozen=True, slots=True)
class ApplicationSet:
    """An ApplicationSet, and the Secrets that register clusters. Its methods raise RenderError."""

    manifest: Manifest
    repository: Repository
    clusters: Sequence[Obj]

    @property
    def is_go(self) -> bool:
        return bool(spec_of(self.manifest.obj).get("goTemplate"))

    def applications(self, generator: Obj) -> Iterator[Obj]:
        """Yield the Applications of one of its generators."""
        obj, spec = self.manifest.obj, spec_of(self.manifest.obj)
        own = next(field_at(generator, kind, "template") for kind in without(generator, "selector"))
        templates = [apply_merge_patch(spec["template"], _pruned(own)), spec.get("templatePatch") or ""]
        for template, patch in self._filled([(templates, row) for row in self._rows(generator)]):
            made = apply_merge_patch(template, parsed(patch, "templatePatch"))
            metadata = {**made["metadata"], "namespace": namespace_of(obj)}
            yield {"apiVersion": obj["apiVersion"], "kind": "Application", "metadata": metadata, "spec": made["spec"]}

    def _rows(self, generator: Obj) -> list[Obj]:
        """Return the parameters of each Application: nested for Go templates, else texts by keys such as "path.basename"."""
        kind, spec = next(iter(without(generator, "selector").items()))
        generators: dict[str, Callable[[Obj], list[Obj]]] = {
            "list": self._list,
            "git": self._git,
            "clusters": self._clusters,
            "matrix": self._matrix,
            "merge": self._merge,
        }
        if kind not in generators:
            raise self._needs_server(f"its {kind} generator asks a server")
        rows = generators[kind](spec or {})
        if values := field_at(spec, "values"):
            filled = self._filled([(values, row) for row in rows])
            rows = [row | self._row({"values": own}) for row, own in zip(rows, filled, strict=True)]
        return [row for row in rows if matches(generator.get("selector") or {}, _flat(row))]

    def _row(self, parameters: Obj) -> Obj:
        return parameters if self.is_go else _flat(parameters)

    def _list(self, spec: Obj) -> list[Obj]:
        return [*map(self._row, (*(spec.get("elements") or ()), *(go_yaml.load(spec.get("elementsYaml") or "") or ())))]

    def _git(self, spec: Obj) -> list[Obj]:
        patterns = spec.get("directories") or spec["files"]
        start = re.sub(r"[^/]*[*?\[].*", "", patterns[0]["path"])
        root = checkout_of(self.repository, self.manifest, spec["repoURL"], start if start else self._own_folder())
        files = [PurePosixPath(file.relative_to(root)) for file in self.repository.below(root)]
        if spec.get("directories"):
            folders = {folder for file in files for folder in file.parents if folder.parts}
            return [self._path(spec, folder) for folder in _chosen(patterns, folders, _is_folder_match)]
        rows = []
        for file in _chosen(patterns, set(files), lambda path, pattern: fnmatchcase(str(path), pattern)):
            content = go_yaml.load(self.repository.text(root / file)) or {}
            items = content if isinstance(content, list) else [content]
            rows += [self._row(item) | self._path(spec, file.parent, file.name) for item in items]
        return rows

    def _own_folder(self) -> str:
        return str(self.repository.file_of(self.manifest).relative_to(self.repository.root))

    def _path(self, spec: Obj, folder: PurePosixPath, file: str = "") -> Obj:
        names = {"basename": folder.name, **({"filename": file} if file else {})}
        names |= {f"{key}Normalized": _normalized(name) for key, name in names.items()}
        prefix = spec.get("pathParamPrefix")
        if self.is_go:
            row: Obj = {"path": {"path": str(folder), "segments": list(folder.parts), **names}}
        else:
            row = {
                "path": str(folder),
                **_flat({"path": names}),
                **{f"path[{i}]": s for i, s in enumerate(folder.parts)},
            }
        return self._row({prefix: row}) if prefix else row

    def _clusters(self, spec: Obj) -> list[Obj]:
        selector = _pruned(field_at(spec, "selector"))
        rows = []
        for secret in (secret for secret in self.clusters if matches(selector, labels_of(secret))):
            data = {key: text for key, text in data_of(secret).items() if key in ("name", "server", "project") and text}
            name = secret["metadata"]["name"]
            rows.append({"name": name, "server": name, "project": "", **data, "metadata": secret["metadata"]})
        if not selector and all(row["server"] != IN_CLUSTER["server"] for row in rows):
            rows.append({**IN_CLUSTER, "project": ""})
        if not (rows or self.clusters):
            raise self._needs_server(
                "its clusters generator selects clusters that no Secret in the repository registers"
            )
        rows = [{**row, "nameNormalized": _normalized(row["name"])} for row in rows]
        return [*map(self._row, [{"clusters": rows}] if spec.get("flatList") else rows)]

    def _matrix(self, spec: Obj) -> list[Obj]:
        """The second generator may use the parameters of the first, except in its own values."""
        first, second = spec["generators"]
        kind = next(iter(without(second, "selector")))
        outer, values = self._rows(first), {kind: {"values": field_at(second, kind, "values")}}
        rows: list[Obj] = []
        known: dict[str, list[Obj]] = {}
        for row, inner in zip(
            outer,
            self._filled([(apply_merge_patch(second, {kind: {"values": None}}), row) for row in outer]),
            strict=True,
        ):
            if repr(inner) not in known:
                known[repr(inner)] = self._rows(inner)
            rows += [apply_merge_patch(other, row) for other in known[repr(inner)]]
            if len(rows) > MAX_APPLICATIONS:
                raise RenderError(f"it generates more than {MAX_APPLICATIONS} Applications", Fix("Split it"))
        if values[kind]["values"]:
            filled = self._filled([(values[kind], row) for row in rows])
            rows = [apply_merge_patch(self._row(own), row) for row, own in zip(rows, filled, strict=True)]
        return rows

    def _merge(self, spec: Obj) -> list[Obj]:
        base, *others = (
            {tuple(_flat(row).get(key) for key in spec["mergeKeys"]): row for row in self._rows(generator)}
            for generator in spec["generators"]
        )
        for other in others:
            base = {key: apply_merge_patch(row, other.get(key, {})) for key, row in base.items()}
        return list(base.values())

    def _filled(self, jobs: Sequence[tuple[Any, Obj]]) -> list[Any]:
        """Return each value with its parameters put into all its texts. Go templates take one run of helm."""
        if not self.is_go:
            return [_mapped(value, partial(_replaced, row)) for value, row in jobs]
        requests: list[Obj] = []
        for value, row in jobs:
            texts: list[str] = []
            _mapped(value, texts.append)
            requests += [{"text": _for_helm(text), "parameters": row} for text in texts]
        chart = Chart(str(GO_TEMPLATES), inline=(json.dumps({"jobs": json.dumps(requests)}),))
        results = iter(objects_of(render(chart))[0].obj["results"] if requests else ())
        return [_mapped(value, lambda _: next(results)) for value, _ in jobs]

    def _needs_server(self, reason: str) -> RenderError:
        file = self.repository.shown(self.repository.file_of(self.manifest))
        generate = Command(("argocd", "appset", "generate", "-o", "yaml", "--", file))
        return RenderError(
            reason, Fix("Let Argo CD generate the Applications", (generate | quorate("audit").followed_by("-"),))
        )


def _mapped(value: Any, function: Callable[[str], Any]) -> Any:
    """Apply a function to the texts and keys that are templates."""
    if isinstance(value, dict):
        return {_mapped(key, function): _mapped(item, function) for key, item in value.items()}
    if isinstance(value, list):
        return [_mapped(item, function) for item in value]
    return function(value) if isinstance(value, str) and "{{" in value else value


def _replaced(row: Obj, text: str) -> str:
    """As fasttemplate does. An unknown tag stays."""
    return re.sub(r"\{\{([^{}]*)\}\}", lambda tag: str(row.get(tag[1].strip(), tag[0])), text)


def _for_helm(text: str) -> str:
    """Helm lacks Argo CD's function normalize, so our chart defines it as a template."""
    return re.sub(r"([{(|]-? *)normalize\b", r'\1include "normalize"', text)


def _flat(parameters: Obj) -> dict[str, str]:
    return {
        ".".join(path): value if isinstance(value, str) else json.dumps(value) for path, value in leaves(parameters)
    }


def _pruned(value: Obj) -> Obj:
    """Drop empty fields, which do not override others."""
    items = ((key, _pruned(item) if isinstance(item, dict) else item) for key, item in value.items())
    return {key: item for key, item in items if item}


def _normalized(name: str) -> str:
    return re.sub("[^-a-z0-9.]", "-", name.lower())[:253].strip("-.")


def _is_folder_match(folder: PurePosixPath, pattern: str) -> bool:
    """As Go's path.Match: a star matches no slash. For files it does, as in git ls-files."""
    return str(folder).count("/") == pattern.count("/") and fnmatchcase(str(folder), pattern)


def _chosen(
    patterns: list[Obj], paths: set[PurePosixPath], is_match: Callable[[PurePosixPath, str], bool]
) -> list[PurePosixPath]:
    """Return the paths that a pattern includes and none excludes."""
    return sorted(p for p in paths if {bool(x.get("exclude")) for x in patterns if is_match(p, x["path"])} == {False})
