"""Sets the default service account on pods without one (Kubernetes: ServiceAccount).

No token is mounted, because simulated containers use none. The default account may not exist yet in a new namespace, so
only other accounts are checked.
"""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden_early

DEFAULT = "default"
MIRROR_POD = "kubernetes.io/config.mirror"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Raise StatusError (403) for an account that does not exist."""
    pod = attributes.obj
    if pod is None or attributes.subresource or MIRROR_POD in (pod["metadata"].get("annotations") or ()):
        return pod
    spec = pod["spec"]
    name = spec.get("serviceAccountName") or DEFAULT
    account = reader.get("serviceaccounts", attributes.namespace, name)
    if account is None and name != DEFAULT:
        message = f'error looking up service account {attributes.namespace}/{name}: serviceaccount "{name}" not found'
        raise new_forbidden_early(attributes, message)
    changed = {**spec, "serviceAccountName": name, "serviceAccount": name}
    if account is not None and account.get("imagePullSecrets") and not spec.get("imagePullSecrets"):
        changed["imagePullSecrets"] = account["imagePullSecrets"]
    return {**pod, "spec": changed}
