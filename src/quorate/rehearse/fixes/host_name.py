"""Give the pod of a Deployment a host name that stays, if the software keeps its data in a directory with that name."""

from quorate.model.manifests import Manifest
from quorate.rehearse.fixes import Fix, application_at, change_pod_spec

RANK = 7
KINDS = ("Deployment",)
MAX_LENGTH = 63
"""Of a host name."""


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    spec = application_at(manifests, position)
    if spec is None or not spec.loses_host_name:
        return None
    host = spec.name[:MAX_LENGTH].replace(".", "-").rstrip("-")
    return Fix(
        "host-name",
        RANK,
        spec.title,
        f"Let the pod of {spec.name} keep its host name",
        f"{spec.software.name} keeps its data in a directory with the name of the host. Each new pod has another one, and begins "
        "empty",
        (change_pod_spec(position, manifests[position].obj, {"hostname": host}),),
    )
