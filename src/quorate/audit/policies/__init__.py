"""Checks as ValidatingAdmissionPolicies. A file ID.yaml has what CEL can check on a single object for the check of that id:

    resource   of the objects, e.g. statefulsets.apps
    only_if    CEL: the objects for which the mistake matters
    mistake    CEL: whether `object` has it. It is also asked about the old object of an update, which passes if that had it. So
               what may change in an emergency, such as the number of replicas, belongs in only_if
    message    what is wrong
    fix        what to do

`admission.py` has the $names that the expressions may use. `load()` finds the files; there is no other list.
"""

from dataclasses import dataclass
from functools import lru_cache
from importlib import resources

from quorate.kube import go_yaml


@dataclass(frozen=True, slots=True)
class Policy:
    check: str
    resource: str
    only_if: str
    mistake: str
    message: str
    fix: str


@lru_cache(maxsize=1)
def load() -> dict[str, Policy]:
    """Return the policies by the id of their check, sorted."""
    files = {f.name.removesuffix(".yaml"): f for f in resources.files(__name__).iterdir() if f.name.endswith(".yaml")}
    return {id: Policy(id, **go_yaml.load(files[id].read_text("utf-8"))) for id in sorted(files)}
