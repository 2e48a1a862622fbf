"""Read a helmfile for one environment: its parts, bases, nested helmfiles and release templates, as helmfile 1.5 does.

A state file can name commands, so helmfile is not given one without --allow-exec. It evaluates each template alone.
"""

import glob
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import field_at
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix, merged
from quorate.sources.manifests.chart_files import mapping_in
from quorate.sources.manifests.programs import RenderError, run
from quorate.sources.repository.helmfile_templates import NeedsExecError, Templates, user_variables
from quorate.sources.repository.references import parsed
from quorate.sources.repository.tree import Repository, mappings_in
from quorate.sources.repository.unknown_values import PREFIX, placeholder

DEFAULT = "default"
MAX_STATES = 1000
SECRET = lazy_regex(r"(?:secret)?ref\+\w+://[^\s\"',}]*|ENC\[\w+,[^\]]*\]")
"""A reference of vals, or a value that SOPS has encrypted."""


@dataclass(frozen=True, slots=True)
class FailedState:
    """A state file, and why it cannot be read."""

    file: Path
    error: RenderError


@dataclass(frozen=True, slots=True)
class State:
    """A state file with its bases. Each release has its file under the key `file`.

    values   those of the environment, as templates see them
    """

    file: Path
    environment: str
    spec: Obj
    values: Obj
    templates: Templates

    def resolve(self, name: str) -> Path:
        """Return the file or folder with this name. Raises RenderError."""
        if unknown := re.search(rf"{PREFIX}([\w-]+)", name):
            variable = unknown[1].upper().replace("-", "_")
            step = Fix(f"If you trust the repository, set {variable} and pass --allow-exec")
            raise RenderError(
                f"the path {name.replace(unknown[0], f'${variable}')} needs an environment variable", step
            )
        return self.templates.repository.resolve(self.file.parent, name)

    def text_of(self, source: Path | Obj, release: Obj | None = None) -> str:
        """Return values as text, without secrets. Only a .gotmpl is a template. Raises RenderError."""
        if not isinstance(source, Path):
            return without_secrets(json.dumps(source))
        text = self.templates.repository.text(source)
        is_template = source.suffix == ".gotmpl"
        return without_secrets(self.templates.evaluate(text, source, self.data(release)) if is_template else text)

    def data(self, release: Obj | None = None) -> Obj:
        """Return what a template sees."""
        data = {
            "Environment": {"Name": self.environment, "Values": self.values, "KubeContext": ""},
            "Namespace": self.spec.get("namespace", ""),
            **dict.fromkeys(("Values", "StateValues"), self.values),
        }
        if release is None:
            return data
        fields = {
            key: release.get(key[0].lower() + key[1:], "") for key in ("Name", "Namespace", "Chart", "KubeContext")
        }
        return data | {
            "Release": fields | {"Labels": release.get("labels", {}), "ChartVersion": release.get("version", "")}
        }


@dataclass(slots=True)
class StateReader:
    """Reads for one environment.

    reads         the files so far
    environments  those that the state files define: for each file, whether it gives them values
    """

    repository: Repository
    environment: str
    reads: set[Path] = field(default_factory=set)
    environments: dict[str, dict[Path, bool]] = field(default_factory=dict)
    count: int = 0

    def states(self, file: Path, given: Obj | None = None, selectors: Any = None) -> Iterator[State | FailedState]:
        """Yield the file and those nested in it, or why one cannot be read. None for one that lacks the environment."""
        try:
            state = self._read(State(file, self.environment, {}, {}, Templates(self.repository)), file, given or {})
            defined = state.spec.get("environments") or ()
            if self.environment != DEFAULT and self.environment not in defined and (defined or not given):
                self.reads.remove(file)  # it may be run by itself
                return
            nested = [
                {"path": entry} if isinstance(entry, str) else entry for entry in state.spec.get("helmfiles") or ()
            ]
            children = [(entry, child) for entry in nested for child in self.files(state, entry["path"], state.spec)]
            yield replace(state, spec=state.spec | {"selectors": selectors})
            for entry, child in children:
                values = self._values(state, entry.get("values"), {})
                yield from self.states(child, values, entry.get("selectors", selectors))
        except NeedsExecError as error:
            yield from (
                self._built(file) if self.repository.options.allow_exec and not given else [FailedState(file, error)]
            )
        except RenderError as error:
            yield FailedState(file, error)
        except (AttributeError, KeyError, TypeError, RecursionError, OSError):
            reason = "it is not a valid helmfile: a field has the wrong type, or files include each other"
            yield FailedState(file, RenderError(reason))

    def _read(self, state: State, file: Path, given: Obj) -> State:
        """Each part of a file sees the values of those before it, and replaces their lists. Those of bases are joined."""
        self.reads.add(file)
        self.count += 1
        if self.count > MAX_STATES:
            raise RenderError(f"it includes more than {MAX_STATES} files")
        whole: Obj = {}
        values, shown = state.values, self.repository.shown
        for text in self.repository.text(file).replace("\r\n", "\n").split("\n---\n"):
            state = replace(state, values=merged(values, given))
            if is_old := file.suffix != ".gotmpl" and _is_template(text):
                state.templates.assumed.add(f"{file.name} was read as a template, as helmfile did before 1.0")
            if is_old or file.suffix == ".gotmpl":
                text = state.templates.evaluate(text, file, state.data(), state.file.parent)
            part = parsed(re.sub(r"(?m)^( +version: +)(\d+\.\d*0)$", r'\1"\2"', text), shown(file))
            part["releases"] = [release | {"file": file} for release in part.get("releases") or ()]
            bases = [
                self._read(state, f, given)
                for name in part.pop("bases", None) or ()
                for f in self.files(state, name, {})
            ]
            part = merged(*(base.spec for base in bases), part, join=True)
            self._note_environments(state.file, part)
            own = field_at(part, "environments", self.environment)
            entries = [*(own.get("values") or ()), *(own.get("secrets") or ())]
            defaults = self._values(state, part.get("values"), part)
            values = merged(defaults, values, self._values(state, entries, part | own))
            whole = merged(whole, {key: value for key, value in part.items() if value})
        return replace(state, spec=whole, values=merged(values, given))

    def _note_environments(self, file: Path, spec: Obj) -> None:
        for name, own in field_at(spec, "environments").items():
            self.environments.setdefault(str(name), {})[file] = bool(own and own.get("values"))

    def _values(self, state: State, entries: Any, handler: Obj) -> Obj:
        values: Obj = {}
        for entry in entries or ():
            for source in self.files(state, entry, handler) if isinstance(entry, str) else [entry]:
                if isinstance(source, Path):
                    self.reads.add(source)
                    source = parsed(state.text_of(source), self.repository.shown(source))
                values = merged(values, source)
        return values

    def files(self, state: State, pattern: str, handler: Obj) -> list[Path]:
        """Return the files that a pattern names. `handler` may have a missingFileHandler. Raises RenderError."""
        if "::" in pattern or "://" in pattern or pattern.endswith(".hcl"):
            raise NeedsExecError(f"only helmfile itself can read {re.sub('://[^/]*@', '://', pattern)}")
        path = state.resolve(pattern)
        files = [self.repository.root]
        for part in path.relative_to(
            self.repository.root
        ).parts:  # expanded in one step, links could multiply the matches
            files = sorted({self.repository.resolve(f, name) for f in files for name in glob.glob(part, root_dir=f)})
        if not files and handler.get("missingFileHandler", "Error") == "Error":
            raise RenderError(f"{self.repository.shown(path)} does not exist")
        return [inner for file in files for inner in (sorted(file.glob("*.y*ml*")) if file.is_dir() else [file])]

    def _built(self, file: Path) -> Iterator[State | FailedState]:
        """Delegate to helmfile, which also fetches remote files and runs `prepare` hooks."""
        command = [
            "helmfile",
            "build",
            f"--file={file}",
            f"--environment={self.environment}",
            "--allow-no-matching-release",
        ]
        try:
            printed = run(command, cwd=file.parent, environment=user_variables(self.repository.options.offline))
            for source, text in re.findall(r"(?ms)^#  Source: (.*?)\n(.*?)(?=^---$|\Z)", printed):
                own, spec = file.parent / source, parsed(text, "helmfile build") | {"defaultInherit": None}
                spec["releases"] = [release | {"file": own} for release in mappings_in(spec.get("releases"))]
                self.reads.add(own)
                self._note_environments(own, spec)
                yield State(own, self.environment, spec, spec.get("renderedvalues") or {}, Templates(self.repository))
        except RenderError as error:
            yield FailedState(file, error)


def _is_template(text: str) -> bool:
    """Plain YAML may have templates in the fields of a release, but it has no need to escape them."""
    return "{{" in text and bool(re.search(r"\{\{ *`\{\{ *\.Release", text) or not mapping_in(text))


def without_secrets(text: str) -> str:
    """Return a text of values with placeholders for secrets, and without the section that SOPS adds."""
    return SECRET.sub(placeholder("secret"), re.sub(r"(?m)^sops:\n(?:[ \t].*\n?)*", "", text))


def completed(state: State, release: Obj) -> Obj | None:
    """Return a release with its templates applied and evaluated; None if it is not installed. Raises RenderError."""
    default = state.spec.get("defaultInherit") or []
    own = mappings_in(release.get("inherit"))
    names = [name for name in ([default] if isinstance(default, str) else default) if {"template": name} not in own]
    release = _inherited(state, release | {"inherit": [*({"template": name} for name in names), *own]}, [])
    release["labels"] = (release.get("labels") or {}) | (state.spec.get("commonLabels") or {})

    def evaluated(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: evaluated(item) for key, item in value.items()}
        if isinstance(value, list):
            return list(map(evaluated, value))
        is_template = isinstance(value, str)
        return state.templates.evaluate(value, state.file, state.data(release)) if is_template else value

    for key in ("name", "namespace", "labels", "chart", "version", "installedTemplate", "secrets"):
        release[key] = evaluated(release.get(key) or "") or release.get(key) or ""
    release["namespace"] = state.spec.get("namespace") or release["namespace"]
    if not _is_installed(state, release):
        return None
    values = [evaluated(entry) if isinstance(entry, str) else entry for entry in release.get("values") or ()]
    release["values"] = [*evaluated(release.get("valuesTemplate") or []), *values]
    release["set"] = [*evaluated(release.get("setTemplate") or []), *(release.get("set") or ())]
    return release


def _inherited(state: State, release: Obj, path: list[str]) -> Obj:
    layers = []
    for entry in mappings_in(release.get("inherit")):
        path.append(name := entry["template"])
        if name not in field_at(state.spec, "templates") or len(path) > 100:
            raise RenderError(f"the release template {name} does not exist, or inherits from itself")
        template = _inherited(state, state.spec["templates"][name], path)
        layers.append({key: value for key, value in template.items() if key not in (entry.get("except") or ())})
    return dict(merged(*layers, release, join=True))


def _is_installed(state: State, release: Obj) -> bool:
    labels = {"chart": release["chart"].rpartition("/")[2], **{key: release[key] for key in ("name", "namespace")}}
    labels |= release["labels"] or {}
    terms = [re.findall(r"([^,=!]+)(!?)=([^,]*)", selector) for selector in state.spec.get("selectors") or ()]
    if terms and not any(all((str(labels.get(k)) == v) != bool(no) for k, no, v in group) for group in terms):
        return False
    if condition := release.get("condition"):
        *keys, last = condition.split(".")
        if keys[-1] not in field_at(state.values, *keys[:-1]):
            raise RenderError(f"the values of the environment have no {'.'.join(keys)} for its condition")
        if field_at(state.values, *keys).get(last) is not True:
            return False
    installed = release["installedTemplate"].strip() or release.get("installed", True)
    return str(installed).lower() not in ("false", "no", "off")
