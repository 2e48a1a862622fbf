"""What others know of a member that could not be asked: Prometheus, its operator, a role label or a lock."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from msgspec import ValidationError, structs

from quorate.kube import Obj
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import SECOND
from quorate.kube.names import strings_in
from quorate.kube.objects import name_of
from quorate.kube.pod import container_statuses, phase
from quorate.kube.regexes import lazy_regex
from quorate.model.application import Application
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.leaders import has_leading_label
from quorate.model.status.answers import DOWN, Answer, Answers, Source, state_from
from quorate.model.status.calls import pod_variable, status_section
from quorate.model.status.group import ROUNDS
from quorate.software.entry import Software
from quorate.software.operator_entry import Operator, operator_of_pods
from quorate.software.queries import MemberState
from quorate.software.templates import TemplateError, render

SOURCES: Mapping[Source, str] = {
    "members": "the members",
    "simulation": "a simulation",
    "prometheus": "Prometheus",
    "operator": "the operator's status",
    "labels": "role labels",
    "lock": "the leader lock",
}
"""Each completes "according to"."""
METRIC = lazy_regex(r"\b(?:value|series)\.\??(\w+)")
MAX_AGE = 180
"""Seconds for which a sample is used."""


def with_fallbacks(
    evidence: Evidence, applications: Iterable[Application], answers: Answers, series: Sequence[Obj] = ()
) -> Answers:
    """Return the answers, with a state from another `source` for members that could not be asked.

    Nothing replaces what a member has said, or that it is down or hangs. Metrics count as an answer. A role alone does not: the
    outcome stays, and whether the member has joined or accepts writes is unknown.

    series   the result of `metrics_query`: labels in `metric`, and (seconds, value) in `values`
    """
    found, by_pod = dict(answers), defaultdict(list)
    for one in series:
        by_pod[one["metric"].get("namespace"), one["metric"].get("pod")].append(one)
    for application in applications:
        unasked = {}
        for member, pod in ((m, pod) for m in application.members if (pod := application.pods.get(m.name))):
            key, software = (application.namespace, name_of(pod)), member.workload.recognised.software
            answer = (found.get(key) or [Answer("not-asked")])[-1]
            if answer.state or answer.outcome in ("timeout", *DOWN):
                continue
            if reason := _why_stopped(pod):
                found[key] = [Answer("not-running", detail=reason)]
            elif states := _states_in(software, pod, by_pod[key]):
                found[key] = [Answer(state=state, detail=answer.failure, source="prometheus") for state in states]
            elif not member.arbiter:
                unasked[name_of(pod)] = answer
        if unasked:
            found |= _with_roles(evidence, application, found, unasked)
    return found


def _why_stopped(pod: Obj) -> str:
    """Return why none of its containers runs; "" if one does, or if the pod does not say."""
    states = [status.get("state") or {} for status in container_statuses(pod)]
    if any("running" in state for state in states) or (not any(states) and phase(pod) != "Pending"):
        return ""
    reasons = (details.get("reason") for state in states for details in state.values())
    return str(next(filter(None, reasons), phase(pod)))


# -- roles


def operator_resource(application: Application) -> tuple[Operator, str, str] | None:
    """Return the operator that makes its pods, and the resource and name of its object; None if none is known."""
    labels = application.workloads[0].pod_labels
    if (operator := operator_of_pods(labels)) is None:
        return None
    resource = resource_of({"apiVersion": f"{operator.group}/{operator.versions[0]}", "kind": operator.kind})
    return operator, resource, labels[operator.name_label]


def _with_roles(
    evidence: Evidence, application: Application, answers: Answers, unasked: Mapping[str, Answer]
) -> dict[tuple[str, str], list[Answer]]:
    keys = ((application.namespace, name_of(pod)) for pod in application.pods.values())
    # Labels and an operator's status lag behind a failover, so they must not name a second leader.
    is_led = any((state := answers[key][-1].state) and state.leads for key in keys if answers.get(key))
    source, leaders = next((found for found in _leaders(evidence, application) if found[1]), (None, ()))
    if source is None or is_led:
        return {}

    def role(name: str) -> MemberState:
        # Several leaders are those of shards as often as not, so they do not prove a split brain.
        shard = name if name in leaders and len(leaders) > 1 else ""
        return MemberState(role="leader" if name in leaders else "replica", leads=name in leaders, shard=shard)

    return {
        (application.namespace, name): [structs.replace(answer, state=role(name), source=source)]
        for name, answer in unasked.items()
    }


def _leaders(evidence: Evidence, application: Application) -> Iterator[tuple[Source, set[str]]]:
    """Yield the names of the pods that lead according to each source, the most reliable first."""
    pods = {name_of(pod): pod for pod in application.pods.values()}
    if (found := operator_resource(application)) and (obj := evidence.get(found[1], application.namespace, found[2])):
        with suppress(TemplateError):
            named = strings_in(render([found[0].leaders], {"resource": obj}) or [])
            yield "operator", {name.partition(".")[0] for name in named} & pods.keys()
    leaders = {name_of(application.pods[name]) for name in application.leaders if name in application.pods}
    yield "labels" if any(has_leading_label(pods[name]) for name in leaders) else "lock", leaders


# -- metrics


def metrics_query(applications: Sequence[Application]) -> str:
    """Return the PromQL for the recent samples that their catalogue entries use; "" if they use none."""
    templates = (status_section(w.recognised.software).metrics for one in applications for w in one.workloads)
    names = sorted({name for template in templates for text in strings_in(template) for name in METRIC.findall(text)})
    namespaces = sorted({one.namespace for one in applications})
    return f'{{__name__=~"{"|".join(names)}|up",namespace=~"{"|".join(namespaces)}"}}[{MAX_AGE}s]' if names else ""


def _states_in(software: Software, pod: Obj, series: Sequence[Obj]) -> list[MemberState]:
    """Return the states in the last scrapes of a pod, oldest first; none if the very last one has none.

    All samples of a scrape have the same time. A failed scrape has only `up`, so older values are never taken for new ones.
    """
    runs = ((status.get("state") or {}).get("running") or {} for status in container_statuses(pod))
    started = max((instant(run.get("startedAt")) or 0 for run in runs), default=0)
    targets: dict[str, dict[float, dict[str, list[Obj]]]] = defaultdict(lambda: defaultdict(lambda: defaultdict(list)))
    for one in series:
        labels = one["metric"]
        for time, value in (sample for sample in one["values"] if sample[0] * SECOND >= started):
            scrape = targets[f"{labels.get('job')} {labels.get('instance')}"][time]
            scrape[labels.get("__name__", "")].append({**labels, "value": _number(value)})
    for scrapes in targets.values():
        states = [_state_in(software, pod, scrapes[time]) for time in sorted(scrapes)[-ROUNDS:]]
        if states[-1]:
            return [state for state in states if state]
    return []


def _number(number: float) -> float:
    """Positions are integers, and CEL does not convert by itself."""
    return int(number) if number.is_integer() and abs(number) < 2**63 else number


def _state_in(software: Software, pod: Obj, scrape: Mapping[str, list[Obj]]) -> MemberState | None:
    values = {name: found[0]["value"] for name, found in scrape.items()}
    variables: dict[str, Any] = {"value": values, "series": dict(scrape), "pod": pod_variable(pod)}
    with suppress(TemplateError, ValidationError):
        return state_from(status_section(software).metrics, variables)
    return None
