"""A pod names an imagePullSecret that does not exist."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, login_command, pull_error
from quorate.model.fix import Fix

ID = "pull-secret-missing"
TITLE = "An image pull secret is missing"
NEEDS = ("pods", "events", "secrets")
EXPLAINS = (
    "registry-refused",
    "image-not-found",
    "progress-deadline",
    "unhealthy-surge",
    "not-ready",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        if pull_error(case, pull) in ("name", "never"):
            continue
        secrets = [str(s.get("name")) for s in pull.first.pod["spec"].get("imagePullSecrets") or ()]
        events = case.events_of(pull.first.pod, "FailedToRetrieveImagePullSecret")
        missing = [n for n in secrets if case.evidence.get("secrets", case.namespace, n) is None]
        secrets_read = case.evidence.was_read("secrets", case.namespace)
        if not missing or not (secrets_read or events):
            continue
        assessment = assess(pull, 0.5)
        if secrets_read:
            assessment.supports(
                0.9,
                f"there is no secret {', '.join(missing)} in {case.namespace}",
                f"{pull.first.label} spec.imagePullSecrets",
            )
        else:
            assessment.missing("the secrets were not read: only the event shows that it is missing")
        if events:
            assessment.supports(0.7, events[-1].message, f"event on {pull.first.label}", events[-1].first)
        sentence = f"{names(pull.pods)} cannot pull {pull.image}: its pull secret {', '.join(missing)} does not exist"
        command = login_command(pull, missing[0], case.namespace)
        return assessment.finding(
            ID,
            TITLE,
            sentence,
            objects=[*(p.label for p in pull.pods), *(f"Secret/{n}" for n in missing)],
            advice=Fix(f"Create the secret {missing[0]}, or name one that exists", (command,)),
        )
    return None
