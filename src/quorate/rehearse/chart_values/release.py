"""The chart from which a StatefulSet comes, by its labels and the place of its template."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.rehearse.chart_values.candidates import words_of

LABELS = ("helm.sh/chart", "chart")
MANAGED_BY = ("app.kubernetes.io/managed-by", "heritage")
COMPONENT = ("app.kubernetes.io/component", "component")
RELEASE = ("app.kubernetes.io/instance", "release")


@dataclass(frozen=True, slots=True)
class Release:
    """A chart that made a StatefulSet.

    name       how it is installed
    chart      its name, with the version if it is known
    whole      the chart that is installed: the same, or the one of which it is a subchart
    path       keys under which the values of this subchart stand; () for the chart itself
    words      what the component is called
    template   where the chart describes the StatefulSet, perhaps several of them; "" if that is not known
    """

    name: str
    chart: str
    whole: str
    path: tuple[str, ...]
    words: frozenset[str]
    template: str = ""


def release_of(stateful_set: Obj, template: str = "") -> Release | None:
    """Return None if no chart made it. `template`: as helm names it, e.g. "shop/charts/redis/templates/master/set.yaml"."""
    labels = set_labels(stateful_set)
    chart = _first(labels, LABELS)
    if not template and not (chart and _first(labels, MANAGED_BY) in ("Helm", "Tiller")):
        return None
    folders, _, file = template.partition("/templates/")
    names = folders.split("/charts/")
    chart = chart or names[-1]
    containers = [c["name"] for c in stateful_set["spec"]["template"]["spec"]["containers"]]
    texts = (_first(labels, COMPONENT), file, stateful_set["metadata"]["name"], "statefulset", *containers)
    whole = names[0] if len(names) > 1 else chart
    return Release(_first(labels, RELEASE) or chart, chart, whole, tuple(names[1:]), words_of(*texts), template)


def _first(labels: Mapping[str, str], names: Sequence[str]) -> str:
    return next((labels[name] for name in names if labels.get(name)), "")


def set_labels(stateful_set: Obj) -> dict[str, str]:
    template = stateful_set["spec"]["template"].get("metadata") or {}
    return {**(template.get("labels") or {}), **(stateful_set["metadata"].get("labels") or {})}
