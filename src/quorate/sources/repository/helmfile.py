"""The releases of helmfiles, in each of their environments. Helm renders each, as it does for helmfile."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.regexes import lazy_regex
from quorate.model.command import command, quorate
from quorate.model.fix import Fix
from quorate.model.manifests import Chart, ChartReference, ValuesPlace
from quorate.sources.manifests.fetching import VERSION, reference_in
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import render
from quorate.sources.repository.helm_releases import refusal
from quorate.sources.repository.helmfile_states import (
    DEFAULT,
    FailedState,
    State,
    StateReader,
    completed,
    without_secrets,
)
from quorate.sources.repository.helmfile_templates import NeedsExecError, Templates
from quorate.sources.repository.local_charts import chart_files
from quorate.sources.repository.references import parsed
from quorate.sources.repository.tree import FileError, Repository, mappings_in
from quorate.sources.repository.units import Rendered, Tool, Unit
from quorate.sources.repository.unknown_values import PREFIX, decisive_unknown, without_unknown

SUFFIXES = (".yaml", ".yml", ".gotmpl")
STATE = lazy_regex(r"\n(helmfiles|bases|releases):")
RELEASE = lazy_regex(r"""(?m)^[ -]*\{? *name: *["']?([\w.-]+)["']? *(?:$|[,#])""")
NOT_APPLIED = ("postRenderer", "transformers", "dependencies")
"""Fields that change the output of a chart in ways that only helmfile knows."""


def find(repository: Repository) -> Iterator[Unit]:
    """Yield the releases of each helmfile that no other includes."""
    candidates = {file: keys for file in repository.unclaimed() if (keys := _keys_of_state(repository, file))}
    read: set[Path] = set()
    taken: set[tuple[str | None, str]] = set()
    for file in sorted(
        candidates, key=lambda f: ("helmfiles" not in candidates[f], "bases" not in candidates[f], len(f.parts))
    ):
        if file not in read:
            for unit in _units(repository, file):
                if (unit.environment, unit.name) in taken:  # two helmfiles for different clusters
                    unit = replace(unit, environment=f"{unit.environment} ({repository.shown(file)})")
                taken.add((unit.environment, unit.name))
                read |= unit.reads
                yield unit


def _keys_of_state(repository: Repository, file: Path) -> set[str]:
    """A state file may have any name. Kustomizations have `bases`, too, and the values of some charts have `releases`."""
    if not file.name.endswith(SUFFIXES) or file.name.lower().startswith(("values", "kustomization")):
        return set()
    with suppress(FileError):
        if (keys := set(STATE.findall("\n" + (text := repository.text(file))))) and not re.search("(?m)^kind:", text):
            is_named = file.name.startswith("helmfile") or file.parent.name == "helmfile.d"
            return keys if is_named or "helmfiles" in keys or re.search(r"\bchart:", text) else set()
    return set()


def _states(repository: Repository, root: Path) -> Iterator[tuple[StateReader, State | FailedState]]:
    """Yield the state files in each environment. One that only nested files define is applied from those."""
    default = StateReader(repository, DEFAULT)
    default_states, defined = list(default.states(root)), default.environments
    done, covered = {DEFAULT}, set()
    while name := min(defined.keys() - done, default=""):
        done.add(name)
        reader = StateReader(repository, name, environments=defined)
        for file in [root] if root in defined[name] else list(defined[name]):
            for state in reader.states(file) if file not in reader.reads else ():
                covered.add(state.file)
                yield reader, state
    # Among others, `default` counts only if it is explicit. Without values it often exists only to fail.
    has_values = defined.get(DEFAULT, {})
    for state in default_states:
        is_meant = has_values and (isinstance(state, State) or any(has_values.values()))
        if is_meant or state.file not in covered:
            yield default, state


def _units(repository: Repository, root: Path) -> Iterator[Unit]:
    shown = repository.shown(root.parent if root.parent.name == "helmfile.d" else root)
    for reader, state in list(_states(repository, root)):
        environment = shown if reader.environment == DEFAULT else reader.environment
        units = (
            list(_releases(reader, state))
            if isinstance(state, State)
            else [_unreadable(reader, state.file, state.error)]
        )
        # A file without releases is not a manifest either.
        name = repository.shown(state.file)
        for unit in units or [Unit(name, name, list, frozenset(reader.reads))]:
            yield replace(unit, environment=environment)


def _unreadable(reader: StateReader, file: Path, error: RenderError) -> Unit:
    shown, reason = reader.repository.shown(file), error.reason
    with suppress(FileError):
        listed = re.search(r"(?ms)^releases:.*?(?=^\w|\Z)", reader.repository.text(file))
        names = re.findall(r"(?m)^ {0,4}- +name: *[\"']?([\w.-]+)", listed[0] if listed else "")
        reason += f" (releases: {', '.join(names)})" if names else ""
    failure = RenderError(reason, error.next_step).not_judged(shown, shown)
    return Unit(f"{shown} (helmfile)", shown, lambda: [failure], frozenset(reader.reads))


def _releases(reader: StateReader, state: State) -> Iterator[Unit]:
    used: set[str] = set()
    for written in state.spec.get("releases") or ():
        name, place = f"Release/{written.get('name')}", _place(reader.repository, written, used)
        try:
            own = replace(state, templates=Templates(reader.repository, set(state.templates.assumed)))
            if release := completed(own, written):
                name = "/".join(filter(None, ("Release", release["namespace"], release["name"])))
                yield from _release(reader, own, release, name, place)
        except (RenderError, AttributeError, LookupError, TypeError) as error:
            cause = (
                error if isinstance(error, RenderError) else RenderError("a field of the release has the wrong type")
            )
            yield Unit(name, place, [cause.not_judged(name, place)].copy, frozenset(reader.reads))


def _place(repository: Repository, release: Obj, used: set[str]) -> str:
    """Return the line with the release's name; the first line if a template generated the name."""
    shown = repository.shown(release["file"])
    with suppress(RenderError):
        text = repository.text(release["file"])
        for match in RELEASE.finditer(text, text.find("\nreleases:") + 1):
            line = text.count("\n", 0, match.start()) + 1
            if match[1] == release.get("name") and f"{shown}:{line}" not in used:
                used.add(f"{shown}:{line}")
                return f"{shown}:{line}"
    return f"{shown}:1"


def _release(reader: StateReader, state: State, release: Obj, name: str, place: str) -> Iterator[Unit]:
    repository, defaults = reader.repository, state.spec.get("helmDefaults") or {}
    chart = _chart(state, release)
    folder = Path(chart.path).absolute()
    if chart.path and folder.is_dir() and not (folder / "Chart.yaml").exists():
        if set(repository.below(folder.resolve())).isdisjoint(repository.files):
            raise RenderError(f"its manifests are in {chart.path}, which was not searched", Fix("Give that path, too"))
        return  # manifests or a kustomization: they are found as such

    def sources(key: str, handler: Obj = release) -> list[Any]:
        try:
            entries = release.get(key) or ()
            found = [reader.files(state, e, state.spec | handler) if isinstance(e, str) else [e] for e in entries]
        except NeedsExecError as error:
            raise RenderError(error.reason, _by_helmfile(state, release)) from None
        return [source for each in found for source in each]

    values, secrets = sources("values"), sources("secrets", {"missingFileHandler": "Warn"})
    patches = [*sources("strategicMergePatches"), *sources("jsonPatches")]
    if len(secrets) < len(release["secrets"]):
        state.templates.assumed.add("a file under `secrets` is not in the repository: assumed to have only credentials")
    chart = replace(
        chart,
        release=release["name"],
        namespace=release["namespace"] or repository.namespace,
        settings=_settings(release["set"]),
        string_settings=_settings(release.get("setString")),
        place=place,
        values_at=_values_at(repository, release, values),
    )

    def rendered() -> Rendered:
        texts = tuple(state.text_of(source, release) for source in (*values, *secrets))
        edits = [_patch(parsed(state.text_of(source, release), "a patch")) for source in patches]
        whole = replace(chart, inline=texts, post_renderers=(json.dumps({"patches": edits}),) if edits else ())
        foreign = [key for key in NOT_APPLIED if release.get(key) or defaults.get(key)]
        if foreign := foreign + ["prepare hook"] * _is_prepared(state, release, files):
            raise refusal(whole, f"only helmfile itself can apply its {foreign[0]}", _by_helmfile(state, release))
        for text in texts:
            if PREFIX in text and (unknown := decisive_unknown(parsed(text, "its values"))):
                raise refusal(whole, unknown)
        return without_unknown(render(whole), place, sorted(state.templates.assumed))

    files = [source for source in (*values, *secrets, *patches) if isinstance(source, Path)]
    reads = (*reader.reads, *files, *(chart_files(repository, folder) if chart.path else ()))
    yield Unit(name, place, rendered, frozenset(reads))


def _by_helmfile(state: State, release: Obj) -> Fix:
    file = state.templates.repository.shown(state.file)
    template = command("helmfile", "template", f=file, e=state.environment, l=f"name={release['name']}")
    return Fix("If you trust the repository, let helmfile render it", (template | quorate("audit").followed_by("-"),))


def _is_prepared(state: State, release: Obj, files: list[Path]) -> bool:
    """Whether a `prepare` hook may create the chart or the values: one that names them, or that of a local chart's release."""
    own, shared = (
        [hook for hook in mappings_in(spec.get("hooks")) if "prepare" in (hook.get("events") or ())]
        for spec in (release, state.spec)
    )
    if own or shared:
        state.templates.assumed.add("a prepare hook was not run: assumed that it changes neither chart nor values")
    is_local = (state.file.parent / release["chart"]).exists()
    names = [file.name for file in files] + [release["chart"].removeprefix("./")] * is_local
    return bool(own and is_local) or any(name in str([own, shared]) for name in names)


def _chart(state: State, release: Obj) -> Chart:
    repository, name, version = state.templates.repository, release["chart"], str(release["version"])
    served = tuple(map(str, release.get("apiVersions") or state.spec.get("apiVersions") or ()))
    options = replace(repository.options, api_versions=repository.options.api_versions + served)
    if kubernetes := release.get("kubeVersion") or state.spec.get("kubeVersion"):
        options = replace(options, kubernetes_version=options.kubernetes_version or str(kubernetes))
    alias, _, rest = name.partition("/")
    entry = next((entry for entry in mappings_in(state.spec.get("repositories")) if entry.get("name") == alias), None)
    version, _, digest = version.partition("@")
    if entry:
        url = f"oci://{entry['url'].removeprefix('oci://')}" if entry.get("oci") else entry["url"]
        reference = (
            reference_in(f"{url}/{rest}", version) if url.startswith("oci:") else ChartReference(url, rest, version)
        )
    elif "://" not in name and (alias in ("", ".", "..") or not rest or state.resolve(alias).is_dir()):
        return Chart(repository.shown(state.resolve(name)), options=options)
    elif "::" in name:
        raise RenderError("its chart is in another Git repository", Fix("Audit that repository"))
    else:
        reference = reference_in(name, version)
    lock = state.file.with_name(re.sub(r"(\.ya?ml)?(\.gotmpl)?$", ".lock", state.file.name, count=1))
    if not VERSION.fullmatch(reference.version) and lock.is_file():
        for locked in mappings_in(repository.mapping(lock).get("dependencies")):
            if locked["name"] == reference.name and reference.repository.endswith(locked["repository"]):
                reference = replace(reference, version=str(locked["version"]))
    is_plain = bool(release.get("plainHttp") or (entry or {}).get("plainHttp"))
    return Chart(
        "", reference=replace(reference, digest=reference.digest or digest, plain_http=is_plain), options=options
    )


def _settings(entries: Any) -> tuple[str, ...]:
    """Return the arguments of --set. As helmfile does, leave out empty values. A file's content is unknown."""

    def escaped(value: Any) -> str:
        return re.sub("([{},])", r"\\\1", without_secrets(value if isinstance(value, str) else json.dumps(value)))

    settings = []
    for entry in entries or ():
        if entry.get("value") not in (None, "") or entry.get("file"):
            settings.append(f"{escaped(entry['name'])}={escaped(entry.get('value', 'ref+file://'))}")
        elif entry.get("values"):
            settings.append(f"{escaped(entry['name'])}={{{','.join(map(escaped, entry['values']))}}}")
    return tuple(settings)


def _patch(written: Obj) -> Obj:
    """Return an entry of jsonPatches or strategicMergePatches as one of a kustomization's `patches`."""
    if "target" in written:
        return {"target": written["target"], "patch": json.dumps(written.get("patch"))}
    return {
        "patch": json.dumps(written),
        "target": {"kind": written.get("kind"), "name": written.get("metadata", {}).get("name")},
    }


def _values_at(repository: Repository, release: Obj, values: list[Any]) -> ValuesPlace | None:
    """Return the last of the values if they are plain YAML; else a further entry of the release, unless that is a template."""
    last, file = values[-1] if values else None, release["file"]
    if isinstance(last, Path) and last.suffix != ".gotmpl":
        return ValuesPlace(repository.shown(last))
    with suppress(RenderError, ValueError):
        for document in go_yaml.documents(repository.text(file)) if file.suffix != ".gotmpl" else ():
            for number, written in enumerate(mappings_in(document.value.get("releases"))):
                if written.get("name") == release["name"] and written.get("namespace") in (None, release["namespace"]):
                    own = written.get("values") or ()
                    path = ("releases", number, "values", len(own) - 1 if own and own[-1] == last else len(own))
                    return ValuesPlace(repository.shown(file), document.line, path)
    return None


TOOL = Tool(find)
