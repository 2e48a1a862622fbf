"""The signers of kube-controller-manager, and the end of old requests (Kubernetes: pkg/controller/certificates)."""

from quorate.kube.certificate_request import RESOURCE
from quorate.simulator.controllers.certificates import cleaning, signing
from quorate.simulator.runtime.controller import Controller, Watch, own_key

_USER = "system:serviceaccount:kube-system:certificate-controller"

CONTROLLERS = (
    Controller(
        name="certificatesigningrequest-signing-controller",
        watches=(Watch(RESOURCE, own_key),),
        take_snapshot=signing.take_snapshot,
        decide=signing.decide,
        user=_USER,
    ),
    Controller(
        name="certificatesigningrequest-cleaner-controller",
        watches=(Watch(RESOURCE, own_key),),
        take_snapshot=cleaning.take_snapshot,
        decide=cleaning.decide,
        user=_USER,
    ),
)
