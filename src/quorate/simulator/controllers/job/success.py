"""The successPolicy of Indexed Jobs (Kubernetes: job/success_policy.go)."""

from quorate.kube import Obj
from quorate.simulator.controllers.job.indexes import Indexes, parse


def match_success_policy(job: Obj, succeeded: Indexes) -> str | None:
    """Return the message for the first matching rule of successPolicy; None for none."""
    policy = job["spec"].get("successPolicy")
    if policy is None or not len(succeeded):
        return None
    for i, rule in enumerate(policy.get("rules") or ()):
        if _rule_matches(rule, succeeded, job["spec"]["completions"]):
            return f"Matched rules at index {i}"
    return None


def _rule_matches(rule: Obj, succeeded: Indexes, completions: int) -> bool:
    count, text = rule.get("succeededCount"), rule.get("succeededIndexes")
    if text is None:
        return count is not None and len(succeeded) >= count
    indexes = parse(text, completions)
    if not len(indexes):
        return False
    matching = len(indexes & succeeded)
    return matching == len(indexes) or (count is not None and matching >= count)
