"""Process the desired and condemned replicas in order (Kubernetes: stateful_set_control.go).

An ordered set changes one pod at a time and stops at the first unavailable one. A parallel set processes all pods in batches
of 1, 2, 4, ... and stops after a batch with an error.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.simulator.controllers import slowstart
from quorate.simulator.controllers.statefulset import claims, events
from quorate.simulator.controllers.statefulset.claims import ClaimOwners
from quorate.simulator.controllers.statefulset.names import PODS
from quorate.simulator.controllers.statefulset.pods import Replica, identity_matches, storage_matches, updated_pod
from quorate.simulator.runtime.plan import Action, Batch, Create, Delete, Ref, Update

_CONFLICT = frozenset({"Conflict"})
_NOT_FOUND = frozenset({"NotFound"})
_ALREADY_EXISTS = frozenset({"AlreadyExists"})
MAX_BATCH_SIZE = 500


class Step(NamedTuple):
    """The result for one pod. `stop`: an ordered set ends its sync here. `failed`: the sync is retried with back-off."""

    actions: Sequence[Action] = ()
    stop: bool = False
    failed: bool = False


DONE, WAIT = Step(), Step(stop=True)


class SyncContext(NamedTuple):
    """What all steps of one sync share.

    `claims`: by name. `foreign_pods`: names taken by pods of other owners. `build`: returns the new pod of a missing replica.
    `ordinals`: the desired ones.
    """

    stateful_set: Obj
    claims: Mapping[str, Obj]
    foreign_pods: frozenset[str]
    build: Callable[[Replica], Obj]
    ordinals: range
    ordered: bool

    def claim_owners(self, replica: Replica) -> ClaimOwners:
        uid = replica.pod["metadata"]["uid"] if replica.pod is not None else ""
        return ClaimOwners(self.stateful_set, replica.name, uid, replica.ordinal, replica.ordinal in self.ordinals)


def run_for_all(
    context: SyncContext, replicas: Sequence[Replica], process: Callable[[SyncContext, Replica], Step]
) -> tuple[list[Batch], Step | None]:
    """Run a step for all replicas (runForAll). Return their actions, and the step that ended the sync; None if none did."""
    batches: list[Batch] = []
    if context.ordered:
        for replica in replicas:
            step = process(context, replica)
            if step is DONE:
                continue
            if step.actions:
                batches.append((tuple(step.actions),))
            if step.stop or step.failed:
                return batches, step
        return batches, None
    for batch in slowstart.batches(replicas, MAX_BATCH_SIZE):
        steps = [process(context, replica) for replica in batch]
        chains = [tuple(step.actions) for step in steps if step.actions]
        if chains:
            batches.append(tuple(chains))
        for step in steps:
            if step.failed:
                return batches, step
    return batches, None


def process_replica(context: SyncContext, replica: Replica) -> Step:
    """Create, replace, wait for or update a desired replica (processReplica)."""
    stateful_set = context.stateful_set
    if replica.finished:
        deletions = [] if replica.terminating else [delete(stateful_set, replica)]
        return Step(deletions, stop=True)
    if not replica.created:
        return _create_replica(context, replica)
    actions: list[Action] = []
    if replica.phase == "Pending" and stateful_set["spec"].get("volumeClaimTemplates"):
        actions, error = claims.create_missing_claims(stateful_set, replica.name, replica.ordinal, context.claims, None)
        if error:
            return Step(actions, failed=True)
        actions += claims.update_claim_owners(context.claim_owners(replica), context.claims)
    if context.ordered and replica.unavailable:
        return Step(actions, stop=True) if actions else WAIT
    owners_match = claims.claim_owners_match(context.claim_owners(replica), context.claims)
    if owners_match and storage_matches(stateful_set, replica) and identity_matches(stateful_set, replica):
        return Step(actions) if actions else DONE
    return _update_replica(context, replica, actions, owners_match)


def _create_replica(context: SyncContext, replica: Replica) -> Step:
    stateful_set = context.stateful_set
    owners = context.claim_owners(replica)
    if claims.has_stale_claim(owners, context.claims):
        return WAIT
    actions, error = claims.create_missing_claims(stateful_set, replica.name, replica.ordinal, context.claims, "Create")
    if error:
        actions.append(events.failure_event(stateful_set, "Create", replica.name, error))
        return Step(actions, failed=True)
    if replica.name in context.foreign_pods:
        return Step(actions, failed=True)
    actions.append(
        Create(PODS, context.build(replica), events.pod_events(stateful_set, "Create", replica.name, _ALREADY_EXISTS))
    )
    actions += claims.update_claim_owners(owners, context.claims)
    return Step(actions, stop=True)


def _update_replica(context: SyncContext, replica: Replica, actions: list[Action], owners_match: bool) -> Step:
    """Update identity, claims and their owners. As in Kubernetes, a change of the owners alone also causes an Update event."""
    stateful_set = context.stateful_set
    has_storage = storage_matches(stateful_set, replica)
    if not has_storage:
        created, error = claims.create_missing_claims(
            stateful_set, replica.name, replica.ordinal, context.claims, "Update"
        )
        actions += created
        if error:
            actions.append(events.failure_event(stateful_set, "Update", replica.name, error))
            return Step(actions, failed=True)
    if not owners_match:
        actions += claims.update_claim_owners(context.claim_owners(replica), context.claims)
    if has_storage and identity_matches(stateful_set, replica):
        return Step([*actions, events.success_event(stateful_set, "Update", replica.name)])
    pod_events = events.pod_events(stateful_set, "Update", replica.name, _CONFLICT)
    return Step([*actions, Update(PODS, updated_pod(stateful_set, replica), events=pod_events)])


def update_condemned_claims(context: SyncContext, replica: Replica) -> Step:
    """Update the owners of a condemned replica's claims by the retention policy."""
    owners = context.claim_owners(replica)
    if claims.claim_owners_match(owners, context.claims):
        return DONE
    return Step(claims.update_claim_owners(owners, context.claims))


def process_condemned(context: SyncContext, replica: Replica, first_unavailable: Replica | None) -> Step:
    """Delete a condemned replica (processCondemned).

    An ordered set waits for an unavailable replica before it deletes it, except for `first_unavailable`.
    """
    if replica.terminating:
        return WAIT
    if context.ordered and replica.unavailable and replica is not first_unavailable:
        return WAIT
    return Step([delete(context.stateful_set, replica)], stop=True)


def delete(stateful_set: Obj, replica: Replica) -> Delete:
    ref = Ref(PODS, stateful_set["metadata"]["namespace"], replica.name)
    return Delete(ref, events=events.pod_events(stateful_set, "Delete", replica.name, _NOT_FOUND))
