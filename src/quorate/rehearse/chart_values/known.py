"""The keys of well-known charts, for manifests that were rendered elsewhere."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from importlib import resources
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.model.fix import nested
from quorate.rehearse.chart_values.candidates import Release, candidates, changed_fields, merged, set_labels
from quorate.rehearse.chart_values.offer import ChartValues
from quorate.rehearse.fixes import Proposal


@dataclass(frozen=True, slots=True)
class KnownChart:
    """The keys of a chart that is not at hand.

    version    the version that has them
    sign       text in the StatefulSet, as charts of several publishers have the same name
    keys       the chart's values for one component
    sections   label of the component, or "" for the others -> where its values stand; by default at the top
    replicate_with   values with which another member takes over or has a copy of the data; {} if it has none
    """

    name: str
    version: str
    sign: str
    keys: Obj
    sections: Mapping[str, str]
    replicate_with: Obj


def known_values_for(proposal: Proposal, stateful_set: Obj, release: Release) -> ChartValues | None:
    """Return the values that the chart most likely has for the fix; None if those are not known."""
    known = _known_chart(stateful_set, release.chart)
    if known is None:
        return None
    labels = (*set_labels(stateful_set).values(), "")
    section = next((known.sections[label] for label in labels if label in known.sections), "")
    path = (*release.path, *filter(None, section.split(".")))
    found: dict[str, Obj] = {}
    for part in proposal.parts:
        fields = changed_fields(part.fix).items()
        values = [_value_for(name, value, known.keys, stateful_set) for (name, _), value in fields]
        if None not in values:
            found[part.check] = nested(path, merged(filter(None, values)))
    if not found:
        return None
    untested = f"keys of {known.name} {known.version}, not tested: give the chart with --chart"
    if not release.template:
        untested += "; those of a subchart belong under its name"
    return ChartValues(release.whole, release.name, merged(found.values()), frozenset(found), untested)


def replicating_values(workload: Obj, release: Release) -> Obj:
    """Return the values with which the chart has another member take over or keep a copy of the data; {} if none are known."""
    known = _known_chart(workload, release.chart)
    return nested(release.path, known.replicate_with) if known is not None and known.replicate_with else {}


def _value_for(field: str, value: Any, keys: Obj, stateful_set: Obj) -> Obj | None:
    found = candidates(field, value, keys, ())
    if field == "affinity" and str(stateful_set["spec"]["selector"]) not in str(value):
        # Its members are in several StatefulSets, and a preset keeps only the pods of one apart.
        found = [values for values in found if str(value) in str(values)]
    return next(iter(found), None)


def _known_chart(stateful_set: Obj, chart: str) -> KnownChart | None:
    name = re.sub(r"-v?\d+\.\d.*$", "", chart)
    text = str(stateful_set["spec"]).lower()
    return next((known for known in known_charts().get(name, ()) if known.sign in text), None)


@lru_cache(maxsize=1)
def known_charts() -> Mapping[str, Sequence[KnownChart]]:
    """Return the charts of the folder known/ by name."""
    out: dict[str, list[KnownChart]] = {}
    for file in sorted(resources.files(__package__).joinpath("known").iterdir(), key=lambda f: f.name):
        if not file.name.endswith(".yaml"):
            continue
        publisher: dict[str, Any] = go_yaml.load(file.read_bytes())
        for name, chart in publisher["charts"].items():
            keys = chart.get("keys") or publisher["keys"]
            known = KnownChart(
                name,
                chart["version"],
                publisher["sign"],
                keys,
                chart.get("sections") or {},
                chart.get("replicate-with") or {},
            )
            out.setdefault(name, []).append(known)
    return out
