"""Where the data of a pod is, and whether the next pod of the same name finds it again."""

from collections.abc import Callable

from quorate.kube import Obj
from quorate.kube.names import HOSTNAME
from quorate.model.workload import keeps_data


def hosts_of_volume(volume: Obj) -> list[str]:
    """Return the host names of the nodes to which a PersistentVolume is limited; [] if it is not limited to nodes."""
    terms = ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    expressions = (e for term in terms for e in term.get("matchExpressions") or ())
    return [host for e in expressions if (e["key"], e["operator"]) == (HOSTNAME, "In") for host in e["values"]]


def data_identity(pod: Obj, volume_of_claim: Callable[[str], str]) -> str:
    """Return the identity of the pod's data: two pods with the same one have the same data.

    `volume_of_claim` returns the name of a claim's volume, or "". Without volumes that outlive it, the data is the pod's own.
    """
    uid = str(pod["metadata"]["uid"])
    found = []
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            found.append(volume_of_claim(volume["persistentVolumeClaim"]["claimName"]) or uid)
        elif keeps_data(volume):
            found.append(pod["spec"].get("nodeName", "") if "hostPath" in volume else volume["name"])
    return "+".join(found) or uid
