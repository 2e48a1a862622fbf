"""The retention policy of the set deletes the claims of its members when it is scaled down or deleted, and with them the data."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.changes import patched
from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.resources import AUTOSCALERS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, built_in_drill, consequence
from quorate.checks._retention import RETENTION, deleting_rules, retains_volumes
from quorate.checks._storage import claim_sources
from quorate.checks._storage_trial import NAMESPACE, new_class, plain_claim, plain_set, started
from quorate.drills.ports import RehearsalError
from quorate.kube.clock import MINUTE
from quorate.simulator.runtime.plan import Obj

ID = "retention-deletes"
TITLE = "Scaling down or deleting the set deletes its data"
SEVERITY = "error"
SOURCES = ("a2", "a17")
EVIDENCE = "persistentVolumeClaimRetentionPolicy, the reclaim policy of the volumes, autoscalers"
PROOF = (
    "the drill scale-down-up; a single member is scaled to 0. If that loses nothing, as the others have copies, the set is scaled to 0 or deleted: "
    "that is a warning"
)
FIX = "Retain for whenScaled and whenDeleted"
SILENT = "caches, and other software whose volumes hold nothing of its own; volumes with the reclaim policy Retain"
NEEDS = (SETS,)


def detect(scope: Scope) -> Iterator[Finding]:
    for workload in (w for w in scope.stateful_sets if w.keeps_data):
        rules = deleting_rules(workload)
        if not rules or retains_volumes(workload):
            continue
        change = patched(workload.obj, {"spec": {RETENTION: dict.fromkeys(rules, "Retain")}})
        body = ",".join(f'"{rule}":"Retain"' for rule in rules)
        command = (
            f'kubectl patch {workload.ref.label} -n {scope.namespace} -p \'{{"spec":{{"{RETENTION}":{{{body}}}}}}}\''
        )
        autoscaler = _autoscaler(workload) if "whenScaled" in rules else ""
        yield Finding(
            ID,
            workload.ref,
            f"spec.{RETENTION}",
            f"{' and '.join(rules)} {'is' if len(rules) == 1 else 'are'} Delete{', and an autoscaler scales it' if autoscaler else ''}",
            (
                f"{RETENTION} deletes its claims; nothing tells that their volumes are retained",
                *filter(None, [autoscaler]),
            ),
            ClaimsDeleted(plain_set(workload, claim_sources(workload)[0]), tuple(rules), _is_alone(workload)),
            Fix(
                f"set {' and '.join(rules)} to Retain",
                (change,),
                (command,) if scope.is_live else (),
                "no pod restarts. Claims that are left over then cost money until they are deleted: quorate claims lists them",
            ),
            workload.ref,
        )


def _is_alone(workload: AuditedWorkload) -> bool:
    return workload.application is not None and workload.application.is_single and workload.application.is_known


def _autoscaler(workload: AuditedWorkload) -> str:
    for autoscaler in workload.scope.list(AUTOSCALERS):
        target = (autoscaler.get("spec") or {}).get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", workload.ref.name):
            return f"HorizontalPodAutoscaler {autoscaler['metadata']['name']} may scale it down at any time"
    return ""


def _scale_down_up(trial: Trial) -> AuditProof | None:
    """Compare the lost writes, not the verdicts: a server that is scaled away may be missed with any policy."""
    drill = built_in_drill("scale-down-up")
    before = trial.simulator.outcome(trial.objects, trial.workload, drill)
    if not before.lost_writes:
        return None
    after, application = trial.simulator.outcome(trial.fixed, trial.workload, drill), trial.application(trial.objects)
    if after.lost_writes >= before.lost_writes:
        return None
    return AuditProof(
        "played",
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

    def __call__(self, trial: Trial) -> AuditProof:
        if "whenScaled" in self.rules and not self.is_alone:
            with suppress(RehearsalError):  # what follows needs no more than the claim template
                if (proof := _scale_down_up(trial)) is not None:
                    return proof
        action = "scaling it to 0" if "whenScaled" in self.rules else "deleting the set"
        if self._keeps_volume(trial, "Delete"):
            return AuditProof("refuted", f"{action} leaves the volumes", "set-removal", "kept", "kept")
        is_kept = self._keeps_volume(trial, "Retain")
        return AuditProof(
            "played",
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
            trial, patched(self.stateful_set, {"spec": fields}).new, [new_class("default", as_default=True)]
        )
        name = self.stateful_set["metadata"]["name"]
        if "whenScaled" in self.rules:
            world.client().patch(SETS, NAMESPACE, name, {"spec": {"replicas": 0}})
        else:
            world.client().delete(SETS, NAMESPACE, name)
        world.run_for(2 * MINUTE)
        return bool(list(world.reader.list(VOLUMES)))
