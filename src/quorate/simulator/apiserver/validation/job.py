"""Validation of Job (batch/validation, ValidateJobSpec)."""

from collections.abc import Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.copy_field import copy_field
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    invalid,
    not_negative,
    not_supported,
    required,
    too_long,
)
from quorate.simulator.apiserver.validation.internal_template import internal_template
from quorate.simulator.apiserver.validation.job_policies import (
    failure_policy,
    internal_failure_policy,
    internal_success_policy,
    success_policy,
)
from quorate.simulator.apiserver.validation.job_status import job_status
from quorate.simulator.apiserver.validation.pod_template import pod_template
from quorate.simulator.apiserver.validation.selectors import (
    compiles,
    internal_labels,
    internal_selector,
    label_selector,
)
from quorate.simulator.apiserver.validation.workloads import labels_match, unchanged, unchanged_selector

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
