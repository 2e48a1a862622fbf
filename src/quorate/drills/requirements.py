"""What manifests require of their cluster but do not contain. The rehearsal adds it, mostly with a warning.

Examples are zones, node labels, storage classes, and referenced ConfigMaps, Secrets, ServiceAccounts and PriorityClasses.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from typing import Any

from quorate.drills.cluster import (
    PODS_ON_A_NODE,
    Disk,
    is_volume_without_class,
    missing_disks,
    served_by_volumes,
    with_class_for_all_claims,
)
from quorate.kube import Obj
from quorate.kube.claims import NO_PROVISIONER, is_on_nodes
from quorate.kube.names import HOSTNAME, REGION, ZONE
from quorate.kube.objects import name_of, with_spec, without
from quorate.model.fix import value_at
from quorate.model.manifests import Manifest, identity_namespace
from quorate.model.references import DRIVER, EXISTS, merge_keys, referenced_objects, until_malformed

OLD_ZONE = "failure-domain.beta.kubernetes.io/zone"
WITHOUT_WARNING = frozenset({REGION, "kubernetes.io/os", "kubernetes.io/arch"})
"""Node labels that are added without a warning, as real nodes have them too."""
CURRENT = {f"beta.kubernetes.io/{name}": f"kubernetes.io/{name}" for name in ("os", "arch")}
"""Old labels of nodes, which a controller keeps equal to the current ones."""
DEFAULT_SCHEDULER = "default-scheduler"
NODE_PORTS = range(30000, 32768)
"""Others need an API server with --service-node-port-range."""


Rule = tuple[str, str, list[str]]
"""(label, operator, values) that a node must satisfy, as in nodeSelectorTerms."""


@dataclass(slots=True)
class ClusterRequirements:
    """What the simulated cluster needs for these manifests.

    manifests   the manifests, with the objects that were missing
    zones       names of the zones that they mention
    hosts       host names that they mention
    node_kinds  labels of the nodes that the pods require; every zone needs nodes of each kind. None: without this label
    topologies  other labels whose values distinguish topology domains, such as racks; each node is a domain of its own
    disks       disks that each node needs
    """

    manifests: tuple[Manifest, ...]
    zones: tuple[str, ...] = ()
    hosts: tuple[str, ...] = ()
    node_kinds: tuple[dict[str, str | None], ...] = ()
    topologies: tuple[str, ...] = ()
    disks: tuple[Disk, ...] = ()
    warnings: list[str] = field(default_factory=list)


def cluster_requirements(manifests: tuple[Manifest, ...], running: frozenset[str] = frozenset()) -> ClusterRequirements:
    """Derive the requirements. What objects of the sources `running` refer to exists in their cluster: no warning.

    Malformed manifests never raise here: the API server reports what is wrong."""
    out = ClusterRequirements(manifests)
    zones: dict[str, None] = {}
    hosts: dict[str, None] = {}
    for manifest in manifests:
        rules = [(CURRENT.get(r[0], r[0]), *r[1:]) for r in until_malformed(_node_rules(manifest.obj))]
        for key, operator, values in rules:
            if operator == "In" and key in (ZONE, OLD_ZONE, HOSTNAME):
                (hosts if key == HOSTNAME else zones).update(dict.fromkeys(values))
        rules = [r for r in rules if r[0] not in (ZONE, OLD_ZONE, HOSTNAME) and _is_valid(*r[1:])]
        _add_node_kind(out, manifest.source, rules)
        _add_topologies(out, manifest)
    out.zones, out.hosts = tuple(zones), tuple(hosts)
    out.manifests = tuple(_with_simulated_parts(m, out.warnings) for m in manifests)
    volumes = [_at(m.obj, "metadata", "name") for m in manifests if m.obj["kind"] == "PersistentVolume"]
    out.manifests = tuple(_with_empty_volume(m, out.warnings) for m in out.manifests)
    out.manifests = tuple(_with_any_volume(m, volumes, out.warnings) for m in out.manifests)
    if not any(map(is_volume_without_class, (m.obj for m in manifests))):
        out.manifests = tuple(_with_volumes_made_by_hand(m, out.warnings) for m in out.manifests)
    _add_missing_objects(out, running)
    out.disks = missing_disks([m.obj for m in out.manifests])
    for name in dict.fromkeys(disk.storage_class for disk in out.disks):
        out.warnings.append(f"each node is assumed to have disks of StorageClass {name} for {PODS_ON_A_NODE} members")
    return out


def _is_valid(operator: str, values: list[str]) -> bool:
    """Whether the values fit the operator. The API server refuses others."""
    if operator in ("Gt", "Lt"):
        return len(values) == 1 and values[0].removeprefix("-").isdecimal()
    return bool(values) or operator not in ("In", "NotIn")


def _add_node_kind(out: ClusterRequirements, source: str, rules: list[Rule]) -> None:
    """Extend the first kind of nodes that can satisfy the rules, or add one."""
    if not rules:
        return
    for i, labels in enumerate((*out.node_kinds, {})):
        kind = _extended(labels, rules)
        if kind is not None:
            out.node_kinds = (*out.node_kinds[:i], kind, *out.node_kinds[i + 1 :])
            for key, value in kind.items():
                if value is not None and labels.get(key) != value and key not in WITHOUT_WARNING:
                    out.warnings.append(f"{source}: nodes are assumed to have the label {key}={value}")
            return


def _extended(labels: dict[str, str | None], rules: list[Rule]) -> dict[str, str | None] | None:
    """Return the labels with those that the rules require, or None if they contradict them."""
    out = dict(labels)
    for key, operator, values in rules:
        if key not in out:
            out[key] = _value_for(operator, values)
        elif not _satisfies(out[key], operator, values):
            return None
    return out


def _value_for(operator: str, values: list[str]) -> str | None:
    match operator:
        case "In":
            return values[0]
        case "Exists":
            return "true"
        case "Gt" | "Lt":
            return str(int(values[0]) + (1 if operator == "Gt" else -1))
    return None


def _satisfies(value: str | None, operator: str, values: list[str]) -> bool:
    match operator:
        case "NotIn":
            return value not in values
        case "DoesNotExist":
            return value is None
        case "Gt" | "Lt":
            limit = int(values[0])
            return (
                value is not None
                and value.isdecimal()
                and (int(value) > limit if operator == "Gt" else int(value) < limit)
            )
    return value is not None and (operator == "Exists" or value in values)


def _add_topologies(out: ClusterRequirements, manifest: Manifest) -> None:
    """Find the topology keys of binding rules that nodes do not have by themselves."""
    spec = _pod_spec(manifest.obj)
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    rules = [r for kind in ("podAntiAffinity", "podAffinity") for r in _list(spec, "affinity", kind, required)]
    rules += [r for r in _list(spec, "topologySpreadConstraints") if _at(r, "whenUnsatisfiable") == "DoNotSchedule"]
    for key in (_at(rule, "topologyKey") for rule in rules):
        if isinstance(key, str) and key and key not in (HOSTNAME, ZONE, REGION, *out.topologies):
            out.topologies = (*out.topologies, key)
            if key != OLD_ZONE:
                out.warnings.append(
                    f"{manifest.source}: each node is assumed to have a unique value for the label {key}"
                )


def _node_rules(obj: Obj) -> Iterator[Rule]:
    """Yield the rules for the nodes of the object's pods or volumes. Of alternatives, all zones and hosts, else the first."""
    spec = _pod_spec(obj)
    terms: list[Any] = []
    if spec is not None:
        for key, value in (spec.get("nodeSelector") or {}).items():
            yield key, "In", [str(value)]
        required = _at(spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
        terms = _list(required, "nodeSelectorTerms")
    if obj.get("kind") == "PersistentVolume":
        terms = _list(obj, "spec", "nodeAffinity", "required", "nodeSelectorTerms")
    for number, term in enumerate(terms):
        for expression in _list(term, "matchExpressions"):
            key, operator = str(expression["key"]), str(expression["operator"])
            if number == 0 or key in (ZONE, OLD_ZONE, HOSTNAME):
                yield key, operator, [str(v) for v in _list(expression.get("values"))]
    if obj.get("kind") == "StorageClass":
        topologies = _list(obj.get("allowedTopologies"))
        for expression in (e for t in topologies for e in _list(t, "matchLabelExpressions")):
            if str(_at(expression, "key")).endswith("/zone"):
                yield ZONE, "In", [str(v) for v in _list(expression.get("values"))]


def _pod_spec(obj: Obj) -> Obj | None:
    spec = obj.get("spec") if obj.get("kind") == "Pod" else _at(obj, "spec", "template", "spec")
    return spec if isinstance(spec, dict) else None


def _at(obj: Any, *path: str) -> Any:
    return value_at(obj, path)


def _list(obj: Any, *path: str) -> list[Any]:
    return value if isinstance(value := _at(obj, *path), list) else []


def _with_simulated_parts(manifest: Manifest, warnings: list[str]) -> Manifest:
    """Let the simulated scheduler and CSI driver serve pods and StorageClasses that name others.

    The topology keys of a StorageClass are spelt like the nodes' labels.
    """
    obj = manifest.obj
    spec = _pod_spec(obj)
    if spec is not None and spec.get("schedulerName") not in (None, "", DEFAULT_SCHEDULER):
        warnings.append(f"{manifest.source}: {DEFAULT_SCHEDULER} schedules the pods instead of {spec['schedulerName']}")
        spec = {**spec, "schedulerName": DEFAULT_SCHEDULER}
        if obj["kind"] == "Pod":
            return Manifest(manifest.source, {**obj, "spec": spec})
        template = {**obj["spec"]["template"], "spec": spec}
        return Manifest(manifest.source, with_spec(obj, template=template))
    if obj.get("kind") == "Service":
        return _with_usual_node_ports(manifest, warnings)
    if obj.get("kind") != "StorageClass" or obj.get("provisioner") in (DRIVER, NO_PROVISIONER):
        return manifest
    if is_on_nodes(str(obj.get("provisioner"))):
        obj = {**obj, "provisioner": NO_PROVISIONER, "volumeBindingMode": "WaitForFirstConsumer"}
        return Manifest(manifest.source, without(obj, "allowedTopologies"))
    warnings.append(
        f"{manifest.source}: StorageClass {_at(obj, 'metadata', 'name')} uses a simulated driver "
        f"instead of {obj.get('provisioner')}"
    )
    storage_class = {**obj, "provisioner": DRIVER}
    topologies = [
        {
            "matchLabelExpressions": [
                {**e, "key": ZONE} if str(_at(e, "key")).endswith("/zone") else e
                for e in _list(t, "matchLabelExpressions")
            ]
        }
        for t in _list(obj.get("allowedTopologies"))
    ]
    if topologies:
        storage_class["allowedTopologies"] = topologies
    return Manifest(manifest.source, storage_class)


def _with_usual_node_ports(manifest: Manifest, warnings: list[str]) -> Manifest:
    """Leave out ports of nodes that only some clusters allow: no drill needs them."""
    ports = _list(manifest.obj, "spec", "ports")
    unusual = [n for p in ports if isinstance(n := _at(p, "nodePort"), int) and n and n not in NODE_PORTS]
    if not unusual:
        return manifest
    warnings.append(
        f"{manifest.source}: the cluster is assumed to allow nodePort {', '.join(map(str, unusual))}: most allow only "
        f"{NODE_PORTS.start} to {NODE_PORTS.stop - 1}"
    )
    ports = [{k: v for k, v in p.items() if k != "nodePort" or v not in unusual} for p in ports]
    return Manifest(manifest.source, with_spec(manifest.obj, ports=ports))


def _with_empty_volume(manifest: Manifest, warnings: list[str]) -> Manifest:
    """Let a PVC that a snapshot or a volume populator fills, such as VolSync's, be bound: nothing here would fill it."""
    obj, sources = manifest.obj, ("dataSource", "dataSourceRef")
    templates = _list(obj, "spec", "volumeClaimTemplates") if obj["kind"] == "StatefulSet" else []
    claims = [obj] if obj["kind"] == "PersistentVolumeClaim" else templates
    filled = [claim for claim in claims if any(_at(claim, "spec", source) for source in sources)]
    if not filled:
        return manifest
    warnings.append(f"{manifest.source}: the data source of its PVC is assumed to fill the volume at once")
    empty = [{**claim, "spec": without(claim["spec"], *sources)} if claim in filled else claim for claim in claims]
    return Manifest(manifest.source, with_spec(obj, volumeClaimTemplates=empty) if templates else empty[0])


def _with_any_volume(manifest: Manifest, volumes: Collection[Any], warnings: list[str]) -> Manifest:
    """Let a PVC that names a missing PersistentVolume, as exported PVCs do, bind to another one."""
    obj = manifest.obj
    volume = _at(obj, "spec", "volumeName")
    if obj["kind"] != "PersistentVolumeClaim" or not volume or volume in volumes:
        return manifest
    warnings.append(f"{manifest.source}: PersistentVolume {volume} is not in these manifests: a new one is used")
    return Manifest(manifest.source, {**obj, "spec": without(obj["spec"], "volumeName")})


def _with_volumes_made_by_hand(manifest: Manifest, warnings: list[str]) -> Manifest:
    """Give PVCs with storageClassName "" simulated volumes: their real ones are provisioned manually."""
    obj = with_class_for_all_claims(manifest.obj)
    if obj is manifest.obj:
        return manifest
    warnings.append(
        f'{manifest.source}: the PersistentVolumes for its PVCs with storageClassName "" are not in these manifests: they are '
        "assumed to exist and to be available in every zone"
    )
    return Manifest(manifest.source, obj)


def _add_missing_objects(out: ClusterRequirements, running: frozenset[str]) -> None:
    """Put referenced objects that are missing before the manifests. The warning names the first manifest that refers to each."""
    existing = {
        (str(m.obj.get("kind")), _at(m.obj, "metadata", "name"), identity_namespace(m.obj)) for m in out.manifests
    }
    classes_with_volumes = served_by_volumes([m.obj for m in out.manifests])
    added: dict[tuple[str, str, str], Manifest] = {}
    for manifest in out.manifests:
        for obj, assumption in until_malformed(referenced_objects(manifest.obj)):
            key = (obj["kind"], name_of(obj), identity_namespace(obj))
            if key in existing or (obj["kind"] == "StorageClass" and key[1] in classes_with_volumes):
                continue
            if key in added:
                added[key] = Manifest(added[key].source, merge_keys(added[key].obj, obj))
                continue
            if assumption != EXISTS or manifest.source not in running:
                out.warnings.append(
                    f"{manifest.source}: {obj['kind']} {key[1]} is not in these manifests: {assumption}"
                )
            added[key] = Manifest(f"assumed for {manifest.source}", obj)
    out.manifests = (*added.values(), *out.manifests)
