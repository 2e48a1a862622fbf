"""Images that pods wait for, with the errors of the pulls."""

from quorate.diagnose.case import Case
from quorate.diagnose.images import failing_pulls
from quorate.diagnose.observation import Observation, Signal

ID = "images"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: containers that wait for an image; Failed events",)
    pulls = failing_pulls(case)
    lines = tuple(
        f"{pull.first.name}: {pull.image}: {pull.first.reason} {pull.first.message[:200]}".rstrip() for pull in pulls
    )
    signals = tuple(
        Signal(pod.since, f"{pod.name} waits for {pull.image}", case.now)
        for pull in pulls
        for pod in pull.pods
        if pod.since is not None
    )
    return Observation(read, lines or ("no pod waits for an image",), signals)
