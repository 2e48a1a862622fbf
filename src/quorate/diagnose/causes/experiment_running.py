"""A chaos experiment disturbs pods on purpose, and nobody has ended it."""

from quorate.diagnose.case import Case
from quorate.diagnose.chaos_objects import IN_PODS, ONCE
from quorate.diagnose.connections.calls import calls_of, service_of_host
from quorate.diagnose.connections.listening import pods_behind
from quorate.diagnose.experiment import Experiment
from quorate.diagnose.experiments import experiments_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_resource
from quorate.diagnose.logged_problems import logged_problems
from quorate.kube.owners import WORKLOADS
from quorate.model.fix import Fix

ID = "experiment-running"
TITLE = "A chaos experiment disturbs pods"
NEEDS = ("the custom resource", "events", "pods")
EXPLAINS = (
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "startup-probe-wrong",
    "logged-error",
    "requests-fail",
    "server-unavailable",
    "name-unresolved",
    "crash-application",
    "crash-out-of-memory",
    "crash-signal",
    "connections-exhausted",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "volume-full",
    "evicted",
    "clock-skew",
)


def detect(case: Case) -> Hypothesis | None:
    """Find it at the experiment, and at the workloads that suffer from it: those that it disturbs, and their callers."""
    for experiment in experiments_of(case.evidence):
        subject = experiment.subject
        if (case.kind, case.namespace, case.name) == (subject.kind, subject.namespace, subject.name):
            return _finding(case, experiment, 0.85)
        if case.kind not in WORKLOADS and case.kind != "Pod":
            continue
        troubled = bool(case.unhealthy_pods or logged_problems(case))
        disturbed = [p for p in case.pods if experiment.disturbs(p.pod)]
        # Who is killed now and then may be well in between. The others are slow, or fail without a word.
        if disturbed and (troubled or (experiment.pods and not ONCE.search(experiment.effect))):
            return _finding(case, experiment, 0.85)
        if not troubled:
            continue
        services = [
            *(c.service for c in calls_of(case.evidence, case.obj)),
            # A log names servers that stand in no setting.
            *(service_of_host(case.evidence, p.named("host"), case.namespace) for p in logged_problems(case)),
        ]
        called = (p for s in services if s is not None for p in pods_behind(case.evidence, s))
        if any(experiment.disturbs(p) for p in called):
            return _finding(case, experiment, 0.8)
    return None


def _finding(case: Case, experiment: Experiment, weight: float) -> Hypothesis | None:
    subject = experiment.subject
    pods = [p for p in case.evidence.list("pods") if experiment.disturbs(p)]
    owners = sorted({f"{p['metadata'].get('namespace', '')}/{p['metadata']['name']}" for p in pods})
    is_flag = subject.kind == "ConfigMap"
    text = f"{subject.label}: {experiment.effect}" if is_flag else f"{subject.label} runs ({experiment.effect})"
    more = f" and {len(owners) - 2} more" if len(owners) > 2 else ""
    on = (
        f"{', about' if subject.kind == 'ConfigMap' else ' on'} {', '.join(o.partition('/')[2] for o in owners[:2])}{more}"
        if owners
        else ""
    )
    assessment = Assessment().supports(
        weight, f"{text}{on}", f"{subject.label} {'data' if is_flag else 'status'}", experiment.since
    )
    is_read = is_flag or subject.kind in WORKLOADS or custom_resource(case.evidence, subject.kind) is not None
    how, command = experiment.end
    who = "has turned it on" if is_flag else "runs the experiment"
    advice = Fix(f"Ask who {who}, and {how} if it is not needed any more: the application needs no change", (command,))
    if subject.kind in IN_PODS:
        advice = Fix(f"Replace the pod: {subject.label} has rules that Chaos Mesh could not take out of it", (command,))
    title = "A feature flag makes a service fail" if is_flag else TITLE
    return assessment.finding(
        ID,
        title,
        f"{text}{on}",
        objects=[subject.label, case.label],
        advice=advice,
        caused_by=subject if is_read and subject.label != case.label else None,
    )
