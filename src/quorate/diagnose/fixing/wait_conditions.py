"""The conditions that a fix can wait for."""

from typing import assert_never

from quorate.kube import Obj
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.fix import Wait


def is_met(wait: Wait, obj: Obj | None) -> bool:
    """Whether the condition is met. `now` is the present object, or None."""
    match wait.until:
        case "gone":
            return obj is None or obj["metadata"].get("uid") != wait.uid
        case "observed":
            if obj is None:
                return False
            observed = (obj.get("status") or {}).get("observedGeneration") or 0
            return int(observed) >= int(obj["metadata"].get("generation") or 0)
        case "replaced":
            if obj is None or obj["metadata"].get("uid") == wait.uid:
                return False
            return is_ready(obj) and not is_terminating(obj)
        case "ready" | "rolled-out":
            raise NotImplementedError(f"no remedy waits until a workload is {wait.until}")
        case _:
            assert_never(wait.until)


CONDITION_TEXTS = {
    "gone": "to be gone",
    "observed": "to be observed by its controller",
    "replaced": "to be back and ready",
}
