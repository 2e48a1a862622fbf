"""Causes that the members of a group show when they are asked. members.yaml has one for each problem of a GroupStatus."""

import re
from functools import partial
from pathlib import Path
from typing import Literal

import msgspec

from quorate.diagnose.case import Case
from quorate.diagnose.causes import Cause
from quorate.diagnose.hypothesis import Assessment, Depth, Hypothesis, Severity, Strength
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.members import group_of, may_be_only_late, members_away, problems_of
from quorate.kube import go_yaml
from quorate.kube.objects import name_of
from quorate.model.command import quorate
from quorate.model.fix import Fix, ObjectRef, proposals_of, scale
from quorate.model.status.group import TITLES, GroupStatus, ProblemId
from quorate.software.operations import Operation


class Entry(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """How a problem is diagnosed.

    cause      its id, if not that of the problem. A cause that is also found in logs has its description there
    steps      the sentences that follow `do` if the gate allows their operation
    follows    when it is only a consequence of what Kubernetes shows: `group` if any member is away, `member` if its own pods
               are or the leader is. `pod` is like `member`, but says nothing new then
    depth      `origin` puts it before all other causes: following their advice first could lose data
    proves     False if the answer can also come from a member that is well
    reasons    patterns for what the members say, each with the fields that differ then
    """

    title: str
    do: str
    steps: dict[Operation, str] = {}
    risk: str = ""
    cause: str = ""
    description: str = ""
    follows: Literal["", "group", "member", "pod"] = ""
    depth: Depth = "reason"
    severity: Severity = "problem"
    proves: bool = True
    reasons: dict[str, dict[str, str]] = {}

    def for_reason(self, detail: str) -> "Entry":
        fields = next((fields for pattern, fields in self.reasons.items() if re.search(pattern, detail)), {})
        return msgspec.structs.replace(self, **fields)


def _detect(id: ProblemId, entry: Entry, case: Case) -> Hypothesis | None:
    problems = [problem for problem in problems_of(case) if problem.id == id]
    if not problems or (group := group_of(case)) is None:
        return None
    if id == "member-unresponsive" and may_be_only_late(case, group):
        return None  # It stays a symptom, so the verdict is "unknown".
    detail = "; ".join(filter(None, (problem.detail for problem in problems[:2])))
    entry = entry.for_reason(detail)
    pods = [*dict.fromkeys(pod for problem in problems for pod in problem.pods)]
    away, own = members_away(case), {*(pod.name for pod in case.pods), *case.missing}
    if entry.follows == "pod" and own.intersection(away).issuperset(pods):
        return None
    is_of_member = set(pods) <= away.keys() or not group.leaders
    follows = bool(away) and (entry.follows == "group" or (entry.follows != "" and is_of_member))
    # A problem of the whole group can follow from any member, not only from those that report it.
    assessment = Assessment(*(f"Pod/{pod}" for pod in pods if entry.follows != "group"), case)
    for problem in problems:
        strength = Strength.PROOF if entry.proves and not follows else Strength.INDICATION
        assessment.add(strength, problem.text, "the answers of the members")
    for member in group.leaders if entry.depth == "origin" else ():
        assessment.notes(f"{member.name} says that it leads", "the answers of the members")
    steps = (
        quorate("status", case.ref.argument, n=case.namespace),
        *(case.show_logs(m.name, all_containers=True) for m in group.members if m.pod and m.name in pods[:2]),
    )
    about = f" ({', '.join(pods)})" if pods else ""
    writes = "; it accepts no writes" if group.writable is False else ""
    elsewhere = (ObjectRef.of(workload.obj) for name, workload in away.items() if name not in own)
    sentence, advice = (
        f"{case.label}: {TITLES[id]}{about}{detail and ': '}{detail}{writes}",
        Fix(entry.do, steps, entry.risk, proposals=proposals_of(entry.steps, pods=pods, has_command=entry.proves)),
    )
    if entry.follows == "group" and not follows and (stopped := _scaled_to_zero(case)):
        sentence += f". {stopped.label}, which runs the same server, is scaled to 0"
        advice = Fix(f"Scale {stopped.label} up again. {entry.do}", (scale(stopped, 1), *steps), entry.risk)
        assessment.objects = (stopped, *assessment.objects)
    if id == "member-missing" and (before := _replicas_by_claims(case)) > case.desired:
        advice = Fix(
            f"Its PVCs show that it had {before} replicas. {entry.do}", (scale(case.ref, before), *steps), entry.risk
        )
    return assessment.finding(
        sentence,
        advice,
        title=entry.title,
        depth=entry.depth,
        # While writes go on, the pod that is away decides whether this is a problem or a rollout.
        severity="notice" if follows and group.writable and own.issuperset(away) else entry.severity,
        waits_for=[*(f"Pod/{name}" for name in away), case.label] if follows else (),
        suspect=next(elsewhere, None) if follows else None,
        caused_by=_knows_why(case, group, pods) if entry.follows == "member" and own.isdisjoint(pods) else None,
    )


def _knows_why(case: Case, group: GroupStatus, pods: list[str]) -> ObjectRef | None:
    """Return the other workload that these members belong to, if its log gives a reason."""
    owners = (case.other(m.member.workload.obj) for m in group.members if m.name in pods)
    return next((owner.ref for owner in owners if logged_problems(owner)), None)


def _replicas_by_claims(case: Case) -> int:
    """Return how many replicas in a row still have their data."""
    templates, count = [name_of(t) for t in case.spec.get("volumeClaimTemplates") or ()], case.desired
    while templates and all(case.claim_named(f"{t}-{case.name}-{case.start + count}") for t in templates):
        count += 1
    return count


def _scaled_to_zero(case: Case) -> ObjectRef | None:
    """Return a StatefulSet without replicas that runs the same image, and whose settings name a Service of the group."""
    images = {container.get("image") for container in case.pod_spec.get("containers") or ()}
    for other in map(case.other, case.listed("statefulsets.apps")):
        is_alike = not other.desired and any(c.get("image") in images for c in other.pod_spec.get("containers") or ())
        if is_alike and any(other.setting_with(service["metadata"]["name"]) for service in case.services):
            return other.ref
    return None


def _cause(id: ProblemId, entry: Entry) -> Cause:
    detect = partial(_detect, id, entry)
    detect.__doc__ = entry.description
    return Cause(
        entry.cause or id, entry.title, ("pods",), "creation" if entry.depth == "origin" else "run", entry.depth, detect
    )


ENTRIES = msgspec.convert(go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes()), dict[ProblemId, Entry])
CAUSES = tuple(_cause(id, entry) for id, entry in ENTRIES.items())
