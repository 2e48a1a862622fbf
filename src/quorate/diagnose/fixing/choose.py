"""Choose a remedy: one that the cause names, one that suggests itself for the finding, or one that the user names."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.forbidden import CLAIMS, forbidden_reason
from quorate.diagnose.fixing.remedies import REMEDIES, RemedyContext, RemedyKind
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.owners import controller_of
from quorate.kube.suggestions import nearest
from quorate.model.command import command
from quorate.model.external_owners import Owner, helm_release, owner_of_object
from quorate.model.fix import Evict, Remedy, Wait
from quorate.model.kubectl import shell_lines

Values = dict[str, str]


def remedies_for(case: Case, finding: Hypothesis) -> list[Remedy]:
    """Return the remedies for a finding, in the order in which they are tried."""
    out = list(finding.advice.remedies)
    for _, remedy in sorted(REMEDIES.items()):
        suggested = remedy.suggest(case, finding) if remedy.suggest is not None else None
        if suggested is not None and all(a.name != suggested.name for a in out):
            out.append(suggested)
    return out


def choose(case: Case, finding: Hypothesis, values: Values) -> Plan:
    """Plan the first remedy of a finding that applies. Raises RemedyError with the reason of each if none does."""
    reasons: list[str] = []
    missing_value: MissingValueError | None = None
    for ref in remedies_for(case, finding):
        remedy = REMEDIES[ref.name]
        try:
            return _plan(case, remedy, ref.target, {**dict(ref.parameters), **_checked(remedy, values)})
        except MissingValueError as error:
            missing_value = missing_value or MissingValueError(f"{remedy.id}: {error}")
        except RemedyError as error:
            reasons.append(f"{remedy.id}: {error}")
    if missing_value is not None:
        raise missing_value
    if reasons:
        raise RemedyError("\n".join(reasons))
    by_hand = f"\nby hand: {finding.advice.title}" if finding.advice.title else ""
    by_hand += "".join(f"\n  {line}" for line in shell_lines(finding.advice.steps))
    raise RemedyError(f"no remedy for {finding.cause} can be run automatically{by_hand}")


def remedy_named(name: str) -> RemedyKind:
    """Return the remedy. Raises RemedyError if there is none of that name."""
    remedy = REMEDIES.get(name)
    if remedy is None:
        suggestions = nearest(name, REMEDIES) or sorted(REMEDIES)
        raise RemedyError(f"no such remedy: {name} ({', '.join(suggestions)})")
    return remedy


def choose_named(case: Case, findings: Sequence[Hypothesis], name: str, values: Values, target: str) -> Plan:
    """Plan a remedy by its name, with the parameters of a finding that names it too. Raises RemedyError."""
    remedy = remedy_named(name)
    parameters = _checked(remedy, values)
    refs = [a for f in findings for a in remedies_for(case, f) if a.name == name]
    ref = next((a for a in refs if a.target == target), refs[0] if refs else None)
    if ref is not None and target in (case.label, ref.target):
        return _plan(case, remedy, ref.target, {**dict(ref.parameters), **parameters})
    return _plan(case, remedy, target, parameters)


def _checked(remedy: RemedyKind, values: Values) -> dict[str, Any]:
    """Return the values. Raises RemedyError if the remedy does not accept one."""
    for key, value in values.items():
        if not value.strip():
            raise RemedyError(f"--set {key}=: say a value after the equals sign")
        if key not in remedy.parameters and "*" not in remedy.parameters:
            accepted = "; ".join(f"{k}: {v}" for k, v in remedy.parameters.items()) or "nothing"
            raise RemedyError(f"--set {key}: {remedy.id} does not take that (it takes {accepted})")
    return dict(values)


def _plan(case: Case, remedy: RemedyKind, target: str, parameters: dict[str, Any]) -> Plan:
    fix = replace(remedy.plan(RemedyContext(case, target, parameters)), remedy=remedy.id)
    for step in fix.steps:
        reason = forbidden_reason(fix.remedy, step.action)
        if reason is not None:
            raise RemedyError(f"{step.summary}: never done automatically: {reason}")
        owner = _owner(case, step)
        if owner is not None:
            raise RemedyError(
                f"{owner.name} owns what this would change ({owner.where}), and would revert it: make the change there, "
                "or suspend it first"
            )
        release = helm_release(step.expected) if step.expected is not None else None
        if release is not None:
            name, namespace = release
            rollback, history = (command("helm", verb, name, n=namespace) for verb in ("rollback", "history"))
            raise RemedyError(
                f"Helm release {name} has installed {step.action.ref.label}, and its next upgrade would revert this: change its values, "
                f"or go back with {rollback} ({history} shows to what)"
            )
    return fix


def _owner(case: Case, step: PlanStep) -> Owner | None:
    """Return the external owner that would revert a step. There is none for an eviction: the controller re-creates the pod."""
    if step.expected is None or isinstance(step.action, Wait | Evict):
        return None
    operator = owner_of_object(case.obj, case.evidence)
    if operator is not None and operator.gitops:
        operator = None
    resource = step.action.ref.resource
    if resource == "pods":
        # A GitOps tool does not manage single pods. An operator replaces its pods in its own order.
        ref = controller_of(step.expected)
        is_own_pod = case.kind == "Pod" or (
            ref is not None and step.expected["metadata"].get("namespace", "") == case.namespace
        )
        return operator if is_own_pod else None
    return owner_of_object(step.expected) or (operator if resource == CLAIMS else None)
