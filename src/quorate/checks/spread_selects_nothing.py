"""spread-selects-nothing"""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import schedulable_fix
from quorate.audit.placement.spread_rules import (
    CONSTRAINTS,
    REQUIRED,
    MemberGroup,
    SpreadRule,
    domain_word,
    member_groups,
    with_replaced_term,
)
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._idle_rules import idle_rules
from quorate.checks._scheduling import bare_node, bare_pods, left_pending
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, Fix


@check(
    "spread-selects-nothing",
    "A rule of placement selects no pod",
    severity="warning",
    sources=("a10",),
    reads="the selectors of pod anti-affinity and of topology spread constraints; the labels of the pods in the namespace",
    proof="the simulated scheduler, when only one node has room",
    fix="the selector of the workload's own pods",
    silent="one member; a rule that selects other pods, or names another application; another rule does the same work",
)
def spread_selects_nothing(scope: Scope) -> Iterator[Finding]:
    """The selector of a rule that should keep the members apart matches no pod, mostly because a label is misspelt or
    was renamed.

    The API server accepts such a rule, and the scheduler finds it satisfied on every node.
    """
    for group in member_groups(scope):
        for workload in group.workloads:
            yield from (_finding(group, workload, rule) for rule in idle_rules(workload))


def _finding(group: MemberGroup, workload: AuditedWorkload, rule: SpreadRule) -> Finding:
    corrected = {**rule.term, "labelSelector": group.common_selector() or workload.obj["spec"]["selector"]}
    before, after = (
        tuple(p for w in group.workloads for p in bare_pods(w, _as_required(rule, term)))
        for term in (rule.term, corrected)
    )
    requested = _selector_text(rule.term.get("labelSelector"))
    labels = ",".join(f"{k}={v}" for k, v in workload.pod_labels.items())
    return Finding(
        subject=workload.ref,
        field=f"{rule.field}.labelSelector",
        message=f"its {rule.kind} over {domain_word(rule.key)}s selects no pod",
        evidence=(
            f"the rule selects {requested}" if requested else "the rule has no labelSelector",
            f"its pods have {labels}",
        ),
        simulation=OneNodeWithRoom(rule, before, after),
        fix=_fix(group, rule, with_replaced_term(workload, rule, corrected)),
        workload=workload.ref,
    )


def _selector_text(selector: Obj | None) -> str:
    pairs = [f"{k}={v}" for k, v in ((selector or {}).get("matchLabels") or {}).items()]
    expressions = (selector or {}).get("matchExpressions") or ()
    texts = (f"{e['key']} {e['operator']} {'|'.join(e.get('values') or ())}".rstrip() for e in expressions)
    return ",".join((*pairs, *texts))


def _as_required(rule: SpreadRule, term: Obj) -> Obj:
    """Return a pod spec with only this rule. The scheduler may pass over a preferred one, so that would show nothing."""
    term = {k: v for k, v in term.items() if k not in ("namespaces", "nodeTaintsPolicy")}
    if rule.is_constraint:
        return {CONSTRAINTS: [{**term, "whenUnsatisfiable": "DoNotSchedule"}]}
    return {"affinity": {"podAntiAffinity": {REQUIRED: [term]}}}


def _fix(group: MemberGroup, rule: SpreadRule, change: Edit) -> Fix:
    title, scope, word = "let the rule select its own pods", group.first.scope, domain_word(rule.key)
    if not rule.is_required:
        return Fix(title, (change,), risk="the members restart one by one, and the rule remains a preference")
    caveat = f"the rule then takes effect: a member stays Pending with too few {word}s, or if its volume is bound to another's"
    fix = Fix(title, (change,), risk=caveat)
    return schedulable_fix(group, rule.key, fix) if scope.is_live else fix


@dataclass(frozen=True, slots=True)
class OneNodeWithRoom:
    """A Simulation: of two nodes in different domains one is cordoned. A rule that works keeps some of the pods from the other."""

    rule: SpreadRule
    before: tuple[Obj, ...]
    after: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        nodes = [bare_node(name, {self.rule.key: name}, cordoned=name == "node-1") for name in ("node-0", "node-1")]
        before, after = (len(p) - len(left_pending(trial.simulator, nodes, p)) for p in (self.before, self.after))
        if after >= before:
            return refuted("the scheduler places the members in the same way with the right selector")
        even = "" if self.rule.is_required else "even if it is required, "
        return Simulated(
            f"{even}the scheduler puts all {before} members on one node; with the right selector, only {after}",
            "scheduling",
            f"{before} on one node",
            f"{after} on one node",
            fix_helps=bool(trial.changes),
        )
