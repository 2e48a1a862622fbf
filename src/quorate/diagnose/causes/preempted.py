"""The scheduler evicts this workload's pods for pods of higher priority (preemption)."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition, totals
from quorate.model.command import get
from quorate.model.events import Event
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "preempted"
TITLE = "Pods of higher priority preempt it"
NEEDS = ("pods", "events", "priorityclasses.scheduling.k8s.io")
EXPLAINS = (
    "insufficient-cpu",
    "insufficient-memory",
    "insufficient-other",
    "progress-deadline",
    "grace-period-running",
    "host-port-taken",
)

_BY = lazy_regex(r"Preempted by (?:a )?pod (\S+)|Preempted by (\S+/\S+)")


def detect(case: Case) -> Hypothesis | None:
    victims = [
        p for p in case.pods if (condition(p.pod, "DisruptionTarget") or {}).get("reason") == "PreemptionByScheduler"
    ]
    waiting = case.in_stage("unscheduled")
    events = [
        t
        for t in case.evidence.events_in(case.namespace, "Preempted")
        if _ours(case, t.name) and case.now - t.last < HOUR
    ]
    if not victims and not (events and (waiting or case.missing_count)):
        return None
    assessment = Assessment()
    if victims:
        assessment.supports(
            0.85,
            f"{names(victims)} {verb(victims, 'was')} preempted",
            f"{victims[0].label} condition DisruptionTarget",
            victims[0].since,
        )
    if events:
        assessment.supports(
            0.85, f"{events[-1].name}: {events[-1].message}", f"event on {events[-1].regarding}", events[-1].last
        )
    if waiting:
        assessment.supports(
            0.3,
            f"{names(waiting)} {verb(waiting, 'has')} found no node since",
            f"{waiting[0].label} condition PodScheduled",
        )
    priority = (
        (waiting or victims or case.pods)[0].pod["spec"].get("priority", 0) if (waiting or victims or case.pods) else 0
    )
    victim = names(victims) or events[-1].name
    sentence = f"pods of higher priority preempted {victim}; its own priority is {priority}"
    summary = (
        "Add nodes, or decide which of the pods matter more: priority decides which run when there is not enough room"
    )
    by = next((p for e in reversed(events) if (p := _preemptor(case, e)) is not None), None)
    objects = [p.label for p in (*victims, *waiting)] or [case.label]
    if by is not None:
        workload, spec = workload_of(case.evidence, by), by["spec"]
        label, space = f"{workload['kind']}/{workload['metadata']['name']}", by["metadata"]["namespace"]
        of_class = f" by PriorityClass {spec['priorityClassName']}" if spec.get("priorityClassName") else ""
        need = ", ".join(f"{v} {k}" for k, v in sorted(totals(spec, "requests").items()) if k in ("cpu", "memory"))
        rank = f"priority {spec.get('priority', 0)}{of_class}{f'; each pod requests {need}' if need else ''}"
        sentence = f"{label} in {space} preempted {victim}: it has {rank}; {case.label} has priority {priority}"
        assessment.supports(
            0.5, f"{by['metadata']['name']} runs in its place: {rank}", f"Pod/{by['metadata']['name']} spec.priority"
        )
        objects = [label, *objects]
        summary = f"Give {label} a lower PriorityClass or nodes of its own if it matters less than {case.label}, or add nodes for both"
    advice = Fix(
        summary,
        (
            get("priorityclass"),
            get(
                "pods",
                A=True,
                o="custom-columns=NS:.metadata.namespace,NAME:.metadata.name,PRIORITY:.spec.priority",
                sort_by=".spec.priority",
            ),
        ),
        f"a higher priority for {case.label} would let it preempt others in turn",
    )
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _preemptor(case: Case, event: Event) -> Obj | None:
    """Return the pod for which the scheduler made room. Events name it by uid, older ones by namespace and name."""
    match = _BY.search(event.message)
    if match is None:
        return None
    found = case.evidence.objects.indexed("*", "uid", match[1] or match[2])
    namespace, _, name = (match[1] or match[2]).rpartition("/")
    return found[0] if found else case.evidence.get("pods", namespace or case.namespace, name)


def _ours(case: Case, name: str) -> bool:
    if any(p.name == name for p in case.pods) or name in case.missing:
        return True
    return case.kind in ("Deployment", "ReplicaSet", "DaemonSet") and name.startswith(f"{case.name}-")
