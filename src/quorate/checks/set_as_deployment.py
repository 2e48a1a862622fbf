"""set-as-deployment"""

from collections.abc import Callable, Iterator
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import surges
from quorate.audit.resources import DEPLOYMENTS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, consequence
from quorate.checks._one_node_claims import (
    access_mode,
    is_pinned,
    one_node_claims,
    other_users,
    play_first_start,
    replaced_objects,
    unread_claims,
    with_claim_templates,
)
from quorate.checks.check import check
from quorate.drills.drill import drill_named
from quorate.drills.severity import verdict_texts
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, Fix, Patch, edit

DRILLS = ("rolling-update", "pod-delete")
DATA = lazy_regex(r"data|/var/lib/|stor(?:e|age)")
"""In the name or the path of a mount."""
NEW_CLAIM = {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
RECREATE = {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}}
EXPLAINS = (
    "readiness-probe-missing",
    "spread-missing",
    "zones-missing",
    "members-together-now",
    "members-even",
    "budget-missing",
    "budget-too-loose",
)
"""Their drills replace pods, and a replaced pod does harm here whatever the probes, the placement and the budgets are."""
MIGRATION = "a new StatefulSet begins with empty volumes: move the data with the software's own tools, and keep the Deployment until then"


@check(
    "set-as-deployment",
    "Members without identity",
    severity="error",
    sources=("b1", "a12"),
    reads="Deployments that hold data: their replicas, strategy, claims and software",
    proof="the first start, or the drill rolling-update: the new pod cannot attach the volume, or the members lose their data; compared with a StatefulSet",
    fix="a StatefulSet, to which the owner moves the data; for one replica the strategy Recreate",
    silent="one replica with Recreate, or without a surge; ReadWriteMany; software that takes members under any name; gateways beside a "
    "StatefulSet of the same software; Deployments of an operator; a claim that other workloads mount, too (shared-claim)",
    needs=(DEPLOYMENTS,),
)
def set_as_deployment(scope: Scope) -> Iterator[Finding]:
    """A Deployment runs what needs an identity: its pods share one volume, and get new names whenever they are
    replaced.

    An update starts the new pod beside the old one, which still has the volume. Members of a group come back as
    strangers, without their data.
    """
    for workload in scope.workloads:
        if workload.ref.kind != "Deployment" or workload.application is None or workload.operator:
            continue
        yield from unread_claims(workload)
        claims = one_node_claims(workload)
        claim = next(iter(claims.values()), None)
        if claim is not None and workload.replicas == 1:
            # While another workload holds the volume, Recreate would turn a rollout that waits into an outage.
            if surges(workload.obj) and not any(other_users(workload, c) for c in claims.values()):
                yield _two_pods_in_update(workload, claim)
        elif claim is not None and (workload.application.software.second_server or not is_pinned(workload, claim)):
            name = claim["metadata"]["name"]
            yield _needs_set(
                workload,
                f"its {workload.replicas} pods share claim {name}, which is {access_mode(claim)}",
                "all pods of a Deployment have the same volumes",
                claims,
                _start_then_replace,
            )
        elif _is_group(workload):
            yield _needs_set(
                workload,
                f"its {workload.replicas} members of {workload.application.software.name} get new names with each new pod",
                "each new pod of a Deployment has another name",
                {_data_mount(workload) or "data": NEW_CLAIM},
                _replace_pods,
            )


def _data_mount(workload: AuditedWorkload) -> str:
    """Return the name of the volume that seems to have its data; "" if there is none."""
    volumes = workload.pod_spec.get("volumes") or ()
    writable = {v["name"] for v in volumes if v.keys().isdisjoint(("configMap", "secret", "projected", "downwardAPI"))}
    mounts = (m for c in workload.pod_spec["containers"] for m in c.get("volumeMounts") or () if m["name"] in writable)
    return next((m["name"] for m in mounts if DATA.search(f"{m['name']} {m.get('mountPath')}")), "")


def _is_group(workload: AuditedWorkload) -> bool:
    """Whether its pods are members with data of their own. Gateways and injectors often have the image of a server, too."""
    application = workload.application
    assert application is not None
    software = application.software
    if workload.replicas < 2 or not application.holds_data or software.leadership not in ("elected", "shared"):
        return False
    if any(
        w.application is not None and w.application.software.id == software.id for w in workload.scope.stateful_sets
    ):
        return False
    if software.any_name:
        return bool(software.second_server) and application.needed_for_writes > 1 and not application.has_volumes
    return bool(software.second_server or application.rules.shards or _data_mount(workload))


def _two_pods_in_update(workload: AuditedWorkload, claim: Obj) -> Finding:
    name, change = claim["metadata"]["name"], edit(workload.obj, RECREATE)
    return Finding(
        subject=workload.ref,
        field="spec.strategy",
        message=f"an update starts a second pod on claim {name}, which is {access_mode(claim)}",
        evidence=(
            "the strategy RollingUpdate starts the new pod before it stops the old one",
            f"both mount the claim {name}",
        ),
        simulation=partial(_replace_pods, change),
        fix=Fix(
            "use the strategy Recreate",
            (change,),
            risk="each update is then a short outage, and a bad one lasts until it is reverted",
        ),
        workload=workload.ref,
    )


def _needs_set(
    workload: AuditedWorkload, message: str, fact: str, claims: dict[str, Obj], play: Callable[[Edit, Trial], Simulated]
) -> Finding:
    """The StatefulSet is only played: the owner has to write it, as it needs a Service, settings for each member, and the data."""
    assert workload.application is not None
    spec = {k: workload.obj["spec"][k] for k in ("replicas", "selector", "template")}
    meta = {
        "name": workload.ref.name,
        "namespace": workload.ref.namespace,
        "annotations": workload.obj["metadata"].get("annotations") or {},
    }
    stateful_set = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": spec}
    change = Patch.between(workload.obj, with_claim_templates(stateful_set, claims))
    title = "run it as a StatefulSet with a headless Service and volumeClaimTemplates"
    if not workload.application.can_take_over and play is _start_then_replace:
        title = "run one replica with the strategy Recreate; for more, a StatefulSet with volumeClaimTemplates and replication"
    return Finding(
        subject=workload.ref,
        field="kind",
        message=message,
        evidence=(fact, f"its software is {workload.application.software.name}"),
        simulation=partial(play, change),
        fix=Fix(title, risk=MIGRATION),
        workload=workload.ref,
        explains=EXPLAINS,
    )


def _start_then_replace(change: Edit, trial: Trial) -> Simulated:
    proof = play_first_start(change, trial)
    return proof if not proof.is_harmless else _replace_pods(change, trial)


def _replace_pods(change: Edit, trial: Trial) -> Simulated:
    fixed = replaced_objects(trial, change)
    for drill in filter(None, map(drill_named, DRILLS)):
        before = trial.simulator.outcome(trial.objects, trial.workload, drill)
        if not (harm := _harm(before, trial)):
            continue
        after = trial.simulator.outcome(fixed, trial.workload, drill)
        if not _harm(after, trial):
            situation = "a rolling update" if drill.name == "rolling-update" else "the deletion of one pod"
            return Simulated(f"{situation} {harm}", drill.name, *verdict_texts(before, after), before.why, True)
    return refuted("new pods take the place of the old ones", DRILLS[0])


def _harm(outcome: Outcome, trial: Trial) -> str:
    """Return what a missing identity has caused, as a predicate; "" for nothing worse than an outage that ends."""
    if outcome.verdict != "fail":
        return ""
    if outcome.lost_writes:
        return consequence(outcome, trial.application(trial.objects))
    text = " ".join((outcome.why, *outcome.facts))
    if "Multi-Attach" in text or "ReadWriteOncePod" in text:
        return "never ends: the new pod cannot attach the volume"
    if "still runs on the data" in text:
        return "never ends: the old pod has locked the data"
    if "another server wrote" in text:
        return "lets two servers write to the same files"
    return "leaves a member that cannot join" if outcome.recovery is None else ""
