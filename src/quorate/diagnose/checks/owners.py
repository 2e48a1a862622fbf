"""The external owner of the workload: an operator or a GitOps tool."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation
from quorate.model.external_owners import owner_of_object

ID = "owners"


def observe(case: Case) -> Observation:
    owner = owner_of_object(case.obj, case.evidence)
    read = (f"{case.resource}: ownerReferences, managedFields, labels and annotations",)
    lines = (
        (f"{owner.name} owns it, and will revert direct changes",)
        if owner is not None
        else ("no operator and no GitOps tool",)
    )
    return Observation(read, lines)
