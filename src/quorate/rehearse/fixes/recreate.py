"""Stop the old pod of a Deployment before the new one starts, as both cannot work on one volume; and run one pod only."""

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.rehearse.fixes import Fix, ManifestChange, application_at, recreate_strategy, snippet_of

RANK = 0
KINDS = ("Deployment",)


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    deployment = manifests[position].obj
    spec = application_at(manifests, position)
    if spec is None or not spec.workloads[0].shared_claim:
        return None
    pods, strategy = deployment["spec"].get("replicas", 1), deployment["spec"].get("strategy") or {}
    is_one_too_many = pods > spec.replicas
    if strategy.get("type") == "Recreate" and not is_one_too_many:
        return None
    fields: Obj = {"replicas": 1} if is_one_too_many else {}
    fields["strategy"], strategy_patch = recreate_strategy(deployment)
    new = {**deployment, "spec": {**deployment["spec"], **fields}}
    why = f"an update starts the new pod first, which waits for the volume of claim {spec.workloads[0].shared_claim}"
    if is_one_too_many:
        why = (
            f"its {pods} pods share the volume of claim {spec.workloads[0].shared_claim}, on which one server can work"
        )
    title = f"Run one pod of {spec.name}, and stop" if is_one_too_many else "Stop"
    return Fix(
        "recreate",
        RANK,
        spec.title,
        f"{title} the old pod before the new one starts",
        why,
        (ManifestChange(position, new, snippet_of(deployment, {"spec": {**fields, "strategy": strategy_patch}})),),
    )
