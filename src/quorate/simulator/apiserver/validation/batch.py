"""Validation of Job and CronJob (Kubernetes: pkg/apis/batch/validation, pkg/registry/batch/job)."""

import math
from collections.abc import Callable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.cron import schedule_error, zone
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.apps import labels_match
from quorate.simulator.apiserver.validation.fields import Fields, Rules, errors_of, if_spec_is_new, semantic_equal
from quorate.simulator.apiserver.validation.formats import Errors, domain_prefixed_errors
from quorate.simulator.apiserver.validation.internal_form import internal_struct, internal_template
from quorate.simulator.apiserver.validation.pod import pod_template

_LABELS = ("batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name", "controller-uid", "job-name")
MAX_INDEXED, MAX_PARALLELISM_OF_MANY = 100_000, 10_000
MAX_MANAGER_LENGTH = 63
MAX_RULES, MAX_EXIT_CODES, MAX_PATTERNS = 20, 255, 20
MAX_INDEXES_LENGTH = 64 * 1024
_ZONE = lazy_regex(r"(?!-)[A-Za-z._0-9+-]{1,14}")


def _job(job: Fields) -> None:
    spec = job.child("spec")
    if spec.has("selector") and not spec.get("manualSelector"):
        _generated_selector(spec, job["metadata"])
    _spec_with_selector(spec)
    if spec.get("completionMode") == "Indexed" and spec.number("completions") > 0:
        metadata = job.child("metadata")
        last = f"{metadata.text('name')}-{spec['completions'] - 1}"
        if dns1123_label_errors(last):
            metadata.invalid("name", f"will not able to create pod with invalid DNS label: {last}")


def _spec_with_selector(spec: Fields) -> None:
    _job_spec(spec)
    # Kubernetes has generated a selector by now if the client set none.
    if spec.has("selector") and meta.label_selector(spec):
        labels_match(spec)


def _generated_selector(spec: Fields, metadata: Obj) -> None:
    """Validate the generated labels and selector, which identify the Job's pods (validateGeneratedSelector)."""
    labels = spec.child("template").child("metadata").child("labels")
    expected = dict(zip(_LABELS, (metadata["uid"], metadata["name"]) * 2, strict=True))
    for key, value in expected.items():
        at, must = f"template.metadata.labels[{key}]", f"must be '{value}'"
        if key not in labels:
            spec.required(at, must)
        elif labels[key] != value:
            spec.invalid(at, must, meta.internal_labels(labels))
    if not errors_of(meta.label_selector, spec) and not matches(spec["selector"], expected):
        spec.invalid("selector", "`selector` not auto-generated", meta.internal_selector(spec["selector"]))


def _job_spec(spec: Fields) -> None:
    """Validate the spec of a Job or of a CronJob's template, without the selector."""
    spec.not_negative("parallelism", "completions", "activeDeadlineSeconds", "backoffLimit", "ttlSecondsAfterFinished")
    spec.not_negative("backoffLimitPerIndex", "maxFailedIndexes")
    if spec.has("maxFailedIndexes"):
        spec.require_set("backoffLimitPerIndex", "when maxFailedIndexes is specified")
    if spec.has("managedBy") and spec.check_required("managedBy", domain_prefixed_errors):
        spec.check("managedBy", dns1123_subdomain_errors, spec["managedBy"].partition("/")[0])
        spec.max_length("managedBy", MAX_MANAGER_LENGTH)
    if spec.get("completionMode") == "Indexed":
        _indexed(spec)
    elif spec.one_of_if_set("completionMode", ("NonIndexed", "Indexed")):
        for name in filter(spec.has, ("backoffLimitPerIndex", "maxFailedIndexes")):
            spec.invalid(name, "requires indexed completion mode")
    has_failure_policy = spec.has("podFailurePolicy")
    if has_failure_policy:
        _failure_policy(spec)
    if spec.has("successPolicy"):
        _success_policy(spec)
    spec.one_of_if_set("podReplacementPolicy", ("Failed",) if has_failure_policy else ("Failed", "TerminatingOrFailed"))
    pod_template(spec)
    pod = spec.child("template").child("spec")
    if pod.text("restartPolicy") in ("Always", ""):
        pod.required("restartPolicy", 'valid values: "OnFailure", "Never"')
    elif pod.one_of("restartPolicy", ("OnFailure", "Never")) and pod["restartPolicy"] != "Never" and has_failure_policy:
        pod.invalid("restartPolicy", 'only "Never" is supported when podFailurePolicy is specified')


def _indexed(spec: Fields) -> None:
    """Validate the limits that keep the status of an Indexed Job small."""
    has_completions = spec.require_set("completions", "when completion mode is Indexed")
    spec.at_most("parallelism", MAX_INDEXED, " when completion mode is Indexed")
    if has_completions and spec.has("maxFailedIndexes") and spec["maxFailedIndexes"] > spec["completions"]:
        spec.invalid("maxFailedIndexes", "must be less than or equal to completions")
    spec.at_most("maxFailedIndexes", MAX_INDEXED)
    if spec.number("completions") > MAX_INDEXED and spec.has("backoffLimitPerIndex"):
        spec.require_set("maxFailedIndexes", f"must be specified when completions is above {MAX_INDEXED}")
        reason = f" when completions are above {MAX_INDEXED} and used with backoff limit per index"
        spec.at_most("parallelism", MAX_PARALLELISM_OF_MANY, reason)
        spec.at_most("maxFailedIndexes", MAX_PARALLELISM_OF_MANY, reason)


# podFailurePolicy and successPolicy (validatePodFailurePolicy and validateSuccessPolicy).


def _failure_policy(spec: Fields) -> None:
    policy, pod = spec.child("podFailurePolicy"), spec.child("template").child("spec")
    names = {container.text("name") for container in pod.each("containers") + pod.each("initContainers")}
    policy.max_items("rules", MAX_RULES)
    for rule in policy.each("rules"):
        _chosen(rule, "action", ("Count", "FailIndex", "FailJob", "Ignore"))
        if rule.get("action") == "FailIndex" and not spec.has("backoffLimitPerIndex"):
            rule.invalid("action", "requires the backoffLimitPerIndex to be set")
        has_codes, patterns = rule.has("onExitCodes"), rule.each("onPodConditions")
        if has_codes:
            _exit_codes(rule.child("onExitCodes"), names)
        rule.max_items("onPodConditions", MAX_PATTERNS)
        for pattern in patterns:
            pattern.check("type", qualified_name_errors)
            _chosen(pattern, "status", ("False", "True", "Unknown"))
        if has_codes and patterns:
            rule.invalid_without_value("", "specifying both OnExitCodes and OnPodConditions is not supported")
        if not has_codes and not patterns:
            rule.invalid_without_value("", "specifying one of OnExitCodes and OnPodConditions is required")


def _chosen(owner: Fields, name: str, choices: Sequence[str]) -> None:
    quoted = " ".join(f'"{choice}"' for choice in choices)
    owner.one_of_required(name, choices, f"valid values: [{quoted}]")


def _exit_codes(codes: Fields, container_names: set[str]) -> None:
    _chosen(codes, "operator", ("In", "NotIn"))
    if codes.has("containerName") and codes["containerName"] not in container_names:
        codes.invalid("containerName", "must be one of the container or initContainer names in the pod template")
    values = codes.get("values") or []
    if not values:
        codes.invalid("values", "at least one value is required", codes.get("values"))
    codes.max_items("values", MAX_EXIT_CODES)
    seen: set[int] = set()
    for at, code in codes.entries("values"):
        if codes.get("operator") == "In" and code == 0:
            codes.invalid(at, "must not be 0 for the In operator", code)
        codes.unique(at, seen, code)
    if values != sorted(values):
        codes.invalid("values", "must be ordered")


def _success_policy(spec: Fields) -> None:
    policy, completions = spec.child("successPolicy"), spec.number("completions")
    if spec.get("completionMode") != "Indexed":
        policy.invalid("", "requires indexed completion mode", _internal_success_policy(policy))
        return
    policy.require("rules", detail="at least one rules must be specified when the successPolicy is specified")
    policy.max_items("rules", MAX_RULES)
    for rule in policy.each("rules"):
        if not rule.has("succeededCount") and not rule.has("succeededIndexes"):
            rule.required("", "at least one of succeededCount or succeededIndexes must be specified")
        rule.max_length("succeededIndexes", MAX_INDEXES_LENGTH)
        total = _index_list(rule, "succeededIndexes", completions)
        rule.not_negative("succeededCount")
        rule.at_most("succeededCount", completions, " (the number of specified completions)")
        if rule.has("succeededIndexes"):
            rule.at_most("succeededCount", total, " (the number of indexes in the specified succeededIndexes field)")


def _index_list(owner: Fields, name: str, completions: int) -> int:
    """Validate a list of indexes; return their number."""
    total, message = _count_indexes(owner.text(name), completions)
    if message:
        owner.invalid(name, f"error parsing {name}: {message}")
    return total


def _count_indexes(text: str, completions: int) -> tuple[int, str]:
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


def _internal_failure_policy(policy: Obj) -> Obj:
    return {"Rules": [_internal_failure_rule(rule) for rule in policy.get("rules") or ()]}


def _internal_failure_rule(rule: Obj) -> Obj:
    codes, patterns = rule.get("onExitCodes"), rule.get("onPodConditions")
    return {
        "Action": rule.get("action", ""),
        "OnExitCodes": None if codes is None else internal_struct(codes, containerName=None, operator="", values=None),
        "OnPodConditions": patterns and [internal_struct(pattern, type="", status="") for pattern in patterns],
    }


def _internal_success_policy(policy: Obj) -> Obj:
    rules = policy.get("rules")
    return {"Rules": rules and [internal_struct(rule, succeededIndexes=None, succeededCount=None) for rule in rules]}


# Updates of a Job.


def _job_update(new: Fields, old: Obj) -> None:
    spec, old_spec = new.child("spec"), old["spec"]

    def unchanged(name: str, internal: Callable[[Any], Any] = lambda value: value) -> None:
        if not semantic_equal(spec.get(name), old_spec.get(name)):
            spec.immutable(name, internal(spec[name]) if spec.has(name) else None)

    # Kubernetes validates the new spec twice and reports each error in two causes.
    _job(new)
    _spec_with_selector(spec)
    # Only an Indexed Job may change its completions, and only to its parallelism (elastic Indexed Jobs).
    if spec.get("completionMode") != "Indexed":
        unchanged("completions")
    elif spec.get("completions") not in (None, old_spec.get("completions"), spec.get("parallelism")):
        spec.invalid("completions", "can only be modified in tandem with spec.parallelism")
    unchanged("selector", meta.internal_selector)
    # A suspended Job without pods may change some fields of its template; errors then show only the spec.
    template, status = spec["template"], old.get("status") or {}
    if not old_spec.get("suspend") or (status.get("startTime") and status.get("active")):
        unchanged("template", internal_template)
    elif not semantic_equal(template["spec"], _with_mutable_fields(template, old_spec["template"]["spec"])):
        spec.immutable("template.spec", internal_template(template)["Spec"])
    unchanged("completionMode")
    unchanged("podFailurePolicy", _internal_failure_policy)
    unchanged("backoffLimitPerIndex")
    unchanged("managedBy")
    unchanged("successPolicy", _internal_success_policy)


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


class _StatusUpdate:
    """Validates a Job's status, by itself and as successor of the old one (validateJobStatus).

    A rule applies only if the write changes its fields: statuses from older servers stay valid.
    """

    def __init__(self, job: Fields, old: Obj) -> None:
        self.spec, self.status, self.old = job["spec"], job.child("status"), old.get("status") or {}
        self.true, self.were_true = (
            {c.get("type") for c in status.get("conditions") or () if c.get("status") == "True"}
            for status in (self.status, self.old)
        )
        self.is_finished = "Complete" in self.true or "Failed" in self.true

    def validate(self) -> None:
        self.status.not_negative("active", "succeeded", "failed", "ready", "terminating")
        self._uncounted()
        self._end_conditions()
        if self.is_finished:
            self._finished()
        self._indexes()
        self._other_fields()
        self._transitions()

    def _changed(self, *names: str) -> bool:
        """Whether any of these conditions (capitalized) or fields has changed."""
        return not (self.true ^ self.were_true).isdisjoint(names) or bool(self.status.changed(self.old, *names))

    def _conditions(self, detail: str) -> None:
        self.status.invalid_without_value("conditions", detail)

    def _uncounted(self) -> None:
        pods, seen = self.status.child("uncountedTerminatedPods"), set[str]()
        for at, uid in pods.entries("succeeded") + pods.entries("failed"):
            if uid:
                pods.unique(at, seen, uid)
            else:
                pods.invalid(at, "must not be empty", uid)

    def _end_conditions(self) -> None:
        """Validate the terminal conditions against each other and against the times."""
        status, true = self.status, self.true
        ended, started = status.get("completionTime"), status.get("startTime")
        for other in ("Failed", "FailureTarget"):
            if {"Complete", other} <= true and self._changed("Complete", other):
                self._conditions(f"cannot set Complete=True and {other}=true conditions")
        if self._changed("Complete", "completionTime"):
            if "Complete" in true:
                status.require("completionTime", detail="completionTime is required for Complete jobs")
            elif ended:
                status.invalid("completionTime", "cannot set completionTime when there is no Complete=True condition")
        if (
            ended
            and started
            and self._changed("startTime", "completionTime")
            and parse_time(ended) < parse_time(started)
        ):
            status.invalid("completionTime", "must be equal to or after `startTime`")
        for end, interim in (("Failed", "FailureTarget"), ("Complete", "SuccessCriteriaMet")):
            if end in true and interim not in true and self._changed(end, interim):
                self._conditions(f"cannot set {end}=True condition without the {interim}=true condition")

    def _finished(self) -> None:
        """Validate a finished Job: it has a startTime, but no active or uncounted pods."""
        status = self.status
        if status.get("active") and self._changed("Complete", "Failed", "active"):
            status.invalid("active", "active>0 is invalid for finished job")
        never_ran = self.spec.get("suspend") and self.spec.get("completions") == 0
        if self._changed("Complete", "Failed", "startTime") and not never_ran:
            status.require("startTime", detail="startTime is required for finished job")
        pods = status.child("uncountedTerminatedPods")
        if any(pods.values()) and self._changed("Complete", "Failed", "uncountedTerminatedPods"):
            pods.invalid("", "must be empty for finished job", internal_struct(pods, succeeded=None, failed=None))

    def _indexes(self) -> None:
        status, completions = self.status, self.spec.get("completions")
        done_changed, failed_changed = self._changed("completedIndexes"), self._changed("failedIndexes")
        per_index = self.spec.get("backoffLimitPerIndex") is not None
        if done_changed and completions is not None:
            _index_list(status, "completedIndexes", completions)
        if failed_changed and completions is not None and per_index:
            _index_list(status, "failedIndexes", completions)
        if done_changed and status.get("completedIndexes") and self.spec.get("completionMode") != "Indexed":
            status.invalid("completedIndexes", "cannot set non-empty completedIndexes when non-indexed completion mode")
        if failed_changed and not per_index and status.has("failedIndexes"):
            status.invalid("failedIndexes", "cannot set non-null failedIndexes when backoffLimitPerIndex is null")
        if (done_changed or failed_changed) and completions is not None and status.has("failedIndexes"):
            done, failed = (_parse_indexes(status.text(n), completions) for n in ("completedIndexes", "failedIndexes"))
            if done & failed:
                status.invalid(
                    "failedIndexes", f"failedIndexes and completedIndexes overlap at index: {min(done & failed)}"
                )

    def _other_fields(self) -> None:
        status = self.status
        if status.number("terminating") > 0 and self.is_finished and self._changed("Complete", "Failed", "terminating"):
            status.invalid("terminating", "terminating>0 is invalid for finished job")
        if status.has("ready") and status["ready"] > status.number("active") and self._changed("ready", "active"):
            status.invalid("ready", "cannot set more ready pods than active")
        if "SuccessCriteriaMet" in self.true:
            for kind in ("Failed", "FailureTarget"):
                if kind in self.true:
                    self._conditions(f"cannot set SuccessCriteriaMet=True and {kind}=true conditions")
        elif self.spec.get("successPolicy") is not None and "Complete" in self.true:
            self._conditions("cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True")

    def _transitions(self) -> None:
        """Validate transitions: terminal conditions, times and counters are final."""
        spec, status, old, disabled = self.spec, self.status, self.old, self.were_true - self.true
        for kind in ("Failed", "Complete", "FailureTarget"):
            if kind in disabled:
                self._conditions(f"cannot disable the terminal {kind}=True condition")
        elastic = spec.get("completionMode") == "Indexed" and spec.get("completions") == spec.get("parallelism")
        for counter in ("failed",) if elastic else ("failed", "succeeded"):
            status.within(counter, old.get(counter) or 0, math.inf, f"cannot decrease the {counter} counter")
        if status.get("completionTime") and old.get("completionTime"):
            status.unchanged(old, "completionTime")
        if old.get("startTime") and self._changed("startTime") and not spec.get("suspend"):
            status.required("startTime", "startTime cannot be removed for unsuspended job")
        if "SuccessCriteriaMet" in disabled:
            self._conditions("cannot disable the SuccessCriteriaMet=True condition")
        if "Complete" in self.were_true and "SuccessCriteriaMet" in self.true - self.were_true:
            self._conditions("cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions")


def _parse_indexes(indexes: str, completions: int) -> set[int]:
    """Return the indexes of a list; none if it is invalid."""
    numbers: set[int] = set()
    for part in indexes.split(",") if _count_indexes(indexes, completions)[0] else ():
        first, _, last = part.partition("-")
        numbers.update(range(int(first), int(last or first) + 1))
    return numbers


# CronJob (ValidateCronJobSpec).


def _cron_job(obj: Fields, old: Obj | None = None) -> None:
    spec, old_spec = obj.child("spec"), old["spec"] if old else {}
    if spec.require("schedule") and (message := schedule_error(spec["schedule"])):
        spec.invalid("schedule", message)
    # A time zone in the schedule predates the field timeZone and stays allowed where it was used.
    if "TZ" in spec.text("schedule"):
        if "TZ" not in old_spec.get("schedule", ""):
            spec.invalid("schedule", "cannot use TZ or CRON_TZ in schedule, use timeZone field instead")
        elif spec.has("timeZone"):
            spec.invalid("schedule", "cannot use both timeZone field and TZ or CRON_TZ in schedule")
    spec.not_negative("startingDeadlineSeconds")
    if old_spec.get("timeZone") != spec.get("timeZone"):
        spec.check_if_set("timeZone", _time_zone_errors)
    spec.one_of_required("concurrencyPolicy", ("Allow", "Forbid", "Replace"))
    job = spec.child("jobTemplate").child("spec")
    _job_spec(job)
    if job.has("selector"):
        job.invalid("selector", "`selector` will be auto-generated", meta.internal_selector(job["selector"]))
    if job.get("manualSelector"):
        job.not_supported("manualSelector", ("nil", "false"))
    spec.not_negative("successfulJobsHistoryLimit", "failedJobsHistoryLimit")


def _time_zone_errors(name: str) -> Errors:
    if not name:
        return ("timeZone must be nil or non-empty string",)
    if name.lower() == "local":
        return ("timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones",)
    is_well_formed = all(part not in (".", "..") and _ZONE.fullmatch(part) for part in name.split("/"))
    return () if is_well_formed and zone(name) is not None else (f"unknown time zone {name}",)


RULES = {
    "jobs.batch": Rules(_job, if_spec_is_new(_job_update), lambda new, old: _StatusUpdate(new, old).validate()),
    "cronjobs.batch": Rules(_cron_job, if_spec_is_new(_cron_job)),
}
