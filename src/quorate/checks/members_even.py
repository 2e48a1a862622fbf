"""members-even"""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._domain_loss import harm, is_less_harm, node_crash, power_off
from quorate.checks._given_placement import outcome_at
from quorate.checks.check import check
from quorate.drills.drill import Step
from quorate.drills.drill_runner import DrillRunner
from quorate.drills.severity import verdict_texts
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.model.application import Application
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, apply_actions, edit
from quorate.model.replication import Member, majority
from quorate.model.workload import QUORUM, Workload, title_of

MAX_VOTERS = 6
"""In larger groups usually only some of the members vote."""


@check(
    "members-even",
    "An even number of voters",
    severity="note",
    sources=("a16",),
    reads="the software, its voters and its arbiters",
    proof="the drill node-crash on the nodes of half of the voters, compared with one voter fewer and one more",
    fix="an odd number",
    silent="software that does not vote by majority, such as a primary and a replica with an outside witness; software in which "
    "further members are room for data, unless it needs both of two; more than six voters",
)
def members_even(scope: Scope) -> Iterator[Finding]:
    """A group that decides by majority has an even number of voters. It survives no more losses than with one fewer."""
    for first in scope.applications:
        application = first.application
        assert application is not None
        voters = _voters(application)
        count = len(voters)
        if count % 2 or not 0 < count <= MAX_VOTERS:
            continue
        votes = _votes_by_majority(application, voters)
        if not votes and not _needs_both_copies(application):
            continue
        titles = [m.workload.title for m in voters]
        workload = max(first.peers, key=lambda w: titles.count(w.title))
        why = (
            f"decides by majority: {application.rules.votes} of {count}"
            if votes
            else "writes to a majority of the copies: 2 of 2"
        )
        survives = {2: "no loss", 4: "one loss"}.get(count, "two losses")
        yield Finding(
            subject=workload.ref,
            field="spec.replicas",
            message=f"{count} {'voters' if votes else 'members'} survive {survives}, no more than {count - 1}",
            evidence=(f"{application.software.name} {why}",),
            simulation=HalfOfTheVoters(application),
            fix=_fix(workload, application, count),
            workload=workload.ref,
        )


def _voters(application: Application) -> list[Member]:
    return [m for i, m in enumerate(application.members) if i not in application.rules.no_vote]


def _votes_by_majority(application: Application, voters: list[Member]) -> bool:
    """Whether the number of these members is chosen for their votes. A Deployment beside the sets may be a mere gateway."""
    software = application.software
    if not software.known or application.rules.votes != majority(len(voters)):
        return False
    if any(m.workload.kind != "StatefulSet" for m in voters):
        return False
    only_vote = all(m.arbiter for m in voters)
    return only_vote or (software.votes == "majority" and (software.leadership == "elected" or software.all_vote))


def _needs_both_copies(application: Application) -> bool:
    """Whether two members are too few for the number of copies, of software that has this number in its manifests."""
    software = application.software
    if not software.copies or not software.settings[software.copies].read or software.needed != "majority":
        return False
    is_pair = len(application.members) == 2 and all(m.workload.kind == "StatefulSet" for m in application.members)
    return is_pair and not software.needed_setting and not application.are_enough_without([application.members[0].name])


def _fix(workload: AuditedWorkload, application: Application, count: int) -> Fix:
    """No object is changed: most software must be told of a new member, or the majority is lost."""
    replicas = workload.replicas
    title = f"run {replicas + 1} members" + (f", or {replicas - 1}" if count > 2 and replicas > 1 else "")
    joins = "" if application.grows else "; a higher number of replicas alone does not do it"
    return Fix(title, risk=f"add or remove the member as the manual of {application.software.name} says{joins}")


@dataclass(frozen=True, slots=True)
class HalfOfTheVoters:
    """A Simulation: each member has its own node, and the nodes of half of the voters lose power."""

    application: Application

    def __call__(self, trial: Trial) -> Simulated:
        count = len(_voters(self.application))
        as_it_is = _outcome(trial, 0, count // 2)
        larger = _outcome(trial, 1, count // 2)
        if not is_less_harm(as_it_is, larger):
            return refuted("one more member does not help", "node-crash")
        is_no_better = _can_shrink(trial) and not is_less_harm(_outcome(trial, -1, count // 2), as_it_is)
        nodes = "one node" if count == 2 else f"{count // 2} nodes"
        text = f"the loss of {nodes} {harm(as_it_is, self.application)}"
        text += f"{f', as with {count - 1}' if is_no_better else ''}; {count + 1} survive it"
        return Simulated(text, "node-crash", *verdict_texts(as_it_is, larger), as_it_is.why)


def _own_set(trial: Trial) -> Obj:
    return next(o for o in trial.objects if o["kind"] == "StatefulSet" and title_of(o) == trial.workload)


def _can_shrink(trial: Trial) -> bool:
    return Workload(_own_set(trial)).replicas > 1


def _outcome(trial: Trial, more: int, lost: int) -> Outcome:
    own = _own_set(trial)
    replicas = Workload(own).replicas + more
    patch: Obj = {"spec": {"replicas": replicas}}
    if QUORUM in (own["metadata"].get("annotations") or {}):
        patch["metadata"] = {"annotations": {QUORUM: str(majority(replicas))}}
    objects = apply_actions(trial.objects, [edit(own, patch)])
    sets = [Workload(o) for o in objects if o["kind"] == "StatefulSet"]
    places = {w.pod_name(o): (w.pod_name(o), "") for w in sets for o in w.ordinals}
    return outcome_at(trial, objects, places, node_crash(Step("crash", _crash_voters, {"count": lost})))


def _crash_voters(run: DrillRunner, count: int) -> None:
    """Turn off the nodes of so many voters, the leader's first. If voters only watch a primary, its node goes too."""
    application, pods, ranked = run.application.spec, run.member_pods(), run.select("all")
    voters = {m.name for m in _voters(application)}
    lost = [name for name in ranked if name in voters][:count]
    for name in dict.fromkeys((*lost, *(ranked[:1] if application.software.watchers else ()))):
        power_off(run, pods[name]["spec"]["nodeName"])
