"""Causes for which an image cannot be pulled: one row for each error of the kubelet."""

from collections.abc import Callable

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Depth, Hypothesis
from quorate.diagnose.nodes.scheduling import allowed_nodes
from quorate.diagnose.pods.images import KNOWN, FailingPull, architecture_advice, architecture_of, failing_pulls
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.kube.names import registry
from quorate.kube.objects import WORKLOADS, name_of
from quorate.model.command import Command, kubectl, placeholder
from quorate.model.fix import Fix, Manual, patch_container, patch_pod_spec

PULLS = ("pods", "events")


def _finding(case: Case, advise: Callable[[Case, FailingPull, str], Fix], *errors: str) -> Hypothesis | None:
    pull = next((p for p in failing_pulls(case) if p.error in errors), None)
    if pull is None:
        return None
    fields = {
        "image": pull.image,
        "nodes": ", ".join(sorted({p.node for p in pull.pods} - {""})) or "its node",
        "host": registry(pull.image),
        "architecture": architecture_of(case, pull.first.node) or "the architecture",
        "login": f"Put credentials into {pull.secrets[0]}" if pull.secrets else "Give the pod an imagePullSecret",
    }
    row = KNOWN.errors[pull.error]
    problem, summary = row.problem.format(**fields), row.advice.format(**fields)
    assessment = pull.assess()
    if not pull.error:
        assessment.missing("the kubelet does not say why the pull fails; a wrong name or tag is the usual reason")
    if pull.run_by:
        assessment.notes(f"{pull.run_by} runs this image, so it exists or did exist")
    sentence = f"{names(pull.pods)} cannot start: {problem}"
    depth: Depth | None = None if pull.error else "mechanism"
    return assessment.finding(sentence, advise(case, pull, summary), title=row.title, depth=depth)


@cause("Invalid image name", "start")
def image_name_invalid(case: Case) -> Hypothesis | None:
    """The image's name is not a valid reference."""
    return _finding(case, _set_image, "name")


@cause("The image cannot be found", "start", needs=PULLS)
def image_not_found(case: Case) -> Hypothesis | None:
    """The image, or its tag, is not in its registry."""
    return _finding(case, _set_image, "not-found", "damaged", "")


@cause("The image is not on the node, and imagePullPolicy is Never", "start")
def image_never_pulled(case: Case) -> Hypothesis | None:
    """The pull policy is Never, and the node does not have the image."""
    return _finding(case, _allow_pull, "never")


@cause("The image does not match the node's architecture", "start", needs=(*PULLS, "nodes"))
def image_platform(case: Case) -> Hypothesis | None:
    """The image exists, but not for the architecture or the operating system of the node."""
    return _finding(case, _use_other_nodes, "platform")


@cause("The registry denies the image pull", "start", "mechanism", needs=(*PULLS, "serviceaccounts", "secrets"))
def registry_refused(case: Case) -> Hypothesis | None:
    """The registry refuses the pull: wrong or missing credentials, or no access to the repository."""
    return _finding(case, _log_in, "unauthorized", "ambiguous")


@cause("The registry cannot be reached", "start", needs=PULLS)
def registry_unreachable(case: Case) -> Hypothesis | None:
    """The registry does not answer: name resolution, network, certificate, or a rate limit."""
    return _finding(case, _check_connection, "unresolved", "unreachable", "plain-http", "certificate", "limited")


@cause("An image pull secret is missing", "start", needs=(*PULLS, "secrets"))
def pull_secret_missing(case: Case) -> Hypothesis | None:
    """A pod names an imagePullSecret that does not exist."""
    # Charts name secrets that no public image needs, so the error must be one that a login would end.
    for pull in (p for p in failing_pulls(case) if p.error in ("unauthorized", "ambiguous", "limited", "")):
        events = case.events_of(pull.first.pod, "FailedToRetrieveImagePullSecret")
        missing = next((name for name in pull.secrets if case.find("secrets", name) is None), "")
        if not missing or not (events or case.was_read("secrets")):
            continue
        assessment = pull.assess()
        assessment.proves(
            events[-1] if events else f"there is no secret {missing} in {case.namespace}", pull.first.label
        )
        sentence = f"{names(pull.pods)} cannot pull {pull.image}: its pull secret {missing} does not exist"
        advice = Fix(f"Create the secret {missing}, or name one that exists", (_create_secret(case, pull, missing),))
        return assessment.finding(sentence, advice, [*pull.pods, f"Secret/{missing}"])
    return None


def _set_image(case: Case, pull: FailingPull, summary: str) -> Fix:
    patch = patch_container(case.obj, pull.first.container, image=placeholder("image:tag"))
    return advice_with_rollback(case, summary, patch)


def _allow_pull(case: Case, pull: FailingPull, summary: str) -> Fix:
    patch = patch_container(case.obj, pull.first.container, imagePullPolicy="IfNotPresent")
    return Fix(summary, (patch,) if case.kind in WORKLOADS else ())


def _use_other_nodes(case: Case, pull: FailingPull, _: str) -> Fix:
    wrong = architecture_of(case, pull.first.node)
    others = {architecture_of(case, name_of(node)) for node in allowed_nodes(case, pull.first.pod)} - {"", wrong}
    return architecture_advice(case, wrong, min(others, default="") if wrong else "")


def _log_in(case: Case, pull: FailingPull, summary: str) -> Fix:
    secret = next(iter(pull.secrets), "registry-login")
    login = _create_secret(case, pull, secret).followed_by("--dry-run=client", "-o", "yaml") | kubectl("apply", f="-")
    use = (
        []
        if pull.secrets or case.kind not in WORKLOADS
        else [patch_pod_spec(case.ref, imagePullSecrets=[{"name": secret}])]
    )
    return advice_with_rollback(case, summary, Manual(login), *use)


def _create_secret(case: Case, pull: FailingPull, secret: str) -> Command:
    server = registry(pull.image).replace("docker.io", "https://index.docker.io/v1/")
    login = {f"docker_{field}": placeholder(word) for field, word in (("username", "user"), ("password", "password"))}
    return kubectl("create", "secret", "docker-registry", secret, n=case.namespace, docker_server=server, **login)


def _check_connection(case: Case, pull: FailingPull, summary: str) -> Fix:
    # A debug pod would need an image, too, and kubectl waits for it without end.
    return Fix(summary, (case.describe("pod", pull.first.name),))
