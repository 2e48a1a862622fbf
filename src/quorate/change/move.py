"""Move the members of a StatefulSet to new volumes, one at a time: to another StorageClass, a smaller size or another zone.

A member's turn has three phases. In "copy" the old volume counts: it is copied while the member runs, and again after it has
stopped. In "swap" both have the same data, and the new one gets the name of the PVC. From "start" on the new one counts.
An abort takes the same turns in the other direction, as the old volumes lack what was written since.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from functools import partial
from typing import Any

from quorate.change.backups import until_snapshot_ready
from quorate.change.copy_jobs import FULL, IMAGE, Copy, Pass, job_refs, owned_by_record, remove_jobs, secret_ref
from quorate.change.crashes import crash_of
from quorate.change.rebind import (
    Found,
    bind,
    is_held,
    is_tied,
    manifest_of_claim,
    release,
    set_policy,
    stop,
    volume_ref,
    volumes_for,
)
from quorate.engine import record
from quorate.engine.group_view import GroupView
from quorate.engine.restarts import Restarts, until_budget_allows
from quorate.engine.steps import Act, Ask, Decision, Do, Done, Read, Stop, SwitchOver, Wait, until_all
from quorate.engine.view import SetView, open_rollout, why_down
from quorate.kube import Obj
from quorate.kube.claims import (
    annotation,
    can_lower_request,
    capacity,
    is_fully_bound,
    reclaim_policy,
    requested_storage,
    storage_class_name,
    volume_name,
)
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    annotations_of,
    field_at,
    is_terminating,
    labels_of,
    name_of,
    non_empty,
    uid_of,
    with_metadata,
    with_spec,
    without,
)
from quorate.kube.pod import claim_names, is_finished, node_of
from quorate.kube.quantity import compare, value
from quorate.kube.selectors import node_selector_matches
from quorate.kube.stateful_sets import min_ready_seconds, pod_name, template_names
from quorate.kube.volume_snapshots import GROUP, KIND, SNAPSHOTS
from quorate.model.command import get, quorate
from quorate.model.events import created_at, deleted_at
from quorate.model.fix import Create, ObjectRef
from quorate.model.storage.claim_usage import COPY_OF, STAGED

RSYNC, CLONE, SNAPSHOT, REBUILD = "rsync", "clone", "snapshot", "rebuild"
DISCARD = "discard"
"""The method by which a member that does not start gets its old volume back as it is."""
TIMEOUT = 10 * MINUTE


@dataclass(frozen=True, slots=True)
class MemberMove:
    """The move of one member.

    source, target   by claim template: the manifest of the PVC. A target has a volumeName as soon as that is final
    pod              the uid of the pod that was stopped, from the phase "swap" on
    is_back          whether the target is the volume from before the change
    """

    ordinal: int
    source: Obj
    target: Obj
    method: str
    phase: str = "copy"
    pod: str = ""
    is_back: bool = False

    def reversed(self, **fields: Any) -> "MemberMove":
        return replace(self, source=self.target, target=self.source, is_back=True, **fields)


@dataclass(frozen=True, slots=True)
class Move:
    """What the record of a resize stores of its move.

    classes, sizes   the wanted ones by claim template
    zones            by pod, for those that change their zone
    is_redundant     whether the other members stay ready while one is stopped
    policies         the reclaim policies that the volumes had, by name
    turn, moved      the MemberMove in progress, and those that are complete
    discards         the pods whose writes to their new volumes an abort may give up, if they are not ready
    keeps            whether an abort leaves the moved members where they are
    """

    classes: dict[str, str] = field(default_factory=dict)
    sizes: dict[str, str] = field(default_factory=dict)
    zones: dict[str, str] = field(default_factory=dict)
    method: str = RSYNC
    image: str = IMAGE
    snapshot_class: str = ""
    budgets: bool = True
    is_redundant: bool = False
    policies: dict[str, str] = field(default_factory=dict)
    turn: Obj = field(default_factory=dict)
    moved: Sequence[Obj] = ()
    discards: Sequence[str] = ()
    keeps: bool = False

    def pending(self, view: SetView) -> dict[int, dict[str, Obj]]:
        """Return the PVCs that have yet to move, by ordinal and claim template."""
        done = {turn["ordinal"] for turn in self.moved}
        found = {i: dict(self._misplaced(view, i)) for i in view.members if i not in done}
        return {ordinal: claims for ordinal, claims in found.items() if claims}

    def _misplaced(self, view: SetView, ordinal: int) -> Iterator[tuple[str, Obj]]:
        for template in template_names(view.obj or {"spec": {}}):
            if (claim := view.claim(template, ordinal)) is None:
                continue
            wanted = self.target_of(template, claim)
            is_smaller = compare(requested_storage(wanted), requested_storage(claim)) < 0
            if (
                (is_smaller and not can_lower_request(claim, requested_storage(wanted)))
                or storage_class_name(wanted) != storage_class_name(claim)
                or view.members[ordinal] in self.zones
            ):
                yield template, claim

    def target_of(self, template: str, claim: Obj) -> Obj:
        """Return the manifest of the PVC that replaces this one."""
        manifest, name = manifest_of_claim(claim), self.classes.get(template) or storage_class_name(claim)
        of_class = () if name == storage_class_name(claim) else ("volumeAttributesClassName",)
        size = {"requests": {"storage": self.sizes.get(template) or requested_storage(claim)}}
        spec = without(manifest["spec"], "volumeName", *of_class)
        origin = {COPY_OF: annotation(claim, COPY_OF) or volume_name(claim)} if self.method != REBUILD else {}
        manifest = with_metadata(manifest, annotations=without(annotations_of(manifest), COPY_OF) | origin)
        return {**manifest, "spec": {**spec, "storageClassName": name, "resources": size}}


def move_of(view: SetView) -> Move:
    """Raises DamagedRecordError."""
    assert view.record is not None
    move = record.parse(Move, view.record, record.load(view.record).get("move") or {})
    for turn in filter(None, (move.turn, *move.moved)):
        record.parse(MemberMove, view.record, turn)
    return move


def decide(view: SetView) -> Decision | None:
    """Return the next step; None when all members have the volumes that they should have. Raises DamagedRecordError."""
    moving = _Moving.of(view)
    return moving.reading(_MemberMoving.decide) if moving.move.turn else moving.choose()


def hold(view: SetView) -> Decision | None:
    """Return the next step towards leaving no member stopped: on its old volume, unless its PVC is already deleted."""
    if view.record is None or not field_at(record.load(view.record), "move", "turn"):
        return None
    return _Moving.of(view).reading(_MemberMoving.hold)


def notes_on_result(view: SetView, *, is_aborted: bool) -> Iterator[str]:
    """Yield what is left when the move has ended."""
    moved = [MemberMove(**turn) for turn in move_of(view).moved]
    if is_aborted and moved:
        yield f"on their new volumes: {', '.join(pod_name(view.name, turn.ordinal) for turn in moved)}"
    if moved or (is_aborted and move_of(view).policies):
        which = "volumes that a member has left" if is_aborted else "old volumes"
        yield f"the {which} are kept, and cost money until you delete them: {quorate('claims', n=view.namespace)}"


@dataclass(frozen=True)
class _Moving:
    """A move as it stands. The other fields are those of resize.Change."""

    view: SetView
    move: Move
    aborting: bool
    queries: bool
    switchover: bool
    ignored: Sequence[str]

    @classmethod
    def of(cls, view: SetView) -> "_Moving":
        assert view.record is not None
        stored = record.load(view.record)
        return cls(view, move_of(view), *(stored[key] for key in ("aborting", "queries", "switchover", "ignored")))

    def save(self, summary: str, turn: MemberMove | None, **fields: Any) -> Do:
        assert self.view.record is not None
        move = replace(self.move, turn=asdict(turn) if turn else {}, **fields)
        return record.update(
            self.view, f"record that {summary}", record.load(self.view.record) | {"move": asdict(move)}
        )

    @property
    def waiting(self) -> list[int]:
        """The members whose turn has not ended."""
        if not self.aborting:
            return list(self.move.pending(self.view))
        return [
            turn["ordinal"] for turn in self.move.moved if turn["ordinal"] in self.view.members and not self.move.keeps
        ]

    def gate(self, group: GroupView) -> Restarts:
        pending = [self.view.members[i] for i in self.waiting]
        return Restarts(self.view, group, TIMEOUT, self.switchover, pending, ignored=self.ignored)

    def until_settled(self) -> Wait | Stop | None:
        """Return why no member may be stopped now."""
        view = self.view
        if unready := view.unready(view.members):
            return Wait(until_all(unready, "ready"), TIMEOUT, view.diagnose_hint(), about=view.pods_named(unready))
        if rollout := open_rollout(view):
            return Wait(f"until the rollout of {view.ref.argument} is complete ({rollout})", TIMEOUT)
        seconds = min_ready_seconds(view.obj or {"spec": {}})
        if left := max(view.time_until_ready_for(i, seconds) for i in view.members):
            return Wait("until all pods have been ready for minReadySeconds", TIMEOUT + seconds * SECOND, at_least=left)
        return next(map(Stop, view.dying_claims(view.members)), None)

    def choose(self) -> Decision | None:
        """Return the step that begins the next turn: the highest ordinal first, the leader last."""
        view, waiting = self.view, self.waiting
        if not waiting:
            return self._until_back() if self.aborting else None
        if self.aborting and (stuck := [i for i in waiting if view.unready([i])]):
            if given_up := [i for i in stuck if view.members[i] in self.move.discards]:
                return self._begin(given_up[0], DISCARD)
            name = view.members[stuck[0]]
            hint = (
                f"its data is copied back only while it works. To return to its old volume as it was when {name} was stopped, "
                f"without what was written since, abort with --discard-writes {name}"
            )
            return Wait(until_all([name], "ready"), TIMEOUT // 2, hint, detail=why_down(view.pods.get(stuck[0], {})))
        if unsettled := self.until_settled():
            return unsettled
        if left := next((c for name, c in view.claims.items() if name in self._staged_names(waiting)), None):
            gone = Wait(
                f"until PVC {name_of(left)} of an earlier move is gone", hint="a pod may still name it", about=(left,)
            )
            return gone if is_terminating(left) else Do.delete(f"delete PVC {name_of(left)}", left, is_minor=True)

        def first(group: GroupView) -> Do | Act | Wait:
            gate = self.gate(group)
            ordinal = min(
                waiting, key=lambda i: (i in group.leaders.ordinals, not gate.goes_first(view.members[i]), -i)
            )
            # The way back overwrites the old volume, so the new one must be known to be good.
            doubt = gate.until_caught_up([view.members[ordinal]]) if self.aborting else None
            return doubt or self._begin(ordinal, RSYNC if self.aborting else self.move.method)

        return Ask(first, self.queries)

    def _staged_names(self, members: Sequence[int]) -> set[str]:
        claims = (self.view.claim(t, i) for t in template_names(self.view.obj or {"spec": {}}) for i in members)
        return {STAGED + name_of(claim) for claim in claims if claim is not None}

    def _begin(self, ordinal: int, method: str) -> Do:
        summary = f"{self.view.members[ordinal]} is next"
        if self.aborting:
            earlier = next(MemberMove(**turn) for turn in self.move.moved if turn["ordinal"] == ordinal)
            return self.save(f"{summary} to return", earlier.reversed(method=method, phase="copy", pod=""))
        claims = self.move.pending(self.view)[ordinal]
        source = {template: manifest_of_claim(claim) for template, claim in claims.items()}
        target = {template: self.move.target_of(template, claim) for template, claim in claims.items()}
        return self.save(summary, MemberMove(ordinal, source, target, method))

    def _until_back(self) -> Wait | None:
        """An abort waits for a member that it has just started, but not for one that has other trouble."""
        view = self.view
        pods = (pod for pod in view.pods.values() if not is_finished(pod))
        if view.away(view.members) and all(view.now < (deleted_at(pod) or view.now) + MINUTE for pod in pods):
            return Wait(until_all(view.unready(view.members), "ready"), TIMEOUT, view.diagnose_hint())
        young = [i for i in view.members if i in view.pods and view.now - (created_at(view.pods[i]) or 0) < 2 * MINUTE]
        return Wait(until_all(unready, "ready")) if (unready := view.unready(young)) else None

    def reading(self, then: Callable[["_MemberMoving"], Decision]) -> Read:
        """Return the request for what a turn is about."""
        view, turn = self.view, MemberMove(**self.move.turn)
        claims = [*turn.source.values(), *turn.target.values(), *map(_staged, turn.target.values())]
        pod = view.pods.get(turn.ordinal, {"metadata": {"name": ""}, "spec": {}})
        claims += filter(None, map(view.claims.get, claim_names(pod)))
        node = node_of(pod)
        refs = [*volumes_for(view, claims), *job_refs(view), *[ObjectRef("Node", "", node)] * bool(node)]
        if turn.method == SNAPSHOT and turn.phase == "copy":
            refs += (_snapshot_ref(claim) for claim in turn.source.values())
        return Read(refs, lambda found: then(_MemberMoving(self, view, turn, found)))


def _staged(claim: Obj) -> Obj:
    meta = {"name": STAGED + name_of(claim), "namespace": claim["metadata"]["namespace"]}
    return {**claim, "metadata": {**meta, "labels": {"app.kubernetes.io/managed-by": "quorate"}}}


def _snapshot_ref(claim: Obj) -> ObjectRef:
    return ObjectRef(KIND, claim["metadata"]["namespace"], STAGED + name_of(claim), SNAPSHOTS)


@dataclass(frozen=True)
class _MemberMoving:
    """The turn of one member as it stands."""

    moving: _Moving
    view: SetView
    turn: MemberMove
    found: Found

    @property
    def name(self) -> str:
        return pod_name(self.view.name, self.turn.ordinal)

    @property
    def pod(self) -> Obj | None:
        return self.view.pods.get(self.turn.ordinal)

    @property
    def why_kept(self) -> str:
        return f"{self.name} {'returned from it in an abort' if self.turn.is_back else 'was moved to a new volume'}"

    @property
    def is_unwanted(self) -> bool:
        moving = self.moving
        return moving.move.keeps if self.turn.is_back else moving.aborting

    def decide(self) -> Decision:
        if self.turn.phase != "copy":
            return self._swap() if self.turn.phase == "swap" else self._start()
        if self.is_unwanted or self.turn.ordinal not in self.view.members:
            return self._let_go() or self._give_up()
        return self._copy()

    def hold(self) -> Decision:
        step = self._swap(is_left=True) if self.turn.phase == "swap" else self._let_go()
        if isinstance(step, Ask):  # It would stop a member that runs.
            return Done("held")
        return step or Done("held")

    def _let_go(self) -> Do | Wait | Stop | None:
        """A stopped member starts only on the volumes that count, also if another client has deleted their PVCs."""
        is_moved = self.turn.phase == "start"
        if is_held(self.pod) and (step := self._bind(self.turn.target if is_moved else self.turn.source)):
            return step
        volume = "new" if is_moved != self.turn.is_back else "old"
        return release(self.pod, f"start {self.name} on its {volume} volume") or remove_jobs(self.view, self.found)

    def _bind(self, claims: Mapping[str, Obj]) -> Do | Wait | Stop | None:
        for claim in claims.values():
            if step := bind(self.view, claim, self.found, self.why_kept):
                return remove_jobs(self.view, self.found) or step
        return None

    def _give_up(self) -> Do:
        """Remove the copy. The volume of a reverse turn stays, as it is set to Retain."""
        for claim in self.turn.target.values():
            if not self.turn.is_back and (step := self._restore_policy(claim)):
                return step
            if (staged := self.view.claims.get(STAGED + name_of(claim))) is not None and not is_terminating(staged):
                return Do.delete(f"delete PVC {name_of(staged)}", staged, urgent=True)
        restored = next(filter(None, map(self._restore_policy, self.turn.source.values())), None)
        return restored or self.moving.save(f"{self.name} stays", None)

    def _restore_policy(self, claim: Obj) -> Do | None:
        policy = self.moving.move.policies.get(volume_name(claim))
        return set_policy(self.found.get(volume_ref(volume_name(claim))), policy) if policy else None

    def _has(self, claims: Mapping[str, Obj]) -> bool:
        """Whether the member's PVCs are these."""
        present = ((claim, self.view.claims.get(name_of(claim))) for claim in claims.values())
        return all(has and volume_name(has) == volume_name(claim) and not is_terminating(has) for claim, has in present)

    # -- copy

    def _copy(self) -> Decision:
        view, turn, pod = self.view, self.turn, self.pod
        if turn.method == DISCARD:
            if pod is None:
                return Wait(f"until {self.name} exists", hint=view.diagnose_hint())
            if view.unready([turn.ordinal]):
                return self._stop_to_discard(pod) or self._to_swap(pod)
            return self._let_go() or self._give_up()
        if not self._has(turn.source):
            return Stop(f"another client has deleted or replaced a PVC of {self.name}: {get('pvc', n=view.namespace)}")
        if pod is not None and is_held(pod):
            others = [i for i in view.members if i != turn.ordinal]
            lost = others if self.moving.move.is_redundant else {*view.away(others), *view.down}.intersection(others)
            if names := view.unready(lost):
                return Stop(f"{', '.join(names)} became unavailable while {self.name} was stopped")
            if step := stop(pod) or self._stage():
                return step
            return (
                self._to_swap(pod)
                if turn.method == REBUILD
                else self._copy_once(pod, "final", partial(self._to_swap, pod))
            )
        if pod is None or view.unready([turn.ordinal]):
            return Wait(until_all([self.name], "ready"), TIMEOUT, view.diagnose_hint(turn.ordinal))
        is_exclusive = any("ReadWriteOncePod" in claim["spec"]["accessModes"] for claim in turn.source.values())
        kind: Pass = "prepare" if is_exclusive or turn.method == REBUILD else "first"
        gated = Ask(partial(self._stop, pod), self.moving.queries)
        return self._stage() or self._copy_once(pod, kind, lambda: self.moving.until_settled() or gated)

    def _stage(self) -> Do | Wait | Stop | None:
        """Return the next step until each new volume has a PVC."""
        for template, claim in self.turn.target.items():
            staged, source = _staged(claim), name_of(claim)
            if volume_name(claim):
                if step := bind(self.view, staged, self.found, self.why_kept):
                    return step
            elif (present := self.view.claims.get(name_of(staged))) is None:
                if self.turn.method == SNAPSHOT and (snapshotting := self._snapshot(claim)):
                    return snapshotting
                seeds = {
                    CLONE: {"kind": claim["kind"], "name": source},
                    SNAPSHOT: {"apiGroup": GROUP, "kind": KIND, "name": name_of(staged)},
                }
                seeded = with_spec(staged, **non_empty(dataSource=seeds.get(self.turn.method)))
                what = f"{requested_storage(claim)} in class {storage_class_name(claim)}"
                return Do(
                    f"create a volume of {what} for {self.name} ({template})",
                    Create.of(seeded),
                    is_retried=bool(self.moving.move.moved),
                )
            elif is_terminating(present):
                return Stop(f"another client has deleted PVC {name_of(present)}")
        return None

    def _snapshot(self, claim: Obj) -> Do | Wait | None:
        """Return the next step until a PVC has a ready snapshot. Its age does no harm: the final copy compares checksums."""
        ref = _snapshot_ref(claim)
        snapshot = self.found.get(ref)
        if snapshot is None:
            spec = {
                "source": {"persistentVolumeClaimName": name_of(claim)},
                "volumeSnapshotClassName": self.moving.move.snapshot_class,
            }
            creation = owned_by_record(self.view, ref, f"{GROUP}/v1", spec=spec)
            return Do(f"take a snapshot of PVC {name_of(claim)}", creation, urgent=True)
        hint = "to do without a snapshot, abort and use --method rsync"
        if is_terminating(snapshot):  # It may say that it is ready, but cannot be restored.
            return Wait(f"until the earlier {ref.argument} is gone", hint=hint, about=(snapshot,))
        return until_snapshot_ready(snapshot, hint)

    def _copy_once(self, pod: Obj, kind: Pass, then: Callable[[], Decision]) -> Decision:
        """Return the next step of this copy, or what follows it."""
        turn, move, volumes, places = self.turn, self.moving.move, {}, []
        for template, claim in turn.target.items():
            size, old = requested_storage(claim), self.found.get(volume_ref(volume_name(turn.source[template])))
            is_smaller = old is not None and compare(size, capacity(old)) < 0 and not turn.is_back
            volumes[template] = name_of(claim), STAGED + name_of(claim), int(value(size) * FULL) // 1024 * is_smaller
            new = self.found.get(volume_ref(volume_name(self.view.claims[STAGED + name_of(claim)])))
            places.append(field_at(new, "spec", "nodeAffinity").get("required"))
        if (node := self.found.get(ObjectRef("Node", "", node_of(pod)))) is None:
            return Stop(f"the node of {self.name} has been deleted")
        zone = "" if turn.is_back else move.zones.get(self.name, "")
        is_remote = zone not in ("", labels_of(node).get(ZONE)) or not all(
            node_selector_matches(p, node) for p in places if p
        )
        if is_remote and (tied := next(self._tied_claims(pod), "")):
            return Stop(
                f"the new volume of {self.name} is not in reach of {name_of(node)}, and PVC {tied} ties the pod to that place: "
                "abort, and use a StorageClass with WaitForFirstConsumer, or move that PVC too"
            )
        back = " back" * turn.is_back
        summary = {
            "prepare": f"mount the new volume of {self.name} once",
            "first": f"start copying the data of {self.name}{back} while it runs",
            "final": f"start the final copy of {self.name}, which compares checksums",
        }[kind]

        def step(more: Found) -> Decision:
            copy = Copy(self.view, {**self.found, **more}, pod, volumes, kind, move.image, zone, is_remote)
            decision = copy.next_step(summary)
            if turn.is_back and kind != "prepare" and isinstance(decision, Do) and not decision.is_minor:
                return replace(decision, irreversible="it overwrites the volume from before the move")
            return decision or then()

        return Read([secret_ref(self.view)] * (is_remote and kind != "prepare"), step)

    def _tied_claims(self, pod: Obj) -> Iterator[str]:
        """Yield the member's PVCs that do not move, and that only some nodes can mount."""
        for name in sorted({*claim_names(pod)} & {*self.view.claims} - {*map(name_of, self.turn.source.values())}):
            if is_tied(self.found.get(volume_ref(volume_name(self.view.claims[name]))) or {"spec": {}}):
                yield name

    def _stop(self, pod: Obj, group: GroupView) -> Do | Wait | SwitchOver | Act | Stop:
        if step := self.moving.gate(group).before_restart(self.name):
            return step
        if self.turn.method == REBUILD and (group.status is None or self.turn.ordinal in group.leaders.ordinals):
            return Stop(
                f"{self.name} may be the leader, which must not start on an empty volume: abort, and use --method rsync"
            )
        held_back = until_budget_allows(self.view, pod, TIMEOUT) if self.moving.move.budgets else None
        stopping = held_back or stop(pod)
        assert stopping is not None
        return stopping

    def _stop_to_discard(self, pod: Obj) -> Ask | Wait | None:
        """Return the next step until a member whose writes are given up has stopped. Ready or not, it may still vote."""
        step = stop(pod)
        if not isinstance(step, Do):
            return step
        stopping = replace(step, irreversible=f"{self.name} loses what it has written since its move")
        return Ask(lambda group: self.moving.gate(group).before_restart(self.name) or stopping, self.moving.queries)

    def _to_swap(self, pod: Obj) -> Do | Wait:
        turn, target = self.turn, dict(self.turn.target)
        for template, claim in turn.target.items():
            if not volume_name(claim):
                if not is_fully_bound(staged := self.view.claims[STAGED + name_of(claim)]):
                    return Wait(f"until PVC {name_of(staged)} is Bound", MINUTE, about=(staged,))
                target[template] = with_spec(claim, volumeName=volume_name(staged))
        volumes = (
            self.found.get(volume_ref(volume_name(claim))) for claim in (*turn.source.values(), *target.values())
        )
        policies = {name_of(volume): reclaim_policy(volume) for volume in volumes if volume} | self.moving.move.policies
        swapping = replace(turn, target=target, phase="swap", pod=uid_of(pod))
        return self.moving.save(f"the copy of {self.name} is complete", swapping, policies=policies)

    # -- swap and start

    def _swap(self, *, is_left: bool = False) -> Decision:
        turn, save = self.turn, self.moving.save
        is_stopped = self.pod is not None and is_held(self.pod) and uid_of(self.pod) == turn.pod
        # As long as it has not run on the new volumes, the old ones still have everything.
        if is_stopped and self.is_unwanted and not turn.is_back and (step := self._bind(turn.source)):
            return step
        if self._has(turn.source) and (is_left or self.is_unwanted or not is_stopped):
            return save(f"the copy of pod {turn.pod} does not count", replace(turn, phase="copy"))
        if not is_stopped and not self._has(turn.target):
            return self._recapture()
        done = save(f"{self.name} has the volumes of pod {turn.pod}'s copy", replace(turn, phase="start"))
        return self._bind(turn.target) or done

    def _recapture(self) -> Decision:
        """Someone has removed the finalizer in the middle of the swap, so the member may have started on other volumes."""
        turn, pod = self.turn, self.pod
        if not (self.name in self.moving.move.discards and self.moving.aborting):
            old = ", ".join(f"pv/{volume_name(claim)}" for claim in turn.source.values())
            return Stop(
                f"another client has released {self.name} while its PVCs were replaced, so it may run on an empty volume. Its data "
                f"is in {old}. To return there, without what it has written since, abort with --discard-writes {self.name}"
            )
        if pod is None:
            return Wait(f"until {self.name} exists", hint=self.view.diagnose_hint())
        back = replace(turn if turn.is_back else turn.reversed(), method=DISCARD, pod=uid_of(pod))
        return self._stop_to_discard(pod) or self.moving.save(f"{self.name} returns", back)

    def _start(self) -> Decision:
        view, turn, moving = self.view, self.turn, self.moving
        if step := self._let_go() or next(filter(None, map(self._restore_policy, turn.target.values())), None):
            return step
        moved = [other for other in moving.move.moved if other["ordinal"] != turn.ordinal]
        done = moving.save(
            f"{self.name} has {'returned' if turn.is_back else 'moved'}",
            None,
            moved=moved + [asdict(turn)] * (not turn.is_back),
        )
        if self.is_unwanted or turn.ordinal not in view.members:
            return done
        within = 6 * HOUR if turn.method == REBUILD else TIMEOUT
        if view.unready([turn.ordinal]):
            waiting = Wait(
                until_all([self.name], "ready"),
                within,
                view.diagnose_hint(turn.ordinal),
                detail=why_down(self.pod or {}),
                about=(self.pod,),
            )
            return crash_of(view, turn.ordinal) or waiting
        if not moving.queries:
            return done
        return Ask(lambda group: replace(moving.gate(group), within=within).until_caught_up([self.name]) or done, True)
