"""Clients of the Kubernetes API that find no token of a service account, and say only that they have no configuration."""

from quorate.diagnose.case import Case
from quorate.diagnose.logged_problems import LoggedProblem, logged
from quorate.model.unseen import is_from_text

TOKEN = "/var/run/secrets/kubernetes.io"
NO_CONFIGURATION = "no configuration has been provided"


def without_token(case: Case) -> LoggedProblem | None:
    """Return the problem of pods that get no token and whose client looks for one."""
    problem = logged(case, "missing-setting")
    if problem is None or NO_CONFIGURATION not in problem.message.text or is_from_text(problem.first.pod):
        return None
    return None if problem.volume_at(f"{TOKEN}/serviceaccount/token") else problem
