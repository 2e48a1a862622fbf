"""Sets the newest default class on an Ingress without a class (Kubernetes: DefaultIngressClass)."""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

CLASSES = "ingressclasses.networking.k8s.io"
IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class"
CLASS_ANNOTATION = "kubernetes.io/ingress.class"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    ingress = attributes.obj
    if ingress is None or attributes.subresource or not ingress.get("spec"):
        return ingress
    annotations = ingress["metadata"].get("annotations") or {}
    if ingress["spec"].get("ingressClassName") is not None or CLASS_ANNOTATION in annotations:
        return ingress
    defaults = [c for c in reader.list(CLASSES) if (c["metadata"].get("annotations") or {}).get(IS_DEFAULT) == "true"]
    if not defaults:
        return ingress
    newest = min(defaults, key=_newest_first)
    return {**ingress, "spec": {**ingress["spec"], "ingressClassName": newest["metadata"]["name"]}}


def _newest_first(ingress_class: Obj) -> tuple[int, str]:
    meta = ingress_class["metadata"]
    return -parse_time(meta["creationTimestamp"]), meta["name"]
