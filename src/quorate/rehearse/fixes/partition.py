"""Remove the partition: without a reminder, the members below it keep the old revision for good."""

from quorate.model.manifests import Manifest
from quorate.model.workload import Workload
from quorate.rehearse.fixes import Fix, change_spec

RANK = 9


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    workload = Workload(stateful_set)
    if not workload.partition:
        return None
    strategy = {**stateful_set["spec"]["updateStrategy"], "rollingUpdate": {"partition": 0}}
    return Fix(
        "partition",
        RANK,
        workload.title,
        f"Remove the partition of {workload.name} after the canary",
        "every update stops at the partition, and nothing reminds you of the members that keep the old revision",
        (change_spec(position, stateful_set, {"updateStrategy": strategy}),),
    )
