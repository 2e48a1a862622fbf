"""Put members on different nodes and in different zones with required rules, as the scheduler may ignore preferences."""

from collections.abc import Sequence

from quorate.drills.member_sets import selector_of_members, sets_of_members
from quorate.kube import Obj
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.selectors import matches
from quorate.model.manifests import Manifest
from quorate.model.workload import pod_labels, title_of
from quorate.rehearse.fixes import Fix, application_at, change_pod_spec

RANK = 2
STEPS = frozenset({"drain", "replace-nodes", "reclaim", "crash", "cut-network", "scale", "random"})
"""Where the members are matters when nodes or zones are lost, and when more members need a place."""


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    spec = application_at(manifests, position)
    if spec is None or spec.replicas < 2:
        return None
    pod_spec = stateful_set["spec"]["template"]["spec"]
    objects = [m.obj for m in manifests]
    # The template's labels may contain a version. With them, pods of two revisions could share a node.
    selector = selector_of_members(objects, spec, stateful_set)
    sets = sets_of_members(objects, spec, stateful_set) if selector is not None else [stateful_set]
    rules = required_spread(pod_spec, [pod_labels(s) for s in sets])
    by_zone, by_host = ZONE in rules, HOSTNAME in rules
    # Anti-affinity over zones implies different nodes.
    if by_zone and (by_host or rules[ZONE] == "affinity"):
        return None
    selector = selector or stateful_set["spec"]["selector"]
    fields: Obj = {}
    shared, pending = [], []
    if not by_host:
        affinity = {k: v for k, v in (pod_spec.get("affinity") or {}).items() if v is not None}
        anti_affinity = affinity.get("podAntiAffinity") or {}
        term = {"topologyKey": HOSTNAME, "labelSelector": selector}
        required = [*(anti_affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or ()), term]
        anti_affinity = {**anti_affinity, "requiredDuringSchedulingIgnoredDuringExecution": required}
        fields["affinity"] = {**affinity, "podAntiAffinity": anti_affinity}
        shared.append("node")
        pending.append(f"with fewer than {sum(s['spec'].get('replicas', 1) for s in sets)} nodes")
    if not by_zone:
        constraint = {
            "maxSkew": 1,
            "topologyKey": ZONE,
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": selector,
        }
        others = [c for c in pod_spec.get("topologySpreadConstraints") or () if c.get("topologyKey") != ZONE]
        fields["topologySpreadConstraints"] = [*others, constraint]
        shared.append("zone")
        pending += [f"without nodes with the label {ZONE}", "if its volume is in the zone of another's"]
    name = spec.name if len(sets) > 1 else stateful_set["metadata"]["name"]
    return Fix(
        "spread",
        RANK,
        title_of(stateful_set),
        f"Keep the members of {name} apart",
        f"no required scheduling rule prevents two members from sharing a {' or '.join(shared)}. With the rule a member stays "
        f"Pending {' or '.join(pending)}",
        (change_pod_spec(position, stateful_set, fields),),
    )


def required_spread(pod_spec: Obj, members: Sequence[dict[str, str]]) -> dict[str, str]:
    """Return the topology keys over which required rules keep the pod from all pods with these labels.

    key -> "affinity" or "spread".
    """
    out: dict[str, str] = {}
    for constraint in pod_spec.get("topologySpreadConstraints") or ():
        required = constraint.get("whenUnsatisfiable", "DoNotSchedule") == "DoNotSchedule"
        if required and all(matches(constraint.get("labelSelector"), labels) for labels in members):
            out[constraint["topologyKey"]] = "spread"
    anti_affinity = (pod_spec.get("affinity") or {}).get("podAntiAffinity") or {}
    for term in anti_affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or ():
        if all(matches(term.get("labelSelector"), labels) for labels in members):
            out[term["topologyKey"]] = "affinity"
    return out
