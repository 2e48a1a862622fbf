"""The input of a remedy."""

from dataclasses import dataclass
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.steps import RemedyError
from quorate.kube import Obj
from quorate.kube.quantity import parse
from quorate.model.pod_state import PodState


@dataclass(frozen=True, slots=True)
class RemedyContext:
    """The case, the target ("Pod/web-0") and the parameters of a remedy. Values of --set override those of the cause."""

    case: Case
    target: str
    parameters: dict[str, Any]

    def name_of(self, kind: str, key: str) -> str:
        """Return the name of the object of this kind: from --set KEY=NAME, or from the target. Raises RemedyError if neither has it."""
        given = str(self.parameters.get(key) or "")
        kind_, _, name = self.target.partition("/")
        found = given or (name if kind_ == kind else "")
        if not found:
            raise RemedyError(f"say which {kind}: --set {key}=NAME")
        return found

    def object(self, kind: str, resource: str, key: str, *, namespaced: bool = True) -> Obj:
        """Return the object as it was read. Raises RemedyError if it is missing."""
        name = self.name_of(kind, key)
        namespace = self.case.namespace if namespaced else ""
        found = self.case.evidence.get(resource, namespace, name)
        if found is None:
            problem = "does not exist" if self.case.evidence.was_read(resource, namespace) else "was not read"
            raise RemedyError(f"{kind}/{name} {problem}{f' in {namespace}' if namespace else ''}")
        return found

    def workload(self, *kinds: str) -> Obj:
        """Return the workload of the case. Raises RemedyError if it is of another kind."""
        if self.case.kind not in kinds:
            raise RemedyError(f"{self.case.label} is a {self.case.kind}: this is for a {' or '.join(kinds)}")
        return self.case.obj

    def pod(self) -> PodState:
        """Return the pod that the remedy is for. Raises RemedyError if the case has no such pod."""
        name = self.name_of("Pod", "pod")
        for pod in self.case.pods:
            if pod.name == name:
                return pod
        known = ", ".join(p.name for p in self.case.pods) or "none"
        raise RemedyError(f"{self.case.label} has no pod {name} (it has: {known})")

    def number(self, key: str) -> int | None:
        """Return a whole number; None if it was not given. Raises RemedyError."""
        value = self.parameters.get(key)
        if value is None or value == "":
            return None
        try:
            number = int(str(value))
        except ValueError:
            raise RemedyError(f"--set {key}={value}: not a whole number") from None
        if number < 0:
            raise RemedyError(f"--set {key}={value}: must not be negative")
        return number

    def quantity(self, key: str) -> str | None:
        """Return a quantity such as "512Mi"; None if it was not given. Raises RemedyError."""
        value = self.parameters.get(key)
        if value is None or value == "":
            return None
        try:
            if parse(str(value)) <= 0:
                raise ValueError
        except ValueError:
            raise RemedyError(f"--set {key}={value}: not a quantity (write it like 512Mi, 20Gi or 250m)") from None
        return str(value)
