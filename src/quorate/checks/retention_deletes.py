"""retention-deletes"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import AUTOSCALERS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, built_in_drill, consequence
from quorate.checks._retention import RETENTION, deleting_rules, retains_volumes
from quorate.checks._storage import claim_sources
from quorate.checks._storage_trial import NAMESPACE, new_class, plain_claim, plain_set, started
from quorate.checks.check import check
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.patch.merge import apply_merge_patch
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, edit


@check(
    "retention-deletes",
    "Scaling down or deleting the set deletes its data",
    severity="error",
    sources=("a2", "a17"),
    reads="persistentVolumeClaimRetentionPolicy, the reclaim policy of the volumes, autoscalers",
    proof="the drill scale-down-up; a single member is scaled to 0. If that loses nothing, as the others have copies, the set is scaled to 0 or deleted: "
    "that is a warning",
    fix="Retain for whenScaled and whenDeleted",
    silent="caches, and other software whose volumes hold nothing of its own; volumes with the reclaim policy Retain",
)
def retention_deletes(scope: Scope) -> Iterator[Finding]:
    """The retention policy of the set deletes the claims of its members when it is scaled down or deleted, and with
    them the data.
    """
    for workload in (w for w in scope.stateful_sets if w.keeps_data):
        rules = deleting_rules(workload)
        if not rules or retains_volumes(workload):
            continue
        change = edit(workload.obj, {"spec": {RETENTION: dict.fromkeys(rules, "Retain")}})
        autoscaler = _autoscaler(workload) if "whenScaled" in rules else ""
        yield Finding(
            subject=workload.ref,
            field=f"spec.{RETENTION}",
            message=f"{' and '.join(rules)} {'is' if len(rules) == 1 else 'are'} Delete{', and an autoscaler scales it' if autoscaler else ''}",
            evidence=(
                f"{RETENTION} deletes its claims; nothing tells that their volumes are retained",
                *filter(None, [autoscaler]),
            ),
            simulation=ClaimsDeleted(
                plain_set(workload, claim_sources(workload)[0]), tuple(rules), _is_alone(workload)
            ),
            fix=Fix(
                f"set {' and '.join(rules)} to Retain",
                (change,),
                risk="no pod restarts. Claims that are left over then cost money until they are deleted: quorate claims lists them",
            ),
            workload=workload.ref,
        )


def _is_alone(workload: AuditedWorkload) -> bool:
    return workload.application is not None and workload.application.is_single and workload.application.is_known


def _autoscaler(workload: AuditedWorkload) -> str:
    for autoscaler in workload.scope.list(AUTOSCALERS):
        target = (autoscaler.get("spec") or {}).get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", workload.ref.name):
            return f"HorizontalPodAutoscaler {autoscaler['metadata']['name']} may scale it down at any time"
    return ""


def _scale_down_up(trial: Trial) -> Simulated | None:
    """Compare the lost writes, not the verdicts: a server that is scaled away may be missed with any policy."""
    drill = built_in_drill("scale-down-up")
    before = trial.simulator.outcome(trial.objects, trial.workload, drill)
    if not before.lost_writes:
        return None
    after, application = trial.simulator.outcome(trial.fixed, trial.workload, drill), trial.application(trial.objects)
    if after.lost_writes >= before.lost_writes:
        return None
    return Simulated(
        f"scaling down by one and up again {consequence(before, application)}",
        drill.name,
        "lost",
        "kept",
        before.why,
        fix_helps=True,
        at_most="error" if application.is_known else "warning",
    )


@dataclass(frozen=True, slots=True)
class ClaimsDeleted:
    """A Play.

    rules      those of the retention policy that say Delete
    is_alone   whether it is known software with one member: the drill scales no set to 0, but any scale-down of this one does
    """

    stateful_set: Obj
    rules: tuple[str, ...]
    is_alone: bool

    def __call__(self, trial: Trial) -> Simulated:
        if "whenScaled" in self.rules and not self.is_alone:
            with suppress(RehearsalError):  # what follows needs no more than the claim template
                if (proof := _scale_down_up(trial)) is not None:
                    return proof
        action = "scaling it to 0" if "whenScaled" in self.rules else "deleting the set"
        if self._keeps_volume(trial, "Delete"):
            return refuted(f"{action} leaves the volumes", "set-removal", "kept", "kept")
        is_kept = self._keeps_volume(trial, "Retain")
        return Simulated(
            f"{action} deletes the volumes with all data",
            "set-removal",
            "lost",
            "kept" if is_kept else "lost",
            fix_helps=is_kept,
            at_most="error" if self.is_alone and "whenScaled" in self.rules else "warning",
        )

    def _keeps_volume(self, trial: Trial, policy: str) -> bool:
        fields = {RETENTION: dict.fromkeys(self.rules, policy), "volumeClaimTemplates": [plain_claim("data")]}
        world = started(
            trial, apply_merge_patch(self.stateful_set, {"spec": fields}), [new_class("default", as_default=True)]
        )
        name = self.stateful_set["metadata"]["name"]
        if "whenScaled" in self.rules:
            world.client().patch(SETS, NAMESPACE, name, {"spec": {"replicas": 0}})
        else:
            world.client().delete(SETS, NAMESPACE, name)
        world.run_for(2 * MINUTE)
        return bool(list(world.reader.list(VOLUMES)))
