"""Publish members that are not ready, so that members which need their peers to become ready can find them."""

from quorate.model.manifests import Manifest
from quorate.model.workload import namespace_of, title_of
from quorate.rehearse.fixes import Fix, ManifestChange, application_at, snippet_of

RANK = 8


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    application = application_at(manifests, position)
    workload = (
        next((w for w in application.workloads if w.title == title_of(stateful_set)), None) if application else None
    )
    if workload is None or not workload.service or not workload.needs_peers or workload.ordered:
        return None
    for service_position, manifest in enumerate(manifests):
        obj = manifest.obj
        if (
            obj["kind"] != "Service"
            or obj["metadata"].get("name") != workload.service
            or namespace_of(obj) != workload.namespace
        ):
            continue
        if obj["spec"].get("publishNotReadyAddresses"):
            return None
        fields = {"publishNotReadyAddresses": True}
        new = {**obj, "spec": {**obj["spec"], **fields}}
        return Fix(
            "publish",
            RANK,
            workload.title,
            f"Let Service {workload.service} publish members that are not ready",
            "it publishes only ready members: if none is ready, the members never find each other and stay unready",
            (ManifestChange(service_position, new, snippet_of(obj, {"spec": fields})),),
        )
    return None
