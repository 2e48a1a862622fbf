"""Adds the label `statefulset` to series about pods, claims and budgets, so that alerts can be grouped and inhibited by it.

Expressions write `with_set_of_pod(X)`, `with_set_of_claim(X)` or `with_set_of_budget(X)`. Each becomes plain PromQL with the same
series and values as X. A series that belongs to no StatefulSet stays as it is.
"""

import re
from textwrap import dedent, indent

# Five minutes bridge the time in which a member is replaced, or its set is created again: a label that changes restarts "for".
# With exported_pod, the scrape does not honor labels, and `pod` names kube-state-metrics itself.
_OWNERS = """\
max by (cluster, namespace, pod, statefulset) (label_replace(
  max_over_time(kube_pod_owner{owner_kind="StatefulSet", exported_pod="", job="kube-state-metrics"}[5m]),
  "statefulset", "$1", "owner_name", "(.*)"
))"""
_OF_POD = f"topk by (cluster, namespace, pod) (1, {_OWNERS})"
_JOINS = {
    "pod": f"(\nSERIES\n)\n* on (cluster, namespace, pod) group_left (statefulset) {_OF_POD}",
    "claim": f"""\
(
SERIES
)
* on (cluster, namespace, persistentvolumeclaim) group_left (statefulset) topk by (cluster, namespace, persistentvolumeclaim) (1,
  max by (cluster, namespace, persistentvolumeclaim, statefulset) (
    max_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info{{job="kube-state-metrics"}}[5m])
{indent(f"* on (cluster, namespace, pod) group_left (statefulset) {_OF_POD}", "    ")}
  )
)""",
    # kube-state-metrics does not tell which pods a budget selects. Charts name it as the set, some with a suffix.
    "budget": """\
label_replace(
SERIES,
  "statefulset", "$1", "poddisruptionbudget", "(.*?)(-pdb|-budget)?"
)
and on (cluster, namespace, statefulset) max_over_time(kube_statefulset_replicas{job="kube-state-metrics"}[5m])""",
}
_CALL = r"with_set_of_(pod|claim|budget)\("


def expand(expr: str) -> str:
    """Return the expression as plain PromQL."""
    call = re.search(_CALL, expr)
    if call is None:
        return expr
    end = _closing(expr, call.end())
    series = indent(dedent(expr[call.end() : end]).strip("\n").rstrip(), "  ")
    joined = f"{_JOINS[call[1]].replace('SERIES', series)}\nor ignoring (statefulset) (\n{series}\n)"
    before, after = expr[: call.start()], expr[end + 1 :]
    if not before and not after:
        return joined
    line = before.rpartition("\n")[2]
    margin = line[: len(line) - len(line.lstrip())]
    return expand(f"{before}(\n{indent(joined, margin + '  ')}\n{margin}){after}")


def _closing(expr: str, start: int) -> int:
    """Return the position of the parenthesis that closes the one before `start`. Those in strings must be balanced."""
    depth = 1
    for position in range(start, len(expr)):
        depth += {"(": 1, ")": -1}.get(expr[position], 0)
        if not depth:
            return position
    raise ValueError(f"a parenthesis is not closed: {expr}")
