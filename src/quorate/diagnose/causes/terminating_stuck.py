"""A pod still exists after its grace period although its node answers: the kubelet cannot stop it. Or its preStop hook does not end."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.symptoms import overdue
from quorate.kube.clock import MINUTE
from quorate.kube.pod import grace_period
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, logs
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "terminating-stuck"
TITLE = "A pod does not terminate"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("controller-backlogged", "grace-period-running", "progress-deadline")

LONG_HOOK = 20 * MINUTE
"""Hooks that hand over a role or drain connections are done by then. Operators allow days for those that wait for their group."""


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("terminating") if overdue(case, p) and not p.pod["metadata"].get("finalizers")]
    pods = [p for p in pods if p.since is not None]  # a table does not tell since when
    if not pods:
        return _held_by_hook(case)
    pod = pods[0]
    age = human_duration(case.now - (pod.since or case.now))
    assessment = Assessment().supports(
        0.75,
        f"{names(pods)} {verb(pods, 'was')} asked to stop {age} ago, and the grace period has passed",
        f"{pod.label} metadata.deletionTimestamp",
        pod.since,
    )
    events = case.events_of(pod.pod, "FailedKillPod", "FailedUnMount", "FailedPreStopHook", "KillingFailed")
    if events:
        assessment.supports(0.6, events[-1].message, f"event on {pod.label}", events[-1].last)
    if pod.node in case.unreachable_nodes:
        assessment.contradicts(0.8, f"its node {pod.node} does not answer: that is why")
    state = f"its node {pod.node} answers, but has not stopped the pod in {age}"
    if pod.node not in case.ready_nodes:
        assessment.missing(f"node {pod.node} was not read, so it may not answer")
        state = f"node {pod.node} has not stopped the pod in {age}"
    sentence = f"{names(pods)} {verb(pods, 'does')} not terminate: {state}"
    summary = f"Check the kubelet of {pod.node}: an unmount may hang, or the container runtime may not answer"
    if events:
        sentence += f": {events[-1].message[-400:]}"
        if "destroy network" in events[-1].message:
            summary = f"Get the network plugin on {pod.node} to work: the kubelet tries again to release the address of the pod"
        meaning = meaning_of(case.evidence, events[-1].message)
        summary = meaning.advice if meaning is not None and meaning.is_exact and meaning.advice else summary
    advice = Fix(
        summary,
        (describe("pod", pod.name, n=case.namespace), describe("node", pod.node)),
        "a forced deletion only removes the object: the old processes may keep writing to the volume next to "
        "those of the new pod",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)


def _held_by_hook(case: Case) -> Hypothesis | None:
    """Find a member that cannot be replaced because its preStop hook goes on, within a very long grace period."""
    for pod in case.in_stage("terminating") if case.kind in ("StatefulSet", "Pod") else ():
        if (
            pod.since is None
            or case.now - pod.since < LONG_HOOK
            or overdue(case, pod)
            or pod.node in case.unreachable_nodes
        ):
            continue
        for container in pod.pod["spec"].get("containers") or ():
            hook = (((container.get("lifecycle") or {}).get("preStop") or {}).get("exec") or {}).get("command") or ()
            text = " ".join(map(str, hook))
            if not text or re.fullmatch(r"(?:\S*sh -c )?\S*sleep \w+", text):
                continue
            age, grace = human_duration(case.now - pod.since), human_duration(grace_period(pod.pod))
            assessment = Assessment().supports(
                0.7,
                f"it was asked to stop {age} ago, and has {grace} for that",
                f"{pod.label} metadata.deletionTimestamp",
                pod.since,
            )
            sentence = f"{pod.name} does not terminate for {age}: its preStop hook seems to wait, and may do so for {grace}: {text[:300]}"
            advice = Fix(
                "See in its log what the hook waits for, and give it that: mostly other members that are ready and in sync, or room for its data. "
                "If it still moves data, let it finish",
                (logs(pod.name, case.namespace, container["name"]), get("pods", n=case.namespace, o="wide")),
                "the hook protects data that the other members do not have yet: a forced deletion skips it",
            )
            others = [p.label for p in case.unhealthy_pods if p.stage != "terminating"]
            return assessment.finding(
                ID, "Its preStop hook does not end", sentence, objects=[pod.label], advice=advice, waits_for=others
            )
    return None
