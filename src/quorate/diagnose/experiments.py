"""Experiments of chaos tools that disturb pods at this moment: by their objects, by the logs of their tools, or by events."""

import re
from collections.abc import Iterator, Sequence

from quorate.diagnose.chaos_objects import GROUPS, experiment_in
from quorate.diagnose.experiment import EFFECTS, LATELY, Experiment
from quorate.diagnose.fault_flags import flags_of_faults
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.workload import workload_of
from quorate.kube.clock import HOUR, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.logs.lines import parse_lines
from quorate.model.redaction import redact
from quorate.software.configuration import image_name

_APPLIED = lazy_regex(r"^Successfully (apply|recover) chaos for ([^/\s]+/[^/\s]+)")
TOOLS = lazy_regex(r"chaoskube|monkey|pumba|powerfulseal|chaostoolkit|krkn|gremlin", re.I)
"""Images of tools that have no objects of their own."""
KILLS = lazy_regex(r"terminat|kill|delet", re.I)
DISTURBS = lazy_regex(
    r"terminat|kill|delet|attack|inject|netem|latency|delay|loss|corrupt|stress|partition|blackhole|paus|stop", re.I
)
ENDED = lazy_regex(
    r"\b(finished|complete[ds]?|halted|rolled back|reverted|recovered|cleaned|ended|removed|unpaus\w*)\b", re.I
)

DRY_RUN = lazy_regex(r"dry.?run\W+true", re.I)


def experiments_of(evidence: Evidence) -> tuple[Experiment, ...]:
    """Return the experiments that run."""
    if "experiments" not in evidence.cache:
        resources = [r for r in custom_resources(evidence) if GROUPS.search(r.partition(".")[2])]
        found = [e for r in resources for o in evidence.list(r) if (e := experiment_in(evidence, o)) is not None]
        has_objects = bool(resources)
        evidence.cache["experiments"] = (
            *found,
            *_of_tools(evidence),
            *flags_of_faults(evidence),
            *(() if has_objects else _of_events(evidence)),
        )
    running: tuple[Experiment, ...] = evidence.cache["experiments"]
    return running


def _of_tools(evidence: Evidence) -> Iterator[Experiment]:
    """Yield what the logs of tools without objects say that they do to pods."""
    for tool in evidence.list("pods"):
        for container in (tool.get("spec") or {}).get("containers") or ():
            if (tool.get("status") or {}).get("phase") != "Running" or not TOOLS.search(image_name(container)):
                continue
            victims = _victims(evidence, evidence.timed_log(tool, container["name"]))
            if victims:
                text, _ = list(victims.values())[-1]
                since = min((at for _, at in victims.values() if at is not None), default=None)
                yield Experiment(ObjectRef.of(workload_of(evidence, tool)), text, since, frozenset(victims))


def _victims(evidence: Evidence, lines: Sequence[str]) -> dict[str, tuple[str, Instant | None]]:
    """Return the pods that a tool disturbs according to its log: namespace/name, each with what it says and when."""
    out: dict[str, tuple[str, Instant | None]] = {}
    for line in lines if not any(DRY_RUN.search(w) for w in lines) else ():
        for pod in _pods_in(evidence, line):
            if ENDED.search(line):
                out.pop(pod, None)
            elif DISTURBS.search(line):
                message = next(iter(parse_lines([line])), None)
                out[pod] = (message.text[:120], message.at) if message is not None else (redact(line)[:120], None)

    def lasts(text: str, at: Instant | None) -> bool:
        return at is None or evidence.now - at < (LATELY if KILLS.search(text) else 12 * HOUR)

    return {pod: entry for pod, entry in out.items() if lasts(*entry)}


def _pods_in(evidence: Evidence, text: str) -> list[str]:
    """Return the pods that a line names, or their successors: namespace/name."""
    names = set(re.findall(r"[a-z0-9][a-z0-9.-]*-[a-z0-9]+", text))
    if not names:
        return []
    makers = {n.rpartition("-")[0] for n in names if re.search(r"-[a-z0-9]{8,10}-[a-z0-9]{5}$", n)}
    return [
        f"{p['metadata'].get('namespace', '')}/{p['metadata']['name']}"
        for p in evidence.list("pods")
        if p["metadata"]["name"] in names or p["metadata"]["name"].rpartition("-")[0] in makers
    ]


def _of_events(evidence: Evidence) -> Iterator[Experiment]:
    """Yield the experiments whose controller has reported that it disturbs pods, and not yet that it has ended that."""
    last: dict[tuple[ObjectRef, str], tuple[str, Instant]] = {}
    events = [*evidence.events_in(None, "Applied"), *evidence.events_in(None, "Recovered")]
    for event in sorted(events, key=lambda e: (e.namespace, e.last)):
        if event.kind.endswith("Chaos") and (match := _APPLIED.search(event.message)):
            last[ObjectRef(event.kind, event.namespace, event.name), match[2]] = match[1], event.last
    for subject in dict.fromkeys(s for s, _ in last):
        applied = {pod: at for (s, pod), (what, at) in last.items() if s == subject and what == "apply"}
        limit = LATELY if subject.kind == "PodChaos" else HOUR
        if applied and evidence.now - max(applied.values()) < limit:
            effect = EFFECTS.get(subject.kind, "disturbs them")
            yield Experiment(subject, effect, min(applied.values()), frozenset(applied))
