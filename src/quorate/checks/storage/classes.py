"""Checks of StorageClasses."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial

from quorate.checks import misconfigurations
from quorate.checks.check import check
from quorate.checks.misconfigurations import EXPANDABLE, is_statically_provisioned
from quorate.checks.placement.rules import domains_of, label_of, usable_nodes, zones_of_class
from quorate.checks.resources import CLAIMS, CLASSES, NODES, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope, diagnose_command
from quorate.checks.storage.capacity import CSI_NODES
from quorate.checks.storage.claims import (
    EXPANDING,
    ClaimSource,
    audited_sources,
    claim_sources,
    class_of,
    has_own_size,
    is_zonal,
    names_in,
    volumes_of_claims,
)
from quorate.checks.storage.simulations import (
    FIRST_START,
    NAMESPACE,
    bound_claim,
    first_start,
    new_class,
    plain_set,
    scheduler_message,
    simulate_never_bound,
    simulated_class,
    with_classes,
    with_nodes,
)
from quorate.checks.trial import Trial
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.claims import (
    BETA_DEFAULT_CLASS,
    CSI_DRIVERS,
    DEFAULT_CLASS,
    STORAGE_PROVISIONER,
    affinity_expressions,
    annotation,
    default_class,
    has_class,
    is_default,
    storage_class_name,
    waits_for_consumer,
)
from quorate.kube.clock import MINUTE
from quorate.kube.errors import StatusError
from quorate.kube.names import ZONE
from quorate.kube.objects import name_of, spec_of
from quorate.kube.selectors import REQUIRED
from quorate.model.command import Command, get
from quorate.model.events import created_at
from quorate.model.finding import Finding, Observed, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, edit, set_annotations
from quorate.model.wording import join_words

# storage-class-missing

PROVISIONING_TIME = 5 * MINUTE


@check(
    "storage-class-missing",
    "StorageClass or CSI driver does not exist",
    severity="error",
    reads="volumeClaimTemplates and PVCs, StorageClasses, statically provisioned volumes, CSIDrivers and CSINodes",
    proof="simulates a first start with the cluster's StorageClasses. A warning while all PVCs are bound",
    fix="create the StorageClass or install its driver, or use an existing class",
    not_reported="manifests, as the class may exist in the cluster; a WaitForFirstConsumer PVC without a pod; a class "
    "name that only matches statically provisioned volumes",
    reference="concepts/storage/storage-classes/",
    needs=(SETS, CLAIMS, CLASSES),
    live=True,
)
def storage_class_missing(scope: Scope) -> Iterator[Finding]:
    """PVCs name a StorageClass that does not exist, or whose CSI driver is not installed. They stay Pending."""
    for workload in scope.workloads:
        findings = (_no_class(workload, s) or _no_driver(workload, s) for s in claim_sources(workload))
        if finding := next(filter(None, findings), None):
            yield finding


def _no_class(workload: AuditedWorkload, source: ClaimSource) -> Finding | None:
    scope, name = workload.scope, storage_class_name(source.obj)
    found = misconfigurations.storage_class_missing(scope, source.obj, source.claims)
    if found is None or (source.is_bound and not source.is_template):
        return None
    is_statically_bound = any(
        c["spec"].get("volumeName") and not annotation(c, STORAGE_PROVISIONER) for c in source.claims
    )
    if scope.was_read(VOLUMES):
        is_statically_bound = any(
            storage_class_name(v) == name and is_statically_provisioned(v) for v in scope.list(VOLUMES)
        )
    if is_statically_bound:
        return None
    known, (meant, fix) = names_in(scope.list(CLASSES)), found
    classes = tuple(map(simulated_class, scope.list(CLASSES)))
    return workload.finding(
        source.field("storageClassName"),
        f"StorageClass {name} does not exist{f' (did you mean {meant}?)' if meant else ''}",
        f"the cluster has {join_words(known) or 'no StorageClass'}",
        _state(source),
        subject=ObjectRef.of(source.holder),
        simulation=partial(simulate_never_bound, plain_set(workload, source), classes, (*classes, new_class(name))),
        fix=replace(fix, steps=_commands(workload, source)),
        severity="warning" if source.is_bound else "error",
    )


def _no_driver(workload: AuditedWorkload, source: ClaimSource) -> Finding | None:
    """Provisioners need neither a CSIDriver nor a CSINode, so only a PVC that waits for one shows that it is missing."""
    scope = workload.scope
    claim = next((c for c in source.claims if _waits_for_provisioner(scope, c)), None)
    storage_class = class_of(scope, claim) if claim is not None else None
    if claim is None or storage_class is None or not (scope.was_read(CSI_DRIVERS) and scope.was_read(CSI_NODES)):
        return None
    driver, name = annotation(claim, STORAGE_PROVISIONER) or "", name_of(storage_class)
    on_nodes = (d["name"] for n in scope.list(CSI_NODES) for d in spec_of(n).get("drivers") or ())
    if "/" in driver or "." not in driver or scope.get(CSI_DRIVERS, driver) is not None or driver in on_nodes:
        return None
    stateful_set = plain_set(workload, ClaimSource(claim, claim, (claim,), 1))
    return workload.finding(
        source.field("storageClassName"),
        f"the CSI driver {driver} of StorageClass {name} is not installed",
        f"no CSIDriver and no CSINode has {driver}",
        _state(source),
        subject=ObjectRef.of(source.holder),
        simulation=partial(
            simulate_never_bound,
            stateful_set,
            (simulated_class(storage_class, provisioner=driver),),
            (simulated_class(storage_class),),
        ),
        fix=Fix(f"install the CSI driver {driver}", (get("csidrivers"),)),
    )


def _waits_for_provisioner(scope: Scope, claim: Obj) -> bool:
    age = scope.now - (created_at(claim) or 0)
    return (
        not claim["spec"].get("volumeName") and bool(annotation(claim, STORAGE_PROVISIONER)) and age > PROVISIONING_TIME
    )


def _state(source: ClaimSource) -> str:
    waiting = names_in(c for c in source.claims if not c["spec"].get("volumeName"))
    return f"unbound: {join_words(waiting)}" if waiting else "no PVC is Pending now, but the next one will be"


def _commands(workload: AuditedWorkload, source: ClaimSource) -> tuple[Command, ...]:
    """The diagnosis has the commands that replace PVCs that were never bound."""
    diagnose = diagnose_command(workload.ref)
    return (get("storageclass"), *(() if source.is_bound or workload.is_equivalent else (diagnose,)))


# storage-class-unset

FIELD = f"metadata.annotations[{DEFAULT_CLASS}]"


@check(
    "storage-class-unset",
    "PVCs do not set storageClassName",
    severity="error",
    reads="volumeClaimTemplates and PVCs without storageClassName; the cluster's default StorageClasses",
    proof="without a default, simulates a first start. With one default it is one note for all workloads, with "
    "several a warning",
    fix="set storageClassName; keep exactly one default StorageClass",
    not_reported="manifests; a cluster with only one StorageClass; statically provisioned volumes",
    reference="concepts/storage/storage-classes/#default-storageclass",
    needs=(SETS, CLAIMS, CLASSES),
    live=True,
)
def storage_class_unset(scope: Scope) -> Iterator[Finding]:
    """PVCs without storageClassName get whichever StorageClass is the default when they are created. Without a default
    they stay Pending.
    """
    unset = [(w, s) for w in scope.selected if (s := next(filter(_is_unset, claim_sources(w)), None)) is not None]
    default = default_class(scope.list(CLASSES))
    if default is None:
        for workload, source in unset:
            fix = misconfigurations.storage_class_unset(scope, source.obj, source.claims)
            if fix is not None and not _has_static_volumes(scope, source):
                yield _no_default(workload, source, fix)
    elif unset and len(scope.list(CLASSES)) > 1:
        others = [c for c in scope.list(CLASSES) if is_default(c) and c is not default]
        sources = [(title, s) for title, s in audited_sources(scope) if _is_unset(s)] or [
            (w.title, s) for w, s in unset
        ]
        yield _several_defaults(default, others, sources) if others else _one_default(default, sources)


def _is_unset(source: ClaimSource) -> bool:
    return not has_class(source.obj) and not source.obj["spec"].get("volumeName")


def _has_static_volumes(scope: Scope, source: ClaimSource) -> bool:
    is_free = (not storage_class_name(v) and not v["spec"].get("claimRef") for v in scope.list(VOLUMES))
    return any(c["spec"].get("volumeName") and not storage_class_name(c) for c in source.claims) or any(is_free)


def _no_default(workload: AuditedWorkload, source: ClaimSource, fix: Fix) -> Finding:
    classes = tuple(map(simulated_class, workload.scope.list(CLASSES)))
    known = names_in(classes)
    return workload.finding(
        source.field("storageClassName"),
        "storageClassName is not set, and the cluster has no default StorageClass",
        f"{source.name} has no storageClassName",
        f"the cluster has {join_words(known) or 'no StorageClass'}",
        subject=ObjectRef.of(source.holder),
        simulation=partial(
            simulate_never_bound, plain_set(workload, source), classes, (new_class("default", as_default=True),)
        ),
        fix=fix,
        severity="warning" if source.is_bound else "error",
    )


def _several_defaults(default: Obj, others: list[Obj], sources: list[tuple[str, ClaimSource]]) -> Finding:
    name = name_of(default)
    unmark = (
        set_annotations(ObjectRef.of(c), {key: "false"})
        for c in others
        for key in (DEFAULT_CLASS, BETA_DEFAULT_CLASS)
        if annotation(c, key) == "true"
    )
    return Finding(
        subject=ObjectRef.of(default),
        field=FIELD,
        message=f"this StorageClass is marked as the default, and so is {join_words(names_in(others))}",
        evidence=(
            *_evidence(name, sources),
            "before Kubernetes 1.26 the API server rejects PVCs without a class instead",
        ),
        proof=Observed(f"new PVCs without a class get {name}, the newest default"),
        fix=Fix(
            "keep only one default StorageClass",
            tuple(unmark),
            risk=f"this keeps {name}, which new PVCs already get; no volume changes",
        ),
        severity="warning",
    )


def _one_default(default: Obj, sources: list[tuple[str, ClaimSource]]) -> Finding:
    name, titles = name_of(default), list(dict.fromkeys(title for title, _ in sources))
    who = f"{titles[0]} sets" if len(titles) == 1 else f"{len(titles)} workloads set"
    return Finding(
        subject=ObjectRef.of(default),
        field=FIELD,
        message=f"{who} no storageClassName",
        evidence=tuple(_evidence(name, sources)),
        proof=Observed(f"new PVCs get {name} today, and another class if the default changes"),
        fix=Fix(
            "set storageClassName in the volumeClaimTemplates of new StatefulSets",
            risk="the templates of an existing StatefulSet are immutable, and its PVCs keep their class: "
            "quorate resize --storage-class changes both",
        ),
        severity="note",
    )


def _evidence(default: str, sources: list[tuple[str, ClaimSource]]) -> Iterator[str]:
    yield f"without storageClassName: {join_words(dict.fromkeys(title for title, _ in sources))}"
    former = dict.fromkeys(
        f"{title} ({name})"
        for title, s in sources
        for c in s.claims
        if (name := storage_class_name(c)) not in ("", default)
    )
    if former:
        yield f"existing PVCs have another class than a new one would get: {join_words(former)}"


# class-cannot-grow


@check(
    "class-cannot-grow",
    "StorageClass does not allow volume expansion",
    severity="warning",
    reads="allowVolumeExpansion and the provisioner of the StorageClasses that hold data",
    proof="requests a larger size for a bound PVC in the simulated API server",
    fix="set allowVolumeExpansion: true if the driver supports it; otherwise migrate the data to another class",
    not_reported="caches; host paths, file shares and local disks; a class that is not in the manifests; a class that "
    "allows expansion, even if its driver cannot do it",
    reference="concepts/storage/storage-classes/#allow-volume-expansion",
    needs=(SETS, CLASSES),
)
def class_cannot_grow(scope: Scope) -> Iterator[Finding]:
    """The StorageClass does not allow volume expansion, so there is no quick fix when a volume is full."""
    found: dict[str, tuple[Obj, str]] = {}
    for workload in (w for w in scope.selected if w.keeps_data):
        for claim in (c for source in claim_sources(workload) for c in source.claims or (source.obj,)):
            storage_class = class_of(scope, claim)
            if (
                storage_class is not None
                and not storage_class.get("allowVolumeExpansion")
                and has_own_size(storage_class)
            ):
                found.setdefault(name_of(storage_class), (storage_class, workload.title))
    for storage_class, title in found.values():
        users = (t for t, s in audited_sources(scope) if class_of(scope, (*s.claims, s.obj)[0]) is storage_class)
        yield Finding(
            subject=ObjectRef.of(storage_class),
            field="allowVolumeExpansion",
            message="this StorageClass does not allow volume expansion",
            evidence=(
                f"allowVolumeExpansion is not true; it provides the volumes of {join_words(dict.fromkeys((title, *users)))}",
            ),
            simulation=partial(_simulate_expansion, storage_class),
            fix=_expansion_fix(scope, storage_class),
        )


def _expansion_fix(scope: Scope, storage_class: Obj) -> Fix:
    provisioner = storage_class.get("provisioner")
    others = (c for c in scope.list(CLASSES) if c.get("provisioner") == provisioner)
    if provisioner not in EXPANDING and not any(c.get("allowVolumeExpansion") for c in others):
        return Fix(
            f"set allowVolumeExpansion: true if {provisioner} can expand volumes; otherwise migrate the data to a class whose driver can",
            risk="if the driver cannot, a larger request is accepted but never fulfilled",
        )
    return Fix(
        "set allowVolumeExpansion: true",
        (edit(storage_class, EXPANDABLE),),
        risk="this also applies to existing volumes; the driver must run with its external-resizer",
    )


def _simulate_expansion(storage_class: Obj, trial: Trial) -> Simulated:
    client = bound_claim(trial, storage_class)[0].client()
    larger = partial(client.patch, CLAIMS, NAMESPACE, "data", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    try:
        larger()
    except StatusError as refusal:
        for change in trial.changes:
            client.patch(CLASSES, "", name_of(storage_class), change.body)
            larger()
        return Simulated(
            f"the API server rejects a larger size for a PVC ({refusal.code})",
            "expansion",
            "refused",
            "accepted" if trial.changes else "",
            refusal.message,
            fix_helps=bool(trial.changes),
        )
    return refuted("the API server accepts a larger size for a PVC", "expansion", "accepted", "accepted")


# volume-zone

MAX_MEMBERS = 12
MODE = "WaitForFirstConsumer"


@check(
    "volume-zone",
    "Volume is provisioned before its pod is scheduled",
    severity="error",
    reads="volumeBindingMode, the provisioner or the zones of its volumes, the placement rules of the pods, the zones "
    "of the nodes",
    proof="simulates a first start in which the driver picks zones round-robin. If the pods start in any zone, it is "
    "one note per class and namespace",
    fix="set volumeBindingMode: WaitForFirstConsumer",
    not_reported="a single zone; storage that every zone can reach; a class that is not in the manifests",
    reference="concepts/storage/storage-classes/#volume-binding-mode",
    needs=(SETS, CLASSES, NODES),
)
def volume_zone(scope: Scope) -> Iterator[Finding]:
    """With volumeBindingMode: Immediate a zonal volume is provisioned before its pod is scheduled. The driver may pick
    a zone where the pod cannot run: a volume node affinity conflict.
    """
    users: dict[str, dict[AuditedWorkload, ClaimSource]] = {}
    for workload in (w for w in scope.selected if w.replicas):
        for source in claim_sources(workload):
            storage_class = class_of(scope, source.obj)
            if storage_class is not None and _binds_early(scope, storage_class, source):
                users.setdefault(name_of(storage_class), {}).setdefault(workload, source)
    for sources in users.values():
        with_rules = [w for w in sources if _placement(w.pod_spec)] or [next(iter(sources))]
        findings = [_early_binding(w, sources[w]) for w in with_rules]
        yield from (replace(findings[0], if_refuted="note"), *findings[1:])


def _binds_early(scope: Scope, storage_class: Obj, source: ClaimSource) -> bool:
    """Whether new PVCs get a volume in one of several zones before their pod has a node."""
    if waits_for_consumer(storage_class) or len(_zones(scope, storage_class)) == 1:
        return False
    volumes = volumes_of_claims(scope, source.claims)
    if (scope.is_live and not _zones(scope, storage_class)) or (source.is_bound and not source.is_template):
        return False
    return any(map(_is_in_one_zone, volumes)) if volumes else is_zonal(storage_class)


def _zones(scope: Scope, storage_class: Obj) -> list[str]:
    """Return the zones among which the driver chooses; none if neither the class nor the nodes name any."""
    return sorted(zones_of_class(storage_class) or domains_of(scope.list(NODES), ZONE))


def _is_in_one_zone(volume: Obj) -> bool:
    rules = (e for e in affinity_expressions(volume) if e["key"].endswith("/zone"))
    return len({zone for e in rules for zone in e.get("values") or ()}) == 1


def _placement(pod_spec: Obj) -> Obj:
    """Return the fields of a pod's spec that restrict its nodes."""
    given = pod_spec.get("affinity") or {}
    kinds = ("nodeAffinity", "podAntiAffinity")
    spread = pod_spec.get("topologySpreadConstraints") or ()
    fields = {
        "nodeSelector": pod_spec.get("nodeSelector"),
        "affinity": {k: {REQUIRED: rules} for k in kinds if (rules := (given.get(k) or {}).get(REQUIRED))},
        "topologySpreadConstraints": [c for c in spread if c.get("whenUnsatisfiable") == "DoNotSchedule"],
    }
    return {name: value for name, value in fields.items() if value}


def _early_binding(workload: AuditedWorkload, source: ClaimSource) -> Finding:
    scope = workload.scope
    storage_class = class_of(scope, source.obj)
    assert storage_class is not None
    name = name_of(storage_class)
    members = min(workload.replicas, MAX_MEMBERS) if source.is_template else 1
    fields = _placement(workload.pod_spec) | {"tolerations": workload.pod_spec.get("tolerations") or []}
    simulate = EarlyBinding(
        plain_set(workload, source, members, fields),
        storage_class,
        tuple(_zones(scope, storage_class)),
        tuple(_some_nodes(scope, fields, members)),
    )
    waits = any(not p["spec"].get("nodeName") for p in workload.pods)
    caveat = "the StorageClass must be deleted and recreated. Existing volumes stay in their zones"
    if waits:
        caveat += f", so a Pending pod stays Pending: {diagnose_command(workload.ref)}"
    runs = source.is_bound and bool(workload.pods) and not waits
    return workload.finding(
        source.field("storageClassName"),
        f"StorageClass {name} picks a volume's zone before the pod is scheduled",
        f"StorageClass {name} has volumeBindingMode: Immediate, and each volume of {storage_class.get('provisioner')} is in one zone",
        subject=ObjectRef.of(source.holder),
        simulation=simulate,
        fix=Fix(
            f"set volumeBindingMode: {MODE} in StorageClass {name}",
            (replace(edit(storage_class, {"volumeBindingMode": MODE}), recreate="cascade"),),
            risk=caveat,
            immutable="volumeBindingMode",
        ),
        severity="warning" if runs else "error",
    )


def _some_nodes(scope: Scope, pod_spec: Obj, members: int) -> Iterator[Obj]:
    """Yield for each zone as many usable nodes as there are members, and one unusable node."""
    usable = set(map(id, usable_nodes(scope, pod_spec)))
    taken = Counter[tuple[str, bool]]()
    for node in scope.list(NODES):
        key = label_of(node, ZONE), id(node) in usable
        taken[key] += 1
        if taken[key] <= (members if key[1] else 1):
            yield node


@dataclass(frozen=True, slots=True)
class EarlyBinding:
    """A Simulation. Without `nodes` the cluster has those that the StatefulSet needs; without `zones` the driver uses all of theirs."""

    stateful_set: Obj
    storage_class: Obj
    zones: tuple[str, ...]
    nodes: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        members, nodes = self.stateful_set["spec"]["replicas"], self.nodes or self._assumed_nodes(trial)
        zones = list(self.zones) or sorted({label_of(node, ZONE) for node in nodes})
        # The zone of the first member follows from a hash of the StatefulSet's name.
        for first in range(0, len(zones), members):
            chosen = (zones * 2)[first : first + min(members, len(zones))]
            if (pod := self._first_start(trial, nodes, "Immediate", chosen)) is not None:
                break
        else:
            text = "it starts while each zone has capacity; a full zone would keep a pod Pending"
            return refuted(text, FIRST_START, "pass", "pass")
        if self._first_start(trial, nodes, MODE, zones) is not None:
            raise RehearsalError(f"its pods do not all start with {MODE} either")
        name = name_of(pod)
        zone = (
            sorted(chosen)[int(name.rpartition("-")[2]) % len(chosen)] if self.nodes or self.zones else "another zone"
        )
        text = f"a pod whose volume is provisioned in {zone} cannot run on any node there and stays Pending"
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
