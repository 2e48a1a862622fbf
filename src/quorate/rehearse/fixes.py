"""The fixes that a rehearsal tries. Each proposes edits of the manifests; fix_evaluation.py finds out whether they help.

Where a check of the audit finds the same mistake, the edit is that of the check. A proposal is bolder than a check: it needs no
evidence of harm, as the drills decide.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial

from quorate.checks.budgets.selection import new_budget, one_at_a_time
from quorate.checks.misconfigurations import NO_PARTITION, PARALLEL, PUBLISH, RECREATE
from quorate.checks.network.dns_cache import cache_of, qualify_names, wait_for_dns
from quorate.checks.placement.rules import allow_all_zones, constraint_patch, rules_of, with_terms
from quorate.checks.probes import (
    LONG_RECOVERY,
    MIN_STARTUP,
    add_readiness_probe,
    add_startup_probe,
    allows_less_than,
    first_start_note,
    is_probe_tried,
    kills_recovery,
    probe_hazard,
    probed_containers,
    services_to_publish,
    with_warning,
)
from quorate.checks.restarts import Propose, add_guard, add_switchover, fix_host_name, use_present_images
from quorate.checks.rollouts import one_pod_at_a_time
from quorate.checks.storage.claims import deleting_rules
from quorate.checks.storage.data import persist_data
from quorate.drills.member_sets import main_container, selector_of_members, sets_of_members
from quorate.drills.steps import EVICTING
from quorate.kube import Obj
from quorate.kube.budgets import LIMITS, allowed_evictions
from quorate.kube.clock import MINUTE
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import name_of
from quorate.kube.selectors import matches
from quorate.model.application import Application, applications_of, who_must_serve
from quorate.model.finding import Finding
from quorate.model.fix import Delete, Edit, Fix, ObjectRef, edit, edit_pod_spec, one_for_each_object
from quorate.model.kubectl import command_for
from quorate.model.manifests import Manifest
from quorate.model.upgrades.pruning import RETENTION
from quorate.model.wording import join_words, short_duration
from quorate.model.workload import Workload, budgets_for, is_rehearsed, pod_labels

REPLICATE = "replicate"
"""Id of the fix that only values of a chart can make: failover or replication."""

Manifests = tuple[Manifest, ...]


@dataclass(frozen=True, slots=True)
class Proposal:
    """One or several findings about the workload with this title, and one fix for them all.

    parts   by rank. The `check` of each is an id of PROPOSERS, and its message says why it is proposed
    """

    workload: str
    parts: tuple[Finding, ...]
    fix: Fix

    @property
    def id(self) -> str:
        return "+".join(part.check for part in self.parts)

    @property
    def ids(self) -> frozenset[str]:
        return frozenset(part.check for part in self.parts)

    @property
    def rank(self) -> int:
        """The order among fixes with the same effect, lowest first."""
        return _rank(self.parts[0])

    @property
    def why(self) -> str:
        return self.parts[0].message if len(self.parts) == 1 else "none of them has this effect alone"

    def edits_without(self, ids: Collection[str]) -> tuple[Edit, ...]:
        """Return the edits that remain if the parts with these ids are made elsewhere."""
        return tuple(e for p in self.parts if p.check not in ids for e in p.fix.edits) if ids else self.fix.edits


@dataclass(frozen=True, slots=True)
class Target:
    """A workload among the manifests."""

    workload: Workload
    application: Application
    manifests: Manifests

    @property
    def obj(self) -> Obj:
        return self.workload.obj

    @property
    def objects(self) -> list[Obj]:
        return [manifest.obj for manifest in self.manifests]

    def of_kind(self, kind: str) -> list[Obj]:
        return [manifest.obj for manifest in self.manifests if manifest.obj["kind"] == kind]

    def finding(self, title: str, why: str, *edits: Edit) -> Finding:
        """Return the finding whose fix makes these edits, each at the place of its manifest."""
        places = {id(manifest.obj): manifest.source for manifest in self.manifests}
        placed = (replace(change, place=places.get(id(change.old), "")) for change in one_for_each_object(edits))
        return Finding(subject=ObjectRef.of(self.obj), severity="warning", message=why, fix=Fix(title, tuple(placed)))

    def finding_of(self, fix: Fix | None, why: str) -> Finding | None:
        """Return the finding for the fix of a check, with its risk; None if there is nothing to edit."""
        if fix is None or not fix.edits:
            return None
        return self.finding(fix.title[0].upper() + fix.title[1:], f"{why}. Note: {fix.risk}", *fix.edits)

    def immutable(self) -> str:
        """Return how to apply a change that Kubernetes allows only for a new StatefulSet. Its pods run on meanwhile."""
        if self.workload.made_from:
            return "Its operator creates the StatefulSet"
        delete = command_for(Delete(ObjectRef.of(self.obj), orphan=True))
        return f"The field is immutable: run {delete}, then apply the manifest"


def combine(manifests: Manifests, title: str, ids: Collection[str] | None = None) -> Proposal | None:
    """Combine the fixes with these ids, by default all that the workload with this title needs, into one.

    Each is proposed for the manifests that the previous ones have changed. So are those that only a previous one makes
    necessary: a PDB is useful when there are several members.
    """
    target, parts = _target(manifests, title), []
    if target is None or target.application.needs_names:
        return None  # no field of a Deployment gives its pods names
    # The others concern as many members as there will be.
    waiting = sorted((id for id in PROPOSERS if ids is None or id in ids), key=lambda id: id != "replicas")
    while target is not None and (part := _first_proposed(target, waiting)):
        parts.append(part)
        waiting.remove(part.check)
        target = _target(with_edits(target.manifests, part.fix.edits), title) if waiting else None
    if not parts:
        return None
    edits = one_for_each_object(change for part in parts for change in part.fix.edits)
    together = Fix(parts[0].fix.title if len(parts) == 1 else f"Apply these {len(parts)} changes together", edits)
    return Proposal(title, tuple(sorted(parts, key=_rank)), together)


def with_edits(manifests: Manifests, edits: Sequence[Edit]) -> Manifests:
    """Return the manifests after edits that were proposed for them, and new objects last."""
    changed = {id(change.old): change.new for change in edits}
    existing = (replace(m, obj=changed[id(m.obj)]) if id(m.obj) in changed else m for m in manifests)
    return (*existing, *(Manifest(f"new {change.ref.label}", change.new) for change in edits if change.old is None))


def with_fixes(manifests: Manifests, title: str, ids: Collection[str]) -> Manifests:
    """Return the manifests after those of these fixes that the workload needs."""
    proposal = combine(manifests, title, ids)
    return manifests if proposal is None else with_edits(manifests, proposal.fix.edits)


def snippet(change: Edit) -> Obj:
    """Return the YAML for the user. A PodDisruptionBudget is whole: applied as it is, a patch would remove its selector."""
    if change.old is None:
        return change.new
    if change.ref.kind != "PodDisruptionBudget":
        return strategic_patch(change)
    spec = change.new["spec"]
    return {**change.new, "spec": {**{limit: spec[limit] for limit in LIMITS if limit in spec}, **spec}}


def strategic_patch(change: Edit) -> Obj:
    """Return the change of an existing object as a patch that names it."""
    meta = {k: v for k, v in change.new["metadata"].items() if k in ("name", "namespace")}
    return {"apiVersion": change.new["apiVersion"], "kind": change.ref.kind, "metadata": meta, **change.body}


def can_change(id: str, steps: Collection[str]) -> bool:
    """Whether a fix can change the outcome of a drill with these steps."""
    return not PROPOSERS[id].steps or not PROPOSERS[id].steps.isdisjoint(steps)


def _first_proposed(target: Target, ids: Iterable[str]) -> Finding | None:
    fitting = (id for id in ids if target.workload.kind in PROPOSERS[id].kinds)
    return next((replace(found, check=id) for id in fitting if (found := PROPOSERS[id].propose(target))), None)


def _rank(part: Finding) -> int:
    return PROPOSERS[part.check].rank if part.check in PROPOSERS else 0


_applications: dict[tuple[int, ...], tuple[Manifests, list[Application]]] = {}
"""The applications of the manifests that were asked for last, by the identities of their objects."""


def _target(manifests: Manifests, title: str) -> Target | None:
    """Return None if the workload has no members."""
    key = tuple(id(m.obj) for m in manifests)
    if key not in _applications:
        if len(_applications) >= 64:
            _applications.clear()
        objects = [m.obj for m in manifests]
        found = applications_of([Workload(o, objects) for o in objects if is_rehearsed(o)])
        _applications[key] = manifests, found  # the manifests stay alive, so that no other object gets their identity
    return next((Target(w, a, manifests) for a in _applications[key][1] for w in a.workloads if w.title == title), None)


# -- members


def _of_check(propose: Propose, why: str, target: Target) -> Finding | None:
    """Propose the fix of a check as it is."""
    return target.finding_of(propose(target.workload, target.application), why)


_switchover = partial(_of_check, add_switchover, "the others detect a planned stop no sooner than a crash")
_empty_volume = partial(
    _of_check,
    add_guard,
    "a leader that is back with an empty volume before the failover leads again, and the others copy its empty data",
)
_host_name = partial(
    _of_check,
    fix_host_name,
    "the data directory is named after the hostname. Each new pod has a different one, and starts empty",
)
_image_pull = partial(
    _of_check, use_present_images, "with imagePullPolicy Always no container restarts while the registry is unreachable"
)


def _replicas(target: Target) -> Finding | None:
    """Run enough members to survive the loss of one, if the software makes a group of them by itself."""
    application = target.application
    if len(application.workloads) > 1 or not application.grows or target.workload.quorum:
        return None
    factor = application.recognised.settings.get(application.software.replication.factor_setting)
    if factor is not None and factor.number == 1:
        return None  # further members would divide the data, so that each of them is missed
    if application.replicas >= 3 or application.replicas > application.needed_for_writes:
        return None
    why = (
        f"no member may fail now: {who_must_serve(application)}. Join the new members to the running one, as the manual of "
        f"{application.software.name} says: if they bootstrap their own cluster, the others never see their writes"
    )
    return target.finding(f"Run three members of {application.name}", why, edit(target.obj, {"spec": {"replicas": 3}}))


def _publish(target: Target) -> Finding | None:
    """Publish members that are not ready, so that members which need their peers to become ready can find them."""
    workload, service = target.workload, target.workload.governing_service
    if not workload.service or not workload.needs_peers or workload.ordered:
        return None
    if service is None or service["spec"].get("publishNotReadyAddresses"):
        return None
    why = "it publishes only ready members: if none is ready, the members never find each other and stay unready"
    return target.finding(f"Set publishNotReadyAddresses on Service {workload.service}", why, edit(service, PUBLISH))


# -- evictions and placement


def _budget(target: Target) -> Finding | None:
    """Add or correct a PodDisruptionBudget: evictions keep the quorum, and nodes can still be drained."""
    budgets, replicas = budgets_for(target.objects, target.obj), target.workload.replicas
    if not budgets:
        return _add_budget(target)
    if len(budgets) > 1:
        return None  # the API server evicts no pod with two PDBs; only the user knows which one to delete
    allowed, name = allowed_evictions(budgets[0], replicas), name_of(budgets[0])
    if allowed < 1:
        title = f"Allow one eviction at a time in PodDisruptionBudget {name}"
        required = f"all {replicas} members" if replicas > 1 else "the only member"
        why = f"it requires {required}, so a node with a member can never be drained"
    elif allowed > _tolerated(target):
        title = f"Limit PodDisruptionBudget {name} to one eviction at a time"
        why = f"it allows {allowed} of {replicas} members to be evicted at once; {who_must_serve(target.application)}"
    else:
        return None
    return target.finding(title, why, one_at_a_time(budgets[0]))


def _add_budget(target: Target) -> Finding | None:
    application = target.application
    selector = selector_of_members(target.objects, application, target.obj)
    if application.replicas < 2 or selector is None:
        return None  # for one member a PDB could only block the drain, or do nothing
    is_apart = len(sets_of_members(target.objects, application, target.obj)) == 1
    names = [target.workload.name] if is_apart else [w.name for w in application.workloads]
    budget = new_budget(target.obj, names[0], selector, target.of_kind("PodDisruptionBudget"))
    why = "without one, two nodes with members can be drained at the same time"
    return target.finding(f"Add a PodDisruptionBudget for {join_words(names)}", why, budget)


def _tolerated(target: Target) -> int:
    """Return how many members of this StatefulSet may be down at once, at least one. Other StatefulSets may have other roles."""
    application = target.application
    names = [m.name for m in application.members if m.workload is target.workload]
    enough = [n for n in range(1, len(names) + 1) if application.are_enough_without(names[:n])]
    return max(1, min(application.replicas - application.needed_for_writes, len(enough)))


def _spread(target: Target) -> Finding | None:
    """Put members on different nodes and in different zones with required rules, as the scheduler may ignore preferences."""
    workload, application = target.workload, target.application
    # The template's labels may contain a version. With them, pods of two revisions could share a node.
    selector = selector_of_members(target.objects, application, target.obj)
    sets = sets_of_members(target.objects, application, target.obj) if selector is not None else [target.obj]
    required = (rule for rule in rules_of(workload.pod_spec) if rule.is_required)
    rules = [r for r in required if all(matches(r.term.get("labelSelector"), pod_labels(s)) for s in sets)]
    keys = {rule.key for rule in rules}
    # Anti-affinity over zones implies different nodes.
    if (
        application.replicas < 2
        or {ZONE, HOSTNAME} <= keys
        or any(r.key == ZONE and not r.is_constraint for r in rules)
    ):
        return None
    selector, edits, shared, pending = selector or target.obj["spec"]["selector"], [], [], []
    if HOSTNAME not in keys:
        edits.append(with_terms(workload, [{"topologyKey": HOSTNAME, "labelSelector": selector}]))
        shared.append("node")
        pending.append(f"with fewer than {sum(s['spec'].get('replicas', 1) for s in sets)} nodes")
    if ZONE not in keys:
        edits.append(edit_pod_spec(target.obj, constraint_patch(workload.pod_spec, ZONE, selector, 1)))
        shared.append("zone")
        pending += [f"without nodes with the label {ZONE}", "if two volumes are in one zone"]
    why = (
        f"no required scheduling rule prevents two members from sharing a {' or '.join(shared)}. With the rule a member stays "
        f"Pending {' or '.join(pending)}"
    )
    return target.finding(f"Spread the members of {application.name if len(sets) > 1 else workload.name}", why, *edits)


def _zones(target: Target) -> Finding | None:
    """Let a workload that is restricted to one zone use all zones, so that it survives the loss of that zone."""
    edits = allow_all_zones(target.workload, target.of_kind("StorageClass"))
    if target.workload.replicas < 2 or not edits:
        return None
    why = "its pods or volumes are restricted to one zone, so all members fail with that zone. Existing volumes stay there"
    if edits[-1].ref.kind == "StorageClass":
        why += ". A StorageClass is immutable: delete it, which keeps its volumes, and apply it again"
    return target.finding(f"Allow {target.workload.name} in every zone", why, *edits)


# -- updates and restarts


TOLERATED_START = MINUTE
"""A probe that waits this long, and is not known to fail during a recovery, was probably chosen with the start in mind."""


def _readiness(target: Target) -> Finding | None:
    """Add a readiness probe: without one a rollout continues although updated members do not serve."""
    if probed_containers(target.obj) or not (change := add_readiness_probe(target.workload, target.application)):
        return None
    if probe_hazard(target.workload, target.application):
        return None
    why = "without one a pod is ready as soon as it runs, so an update stops the next member before this one serves"
    why = with_warning(why, "probe", is_probe_tried(target.workload, target.application))
    if note := first_start_note(target.workload, target.application):
        why += f". {note}"
    title = f"Add a readiness probe to container {main_container(target.obj)['name']}"
    if services := services_to_publish(target.workload, target.application):
        title += f", and set publishNotReadyAddresses on Service {join_words(map(name_of, services))}"
    return target.finding(title, why, change, *(edit(service, PUBLISH) for service in services))


def _min_ready(target: Target) -> Finding | None:
    """Let an update wait until the other members can reach the new pod."""
    why = "a new pod is ready while DNS caches still give the others its old address, and an update goes on to the next member"
    return target.finding_of(wait_for_dns(target.workload, target.application, cache_of(target.application)), why)


def _max_unavailable(target: Target) -> Finding | None:
    """Let an update replace one pod at a time."""
    return target.finding_of(one_pod_at_a_time(target.workload), "an update stops several members at once")


def _full_names(target: Target) -> Finding | None:
    """Name the members so that a new pod finds itself in /etc/hosts, and does not ask DNS."""
    why = "by a short name a new pod can get the address of its predecessor, and cannot start"
    return target.finding_of(qualify_names(target.workload, target.application, cache_of(target.application)), why)


def _startup(target: Target) -> Finding | None:
    """Add a startup probe: a liveness probe kills a member that needs longer to start than it tolerates, again and again."""
    workload, application = target.workload, target.application
    edits = [
        add_startup_probe(target.obj, container)
        for container in workload.pod_spec["containers"]
        if allows_less_than(container, TOLERATED_START if application.is_known else LONG_RECOVERY)
        or kills_recovery(workload, application, container)
    ]
    why = "a probe kills a member during a long recovery, again and again"
    title = f"Add a startup probe that allows {short_duration(MIN_STARTUP)}"
    return target.finding(title, with_warning(why, "probe"), *edits) if edits else None


def _parallel(target: Target) -> Finding | None:
    """With podManagementPolicy Parallel a revert replaces a broken pod instead of waiting for it (kubernetes/kubernetes#67250)."""
    workload, application = target.workload, target.application
    if (
        workload.replicas < 2
        or not workload.ordered
        or workload.on_delete
        or application.software.members.starts_in_order
    ):
        return None
    if not application.has_failover and application.holds_data:
        return None
    why = "with OrderedReady a revert waits forever for the broken pod. Do this only if the members may start at the same time"
    change = edit(target.obj, PARALLEL)
    return target.finding(
        f"Use podManagementPolicy Parallel for {workload.name}", f"{why}. {target.immutable()}", change
    )


def _partition(target: Target) -> Finding | None:
    """Remove the partition: without a reminder, the members below it keep the old revision for good."""
    if not target.workload.partition:
        return None
    why = "every update stops at the partition, and nothing reminds you of the members that keep the old revision"
    return target.finding(
        f"Remove the partition of {target.workload.name} after the canary", why, edit(target.obj, NO_PARTITION)
    )


def _recreate(target: Target) -> Finding | None:
    """Stop the old pod of a Deployment before the new one starts, as both cannot work on one volume; and run one pod only."""
    claim, pods = target.application.workloads[0].shared_claim, target.workload.replicas
    title, change = "the old pod before the new one starts", edit(target.obj, RECREATE)
    if claim and pods > target.application.replicas:
        why = f"its {pods} pods share PVC {claim}, which only one server can use"
        one_pod = edit(target.obj, {"spec": {"replicas": 1}})
        return target.finding(f"Run one pod of {target.application.name}, and stop {title}", why, one_pod, change)
    if not claim or (target.obj["spec"].get("strategy") or {}).get("type") == "Recreate":
        return None
    why = f"an update starts the new pod first, which waits for PVC {claim}"
    return target.finding(f"Stop {title}", why, change)


# -- data


def _storage(target: Target) -> Finding | None:
    """Keep the data of a member when its pod is deleted or the workload is scaled down."""
    workload = target.workload
    if workload.claim_templates and "whenScaled" in deleting_rules(workload):
        change = edit(target.obj, {"spec": {RETENTION: {"whenScaled": "Retain"}}})
        return target.finding(
            f"Retain the PVCs of {workload.name} on scale-down", "scaling down deletes the member's data", change
        )
    if workload.has_volumes or not target.application.is_known or not target.application.has_data_in(workload):
        return None
    fix = persist_data(Workload(target.obj, workload.context, workload.judgement))
    title = f"Give {'the members of ' * (workload.kind == 'StatefulSet')}{workload.name} persistent volumes"
    if workload.has_lasting_volume:
        title = f"In {workload.name}, {fix.title}"
    why = (
        "a member's data is deleted with its pod. Back up the data first, as each member restarts with an empty volume"
    )
    return (
        target.finding(title, f"{why}. {target.immutable()}" if fix.immutable else why, *fix.edits)
        if fix.edits
        else None
    )


# -- all of them


@dataclass(frozen=True, slots=True)
class Proposer:
    """What proposes one fix, or None if the workload does not need it.

    rank    the order among fixes with the same effect, lowest first
    kinds   of the workloads whose manifest it can change
    steps   the only steps of drills whose effect it can change; empty: all
    """

    propose: Callable[[Target], Finding | None]
    rank: int
    kinds: tuple[str, ...] = ("StatefulSet",)
    steps: frozenset[str] = frozenset()


ANY_KIND, DEPLOYMENT = ("StatefulSet", "Deployment"), ("Deployment",)
PLACING = EVICTING | {"crash", "cut-network", "scale"}
"""Where the members are matters when nodes or zones are lost, and when more members need a place."""

PROPOSERS = {
    "switchover": Proposer(_switchover, 0),
    "recreate": Proposer(_recreate, 0, DEPLOYMENT),
    "budget": Proposer(_budget, 1, ANY_KIND, EVICTING),
    "spread": Proposer(_spread, 2, steps=PLACING),
    "zones": Proposer(_zones, 3, steps=PLACING),
    "readiness": Proposer(_readiness, 4, ANY_KIND),
    "min-ready": Proposer(_min_ready, 4),
    "max-unavailable": Proposer(_max_unavailable, 4, steps=frozenset({"update"})),
    "full-names": Proposer(_full_names, 4),
    "replicas": Proposer(_replicas, 5),
    "parallel": Proposer(_parallel, 6),
    "host-name": Proposer(_host_name, 7, DEPLOYMENT),
    "storage": Proposer(_storage, 7, ANY_KIND),
    "empty-volume": Proposer(_empty_volume, 7, steps=frozenset({"lose-volume"})),
    "publish": Proposer(_publish, 8),
    "partition": Proposer(_partition, 9),
    "image-pull": Proposer(_image_pull, 10, ANY_KIND),
    "startup": Proposer(_startup, 11, ANY_KIND),
}
