"""Where a pod keeps its data if no volume outlives it."""

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.pod_state import PodState

LASTS = ("persistentVolumeClaim", "hostPath", "nfs", "csi", "ephemeral", "iscsi", "local", "awsElasticBlockStore")

SCRATCH = lazy_regex(r"^/(tmp|run|dev/shm|var/(run|tmp|log))(/|$)|cache")
"""Where no program keeps what it needs later."""


def volatile_place(pod: PodState) -> str:
    """Return "an emptyDir (data)" or "its container, without a volume"; "" if a volume keeps what it writes."""
    spec = pod.container_spec() or pod.pod["spec"]["containers"][0]
    mounted = {m["name"] for m in spec.get("volumeMounts") or ()}
    volumes = [v for v in pod.pod["spec"].get("volumes") or () if v["name"] in mounted]
    if any(kind in volume for volume in volumes for kind in LASTS):
        return ""
    scratch = {m["name"] for m in spec.get("volumeMounts") or () if SCRATCH.search(m["mountPath"])}
    empty = next((v["name"] for v in volumes if "emptyDir" in v and v["name"] not in scratch), "")
    return f"an emptyDir ({empty})" if empty else "its container, without a volume"
