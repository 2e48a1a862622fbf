"""Report a policy's observed generation and the type errors of its expressions."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.controllers.admissionpolicies.snapshot import POLICIES
from quorate.simulator.controllers.admissionpolicies.type_checking import type_checking_warnings
from quorate.simulator.runtime.plan import NOTHING, Patch, Plan, Ref


def decide(policy: Obj, _: Instant) -> Plan:
    generation = policy["metadata"].get("generation", 0)
    if generation <= (policy.get("status") or {}).get("observedGeneration", 0):
        return NOTHING
    warnings = type_checking_warnings(policy)
    status = {"observedGeneration": generation, "typeChecking": {"expressionWarnings": warnings} if warnings else {}}
    return Plan((Patch(Ref.of(POLICIES, policy), {"status": status}, subresource="status"),))
