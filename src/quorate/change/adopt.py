"""Give a renamed StatefulSet the volumes that it had under its former name, or under that of a volumeClaimTemplate.

All pods are stopped together, so that a member on the old data never meets one of the group that has formed on the empty
volumes. Then each PVC is created again for the old volume. No volume is deleted.
"""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from functools import partial

from quorate.change import guards, rebind
from quorate.change.claims import read_inventory
from quorate.change.rebind import Found, volume_ref
from quorate.engine import record
from quorate.engine.steps import Begin, Decision, Do, Done, Machine, Read, RefusedError, Stop, Wait, until_all
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.claims import is_fully_bound, reclaim_policy, volume_mode, volume_name
from quorate.kube.clock import MINUTE
from quorate.kube.objects import field_at, finalizers_of, is_terminating, labels_of, name_of, with_metadata
from quorate.kube.pod import claim_names
from quorate.kube.stateful_sets import claim_name, claim_templates, ordinals, parse_pod_name, template_names
from quorate.model.application import Application
from quorate.model.command import get, quorate
from quorate.model.fix import Create
from quorate.model.not_judged import with_shown_names
from quorate.model.storage.claim_usage import DELETED, TEMPLATE_GONE, WORKLOADS, claims_of, marked_until
from quorate.model.workload import Workload
from quorate.sources.cluster.writer import ClusterWriter

KIND = "pvc-adoption"


@dataclass(frozen=True, slots=True)
class Adoption:
    """What the record stores.

    former     the PVCs that are adopted, in words: "data-old-*"
    wanted     the manifests of the PVCs afterwards
    before     those of the bound PVCs that they replace, under both names
    policies   the reclaim policies at the start, by volume
    """

    former: str
    wanted: list[Obj]
    before: list[Obj]
    policies: dict[str, str]
    aborting: bool = False


def prepare(view: SetView, writer: ClusterWriter, options: Sequence[str]) -> tuple[Begin, tuple[str, ...]]:
    """Return how the adoption begins, and the notes of its plan. Raises RefusedError, RequestError."""
    obj = guards.check_set(view, needs_members=False)
    prefixes = _prefixes(view, obj, options)
    wanted, old = [], []
    for template in (t for t in claim_templates(obj) if name_of(t) in prefixes):
        labels = {**labels_of(template), **field_at(obj, "spec", "selector", "matchLabels")}
        for ordinal, claim in _old_claims(view, obj, template, prefixes[name_of(template)]).items():
            # Nothing of the old metadata is kept: a clean-up by the old labels must not find these PVCs.
            new = with_metadata(template, name=claim_name(name_of(template), view.name, ordinal), labels=labels)
            wanted.append(
                rebind.manifest_of_claim({**with_metadata(new, namespace=view.namespace), "spec": claim["spec"]})
            )
            old.append(claim)
    if reasons := list(_objections(view, writer, old)):
        raise RefusedError(*reasons)
    replaced = [c for one in wanted if (c := view.claims.get(name_of(one))) and volume_name(c)]
    volumes = {name: writer.read(volume_ref(name)) for name in map(volume_name, (*old, *replaced))}
    policies = {name: reclaim_policy(volume) or "Retain" for name, volume in volumes.items() if volume is not None}
    former = ", ".join(f"{prefix}-*" for prefix in prefixes.values())
    change = Adoption(former, wanted, list(map(rebind.manifest_of_claim, (*old, *replaced))), policies)
    is_renamed = any(p.startswith(f"{t}-") or not p.endswith(f"-{view.name}") for t, p in prefixes.items())
    return partial(record.create, kind=KIND, content=asdict(change), other_claims=old), tuple(_notes(obj, is_renamed))


def _numbered(view: SetView, prefix: str) -> dict[int, Obj]:
    """Return the PVCs PREFIX-N by ordinal."""
    parsed = ((*parse_pod_name(name), claim) for name, claim in view.claims.items())
    return dict(sorted((ordinal, claim) for start, ordinal, claim in parsed if start == prefix and ordinal >= 0))


def _prefixes(view: SetView, obj: Obj, options: Sequence[str]) -> dict[str, str]:
    """Return the names of the old PVCs without their ordinal, by claim template, for OLD or TEMPLATE=PREFIX."""
    templates, chosen = template_names(obj), dict[str, str]()
    for name, _, old in (option.rpartition("=") for option in options):
        if not name and any(_numbered(view, f"{template}-{old}") for template in templates):
            chosen |= {template: f"{template}-{old}" for template in templates}
            _check_nothing_is_left(view, chosen, old)
        elif name in templates or (not name and len(templates) == 1):
            chosen[name or templates[0]] = old
        else:
            raise RefusedError(
                f"{view.ref.argument} has the volumeClaimTemplates {', '.join(templates) or '(none)'}: give its former "
                f"name, or --adopt TEMPLATE=PREFIX for the PVCs PREFIX-0, PREFIX-1, ... ({get('pvc', n=view.namespace)})"
            )
    if len(set(chosen.values())) < len(chosen):
        raise RefusedError("two volumeClaimTemplates cannot adopt the same PVCs")
    return chosen


def _check_nothing_is_left(view: SetView, prefixes: dict[str, str], old: str) -> None:
    """Raise RefusedError if the former StatefulSet had another claim template: its data may be of no use without that."""
    labels = [labels_of(claim) for prefix in prefixes.values() for claim in _numbered(view, prefix).values()]
    known = {*prefixes.values(), *(f"{template}-{view.name}" for template in prefixes)}
    for name, claim in view.claims.items():
        prefix = parse_pod_name(name)[0]
        if prefix.endswith(f"-{old}") and prefix not in known and labels_of(claim) in labels:
            raise RefusedError(
                f"PVC {name} belonged to {old} too, but fits no volumeClaimTemplate of {view.ref.argument}: name the "
                "PVCs of each template with --adopt TEMPLATE=PREFIX"
            )


def _old_claims(view: SetView, obj: Obj, template: Obj, prefix: str) -> dict[int, Obj]:
    """Return the old PVC of each member. A StatefulSet without replicas takes as many as there are."""
    found = _numbered(view, prefix)
    members = list(ordinals(obj)) or [i for i, claim in found.items() if not marked_until(claim)]
    if missing := [f"{prefix}-{i}" for i in members or [0] if i not in found]:
        raise RefusedError(
            f"PVC {', '.join(missing)} not found ({get('pvc', n=view.namespace)}). Each member needs its old volume: "
            f"if there were fewer, scale {view.ref.argument} down first"
        )
    if more := [name_of(claim) for i, claim in found.items() if i not in members and not marked_until(claim)]:
        raise RefusedError(
            f"{view.ref.argument} has no member for {', '.join(more)}: scale it up first. If they were left by an "
            f"earlier scale-down: {quorate('claims', 'mark', *more, n=view.namespace)}"
        )
    for claim in (found[i] for i in members):
        if is_terminating(claim) or not is_fully_bound(claim) or volume_mode(claim) != volume_mode(template):
            raise RefusedError(
                f"PVC {name_of(claim)} must be Bound, with the volumeMode {volume_mode(template)}, and not Terminating "
                f"({get('pvc', name_of(claim), n=view.namespace, o='wide')})"
            )
    return {i: found[i] for i in members}


def _objections(view: SetView, writer: ClusterWriter, old: Sequence[Obj]) -> Iterator[str]:
    """Yield what still uses the old PVCs. A workload that is scaled to 0 would get empty ones when it runs again."""
    seen, names = read_inventory(writer, view.namespace), set(map(name_of, old))
    for resource in filter(seen.why_unread, WORKLOADS):
        yield f"{resource} could not be listed, and one may use the old PVCs"
    for claim in (c for c in claims_of(seen) if name_of(c.obj) in names):
        name = name_of(claim.obj)
        users = [f"pod/{name_of(p)}" for p in (*view.pods.values(), *view.other_pods) if name in claim_names(p)]
        if claim.owner and claim.idle not in (DELETED, TEMPLATE_GONE):
            users.insert(0, with_shown_names(claim.owner))
        if users:
            yield f"PVC {name} is still in use by {users[0]}: it can be adopted when that is gone"


def _notes(obj: Obj, is_renamed: bool) -> Iterator[str]:
    software = Application([Workload(obj)]).software
    if is_renamed and (software.members.rename or software.members.remove_first):
        yield (
            f"{software.name} stores the names of its members in its data, and the pods now have other names. It may "
            "not find its peers or its data until you change them as its manual says. Giving the StatefulSet its former "
            "name again avoids that"
        )
    yield "all pods stop together. If this command is interrupted, they stay stopped until you resume or abort"
    yield "what was written since the rename is only on the present volumes. They are kept, but nothing is merged"


def decide(view: SetView) -> Decision:
    """Return the next step. Raises DamagedRecordError."""
    if (stored := view.record or view.former) is None:
        return Done("the adoption has ended")
    change = record.parse(Adoption, stored)
    goal = change.before if change.aborting else change.wanted
    if view.record is None:
        is_held = any(rebind.HELD in finalizers_of(pod) for pod in view.pods.values())
        is_complete = all((c := view.claims.get(name_of(w))) and volume_name(c) == volume_name(w) for w in goal)
        return record.after_removal(view, is_held=is_held, is_complete=is_complete)
    refs = dict.fromkeys((*map(volume_ref, change.policies), *rebind.volumes_for(view, goal)))
    return Read(list(refs), partial(_decide, view, change, goal))


def _decide(view: SetView, change: Adoption, goal: Sequence[Obj], found: Found) -> Decision:
    why, pods = f"replaced by the adoption of {change.former}", [pod for _, pod in sorted(view.pods.items())]
    steps = (rebind.bind(view, claim, found, why) for claim in goal)
    if step := next((s for s in steps if s is not None), None):
        if isinstance(step, Do) and isinstance(step.action, Create):
            step = replace(step, is_minor=False, urgent=True)
        # The volumes first: a missing permission must not show only when the pods are down.
        retained = (rebind.set_policy(found.get(volume_ref(name)), "Retain", why) for name in change.policies)
        return next(filter(None, retained), None) or _stop_all(pods) or step
    if started := next(filter(None, (rebind.release(pod, f"start {name_of(pod)}") for pod in pods)), None):
        return started
    if not change.aborting and (unready := view.unready(view.members)):
        return Wait(until_all(unready, "ready"), 10 * MINUTE, view.diagnose_hint(), about=view.pods_named(unready))
    for name in filter(change.policies.__contains__, map(volume_name, goal)):
        if restored := rebind.set_policy(found.get(volume_ref(name)), change.policies[name]):
            return restored
    if change.aborting:
        return record.delete(view, Done(f"{view.ref.argument} and {change.former} have their own volumes again"))
    kept = f"the replaced volumes are kept until you delete them: {quorate('claims', n=view.namespace)}"
    return record.delete(view, Done(f"{view.ref.argument} has the volumes of {change.former}", (kept,)))


def _stop_all(pods: Sequence[Obj]) -> Do | Wait | None:
    """Return the next step until none runs: first all finalizers, then all deletions."""
    steps = [step for pod in pods if (step := rebind.stop(pod)) is not None]
    writes = sorted((step for step in steps if isinstance(step, Do)), key=lambda do: not do.is_minor)
    # A pod that was created after the plan must stop too.
    return replace(writes[0], urgent=True) if writes else next(iter(steps), None)


def abort(view: SetView) -> Do:
    """Return the write after which all PVCs get their own volumes back. Raises DamagedRecordError."""
    return record.update(view, "record that the adoption is aborted", asdict(replace(_change(view), aborting=True)))


def hold(view: SetView) -> Stop | None:
    """Stopped pods are not released: some may have their old volume already, and others not."""
    held = [name_of(pod) for _, pod in sorted(view.pods.items()) if rebind.is_held(pod)]
    return Stop(", ".join(held)) if held else None


def describe(view: SetView) -> str:
    change = _change(view)
    return f"{'give back' if change.aborting else 'adopt'} the volumes of {change.former}"


def _change(view: SetView) -> Adoption:
    assert view.record is not None
    return record.parse(Adoption, view.record)


MACHINE = Machine(
    KIND, decide, abort, describe, hold, "pods of {} stay stopped until you resume or abort", command="resize"
)
