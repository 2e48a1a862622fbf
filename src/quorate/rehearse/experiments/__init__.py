"""Experiments of Chaos Mesh, Litmus, krkn and Chaos Toolkit as drills against the StatefulSets that they choose."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.drills.drill import Drill
from quorate.drills.drill_file import parse_steps
from quorate.kube import Obj
from quorate.kube.config import Field
from quorate.kube.objects import name_of
from quorate.model.workload import title_of
from quorate.rehearse.experiments import chaos_mesh, chaos_toolkit, krkn, litmus
from quorate.rehearse.experiments.faults import Experiment, steps_of

RANK = 200
"""Experiments run after the drills."""


@dataclass(frozen=True, slots=True)
class Document:
    """A document that may be an experiment. `name`: that of its file, for formats without names."""

    source: str
    name: str
    value: Any


def is_experiment(value: Any) -> bool:
    return any(format.reads(value) for format in (chaos_mesh, litmus, krkn, chaos_toolkit))


def _convert(document: Document, definitions: Mapping[str, Obj]) -> Experiment | None:
    """Return the experiment in a document; None if it runs nothing."""
    value, source, name = document.value, document.source, document.name
    try:
        if chaos_mesh.reads(value):
            return chaos_mesh.convert(value, source)
        if litmus.reads(value):
            return litmus.convert(value, source, definitions)
        if krkn.reads(value):
            return krkn.convert(value, source, name)
        return chaos_toolkit.convert(value, source, name)
    except (KeyError, TypeError, AttributeError, ValueError) as error:
        return Experiment(name or "?", source, missing=(f"it is malformed ({type(error).__name__}: {error})",))


def drills_of(documents: Sequence[Document], stateful_sets: Sequence[Obj]) -> tuple[tuple[Drill, ...], tuple[str, ...]]:
    """Return a drill for each experiment and the StatefulSets that it chooses, and warnings for what cannot be simulated."""
    drills: list[Drill] = []
    warnings: list[str] = []
    definitions = {
        name_of(d.value): d.value
        for d in documents
        if litmus.reads(d.value) and d.value.get("kind") == "ChaosExperiment"
    }
    for experiment in (e for d in documents if (e := _convert(d, definitions)) is not None):
        where = f"{experiment.source}: experiment {experiment.name}"
        warnings += [f"{where}: {reason}: skipped" for reason in experiment.missing]
        found = _drills(experiment, stateful_sets)
        spared = _reasons_to_spare(experiment, stateful_sets)
        warnings += [f"{where}: {reason}: skipped" for reason in spared]
        if not found and not spared and experiment.faults:
            warnings.append(f"{where}: its selector matches no StatefulSet: skipped")
        drills += found
    return tuple(drills), tuple(warnings)


def _reasons_to_spare(experiment: Experiment, stateful_sets: Sequence[Obj]) -> list[str]:
    """Return why faults would not touch StatefulSets that their selectors choose."""
    pairs = ((f, s) for f in experiment.faults for s in stateful_sets if f.pods.chooses(s) and f.spares(s))
    return list(dict.fromkeys(f"{title_of(s)}: {f.spares_empty_dir}" for f, s in pairs))


def _drills(experiment: Experiment, stateful_sets: Sequence[Obj]) -> list[Drill]:
    """Return one drill for all StatefulSets that get the same steps."""
    workloads: dict[str, tuple[Any, set[str]]] = {}
    for stateful_set in stateful_sets:
        faults = [f for f in experiment.faults if f.pods.chooses(stateful_set) and not f.spares(stateful_set)]
        if any(f.begin for f in faults):
            steps = steps_of(faults)
            workloads.setdefault(repr(steps), (steps, set()))[1].add(title_of(stateful_set))
    out = []
    for steps, titles in workloads.values():
        name = experiment.name if len(workloads) == 1 else f"{experiment.name}/{min(titles)}"
        about = f"The experiment {experiment.name} of {experiment.source}."
        out.append(
            Drill(name, about, False, parse_steps(Field(list(steps), "")), rank=RANK, workloads=frozenset(titles))
        )
    return out
