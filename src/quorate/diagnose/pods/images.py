"""Pods that wait for an image, and why the pull fails."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Literal

from quorate.diagnose.case import Case, clause
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.network.names import is_slip
from quorate.diagnose.workload import container_named
from quorate.kube.names import full_name, repository
from quorate.kube.objects import containers_in, field_at, name_of, status_of
from quorate.kube.pod import container_statuses
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import Command, command, kubectl, placeholder
from quorate.model.fix import Fix, Manual
from quorate.model.pod_state import PodState

PullError = Literal[
    "name",
    "never",
    "platform",
    "disk-full",
    "unresolved",
    "plain-http",
    "certificate",
    "limited",
    "ambiguous",
    "unauthorized",
    "not-found",
    "damaged",
    "unreachable",
    "",
]
"""ambiguous: the registry does not tell a repository that does not exist from one that needs a login. "": not known."""

_ERRORS: tuple[tuple[PullError, str], ...] = (
    (
        "platform",
        r"no match for platform|no matching manifest for|no image found in (manifest list|image index)|"
        r"does not match the (specified|detected host) platform|operating system cannot be used on this platform",
    ),
    ("disk-full", r"no space left on device|disk quota exceeded|not enough space on the disk"),
    ("plain-http", r"server gave HTTP response to HTTPS client|first record does not look like a TLS handshake"),
    (
        "certificate",
        r"x509:|certificate (has expired|signed by unknown|is not valid)|tls: (failed|bad|unknown|internal|handshake failure)",
    ),
    ("limited", r"toomanyrequests|429 too many|rate limit|pull QPS exceeded|quota exceeded"),
    (
        "unresolved",
        r"no such host|server misbehaving|temporary failure in name resolution|name or service not known|"
        r"lookup \S+( on \S+)?: (i/o timeout|read udp|dial udp)",
    ),
    (
        "damaged",
        r"unexpected commit digest|digest (mismatch|did not match)|invalid checksum|failed size validation|unsupported manifest|"
        r"unsupported media type|invalid tar header|content digest \S+ not found|no longer supported since containerd|manifest (schema|type) .*(not supported|unsupported)|schema 1",
    ),
    (
        "ambiguous",
        r"repository does not exist or may require|repository \S+ not found: does not exist or no pull access|"
        r"requested access to the resource is denied|name unknown.*(unauthorized|denied)",
    ),
    (
        "unauthorized",
        r"unauthorized|authentication required|\b40[13]\b|forbidden|access denied|denied:|insufficient_scope|"
        r"no basic auth credentials|authorization failed|authorization token has expired|permission .*denied|no credentials",
    ),
    ("not-found", r"not found|manifest unknown|does not exist|name unknown|\b404\b|manifest invalid"),
    (
        "unreachable",
        r"timeout|timed out|connection refused|connection reset|network is unreachable|no route to host|"
        r"deadline exceeded|EOF|\b50[0-4]\b|dial tcp|RegistryUnavailable|context canceled|proxyconnect",
    ),
)
"""What containerd, CRI-O and Docker say, the most specific first."""
ERRORS = tuple((kind, lazy_regex(pattern, re.I)) for kind, pattern in _ERRORS)


@dataclass(frozen=True, slots=True)
class FailingPull:
    """Pods that wait for the same image. `newest_first` has all messages of the kubelet about the pull."""

    pods: list[PodState]
    image: str
    newest_first: tuple[str, ...]

    @property
    def first(self) -> PodState:
        return self.pods[0]

    def assess(self, weight: float) -> Assessment:
        pod = self.first
        out = Assessment(*self.pods).supports(
            weight,
            f"{clause(self.pods, 'waits')} with {pod.reason}: {_short(pod.message) or self.image}",
            f"{pod.status_path}.state.waiting",
            pod.since,
        )
        detail = next((m for m in self.newest_first if not m.startswith(("Error: ", "Back-off"))), "")
        if detail and detail not in pod.message:
            is_same = pod.message.endswith(detail[-60:])
            out.notes("its events say the same" if is_same else _short(detail), f"event on {pod.label}")
        return out


def failing_pulls(case: Case) -> list[FailingPull]:
    by_image: dict[str, list[PodState]] = {}
    for pod in case.in_stage("image"):
        by_image.setdefault(str(pod.container_spec().get("image") or _named_image(case, pod)), []).append(pod)
    out = []
    for image, pods in by_image.items():
        events = [
            t for p in pods for t in case.events_of(p.pod, "Failed", "InspectFailed", "FailedToRetrieveImagePullSecret")
        ]
        messages = [p.message for p in pods if p.message]
        messages += [t.message for t in sorted(events, key=lambda t: t.last, reverse=True)]
        out.append(FailingPull(pods, image, tuple(dict.fromkeys(messages))))
    return out


def _named_image(case: Case, pod: PodState) -> str:
    """Return the image that the kubelet says it pulls, if the spec was not read."""
    messages = [pod.message, *(t.message for t in reversed(case.events_of(pod.pod)))]
    return next((found[1] for m in messages if (found := NAMED_IMAGE.search(m))), "its image")


NAMED_IMAGE = lazy_regex(r"image \"([^\"]+)\"")


def pull_error(case: Case, pull: FailingPull) -> PullError:
    """Return why the pull fails, by the newest message that tells."""
    if pull.first.reason == "InvalidImageName":
        return "name"
    if pull.first.reason == "ErrImageNeverPull":
        return "never"
    if pull.first.reason == "RegistryUnavailable":
        return "unreachable"
    kind: PullError = next((k for m in pull.newest_first if (k := kind_of_error(m, pull.image))), "")
    if kind == "unresolved" and similar_registry(case, pull):
        return "not-found"
    # Mirrors and some registries refuse a name that they do not know as they refuse a wrong login.
    is_anonymous = kind == "unauthorized" and not pull.first.spec.get("imagePullSecrets")
    if is_anonymous and similar_repository(case, pull):
        return "not-found"
    return _decide(case, pull) if kind == "ambiguous" else kind


def kind_of_error(message: str, image: str) -> PullError:
    """Return the kind of an error of the container runtime; "" if it tells none."""
    # The name of the image may contain any of the words.
    text = message.replace(full_name(image), "").replace(image, "")
    return next((kind for kind, pattern in ERRORS if pattern.search(text)), "")


_LOCAL = lazy_regex(r"docker\.io/(?:local(?:host|dev)?|dev|test|example|my-?(?:repo|org|user|company|registry))/")
"""Names that people give to what they build for themselves, and not to their account at Docker Hub."""
NEVER_PUSHED = (
    "If it was only built on your machine, push it to a registry and name that in the image, or load it into the nodes "
    "(kind load docker-image, minikube image load) and set imagePullPolicy: IfNotPresent"
)


def is_unknown_repository(pull: FailingPull) -> bool:
    """Whether the registry says that the whole repository may not exist, and not only a tag."""
    return any(kind_of_error(m, pull.image) == "ambiguous" for m in pull.newest_first)


def _decide(case: Case, pull: FailingPull) -> PullError:
    """Decide between a wrong name and a missing login. Everybody may pull Docker's official images, so they need no login."""
    is_local = _LOCAL.match(full_name(pull.image)) and not pull.first.spec.get("imagePullSecrets")
    if full_name(pull.image).startswith("docker.io/library/") or is_local or similar_repository(case, pull):
        return "not-found"
    return "ambiguous"


def similar_repository(case: Case, pull: FailingPull) -> str:
    """Return the image of a running pod whose repository has almost the same name; "" if there is none or if it is the same."""
    wanted = repository(pull.image)
    running = {repository(i): i for i in _running_images(case)}
    if wanted in running:
        return ""
    path = wanted.rpartition("/")
    for name in nearest(path[2], (r.rpartition("/")[2] for r in running if r.rpartition("/")[0] == path[0]), 1):
        if SequenceMatcher(None, name, path[2]).ratio() > 0.8 or sorted(name) == sorted(path[2]):
            return running[f"{path[0]}/{name}"]
    return ""


def similar_registry(case: Case, pull: FailingPull) -> str:
    """Return the image with the registry of a running pod, if the name of that differs by a slip; "" else."""
    host, _, path = pull.image.partition("/")
    running = {i.partition("/")[0] for i in _running_images(case)}
    right = next((r for r in sorted(running) if "." in r and is_slip(host, r)), "")
    return f"{right}/{path}" if right and host not in running else ""


_MOVED = (
    ("docker.io/bitnami/", "docker.io/bitnamilegacy/"),
    ("k8s.gcr.io/", "registry.k8s.io/"),
    ("gcr.io/google_containers/", "registry.k8s.io/"),
)
"""Folders of registries whose images were moved: Bitnami's in 2025 but for the newest, those of Kubernetes in 2018 and 2023."""


def moved_image(image: str) -> str:
    """Return where an image of the same name and tag is now; "" if it was not moved."""
    name = full_name(image)
    return next((new + name.removeprefix(old) for old, new in _MOVED if name.startswith(old)), "")


def _running_images(case: Case) -> Iterator[str]:
    for pod in case.listed("pods"):
        if status_of(pod).get("phase") == "Running":
            yield from (str(c["image"]) for c in containers_in(pod["spec"]) if c.get("image"))


def login_command(pull: FailingPull, secret: str, namespace: str) -> Command:
    """Return the command that creates a pull secret. Only a person knows the login."""
    registry = full_name(pull.image).partition("/")[0]
    server = "https://index.docker.io/v1/" if registry == "docker.io" else registry
    login = {
        "docker_server": server,
        "docker_username": placeholder("user"),
        "docker_password": placeholder("password"),
    }
    return kubectl("create", "secret", "docker-registry", secret, n=namespace, **login)


def _short(text: str, max_: int = 240) -> str:
    """Leave out the middle of a long message: the cause is at its end."""
    return text if len(text) <= max_ else f"{text[: max_ // 3]} ... {text[-2 * max_ // 3 :]}"


def pods_running_image(case: Case, pull: FailingPull) -> list[str]:
    """Return the pods that run the same image. They show that it exists."""
    out = []
    for pod in case.listed("pods"):
        for status in container_statuses(pod):
            spec = container_named(containers_in(pod["spec"]), status.get("name"))
            if spec.get("image") == pull.image and status.get("imageID") and field_at(status, "state", "running"):
                out.append(name_of(pod))
    return out


# Registries of clouds, from which the nodes of the same cloud pull with an identity of their own instead of a Secret.

_ECR = lazy_regex(r"\d+\.dkr\.ecr\.[\w.-]+/")
_ACR = lazy_regex(r"(?P<name>[a-z0-9]+)\.azurecr\.io/")
_GOOGLE = lazy_regex(r"(?:(?:[a-z]+\.)?gcr\.io|[a-z0-9-]+-docker\.pkg\.dev)/(?P<project>[a-z][a-z0-9-]{4,28}[a-z0-9])/")


def cloud_login(image: str) -> Fix | None:
    """Return how the nodes are allowed to pull an image from a registry of their cloud; None for other registries."""
    name = full_name(image)
    if _ECR.match(name):
        summary = (
            "Let the IAM role of the nodes read from ECR. If the repository is of another account, its policy has to allow that role, too. Outside of AWS a "
            "Secret with the password of `aws ecr get-login-password` is needed, and a new one every 12 hours"
        )
        policy = "arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryReadOnly"
        allow = command(
            "aws", "iam", "attach-role-policy", role_name=placeholder("role-of-the-nodes"), policy_arn=policy
        )
    elif azure := _ACR.match(name):
        summary = (
            "Attach the registry to the AKS cluster, so that its nodes have the role AcrPull. Check that the tag exists, too: the answer is the same if not. "
            "Outside of Azure the pod needs an imagePullSecret"
        )
        cluster, group = placeholder("cluster"), placeholder("group")
        allow = command("az", "aks", "update", name=cluster, resource_group=group, attach_acr=azure["name"])
    elif google := _GOOGLE.match(name):
        summary = "Let the service account of the nodes read from the registry. Outside of Google Cloud the pod needs an imagePullSecret"
        member, role = f"serviceAccount:{placeholder('account-of-the-nodes')}", "roles/artifactregistry.reader"
        allow = command("gcloud", "projects", "add-iam-policy-binding", google["project"], member=member, role=role)
    else:
        return None
    return Fix(summary, (Manual(allow),))
