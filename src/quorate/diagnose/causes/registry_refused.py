"""The registry refuses the pull: wrong or missing credentials, or no access to the repository."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.cloud_registries import cloud_login
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, login_command, pods_running_image, pull_error
from quorate.kube.owners import WORKLOADS
from quorate.model.command import kubectl
from quorate.model.fix import Fix, Manual, patch_pod_spec

ID = "registry-refused"
TITLE = "The registry refuses the pull"
NEEDS = ("pods", "events", "serviceaccounts", "secrets")
EXPLAINS = ("image-not-found", "progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        kind = pull_error(case, pull)
        if kind not in ("unauthorized", "ambiguous"):
            continue
        assessment = assess(pull, 0.9)
        if kind == "ambiguous":
            assessment.missing("a repository that does not exist gets the same answer: check its name")
        secrets = [s.get("name") for s in pull.first.pod["spec"].get("imagePullSecrets") or ()]
        if secrets:
            assessment.supports(
                0.1,
                f"it pulls with the secret(s) {', '.join(map(str, secrets))}",
                f"{pull.first.label} spec.imagePullSecrets",
            )
            summary = f"Check that {', '.join(map(str, secrets))} holds credentials that may pull {pull.image}"
        else:
            assessment.supports(
                0.3, "it pulls without credentials: no imagePullSecrets", f"{pull.first.label} spec.imagePullSecrets"
            )
            summary = f"Give the pod an imagePullSecret that may pull {pull.image}"
        doubt = ""
        if kind == "ambiguous" and not secrets and not pods_running_image(case, pull):
            assessment.contradicts(0.2, "nothing shows that the repository exists")
            doubt = ": the repository is private, or does not exist"
            summary += ", if the repository is private. Else correct its name, or push it"
        if not secrets and (role := cloud_login(pull.image)) is not None:
            sentence = f"{names(pull.pods)} cannot start: the registry refuses the pull of {pull.image}"
            return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pull.pods], advice=role)
        secret = str(secrets[0]) if secrets else "registry-login"
        # Of an existing Secret the login is replaced, and the kubelet tries again by itself.
        commands = (
            Manual(
                login_command(pull, secret, case.namespace).followed_by("--dry-run=client", "-o", "yaml")
                | kubectl("apply", f="-")
            ),
            *(
                (patch_pod_spec(case.ref, imagePullSecrets=[{"name": secret}]),)
                if not secrets and case.kind in WORKLOADS
                else ()
            ),
        )
        sentence = f"{names(pull.pods)} cannot start: the registry refuses the pull of {pull.image}{doubt}"
        objects = [p.label for p in pull.pods]
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=Fix(summary, commands))
    return None
