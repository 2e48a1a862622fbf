"""The sample workload of `--sample`, and the names under which each rule sees it.

The drills are simulated once. Each rule sees their series under the namespace and names that it selects.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from importlib import resources

from quorate.drills.alerts.rule import AlertRule
from quorate.drills.alerts.series import accepts, metric_of
from quorate.kube import Obj, go_yaml

NAMESPACE, SET, DEPLOYMENT, CONTAINER = "shop", "db", "web", "main"
_OF_SET = {
    "statefulset": "{}",
    "owner_name": "{}",
    "created_by_name": "{}",
    "pod": "{}-0",
    "persistentvolumeclaim": "data-{}-0",
    "poddisruptionbudget": "{}",
}
"""The labels that can name the StatefulSet, each with the form of its values."""


@dataclass(frozen=True, slots=True)
class Names:
    """What a rule selects; "" where the sample's name matches. `cluster` is a label that all series then get."""

    namespace: str = ""
    statefulset: str = ""
    deployment: str = ""
    container: str = ""
    cluster: str = ""

    def __call__(self, series: str) -> str:
        return renamed(series, self) if self != Names() else series


def objects() -> list[Obj]:
    """Return a StatefulSet of three replicas with its Service and PDB, and last a Deployment."""
    text = resources.files("quorate.alerts.rule_tests").joinpath("built_in.yaml").read_text("utf-8")
    return [document.value for document in go_yaml.documents(text)]


def names_for(rule: AlertRule, *, is_sample: bool) -> Names:
    """Return the names under which the rule finds the workload. Manifests keep theirs."""
    matchers = [m for selector in rule.required for m in selector.matchers if m[1] in ("=", "=~") and m[2]]

    def name(default: str, forms: dict[str, str]) -> str:
        own = [(forms[label], operator, wanted) for label, operator, wanted in matchers if label in forms]
        candidates = [default, *(c for _, _, wanted in own for c in _examples(wanted, default))]
        best = max(candidates, key=lambda c: sum(accepts(op, wanted, form.format(c)) for form, op, wanted in own))
        return "" if best == default else best

    cluster = name("", {"cluster": "{}"})
    if not is_sample:
        return Names(cluster=cluster)
    return Names(
        name(NAMESPACE, {"namespace": "{}"}),
        name(SET, _OF_SET),
        name(DEPLOYMENT, {"deployment": "{}"}),
        name(CONTAINER, {"container": "{}"}),
        cluster,
    )


def _examples(pattern: str, default: str) -> Iterator[str]:
    """Yield names that a value or a pattern such as "kafka-.*" or "(prod|staging)" may stand for."""
    first = re.sub(r"\((?:\?:)?([^|()]*)[^()]*\)", r"\1", pattern).partition("|")[0].strip("^$")
    numbered = re.sub(r"(\\d|\[0-9\])[+*]?", "0", first)
    for filler in ("", "0", default or "a"):
        text = re.sub(r"\.[*+]", filler, numbered).replace("\\", "")
        for name in (text, re.sub(r"^data-|-\d*$", "", text)):
            if re.fullmatch(r"\w([\w.-]*\w)?", name):
                yield name


@lru_cache(maxsize=1 << 16)
def renamed(series: str, names: Names) -> str:
    """Return the series as a rule with these names sees it."""
    new = {SET: names.statefulset, DEPLOYMENT: names.deployment}
    series = re.sub(rf'(="(?:data-)?)({SET}|{DEPLOYMENT})(?=["-])', lambda m: m[1] + (new[m[2]] or m[2]), series)
    series = series.replace(f'namespace="{NAMESPACE}"', f'namespace="{names.namespace or NAMESPACE}"')
    series = series.replace(f'container="{CONTAINER}"', f'container="{names.container or CONTAINER}"')
    metric = metric_of(series)
    return f'{metric}{{cluster="{names.cluster}",{series[len(metric) + 1 :]}' if names.cluster else series
