"""Raises a quota by what the missing pods need. The sum is computed from the evidence."""

from fractions import Fraction
from typing import Any

from quorate.diagnose.case import Case, plural
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube.quantity import add, compare, parse
from quorate.kube.quota import usage
from quorate.model.fix import ObjectRef, Patch, Remedy

Obj = dict[str, Any]

ID = "quota"
TITLE = "Raise a quota"
PARAMETERS = {"*": "a limit and its new amount, e.g. pods=12; default: what the missing pods need"}
NEEDS = ()

KNOWN = ("namespace", "missing", "quota")


def suggest(case: Case, finding: Hypothesis) -> Remedy | None:
    """Suggest this remedy if a quota for revisions has no room for the newest one."""
    limit = f"count/{REVISION_RESOURCES.get(case.kind, '')}"
    if finding.cause != "writes-rejected":
        return None
    for quota in case.evidence.list("resourcequotas", case.namespace):
        hard = (quota["spec"].get("hard") or {}).get(limit)
        used = ((quota.get("status") or {}).get("used") or {}).get(limit, "0")
        if hard is not None and compare(used, hard) >= 0:
            return Remedy(ID, f"ResourceQuota/{quota['metadata']['name']}", ((limit, add(used, "1")),))
    return None


def plan(context: RemedyContext) -> Plan:
    case = context.case
    quota = context.object("ResourceQuota", "resourcequotas", "quota")
    name = quota["metadata"]["name"]
    hard: dict[str, str] = quota["spec"].get("hard") or {}
    amounts = {k: str(v) for k, v in context.parameters.items() if k not in KNOWN}
    if amounts:
        limits = {k: context.quantity(k) or "" for k in amounts}
        for limit in limits:
            if limit not in hard:
                raise RemedyError(f"quota {name} does not limit {limit} (it limits {', '.join(sorted(hard))})")
    else:
        limits = _needed(case, quota, str(context.parameters.get("missing") or ""))
    raised = {k: v for k, v in limits.items() if compare(v, hard[k]) > 0}
    if not raised:
        raise RemedyError(f"quota {name} has room for the missing pods of {case.label}: raising it would not help")
    used = (quota.get("status") or {}).get("used") or {}
    summary = f"raise quota {name}: " + ", ".join(f"{k} from {hard[k]} to {v}" for k, v in sorted(raised.items()))
    step = PlanStep(summary, Patch(ObjectRef.of(quota), {"spec": {"hard": raised}}), quota)
    facts = tuple(
        f"{k}: {used.get(k, '?')} of {hard[k]} used, {plural(case.missing_count, 'pod')} of {case.label} missing"
        for k in sorted(raised)
    )
    return Plan(ID, summary, (step,), ("a quota may be there to protect other tenants: ask its owner",), facts)


def _needed(case: Case, quota: Obj, missing: str) -> dict[str, str]:
    """Return the limits that all missing pods need, and at least the amount in the message of the refusal."""
    hard: dict[str, str] = quota["spec"].get("hard") or {}
    used: dict[str, str] = (quota.get("status") or {}).get("used") or {}
    pod: Obj = {"metadata": {"name": "", "namespace": case.namespace}, "spec": case.template.get("spec") or {}}
    limits: dict[str, str] = {}
    for name, amount in usage("pods", pod).items():
        if name in hard and parse(amount) > 0:
            need = used.get(name, "0")
            for _ in range(case.missing_count):
                need = add(need, amount)
            limits[name] = need
    for part in missing.split(","):
        name, _, amount = (t.strip() for t in part.partition("="))
        if name in hard and amount:
            min_ = add(hard[name], amount)
            if parse(limits.get(name, "0")) < Fraction(parse(min_)):
                limits[name] = min_
    return limits
