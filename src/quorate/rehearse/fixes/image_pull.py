"""Use the images that nodes have: with pull policy Always no container restarts while the registry is down."""

from quorate.kube.names import full_name
from quorate.model.manifests import Manifest
from quorate.model.workload import title_of
from quorate.rehearse.fixes import Fix, ManifestChange, change_pod_spec, snippet_of

RANK = 10
KINDS = ("StatefulSet", "Deployment")
ALWAYS = "Always"


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    containers = stateful_set["spec"]["template"]["spec"]["containers"]
    names = [c["name"] for c in containers if c.get("imagePullPolicy") == ALWAYS and _is_fixed(c.get("image") or "")]
    if not names:
        return None
    policy = {"imagePullPolicy": "IfNotPresent"}
    new = [{**c, **policy} if c["name"] in names else c for c in containers]
    fields = {"spec": {"template": {"spec": {"containers": [{"name": name, **policy} for name in names]}}}}
    changed = change_pod_spec(position, stateful_set, {"containers": new}).new
    return Fix(
        "image-pull",
        RANK,
        title_of(stateful_set),
        "Use the images that the nodes have already",
        "with imagePullPolicy Always no container restarts while the registry cannot be reached",
        (ManifestChange(position, changed, snippet_of(stateful_set, fields)),),
    )


def _is_fixed(image: str) -> bool:
    """Whether the name always means the same image. For "latest" Always is right."""
    return bool(image) and not full_name(image).endswith(":latest")
