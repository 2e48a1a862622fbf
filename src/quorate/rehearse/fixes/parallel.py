"""Use podManagementPolicy Parallel: a revert then replaces a broken pod instead of waiting for it (kubernetes/kubernetes#67250)."""

from quorate.model.manifests import Manifest
from quorate.model.workload import Workload
from quorate.rehearse.fixes import Fix, application_at, change_spec, how_to_replace

RANK = 6


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    workload = Workload(stateful_set)
    spec = stateful_set["spec"]
    if workload.replicas < 2 or spec.get("podManagementPolicy") == "Parallel" or workload.on_delete:
        return None
    application = application_at(manifests, position)
    if application is None or application.software.members.starts_in_order:
        return None
    if not application.can_take_over and application.holds_data:
        return None
    return Fix(
        "parallel",
        RANK,
        workload.title,
        f"Manage the pods of {workload.name} in parallel",
        "with OrderedReady a revert waits forever for the broken pod. Do this only if the members may start at the same time. "
        f"{how_to_replace(stateful_set)}",
        (change_spec(position, stateful_set, {"podManagementPolicy": "Parallel"}),),
    )
