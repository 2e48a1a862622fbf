"""volume-zone"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import label_of, usable_nodes
from quorate.audit.placement.spread_rules import REQUIRED
from quorate.audit.provisioners import is_zonal
from quorate.audit.resources import CLASSES, NODES, SETS
from quorate.audit.scope import Scope, diagnose_command
from quorate.audit.trial import Trial
from quorate.checks._storage import ClaimSource, claim_sources, class_of, volumes_of_claims
from quorate.checks._storage_trial import (
    FIRST_START,
    first_start,
    plain_set,
    scheduler_message,
    simulated_class,
    with_classes,
    with_nodes,
)
from quorate.checks.check import check
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.kube.claims import waits_for_consumer
from quorate.kube.node_labels import ZONE
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, edit

MAX_MEMBERS = 12
MODE = "WaitForFirstConsumer"


@check(
    "volume-zone",
    "Volumes get their zone before the pods are placed",
    severity="error",
    sources=("a5",),
    reads="volumeBindingMode, the provisioner or the zones of its volumes, the rules of the pods, the zones of the nodes",
    proof="a first start in which the driver takes the zones in turn, as the CSI provisioner does for the claims of a set",
    fix="volumeBindingMode: WaitForFirstConsumer",
    silent="one zone; storage that every zone can reach; a class that is not among the manifests. "
    "If the members start in whichever zones they get, it is one note for the class in a namespace",
    needs=(SETS, CLASSES, NODES),
)
def volume_zone(scope: Scope) -> Iterator[Finding]:
    """The class creates a zonal volume before the pod is placed. The driver chooses the zone without knowing where the
    pod may run.
    """
    users: dict[str, dict[AuditedWorkload, ClaimSource]] = {}
    for workload in (w for w in scope.workloads if w.replicas):
        for source in claim_sources(workload):
            storage_class = class_of(scope, source.obj)
            if storage_class is not None and _binds_early(scope, storage_class, source):
                users.setdefault(storage_class["metadata"]["name"], {}).setdefault(workload, source)
    for sources in users.values():
        with_rules = [w for w in sources if _placement(w.pod_spec)] or [next(iter(sources))]
        findings = [_finding(w, sources[w]) for w in with_rules]
        yield from (replace(findings[0], if_refuted="note"), *findings[1:])


def _binds_early(scope: Scope, storage_class: Obj, source: ClaimSource) -> bool:
    """Whether further claims get a volume in one of several zones before their pod has a node."""
    if waits_for_consumer(storage_class) or len(_zones(scope, storage_class)) == 1:
        return False
    volumes = volumes_of_claims(scope, source.claims)
    if (scope.is_live and not _zones(scope, storage_class)) or (source.is_bound and not source.is_template):
        return False
    return any(map(_is_in_one_zone, volumes)) if volumes else is_zonal(storage_class)


def _zones(scope: Scope, storage_class: Obj) -> list[str]:
    """Return the zones among which the driver chooses; none if neither the class nor nodes tell."""
    rules = (e for t in storage_class.get("allowedTopologies") or () for e in t.get("matchLabelExpressions") or ())
    allowed = {zone for e in rules if e["key"].endswith("/zone") for zone in e.get("values") or ()}
    return sorted(allowed or {zone for node in scope.list(NODES) if (zone := _zone_of(node))})


def _zone_of(node: Obj) -> str:
    return label_of(node, ZONE)


def _is_in_one_zone(volume: Obj) -> bool:
    terms = ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    rules = (e for term in terms for e in term.get("matchExpressions") or () if e["key"].endswith("/zone"))
    return len({zone for e in rules for zone in e.get("values") or ()}) == 1


def _placement(pod_spec: Obj) -> Obj:
    """Return the fields of a pod's spec that keep it from nodes."""
    given = pod_spec.get("affinity") or {}
    kinds = ("nodeAffinity", "podAntiAffinity")
    spread = pod_spec.get("topologySpreadConstraints") or ()
    fields = {
        "nodeSelector": pod_spec.get("nodeSelector"),
        "affinity": {k: {REQUIRED: rules} for k in kinds if (rules := (given.get(k) or {}).get(REQUIRED))},
        "topologySpreadConstraints": [c for c in spread if c.get("whenUnsatisfiable") == "DoNotSchedule"],
    }
    return {name: value for name, value in fields.items() if value}


def _finding(workload: AuditedWorkload, source: ClaimSource) -> Finding:
    scope = workload.scope
    storage_class = class_of(scope, source.obj)
    assert storage_class is not None
    name = storage_class["metadata"]["name"]
    members = min(workload.replicas, MAX_MEMBERS) if source.is_template else 1
    fields = _placement(workload.pod_spec) | {"tolerations": workload.pod_spec.get("tolerations") or []}
    play = EarlyBinding(
        plain_set(workload, source, members, fields),
        storage_class,
        tuple(_zones(scope, storage_class)),
        tuple(_some_nodes(scope, fields, members)),
    )
    waits = any(not p["spec"].get("nodeName") for p in workload.pods)
    caveat = "the class has to be deleted and created again. Its volumes stay, each in the zone in which it is"
    if waits:
        caveat += f", so a member that is Pending stays so: {diagnose_command(workload.ref)}"
    runs = source.is_bound and bool(workload.pods) and not waits
    return Finding(
        subject=ObjectRef.of(source.holder),
        field=source.field("storageClassName"),
        message=f"class {name} picks a zone before the pod is placed",
        evidence=(
            f"class {name} has volumeBindingMode Immediate, and each volume of {storage_class.get('provisioner')} is in one zone",
        ),
        simulation=play,
        fix=Fix(
            f"give class {name} volumeBindingMode: {MODE}",
            (replace(edit(storage_class, {"volumeBindingMode": MODE}), recreate="cascade"),),
            risk=caveat,
            immutable="volumeBindingMode",
        ),
        workload=workload.ref,
        severity="warning" if runs else "error",
    )


def _some_nodes(scope: Scope, pod_spec: Obj, members: int) -> Iterator[Obj]:
    """Yield of each zone as many nodes that the pods may use as there are members, and one that they may not use."""
    usable = set(map(id, usable_nodes(scope, pod_spec)))
    taken: dict[tuple[str, bool], int] = {}
    for node in scope.list(NODES):
        key = _zone_of(node), id(node) in usable
        taken[key] = taken.get(key, 0) + 1
        if taken[key] <= (members if key[1] else 1):
            yield node


@dataclass(frozen=True, slots=True)
class EarlyBinding:
    """A Play. Without `nodes` the cluster has those that the set needs; without `zones` the driver uses all of theirs."""

    stateful_set: Obj
    storage_class: Obj
    zones: tuple[str, ...]
    nodes: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        members, nodes = self.stateful_set["spec"]["replicas"], self.nodes or self._assumed_nodes(trial)
        zones = list(self.zones) or sorted(set(map(_zone_of, nodes)))
        # The zone of the first member follows from a hash of the set's name.
        for first in range(0, len(zones), members):
            chosen = (zones * 2)[first : first + min(members, len(zones))]
            if (pod := self._first_start(trial, nodes, "Immediate", chosen)) is not None:
                break
        else:
            text = "it starts while each zone has room for it: a full zone would keep a member Pending"
            return refuted(text, FIRST_START, "pass", "pass")
        if self._first_start(trial, nodes, MODE, zones) is not None:
            raise RehearsalError(f"its members do not all start with {MODE} either")
        name = pod["metadata"]["name"]
        zone = (
            sorted(chosen)[int(name.rpartition("-")[2]) % len(chosen)] if self.nodes or self.zones else "another zone"
        )
        text = f"a member whose volume lands in {zone} may run on no node there, and stays Pending"
        return Simulated(text, FIRST_START, "fail", "pass", scheduler_message(pod), fix_helps=True)

    def _assumed_nodes(self, trial: Trial) -> Sequence[Obj]:
        storage_class = simulated_class(self.storage_class, allowedTopologies=_in_zones(self.zones))
        return list(trial.simulator.prepared([self.stateful_set, storage_class])[0].reader.list(NODES))

    def _first_start(self, trial: Trial, nodes: Sequence[Obj], mode: str, zones: Sequence[str]) -> Obj | None:
        world = with_nodes(trial, nodes)
        storage_class = simulated_class(self.storage_class, volumeBindingMode=mode, allowedTopologies=_in_zones(zones))
        return first_start(with_classes(world, [storage_class]), self.stateful_set)


def _in_zones(zones: Sequence[str]) -> list[Obj]:
    return [{"matchLabelExpressions": [{"key": ZONE, "values": list(zones)}]}] if zones else []
