"""A Job's podFailurePolicy and successPolicy (batch/validation, validatePodFailurePolicy and validateSuccessPolicy)."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    invalid,
    not_negative,
    one_of,
    required,
    too_long,
    too_many,
    without_value,
)

ACTIONS = ["Count", "FailIndex", "FailJob", "Ignore"]
OPERATORS = ["In", "NotIn"]
STATUSES = ["False", "True", "Unknown"]
MAX_RULES, MAX_EXIT_CODES, MAX_PATTERNS = 20, 255, 20
MAX_INDEXES_LENGTH = 64 * 1024


def failure_policy(path: str, spec: Obj) -> list[FieldError]:
    """Validate a podFailurePolicy at `path`. `spec`: the Job's spec, whose containers the rules name."""
    rules = spec["podFailurePolicy"].get("rules") or []
    pod = (spec.get("template") or {}).get("spec") or {}
    names = {c.get("name", "") for field in ("containers", "initContainers") for c in pod.get(field) or ()}
    errors = [too_many(f"{path}.rules", len(rules), MAX_RULES)] if len(rules) > MAX_RULES else []
    for i, rule in enumerate(rules):
        errors += _failure_rule(f"{path}.rules[{i}]", rule, spec, names)
    return errors


def _failure_rule(path: str, rule: Obj, spec: Obj, names: set[str]) -> list[FieldError]:
    action, codes, patterns = rule.get("action", ""), rule.get("onExitCodes"), rule.get("onPodConditions") or []
    errors = _chosen(f"{path}.action", action, ACTIONS)
    if action == "FailIndex" and spec.get("backoffLimitPerIndex") is None:
        errors.append(invalid(f"{path}.action", action, "requires the backoffLimitPerIndex to be set"))
    if codes is not None:
        errors += _exit_codes(f"{path}.onExitCodes", codes, names)
    errors += _patterns(f"{path}.onPodConditions", patterns)
    if codes is not None and patterns:
        errors.append(without_value(path, "specifying both OnExitCodes and OnPodConditions is not supported"))
    if codes is None and not patterns:
        errors.append(without_value(path, "specifying one of OnExitCodes and OnPodConditions is required"))
    return errors


def _chosen(path: str, value: str, choices: list[str]) -> list[FieldError]:
    quoted = " ".join(f'"{choice}"' for choice in choices)
    return one_of(path, value, choices, f"valid values: [{quoted}]")


def _exit_codes(path: str, codes: Obj, names: set[str]) -> list[FieldError]:
    operator, name, values = codes.get("operator", ""), codes.get("containerName"), codes.get("values") or []
    errors = _chosen(f"{path}.operator", operator, OPERATORS)
    if name is not None and name not in names:
        detail = "must be one of the container or initContainer names in the pod template"
        errors.append(invalid(f"{path}.containerName", name, detail))
    at = f"{path}.values"
    if not values:
        errors.append(invalid(at, codes.get("values"), "at least one value is required"))
    elif len(values) > MAX_EXIT_CODES:
        errors.append(too_many(at, len(values), MAX_EXIT_CODES))
    for i, code in enumerate(values):
        if operator == "In" and code == 0:
            errors.append(invalid(f"{at}[{i}]", code, "must not be 0 for the In operator"))
        if code in values[:i]:
            errors.append(duplicate(f"{at}[{i}]", code))
    if values != sorted(values):
        errors.append(invalid(at, values, "must be ordered"))
    return errors


def _patterns(path: str, patterns: list[Obj]) -> list[FieldError]:
    errors = [too_many(path, len(patterns), MAX_PATTERNS)] if len(patterns) > MAX_PATTERNS else []
    for i, pattern in enumerate(patterns):
        kind = pattern.get("type", "")
        errors += [invalid(f"{path}[{i}].type", kind, detail) for detail in qualified_name_errors(kind)]
        errors += _chosen(f"{path}[{i}].status", pattern.get("status", ""), STATUSES)
    return errors


def success_policy(path: str, spec: Obj) -> list[FieldError]:
    """Validate a successPolicy at `path`; only an Indexed Job may have one."""
    policy = spec["successPolicy"]
    if spec.get("completionMode") != "Indexed":
        return [invalid(path, internal_success_policy(policy), "requires indexed completion mode")]
    rules, at = policy.get("rules") or [], f"{path}.rules"
    errors: list[FieldError] = []
    if not rules:
        errors.append(required(at, "at least one rules must be specified when the successPolicy is specified"))
    if len(rules) > MAX_RULES:
        errors.append(too_many(at, len(rules), MAX_RULES))
    for i, rule in enumerate(rules):
        errors += _success_rule(f"{at}[{i}]", rule, spec.get("completions") or 0)
    return errors


def _success_rule(path: str, rule: Obj, completions: int) -> list[FieldError]:
    count, indexes = rule.get("succeededCount"), rule.get("succeededIndexes")
    errors: list[FieldError] = []
    if count is None and indexes is None:
        errors.append(required(path, "at least one of succeededCount or succeededIndexes must be specified"))
    total = 0
    if indexes is not None:
        at = f"{path}.succeededIndexes"
        if len(indexes) > MAX_INDEXES_LENGTH:
            errors.append(too_long(at, MAX_INDEXES_LENGTH))
        total, message = count_indexes(indexes, completions)
        if message:
            errors.append(invalid(at, indexes, f"error parsing succeededIndexes: {message}"))
    if count is not None:
        at = f"{path}.succeededCount"
        errors += not_negative(at, count)
        if count > completions:
            detail = f"must be less than or equal to {completions} (the number of specified completions)"
            errors.append(invalid(at, count, detail))
        if indexes is not None and count > total:
            detail = (
                f"must be less than or equal to {total} (the number of indexes in the specified succeededIndexes field)"
            )
            errors.append(invalid(at, count, detail))
    return errors


def count_indexes(text: str, completions: int) -> tuple[int, str]:
    """Return (number of indexes, error message) for a list like "1,3-5"; with an error the number is 0."""
    last, total = -1, 0
    for part in text.split(",") if text else ():
        ends = part.split("-")
        if len(ends) > 2:
            detail = "violates the requirement that an index interval can have at most two parts separated by '-'"
            return 0, f'the fragment "{part}" {detail}'
        numbers = []
        for end in ends:
            if not end.removeprefix("+").isdigit() or not end.isascii():
                return 0, f'cannot convert string to integer for index: "{end}"'
            if int(end) >= completions:
                return 0, f'too large index: "{end}"'
            numbers.append(int(end))
        first, then = numbers[0], numbers[-1]
        if len(numbers) == 2 and first >= then:
            return 0, f"non-increasing order, previous: {first}, current: {then}"
        if last >= first:
            return 0, f"non-increasing order, previous: {last}, current: {first}"
        last = then
        total += then - first + 1
    return total, ""


def internal_failure_policy(policy: Obj | None) -> Any:
    """Return the policy as Kubernetes prints its internal struct."""
    if policy is None:
        return None
    return {"Rules": [_internal_failure_rule(rule) for rule in policy.get("rules") or []]}


def _internal_failure_rule(rule: Obj) -> Obj:
    codes = rule.get("onExitCodes")
    if codes is not None:
        codes = {
            "ContainerName": codes.get("containerName"),
            "Operator": codes.get("operator", ""),
            "Values": codes.get("values"),
        }
    patterns = rule.get("onPodConditions")
    if patterns is not None:
        patterns = [{"Type": p.get("type", ""), "Status": p.get("status", "")} for p in patterns]
    return {"Action": rule.get("action", ""), "OnExitCodes": codes, "OnPodConditions": patterns}


def internal_success_policy(policy: Obj | None) -> Any:
    """Return the policy as Kubernetes prints its internal struct."""
    if policy is None:
        return None
    rules = policy.get("rules")
    if rules is not None:
        rules = [
            {"SucceededIndexes": r.get("succeededIndexes"), "SucceededCount": r.get("succeededCount")} for r in rules
        ]
    return {"Rules": rules}
