"""Validation of Job (batch/validation, ValidateJobSpec)."""

from collections.abc import Callable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.kube.selectors import matches
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    invalid,
    not_negative,
    not_supported,
    one_of,
    required,
    too_long,
    too_many,
    without_value,
)
from quorate.simulator.apiserver.validation.internal_template import internal_template
from quorate.simulator.apiserver.validation.pod_spec import pod_template
from quorate.simulator.apiserver.validation.selectors import (
    compiles,
    internal_labels,
    internal_selector,
    label_selector,
)
from quorate.simulator.apiserver.validation.workloads import labels_match, unchanged, unchanged_selector

# A Job's podFailurePolicy and successPolicy (batch/validation, validatePodFailurePolicy and validateSuccessPolicy).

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


# Validation of a Job's status and its transitions (batch/validation, validateJobStatus; registry/batch/job).
#
# A rule applies only if the write changes its fields: statuses from older servers stay valid.

_COUNTERS = ("active", "succeeded", "failed", "ready", "terminating")
_TERMINAL = ("Failed", "Complete", "FailureTarget")


def job_status(job: Obj, old: Obj) -> list[FieldError]:
    """Validate the status of `job`, by itself and as successor of the status of `old`."""
    spec, status, old_status = job["spec"], job.get("status") or {}, old.get("status") or {}
    changed = _changes(status, old_status)
    errors = [e for field in _COUNTERS for e in not_negative(f"status.{field}", status.get(field))]
    errors += _uncounted(status.get("uncountedTerminatedPods") or {})
    errors += _end_conditions(status, changed) + _finished(spec, status, changed) + _indexes(spec, status, changed)
    return errors + _other_fields(spec, status, changed) + _transitions(spec, status, old_status, changed)


def _true(status: Obj, kind: str) -> bool:
    return any(c.get("type") == kind and c.get("status") == "True" for c in status.get("conditions") or ())


def _is_finished(status: Obj) -> bool:
    return _true(status, "Complete") or _true(status, "Failed")


def _changes(status: Obj, old_status: Obj) -> Callable[..., bool]:
    """Return a function that tells whether any of the named conditions (capitalized) or fields has changed."""

    def changed(*names: str) -> bool:
        return any(
            _true(status, n) != _true(old_status, n)
            if n[0].isupper()
            else (status.get(n) or None) != (old_status.get(n) or None)
            for n in names
        )

    return changed


def _uncounted(pods: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for how in ("succeeded", "failed"):
        for i, uid in enumerate(pods.get(how) or ()):
            path = f"status.uncountedTerminatedPods.{how}[{i}]"
            if not uid:
                errors.append(invalid(path, uid, "must not be empty"))
            elif uid in seen:
                errors.append(duplicate(path, uid))
            seen.add(uid)
    return errors


def _conditions(detail: str) -> FieldError:
    return without_value("status.conditions", detail)


def _end_conditions(status: Obj, changed: Callable[..., bool]) -> list[FieldError]:
    """Validate the terminal conditions against each other and against the times."""
    complete, failed, target = (_true(status, kind) for kind in ("Complete", "Failed", "FailureTarget"))
    ended, started = status.get("completionTime"), status.get("startTime")
    at = "status.completionTime"
    errors: list[FieldError] = []
    if complete and failed and changed("Complete", "Failed"):
        errors.append(_conditions("cannot set Complete=True and Failed=true conditions"))
    if complete and target and changed("Complete", "FailureTarget"):
        errors.append(_conditions("cannot set Complete=True and FailureTarget=true conditions"))
    if changed("Complete", "completionTime"):
        if ended and not complete:
            errors.append(invalid(at, ended, "cannot set completionTime when there is no Complete=True condition"))
        if complete and not ended:
            errors.append(required(at, "completionTime is required for Complete jobs"))
    if ended and started and changed("startTime", "completionTime") and parse_time(ended) < parse_time(started):
        errors.append(invalid(at, ended, "must be equal to or after `startTime`"))
    if failed and not target and changed("Failed", "FailureTarget"):
        errors.append(_conditions("cannot set Failed=True condition without the FailureTarget=true condition"))
    if complete and not _true(status, "SuccessCriteriaMet") and changed("Complete", "SuccessCriteriaMet"):
        errors.append(_conditions("cannot set Complete=True condition without the SuccessCriteriaMet=true condition"))
    return errors


def _finished(spec: Obj, status: Obj, changed: Callable[..., bool]) -> list[FieldError]:
    """Validate a finished Job: it has a startTime, but no active or uncounted pods."""
    if not _is_finished(status):
        return []
    errors: list[FieldError] = []
    over = changed("Complete", "Failed")
    if status.get("active") and (over or changed("active")):
        errors.append(invalid("status.active", status["active"], "active>0 is invalid for finished job"))
    never_ran = spec.get("suspend") and spec.get("completions") == 0
    if not status.get("startTime") and (over or changed("startTime")) and not never_ran:
        errors.append(required("status.startTime", "startTime is required for finished job"))
    pods = status.get("uncountedTerminatedPods") or {}
    if (pods.get("succeeded") or pods.get("failed")) and (over or changed("uncountedTerminatedPods")):
        shown = {"Succeeded": pods.get("succeeded"), "Failed": pods.get("failed")}
        errors.append(invalid("status.uncountedTerminatedPods", shown, "must be empty for finished job"))
    return errors


def _indexes(spec: Obj, status: Obj, changed: Callable[..., bool]) -> list[FieldError]:
    completions, per_index = spec.get("completions"), spec.get("backoffLimitPerIndex")
    done, failed = status.get("completedIndexes", ""), status.get("failedIndexes")
    at_done, at_failed = "status.completedIndexes", "status.failedIndexes"
    errors: list[FieldError] = []
    if changed("completedIndexes") and completions is not None:
        message = count_indexes(done, completions)[1]
        if message:
            errors.append(invalid(at_done, done, f"error parsing completedIndexes: {message}"))
    if changed("failedIndexes") and completions is not None and failed is not None and per_index is not None:
        message = count_indexes(failed, completions)[1]
        if message:
            errors.append(invalid(at_failed, failed, f"error parsing failedIndexes: {message}"))
    if changed("completedIndexes") and done and spec.get("completionMode") != "Indexed":
        errors.append(invalid(at_done, done, "cannot set non-empty completedIndexes when non-indexed completion mode"))
    if changed("failedIndexes") and per_index is None and failed is not None:
        errors.append(invalid(at_failed, failed, "cannot set non-null failedIndexes when backoffLimitPerIndex is null"))
    if changed("failedIndexes", "completedIndexes") and completions is not None and failed is not None:
        message = _overlap(done, failed, completions)
        if message:
            errors.append(invalid(at_failed, failed, message))
    return errors


def _overlap(done: str, failed: str, completions: int) -> str:
    """Return an error message for the first index that both completed and failed; "" for none or for invalid lists."""
    if count_indexes(done, completions)[1] or count_indexes(failed, completions)[1]:
        return ""
    both = sorted(_parse_indexes(done) & _parse_indexes(failed))
    return f"failedIndexes and completedIndexes overlap at index: {both[0]}" if both else ""


def _parse_indexes(indexes: str) -> set[int]:
    numbers: set[int] = set()
    for part in indexes.split(",") if indexes else ():
        first, _, last = part.partition("-")
        numbers.update(range(int(first), int(last or first) + 1))
    return numbers


def _other_fields(spec: Obj, status: Obj, changed: Callable[..., bool]) -> list[FieldError]:
    errors: list[FieldError] = []
    terminating, ready = status.get("terminating") or 0, status.get("ready")
    if terminating > 0 and _is_finished(status) and changed("Complete", "Failed", "terminating"):
        errors.append(invalid("status.terminating", terminating, "terminating>0 is invalid for finished job"))
    if ready is not None and ready > (status.get("active") or 0) and changed("ready", "active"):
        errors.append(invalid("status.ready", ready, "cannot set more ready pods than active"))
    if _true(status, "SuccessCriteriaMet"):
        errors += [
            _conditions(f"cannot set SuccessCriteriaMet=True and {kind}=true conditions")
            for kind in ("Failed", "FailureTarget")
            if _true(status, kind)
        ]
    elif spec.get("successPolicy") is not None and _true(status, "Complete"):
        errors.append(_conditions("cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True"))
    return errors


def _transitions(spec: Obj, status: Obj, old_status: Obj, changed: Callable[..., bool]) -> list[FieldError]:
    """Validate transitions: terminal conditions, times and counters are final."""
    errors = [
        _conditions(f"cannot disable the terminal {kind}=True condition")
        for kind in _TERMINAL
        if _true(old_status, kind) and not _true(status, kind)
    ]
    elastic = spec.get("completionMode") == "Indexed" and spec.get("completions") == spec.get("parallelism")
    for counter in ("failed",) if elastic else ("failed", "succeeded"):
        now = status.get(counter) or 0
        if now < (old_status.get(counter) or 0):
            errors.append(invalid(f"status.{counter}", now, f"cannot decrease the {counter} counter"))
    ended, started = status.get("completionTime"), old_status.get("startTime")
    if ended and old_status.get("completionTime") and changed("completionTime"):
        errors.append(invalid("status.completionTime", ended, "field is immutable"))
    if started and changed("startTime") and not spec.get("suspend"):
        errors.append(required("status.startTime", "startTime cannot be removed for unsuspended job"))
    met, was_met = _true(status, "SuccessCriteriaMet"), _true(old_status, "SuccessCriteriaMet")
    if was_met and not met:
        errors.append(_conditions("cannot disable the SuccessCriteriaMet=True condition"))
    if _true(old_status, "Complete") and not was_met and met:
        errors.append(_conditions("cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions"))
    return errors


RESOURCE = "jobs.batch"
_NUMBERS = (
    "parallelism",
    "completions",
    "activeDeadlineSeconds",
    "backoffLimit",
    "ttlSecondsAfterFinished",
    "backoffLimitPerIndex",
    "maxFailedIndexes",
)
_LABELS = ("batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name", "controller-uid", "job-name")
MAX_INDEXED, MAX_PARALLELISM_OF_MANY = 100_000, 10_000
MAX_MANAGER_LENGTH = 63


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = _generated(obj) if spec.get("selector") is not None and not spec.get("manualSelector") else []
    errors += _spec(spec)
    completions = spec.get("completions") or 0
    if spec.get("completionMode") == "Indexed" and completions > 0:
        name = obj["metadata"].get("name", "")
        last = f"{name}-{completions - 1}"
        if dns1123_label_errors(last):
            detail = f"will not able to create pod with invalid DNS label: {last}"
            errors.append(invalid("metadata.name", name, detail))
    return errors


def _spec(spec: Obj) -> list[FieldError]:
    errors = job_spec("spec", spec)
    if spec.get("selector") is not None:
        # Kubernetes has generated a selector by now if the client set none.
        errors += label_selector("spec.selector", spec["selector"])
        if compiles(spec["selector"]):
            errors += labels_match(spec)
    return errors


def _generated(job: Obj) -> list[FieldError]:
    """Validate the generated labels and selector, which identify the Job's pods (validateGeneratedSelector)."""
    meta, spec = job["metadata"], job["spec"]
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels") or {}
    expected = dict(zip(_LABELS, (meta["uid"], meta["name"]) * 2, strict=True))
    errors: list[FieldError] = []
    for key, value in expected.items():
        field, must = f"spec.template.metadata.labels[{key}]", f"must be '{value}'"
        if key not in labels:
            errors.append(required(field, must))
        elif labels[key] != value:
            errors.append(invalid(field, internal_labels(labels), must))
    selector = spec["selector"]
    if compiles(selector) and not matches(selector, expected):
        errors.append(invalid("spec.selector", internal_selector(selector), "`selector` not auto-generated"))
    return errors


def job_spec(path: str, spec: Obj) -> list[FieldError]:
    """Validate the spec of a Job or of a CronJob's template, without the selector."""
    errors: list[FieldError] = []
    for field in _NUMBERS:
        errors += not_negative(f"{path}.{field}", spec.get(field))
    if spec.get("maxFailedIndexes") is not None and spec.get("backoffLimitPerIndex") is None:
        errors.append(required(f"{path}.backoffLimitPerIndex", "when maxFailedIndexes is specified"))
    if spec.get("managedBy") is not None:
        errors += _manager(f"{path}.managedBy", spec["managedBy"])
    mode = spec.get("completionMode")
    if mode is not None and mode not in ("NonIndexed", "Indexed"):
        errors.append(not_supported(f"{path}.completionMode", mode, ["NonIndexed", "Indexed"]))
    if mode == "Indexed":
        errors += _indexed(path, spec)
    elif mode in (None, "NonIndexed"):
        for field in ("backoffLimitPerIndex", "maxFailedIndexes"):
            if spec.get(field) is not None:
                errors.append(invalid(f"{path}.{field}", spec[field], "requires indexed completion mode"))
    if spec.get("podFailurePolicy") is not None:
        errors += failure_policy(f"{path}.podFailurePolicy", spec)
    if spec.get("successPolicy") is not None:
        errors += success_policy(f"{path}.successPolicy", spec)
    replacement = spec.get("podReplacementPolicy")
    if replacement is not None:
        choices = ["Failed"] if spec.get("podFailurePolicy") is not None else ["Failed", "TerminatingOrFailed"]
        if replacement not in choices:
            errors.append(not_supported(f"{path}.podReplacementPolicy", replacement, choices))
    template = spec.get("template") or {}
    errors += pod_template(f"{path}.template", template)
    return errors + _end_policies(path, spec, (template.get("spec") or {}).get("restartPolicy", ""))


def _indexed(path: str, spec: Obj) -> list[FieldError]:
    """Validate the limits that keep the status of an Indexed Job small."""
    completions, parallelism = spec.get("completions"), spec.get("parallelism")
    maximum = spec.get("maxFailedIndexes")
    errors: list[FieldError] = []
    if completions is None:
        errors.append(required(f"{path}.completions", "when completion mode is Indexed"))
    if parallelism is not None and parallelism > MAX_INDEXED:
        detail = f"must be less than or equal to {MAX_INDEXED} when completion mode is Indexed"
        errors.append(invalid(f"{path}.parallelism", parallelism, detail))
    if completions is not None and maximum is not None and maximum > completions:
        errors.append(invalid(f"{path}.maxFailedIndexes", maximum, "must be less than or equal to completions"))
    if maximum is not None and maximum > MAX_INDEXED:
        errors.append(invalid(f"{path}.maxFailedIndexes", maximum, f"must be less than or equal to {MAX_INDEXED}"))
    if completions is None or completions <= MAX_INDEXED or spec.get("backoffLimitPerIndex") is None:
        return errors
    if maximum is None:
        detail = f"must be specified when completions is above {MAX_INDEXED}"
        errors.append(required(f"{path}.maxFailedIndexes", detail))
    for field in ("parallelism", "maxFailedIndexes"):
        value = spec.get(field)
        if value is not None and value > MAX_PARALLELISM_OF_MANY:
            detail = f"must be less than or equal to {MAX_PARALLELISM_OF_MANY} when completions are above {MAX_INDEXED}"
            errors.append(invalid(f"{path}.{field}", value, f"{detail} and used with backoff limit per index"))
    return errors


def _manager(path: str, name: str) -> list[FieldError]:
    if not name:
        return [required(path)]
    host, _, rest = name.partition("/")
    if not host or not rest:
        return [invalid(path, name, 'must be a domain-prefixed path (such as "acme.io/foo")')]
    errors = each_invalid(path, host, dns1123_subdomain_errors(host))
    if len(name) > MAX_MANAGER_LENGTH:
        errors.append(too_long(path, MAX_MANAGER_LENGTH))
    return errors


def _end_policies(path: str, spec: Obj, policy: str) -> list[FieldError]:
    field = f"{path}.template.spec.restartPolicy"
    if policy in ("Always", ""):
        return [required(field, 'valid values: "OnFailure", "Never"')]
    if policy not in ("OnFailure", "Never"):
        return [not_supported(field, policy, ["OnFailure", "Never"])]
    if policy != "Never" and spec.get("podFailurePolicy") is not None:
        return [invalid(field, policy, 'only "Never" is supported when podFailurePolicy is specified')]
    return []


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new["spec"], old["spec"]
    if spec is old_spec:
        return []
    # Kubernetes validates the new spec twice and reports each error in two causes.
    errors = validate(new) + _spec(spec) + _completions_change(spec, old_spec)
    errors += unchanged_selector(spec, old_spec)
    errors += _template(spec["template"], old)
    errors += _immutable("completionMode", spec, old_spec)
    policy = spec.get("podFailurePolicy")
    errors += unchanged(
        "spec.podFailurePolicy", policy, old_spec.get("podFailurePolicy"), internal_failure_policy(policy)
    )
    errors += _immutable("backoffLimitPerIndex", spec, old_spec) + _immutable("managedBy", spec, old_spec)
    policy = spec.get("successPolicy")
    return errors + unchanged(
        "spec.successPolicy", policy, old_spec.get("successPolicy"), internal_success_policy(policy)
    )


def _template(template: Obj, old: Obj) -> list[FieldError]:
    """Validate a change of the template. A suspended Job without pods may change some fields; errors then show only the spec."""
    old_template: Obj = old["spec"]["template"]
    status = old.get("status") or {}
    if not old["spec"].get("suspend") or (status.get("startTime") and status.get("active")):
        return unchanged("spec.template", template, old_template, internal_template(template))
    allowed = _with_mutable_fields(template, old_template["spec"])
    return unchanged("spec.template.spec", template["spec"], allowed, internal_template(template)["Spec"])


def _completions_change(spec: Obj, old_spec: Obj) -> list[FieldError]:
    """Validate a change of completions: only an Indexed Job may, and only to its parallelism (elastic Indexed Jobs)."""
    completions = spec.get("completions")
    if spec.get("completionMode") != "Indexed":
        return unchanged("spec.completions", completions, old_spec.get("completions"), completions)
    if completions is None or completions in (old_spec.get("completions"), spec.get("parallelism")):
        return []
    return [invalid("spec.completions", completions, "can only be modified in tandem with spec.parallelism")]


def _with_mutable_fields(template: Obj, old_pod_spec: Obj) -> Obj:
    """Return the old pod spec with the new values of the fields that a suspended Job may change: scheduling and resources."""
    spec, new_pod_spec = {**old_pod_spec}, template["spec"]
    for field in ("nodeSelector", "tolerations", "schedulingGates"):
        copy_field(spec, field, new_pod_spec)
    affinity = dict(spec.get("affinity") or {})
    copy_field(affinity, "nodeAffinity", new_pod_spec.get("affinity") or {})
    if affinity or new_pod_spec.get("affinity") is not None:
        spec["affinity"] = affinity
    else:
        spec.pop("affinity", None)
    for field in ("initContainers", "containers"):
        if spec.get(field):
            spec[field] = _with_resources(spec[field], new_pod_spec.get(field) or ())
    return spec


def _with_resources(containers: Sequence[Obj], new_containers: Sequence[Obj]) -> list[Obj]:
    """Return the containers with the resources of `new_containers`, pairwise."""
    out = list(containers)
    for i, container in enumerate(new_containers[: len(out)]):
        resources = dict(out[i].get("resources") or {})
        for field in ("requests", "limits"):
            copy_field(resources, field, container.get("resources") or {})
        out[i] = {**out[i], "resources": resources}
    return out


def _immutable(field: str, spec: Obj, old_spec: Obj) -> list[FieldError]:
    value: Any = spec.get(field)
    return unchanged(f"spec.{field}", value, old_spec.get(field), value)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return job_status(new, old)
