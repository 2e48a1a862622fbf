"""Lets pods tolerate an unready or unreachable node for five minutes by default (Kubernetes: DefaultTolerationSeconds)."""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.kube.taints import applies_to
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

SECONDS = 300
NODE_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
_DEFAULTS: list[Obj] = [
    {"key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": SECONDS} for key in NODE_TAINTS
]
"""Shared by all pods."""


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    pod = attributes.obj
    if pod is None or attributes.subresource:
        return pod
    spec = pod["spec"]
    tolerations: list[Obj] | None = spec.get("tolerations")
    if not tolerations:
        return {**pod, "spec": {**spec, "tolerations": _DEFAULTS}}
    added = [new for new in _DEFAULTS if not any(applies_to(t, new["key"], "NoExecute") for t in tolerations)]
    return {**pod, "spec": {**spec, "tolerations": [*tolerations, *added]}} if added else pod
