"""The status of ValidatingAdmissionPolicies. (Kubernetes: pkg/controller/validatingadmissionpolicystatus.)"""

from quorate.simulator.controllers.admissionpolicies.decide import decide
from quorate.simulator.controllers.admissionpolicies.snapshot import POLICIES, policy_changed, take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch

NAME = "validatingadmissionpolicy-status"

CONTROLLERS = (
    Controller(
        name=NAME,
        watches=(Watch(POLICIES, policy_changed),),
        take_snapshot=take_snapshot,
        decide=decide,
        user=f"system:serviceaccount:kube-system:{NAME}-controller",
        field_manager=NAME,
    ),
)
