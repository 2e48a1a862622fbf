"""The fixes of a rehearsal as changes of the resources from which operators make its workloads."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.model.finding import Finding
from quorate.model.fix import Fix, one_for_each_object
from quorate.model.manifests import is_custom
from quorate.model.operators.fixes import as_resource_fix
from quorate.model.operators.translation import Translation
from quorate.rehearse.fix_evaluation import EvaluatedFix, FixEvaluation


def for_resources(evaluation: FixEvaluation, translations: Sequence[Translation]) -> FixEvaluation:
    """Return the evaluation without edits of what operators make. What no field of a resource does is said in words."""
    if not translations:
        return evaluation
    fixes = tuple(_fix(evaluated, translations) for evaluated in evaluation.fixes)
    plain = (c for c in evaluation.changes if as_resource_fix(Fix("", (c,)), translations).edits == (c,))
    of_resources = (c for fix in fixes for c in fix.proposal.fix.edits if is_custom(c.new))
    return replace(evaluation, fixes=fixes, changes=(*plain, *one_for_each_object(of_resources)))


def _fix(evaluated: EvaluatedFix, translations: Sequence[Translation]) -> EvaluatedFix:
    parts = tuple(_part(part, translations) for part in evaluated.proposal.parts)
    fix = replace(evaluated.proposal.fix, steps=one_for_each_object(e for part in parts for e in part.fix.edits))
    return replace(evaluated, proposal=replace(evaluated.proposal, parts=parts, fix=fix))


def _part(part: Finding, translations: Sequence[Translation]) -> Finding:
    fix = as_resource_fix(part.fix, translations)
    return replace(part, fix=fix, message=f"{part.message}. Note: {fix.risk}" if fix.risk else part.message)
