"""Parts of queries. Each selector is reduced by `max by` before it is joined or summed: two exporters may report the same object."""

from quorate.monitoring.alerting import SET as SET
from quorate.monitoring.indicators import INDICATORS

# The executive dashboard shows any number of StatefulSets. "All" is .*, which also matches a series without the label.
CLUSTERS = 'cluster=~"$cluster"'
NAMESPACES = f'{CLUSTERS}, namespace=~"$namespace"'
SETS = f'{NAMESPACES}, statefulset=~"$statefulset"'

# The others show one. Where no series has the label cluster, its variable is empty, and cluster="" matches.
CLUSTER = 'cluster="$cluster"'
NAMESPACE = f'{CLUSTER}, namespace="$namespace"'
ONE_SET = f'{NAMESPACE}, statefulset="$statefulset"'
MEMBERS = f'{NAMESPACE}, pod=~"${{statefulset}}-[0-9]+"'
CLAIMS = f"max_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info{{{MEMBERS}}}[10m])"
"""The pods' PVCs, also while a pod is replaced."""
NODES = f'max_over_time(kube_pod_info{{{MEMBERS}, node!=""}}[1h])'
"""The nodes that ran one of the pods in the last hour."""

KSM = "Needs kube-state-metrics"
RULES = "Needs the recording rules: quorate alerts rules"
QUORATE = "Needs the exporter: quorate watch"

BUDGET_STEPS = ("red", 0, "orange", 0.25, "green")
BURN_STEPS = ("green", 1, "orange", 6, "red")
BURN = "At 1 the error budget lasts exactly one period. With 30 days, 14.4 for an hour or 6 for six hours is a page."


def limit(indicator: str) -> float:
    """The limit of `quorate alerts indicators` for an indicator, e.g. "attach-latency"."""
    (good,) = (each.good for each in INDICATORS if each.id == indicator)
    assert good is not None
    return good[1]


def line_at(indicator: str) -> tuple[str, float, str]:
    """Thresholds of a graph that draw this limit."""
    return "transparent", limit(indicator), "red"


def of_set(metric: str) -> str:
    """One value of the selected StatefulSet."""
    return f"max({metric}{{{ONE_SET}}})"


def of_members(metric: str, more: str = "", by: str = "pod") -> str:
    """A value for each pod. `more`: further matchers."""
    return f"max by ({by}) ({metric}{{{MEMBERS}{more and ', ' + more}}})"


def by_ordinal(expr: str) -> str:
    """Let db-2 come before db-10: Prometheus sorts series by their labels, and `digits` comes before `pod`."""
    return f'label_replace(label_replace(\n{expr}\n, "digits", "2", "pod", ".*"), "digits", "1", "pod", ".*-[0-9]")'


def firing_for(selected: str, by: str) -> str:
    """Seconds since the condition of each firing alert began. `selected` is an expression with METRIC for the name."""
    since, firing = (
        selected.replace("METRIC{", "ALERTS_FOR_STATE{"),
        selected.replace("METRIC{", 'ALERTS{alertstate="firing", '),
    )
    return f"time() - min by ({by}) (\n({since})\nand ignoring (alertstate)\n({firing})\n)"
