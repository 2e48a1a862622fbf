"""A cloud does not let a workload in: its ServiceAccount has no identity there, or its pods were made before it had one."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, explained, log_command, logged, state_of_pods
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.command import get, grep, placeholder
from quorate.model.fix import Fix, Step, restart, set_annotations

ID = "cloud-access-refused"
TITLE = "A cloud does not let its ServiceAccount in"
NEEDS = ("pods", "serviceaccounts")
EXPLAINS = (
    "archiving-fails",
    "volume-full",
    "setting-wrong",
    "crash-application",
    "not-ready",
    "slow-start",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
    "job-failed",
    "cronjob-runs-fail",
)

IDENTITIES = {
    "eks.amazonaws.com/role-arn": (placeholder("ARN of the role"), "AWS_ROLE_ARN"),
    "iam.gke.io/gcp-service-account": (placeholder("account@project.iam.gserviceaccount.com"), ""),
    "azure.workload.identity/client-id": (placeholder("client id"), "AZURE_CLIENT_ID"),
}
"""Annotations of ServiceAccounts that name an identity: the form of their value, and the variable that pods are given with it."""
SOFTWARE = {
    "AWS": "eks.amazonaws.com/role-arn",
    "Google Cloud": "iam.gke.io/gcp-service-account",
    "Azure": "azure.workload.identity/client-id",
}
KEYS = lazy_regex(
    r"AWS_ACCESS_KEY|AWS_SHARED_CREDENTIALS|AWS_CONTAINER_CREDENTIALS|GOOGLE_APPLICATION_CREDENTIALS|AZURE_(CLIENT_SECRET|STORAGE_(KEY|ACCOUNT_KEY|SAS|CONNECTION))",
    re.I,
)
"""Variables with credentials, which need no identity."""
NODE_ROLE = lazy_regex(r":assumed-role/([^/\s]+)/i-[0-9a-f]+")
"""The role of a machine of AWS, which pods have that get none of their own."""
NO_IDENTITY = lazy_regex(
    r"NoCredentialProviders|no valid providers in chain|unable to locate credentials|could not find default credentials|no EC2 IMDS role found"
    r"|DefaultAzureCredential failed|EnvironmentCredential authentication unavailable",
    re.I,
)
"""What the libraries of clouds say if they find no credentials, rather than such that are refused."""
REFUSED = lazy_regex(r"access ?denied|not authorized|unauthorized|forbidden|\b40[13]\b|credentials", re.I)


def detect(case: Case) -> Hypothesis | None:
    problem, archive = logged(case, "no-identity"), logged(case, "archive")
    refused = archive if archive is not None and REFUSED.search(archive.message.text) else None
    problem = problem or refused
    if problem is None:
        return None
    is_plain = problem.first.stage == "unseen" and not NODE_ROLE.search(problem.message.text)
    if is_plain and (finding := explained(case, problem, ID, TITLE)) is not None:
        return finding
    name = str(problem.first.pod["spec"].get("serviceAccountName") or "default")
    is_unseen = problem.first.stage == "unseen"  # then nothing tells its name
    account = case.evidence.get("serviceaccounts", case.namespace, name)
    notes = (account or {}).get("metadata", {}).get("annotations") or {}
    others = [
        a
        for o in case.evidence.list("serviceaccounts")
        for a in IDENTITIES
        if a in (o["metadata"].get("annotations") or {})
    ]
    identity = next((a for a in IDENTITIES if a in notes), "")
    usual = identity or SOFTWARE.get(problem.message.phrase.software) or next(iter(others), "")
    variables = {str(v.get("name")) for v in problem.spec.get("env") or ()}
    lacks = account is not None and not identity and not any(map(KEYS.search, variables))
    if problem is refused and not (lacks and others):
        return None  # Nothing shows that it should have an identity.
    commands: list[Step]
    assessment, commands = assess(case, problem), [log_command(case, problem)]
    if lacks and usual:
        why = f"ServiceAccount {name} has no annotation {usual}, so its pods have no identity of their own"
        assessment.supports(0.6, why, f"ServiceAccount/{name} metadata.annotations")
        summary = f"Give ServiceAccount {name} its identity again, then replace the pods: they are given it when they are created"
        commands = [set_annotations(case.ref_to("ServiceAccount", name), {usual: IDENTITIES[usual][0]})]
        commands += [restart(case.ref)] if case.kind in WORKLOADS and case.kind != "Job" else []
    elif identity and (variable := IDENTITIES[identity][1]) and variable not in variables:
        why = f"{problem.first.name} was created before ServiceAccount {name} had its identity {notes[identity]}, or the cluster does not hand it out"
        assessment.supports(
            0.5, f"{problem.first.name} has no variable {variable}", f"{problem.first.label} spec.containers"
        )
        summary = "Replace its pods: they are given the identity when they are created"
        commands = [restart(case.ref)] if case.kind in WORKLOADS and case.kind != "Job" else commands
    elif (node_role := NODE_ROLE.search(problem.message.text)) is not None:
        why = f"it comes with the role of its node ({node_role[1]}), as it gets none of its own, and that role may not do this"
        summary = (
            "Give its ServiceAccount a role that may do what the message names (eks.amazonaws.com/role-arn, or a pod identity association), "
            "and replace the pods. To allow it to the role of the nodes gives it to all their pods"
        )
    elif not identity and NO_IDENTITY.search(problem.message.text):
        why = "its pods get no identity of the cloud at all"
        summary = (
            f"Give its ServiceAccount one ({usual or ' or '.join(IDENTITIES)}), see that the pods use this ServiceAccount (serviceAccountName), and replace "
            "them: they are given it when they are created"
        )
        commands = [get("serviceaccounts", n=case.namespace, o="yaml") | grep("annotations", B=3, A=6), *commands]
    else:
        who = (
            f"the identity {notes[identity]} of ServiceAccount {name}"
            if identity
            else f"what {'its service account' if is_unseen else f'ServiceAccount {name}'} has there"
        )
        why = f"{who} is not trusted or not allowed to do this"
        summary = "In the cloud, let the identity trust this ServiceAccount (namespace and name), and allow it what the message names"
    return assessment.finding(
        ID,
        TITLE,
        f"{state_of_pods(problem)}: {why}: {problem.message.text}",
        objects=[*problem.labels, case.label, *([] if is_unseen else [f"ServiceAccount/{name}"])],
        advice=Fix(summary, tuple(commands), "allow it no more than it needs"),
    )
