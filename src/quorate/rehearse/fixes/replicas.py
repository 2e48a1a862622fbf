"""Run enough members that the application survives the loss of one, if its software makes a group of them by itself."""

from quorate.model.application import who_must_serve
from quorate.model.manifests import Manifest
from quorate.rehearse.fixes import Fix, application_at, change_spec

RANK = 5


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    spec = application_at(manifests, position)
    if spec is None or len(spec.workloads) > 1 or not spec.grows or spec.workloads[0].quorum:
        return None
    copies = spec.recognised.settings.get(spec.software.replication.factor_setting)
    if copies is not None and copies.number < 2:
        return None  # further members would divide the data, so that each of them is missed
    if spec.replicas >= 3 or spec.replicas - spec.needed_for_writes >= 1:
        return None
    return Fix(
        "replicas",
        RANK,
        spec.title,
        f"Run three members of {spec.name}",
        f"no member may fail now: {who_must_serve(spec)}. Let the new members join the one that runs, as the manual of "
        f"{spec.software.name} says: those that begin a group of their own take writes which the others never see",
        (change_spec(position, stateful_set, {"replicas": 3}),),
    )
