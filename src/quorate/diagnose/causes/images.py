"""Causes for which an image cannot be pulled."""

from collections.abc import Iterator, Mapping

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.kind_names import custom_objects
from quorate.diagnose.nodes.scheduling import allowed_nodes
from quorate.diagnose.pods.images import (
    NEVER_PUSHED,
    FailingPull,
    PullError,
    cloud_login,
    failing_pulls,
    is_unknown_repository,
    login_command,
    moved_image,
    pods_running_image,
    pull_error,
    similar_registry,
    similar_repository,
)
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.names import registry, registry_host
from quorate.kube.objects import WORKLOADS, field_at, labels_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, kubectl, placeholder
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef, Step, patch_container, patch_pod_spec
from quorate.model.unknown_fields import UNNAMED_CONTAINER


@cause("Invalid image name", "start")
def image_name_invalid(case: Case) -> Hypothesis | None:
    """The image's name is not a valid reference."""
    for pull, _ in _pulls(case, "name"):
        sentence = f"{names(pull.pods)} cannot start: {pull.image!r} is not a valid image name"
        command = patch_container(case.obj, pull.first.container, image=placeholder("image:tag"))
        advice = advice_with_rollback(case, "Write the image as registry/repository:tag, in lower case", command)
        return pull.assess(0.96).finding(sentence, advice)
    return None


@cause("The image is not on the node, and imagePullPolicy is Never", "start")
def image_never_pulled(case: Case) -> Hypothesis | None:
    """The pull policy is Never, and the node does not have the image."""
    for pull, _ in _pulls(case, "never"):
        node = pull.first.node or "the node"
        sentence = f"{names(pull.pods)} cannot start: {pull.image} is not on {node}, and imagePullPolicy is Never"
        advice = Fix(
            "Allow the pull (imagePullPolicy: IfNotPresent), or load the image onto every node. What docker build has made on your machine is not there by "
            "itself: minikube image load, kind load docker-image, k3d image import",
            (patch_pod_spec(case.ref, containers=[{"name": pull.first.container, "imagePullPolicy": "IfNotPresent"}]),)
            if case.kind in WORKLOADS and pull.first.container != UNNAMED_CONTAINER
            else (),
        )
        return pull.assess(0.96).finding(sentence, advice)
    return None


@cause("The image cannot be found", "start", "mechanism", needs=("pods", "events"))
def image_not_found(case: Case) -> Hypothesis | None:
    """The image, or its tag, is not in its registry."""
    for pull, kind in _pulls(case, "not-found", "damaged", ""):
        assessment = pull.assess(0.93 if kind else 0.7)
        if not kind:
            assessment.missing("the kubelet does not say why the pull fails; a wrong name or tag is the usual reason")
        running = pods_running_image(case, pull)
        if running:
            assessment.contradicts(f"{running[0]} runs this image, so it exists or did exist")
        misspelt = similar_registry(case, pull)
        similar = misspelt or similar_repository(case, pull)
        if similar:
            seen = f"pull from {misspelt.partition('/')[0]}" if misspelt else f"run {similar}"
            assessment.notes(f"other pods {seen}, whose name is almost the same")
        moved = moved_image(pull.image) if kind == "not-found" and not similar else ""
        hint = (
            f". Perhaps {similar} is meant"
            if similar
            else f". Its makers have moved such images to {moved}"
            if moved
            else ""
        )
        similar = similar or moved
        if not similar and is_unknown_repository(pull):
            hint = f". {NEVER_PUSHED}"
        # Where the registry has the image, the runtime says what else is wrong.
        meaning = None
        if kind != "not-found":
            found = (case.meaning_of(m) for m in pull.newest_first)
            meaning = next((m for m in found if m is not None and m.is_exact), None)
        advice = advice_with_rollback(
            case,
            meaning.advice
            if meaning is not None and meaning.advice
            else f"Set an image that exists instead of {pull.image}{hint}",
            patch_container(case.obj, pull.first.container, image=similar or placeholder("image:tag")),
        )
        image = pull.image if pull.image.startswith("its ") else f"image {pull.image}"
        problem = {"not-found": "does not exist in its registry", "damaged": "is damaged or of an unknown format"}
        sentence = f"{names(pull.pods)} cannot start: {image} {problem.get(kind, 'cannot be pulled')}"
        if misspelt:
            sentence = f"{names(pull.pods)} cannot start: the registry in {image} is misspelt: other pods pull from {misspelt.partition('/')[0]}"
        sentence += f" any more: it was moved to {moved}" if moved else ""
        title = "" if meaning is None else meaning.title()
        return assessment.finding(sentence, advice, title=title)
    return None


ARCHITECTURE = "kubernetes.io/arch"


@cause("The image does not match the node's architecture", "start", needs=("pods", "events", "nodes"))
def image_platform(case: Case) -> Hypothesis | None:
    """The image exists, but not for the architecture or the operating system of the node."""
    for pull, _ in _pulls(case, "platform"):
        assessment = pull.assess(0.95)
        node = case.node_named(pull.first.node)
        architecture = _architecture(node) if node is not None else ""
        kind = architecture or "the architecture of its node"
        if architecture:
            assessment.notes(f"{pull.first.node} is {architecture}", f"Node/{pull.first.node} status.nodeInfo")
        # Another selector may tie the pods to nodes like this one.
        usable = allowed_nodes(case, pull.first.pod)
        others = sorted({a for n in usable if (a := _architecture(n)) and a != architecture})
        summary = f"Publish the image for {kind}, too"
        commands: list[Step] = [get("nodes", L=ARCHITECTURE)]
        if not others:
            summary += ", or let it run on nodes for which it is made"
        elif architecture:
            summary += f", or run it only on nodes for which it is made, such as {others[0]}"
            if case.kind in ROLLED_OUT:
                commands.append(patch_pod_spec(case.ref, nodeSelector={ARCHITECTURE: others[0]}))
        sentence = f"{names(pull.pods)} cannot start: image {pull.image} is not published for {kind}, which {pull.first.node} is"
        return assessment.finding(
            sentence, Fix(summary, tuple(commands), "ask the image's makers for which architectures it is published")
        )
    return None


def _architecture(node: Obj) -> str:
    return str(labels_of(node).get(ARCHITECTURE) or field_at(node, "status", "nodeInfo").get("architecture") or "")


@cause("An image pull secret is missing", "start", needs=("pods", "events", "secrets"))
def pull_secret_missing(case: Case) -> Hypothesis | None:
    """A pod names an imagePullSecret that does not exist."""
    for pull in failing_pulls(case):
        if pull_error(case, pull) in ("name", "never"):
            continue
        secrets = [str(s.get("name")) for s in pull.first.spec.get("imagePullSecrets") or ()]
        events = case.events_of(pull.first.pod, "FailedToRetrieveImagePullSecret")
        missing = [n for n in secrets if case.find("secrets", n) is None]
        secrets_read = case.was_read("secrets")
        if not missing or not (secrets_read or events):
            continue
        assessment = pull.assess(0.5)
        if secrets_read:
            assessment.proves(
                f"there is no secret {', '.join(missing)} in {case.namespace}",
                f"{pull.first.label} spec.imagePullSecrets",
            )
        else:
            assessment.missing("the secrets were not read: only the event shows that it is missing")
        if events:
            assessment.suggests(events[-1], pull.first.label)
        sentence = f"{names(pull.pods)} cannot pull {pull.image}: its pull secret {', '.join(missing)} does not exist"
        command = login_command(pull, missing[0], case.namespace)
        return assessment.finding(
            sentence,
            Fix(f"Create the secret {missing[0]}, or name one that exists", (command,)),
            [*pull.pods, *(f"Secret/{n}" for n in missing)],
        )
    return None


@cause("The registry denies the image pull", "start", needs=("pods", "events", "serviceaccounts", "secrets"))
def registry_refused(case: Case) -> Hypothesis | None:
    """The registry refuses the pull: wrong or missing credentials, or no access to the repository."""
    for pull, kind in _pulls(case, "unauthorized", "ambiguous"):
        assessment = pull.assess(0.9)
        if kind == "ambiguous":
            assessment.missing("a repository that does not exist gets the same answer: check its name")
        secrets = [s.get("name") for s in pull.first.spec.get("imagePullSecrets") or ()]
        if secrets:
            assessment.notes(
                f"it pulls with the secret(s) {', '.join(map(str, secrets))}",
                f"{pull.first.label} spec.imagePullSecrets",
            )
            summary = f"Check that {', '.join(map(str, secrets))} holds credentials that may pull {pull.image}"
        else:
            assessment.notes(
                "it pulls without credentials: no imagePullSecrets", f"{pull.first.label} spec.imagePullSecrets"
            )
            summary = f"Give the pod an imagePullSecret that may pull {pull.image}"
        doubt = ""
        if kind == "ambiguous" and not secrets and not pods_running_image(case, pull):
            assessment.contradicts("nothing shows that the repository exists")
            doubt = ": the repository is private, or does not exist"
            summary += ", if the repository is private. Else correct its name, or push it"
        if not secrets and (role := cloud_login(pull.image)) is not None:
            sentence = f"{names(pull.pods)} cannot start: the registry refuses the pull of {pull.image}"
            return assessment.finding(sentence, role)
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
        return assessment.finding(sentence, Fix(summary, commands))
    return None


PROBLEMS = {
    "unresolved": (
        "cannot be resolved by",
        "Make the name of the registry known to the DNS of the nodes, or correct it in the image",
    ),
    "plain-http": (
        "answers in plain HTTP, and HTTPS is expected by",
        "Give the registry a certificate, or allow plain HTTP for it in the container runtime of each node (containerd: "
        "/etc/containerd/certs.d/HOST/hosts.toml; k3s: an endpoint with http:// in /etc/rancher/k3s/registries.yaml), and restart that",
    ),
    "certificate": (
        "has a certificate that is not trusted by",
        "Renew the certificate of the registry if it has expired. If its authority is your own, install that on each node",
    ),
    "limited": ("limits the number of pulls from", "Pull with credentials or through a mirror"),
    "unreachable": (
        "cannot be reached from",
        "Check the connection to the registry: DNS, proxy, firewall, certificate",
    ),
}


_PROXY = lazy_regex(r"proxyconnect tcp: dial tcp:? (?:lookup )?([\w.-]+)")


TITLES: Mapping[str, str] = {
    "plain-http": "The registry speaks plain HTTP, and the node expects HTTPS",
    "certificate": "The node does not trust the certificate of the registry",
    "limited": "The registry allows no further pulls for now",
}
"""It can be reached then."""


@cause("The registry cannot be reached", "start", needs=("pods", "events"))
def registry_unreachable(case: Case) -> Hypothesis | None:
    """The registry does not answer: name resolution, network, certificate, or a rate limit."""
    for pull, kind in _pulls(case, *PROBLEMS):
        problem, summary = PROBLEMS[kind]
        assessment = pull.assess(0.9)
        if pods_running_image(case, pull):
            assessment.notes("other pods run this image, so its name is correct")
        nodes = sorted({p.node for p in pull.pods} - {""})
        name, host = registry(pull.image), registry_host(pull.image).partition(":")[0]
        # The image for the check must come from another registry.
        tools = "registry.k8s.io/e2e-test-images/busybox:1.29-4" if name == "docker.io" else "busybox"
        sentence = f"{names(pull.pods)} cannot start: {name} {problem} {', '.join(nodes) or 'its node'}"
        proxy = next((m[1] for text in pull.newest_first if (m := _PROXY.search(text))), "")
        if proxy:
            host = proxy
            summary = f"Correct the proxy of the container runtime on the nodes (HTTPS_PROXY), or put {name} into its NO_PROXY"
            sentence = f"{names(pull.pods)} cannot start: the proxy {proxy}, through which images are pulled, {problem} {', '.join(nodes) or 'its node'}"
        checks = kind in ("unresolved", "unreachable")
        advice = Fix(
            summary,
            (
                kubectl("debug", f"node/{nodes[0] if nodes else placeholder('node')}", it=True, image=tools).running(
                    "nslookup", host
                ),
            )
            if checks
            else (),
        )
        certificate = _certificate_for(case.evidence, host) if kind == "certificate" else None
        return assessment.finding(sentence, advice, title=TITLES.get(kind, ""), suspect=certificate)
    return None


def _certificate_for(evidence: Evidence, host: str) -> ObjectRef | None:
    """Return the Certificate of cert-manager for a host, if the registry runs in this cluster."""
    found = (c for c in custom_objects(evidence, "certificate") if host in (c["spec"].get("dnsNames") or ()))
    return next(map(ObjectRef.of, found), None)


def _pulls(case: Case, *kinds: str) -> Iterator[tuple[FailingPull, PullError]]:
    """Yield the pulls that fail with one of these errors."""
    return ((pull, kind) for pull in failing_pulls(case) if (kind := pull_error(case, pull)) in kinds)
