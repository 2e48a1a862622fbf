"""The chart of a StatefulSet, and the values of well-known charts for manifests that were rendered elsewhere."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from importlib import resources
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import labels_of, metadata_of
from quorate.model.fix import ChartValues, merge_difference, merged, nested
from quorate.rehearse.fixes import Proposal
from quorate.sources.chart_values.candidates import usual_values
from quorate.sources.chart_values.fields import Field, changed_fields

# The chart from which a StatefulSet comes, by its labels and the place of its template.

LABELS = ("helm.sh/chart", "chart")
MANAGED_BY = ("app.kubernetes.io/managed-by", "heritage")
RELEASE = ("app.kubernetes.io/instance", "release")


@dataclass(frozen=True, slots=True)
class Release:
    """A chart that made a StatefulSet.

    name       how it is installed
    chart      its name, with the version if it is known
    whole      the chart that is installed: the same, or the one of which it is a subchart
    path       keys under which the values of this subchart stand; () for the chart itself
    template   where the chart describes the StatefulSet, perhaps several of them; "" if that is not known
    """

    name: str
    chart: str
    whole: str
    path: tuple[str, ...]
    template: str = ""


def release_of(stateful_set: Obj, template: str = "") -> Release | None:
    """Return None if no chart made it. `template`: as helm names it, e.g. "shop/charts/redis/templates/master/set.yaml"."""
    labels = set_labels(stateful_set)
    chart = _first(labels, LABELS)
    if not template and not (chart and _first(labels, MANAGED_BY) in ("Helm", "Tiller")):
        return None
    names = template.partition("/templates/")[0].split("/charts/")
    chart = chart or names[-1]
    whole = names[0] if len(names) > 1 else chart
    return Release(_first(labels, RELEASE) or chart, chart, whole, tuple(names[1:]), template)


def _first(labels: Mapping[str, str], names: Sequence[str]) -> str:
    return next((labels[name] for name in names if labels.get(name)), "")


def set_labels(stateful_set: Obj) -> dict[str, str]:
    template = metadata_of(stateful_set["spec"]["template"])
    return {**(template.get("labels") or {}), **labels_of(stateful_set)}


# The keys of well-known charts, for manifests that were rendered elsewhere.


@dataclass(frozen=True, slots=True)
class KnownChart:
    """The keys of a chart that is not available locally.

    version    the version that has them
    sign       text in the StatefulSet, as charts of several publishers have the same name
    keys       the chart's values for one component
    sections   label of the component, or "" for the others -> where its values stand; by default at the top
    replicate_with   values that enable failover or replication; {} if it has none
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
        values = [_value_for(field, known.keys, stateful_set) for field in changed_fields(part.fix.edits)]
        if None not in values:
            found[part.check] = nested(path, merged(*filter(None, values)))
    if not found:
        return None
    untested = f"keys of {known.name} {known.version}, not tested: give the chart with --chart"
    if not release.template:
        untested += "; those of a subchart belong under its name"
    return ChartValues(release.whole, release.name, merged(*found.values()), frozenset(found), untested)


def replicating_values(workload: Obj, release: Release) -> Obj:
    """Return the values that enable failover or replication in the chart; {} if none are known."""
    known = _known_chart(workload, release.chart)
    return nested(release.path, known.replicate_with) if known is not None and known.replicate_with else {}


def _value_for(field: Field, keys: Obj, stateful_set: Obj) -> Obj | None:
    value = merge_difference(field.old, field.new)
    found = usual_values(field.name, value, keys, ())
    if field.name == "affinity" and str(stateful_set["spec"]["selector"]) not in str(value):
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
