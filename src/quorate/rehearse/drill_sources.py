"""The drills that a rehearsal can run: built-in ones, the user's, and experiments of other tools."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from quorate.drills.deployments import with_rehearsed_deployments
from quorate.drills.drill import Drill, in_order
from quorate.drills.drill_file import drills, parse_drill
from quorate.errors import ConfigError, QuorateError, UsageError
from quorate.kube import Obj, go_yaml
from quorate.kube.go_yaml import YamlError, decode
from quorate.model.manifests import Manifest
from quorate.model.workload import is_rehearsed
from quorate.rehearse.experiments import Document, drills_of, is_experiment
from quorate.system.files import read_documents


class DrillsError(QuorateError):
    """Drills cannot be read. The message gives the file, the line and the problem."""


@dataclass(frozen=True, slots=True)
class KnownDrills:
    """The drills, and the manifests without the experiments among them. `warnings`: what cannot be simulated."""

    drills: tuple[Drill, ...]
    manifests: tuple[Manifest, ...] = ()
    warnings: tuple[str, ...] = ()

    def chosen(self, names: Sequence[str]) -> tuple[Drill, ...]:
        """Return the drills with these names, by default those that run by default. Raises UsageError."""
        if not names:
            return tuple(d for d in self.drills if d.default)
        by_name = {d.name: d for d in self.drills}
        unknown = next((n for n in names if n not in by_name and n != "all"), None)
        if unknown is not None:
            left_out = next((warning for warning in self.warnings if f": experiment {unknown}: " in warning), "")
            if left_out:
                raise UsageError(left_out)
            raise UsageError(f"no such drill: {unknown} (there are {', '.join(by_name)}; all for all of them)")
        return self.drills if "all" in names else tuple(by_name[name] for name in dict.fromkeys(names))


def known_drills(folders: Sequence[Path] = (), manifests: Sequence[Manifest] = ()) -> KnownDrills:
    """Return Quorate's drills, and those and the experiments of the folders and the manifests. Raises DrillsError.

    One with the name of another replaces it.
    """
    own: list[Drill] = []
    errors: list[ConfigError] = []
    documents = [Document(m.source, "", m.obj) for m in manifests if is_experiment(m.obj)]
    rest = tuple(m for m in manifests if not is_experiment(m.obj))
    try:
        for file, text in ((file, decode(raw)) for folder in folders for file, raw in read_documents(folder)):
            found = _experiments(file, text)
            documents += found
            if not found:
                try:
                    own.append(parse_drill(text, str(file), file.stem))
                except ConfigError as error:
                    errors.append(error)
        if errors:
            raise DrillsError("\n".join(map(str, errors)))
        experiments, warnings = drills_of(documents, _workloads(rest) if documents else ())
    except ConfigError as error:
        raise DrillsError(str(error)) from None
    by_name = {d.name: d for d in (*drills(), *own)}
    return KnownDrills(in_order((*by_name.values(), *_with_own_names(experiments, by_name))), rest, warnings)


def _workloads(manifests: Sequence[Manifest]) -> list[Obj]:
    """Return the StatefulSets and Deployments that are rehearsed."""
    return [m.obj for m in with_rehearsed_deployments(manifests) if is_rehearsed(m.obj)]


def _experiments(file: Path, text: str) -> list[Document]:
    """Return the experiments in a file, none if it is a drill or not YAML."""
    try:
        found = [Document(f"{file}:{d.line}", file.stem, d.value) for d in go_yaml.documents(text)]
    except YamlError:
        return []  # the reader of drills reports it
    return [d for d in found if is_experiment(d.value)]


def _with_own_names(experiments: Sequence[Drill], taken: dict[str, Drill]) -> list[Drill]:
    """Number the experiments whose name another drill has."""
    counts = Counter(taken)
    out = []
    for drill in experiments:
        counts[drill.name] += 1
        number = counts[drill.name]
        out.append(drill if number == 1 else replace(drill, name=f"{drill.name}-{number}"))
    return out
