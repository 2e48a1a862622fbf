"""Pods that wait for an image, and why the pull fails."""

import re
from dataclasses import dataclass
from pathlib import Path

import msgspec

from quorate.diagnose.case import Case, clause, per_case
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import go_yaml
from quorate.kube.names import full_name
from quorate.kube.objects import containers_in, field_at, labels_of, name_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, patch_pod_spec
from quorate.model.pod_state import PodState


class PullError(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    reason: str = ""
    pattern: str = ""
    title: str = ""
    problem: str = ""
    advice: str = ""


class Registries(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of images.yaml."""

    errors: dict[str, PullError]


KNOWN = msgspec.convert(go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes()), Registries)
NAMED_IMAGE = lazy_regex(r"image \"([^\"]+)\"")
ARCHITECTURE = "kubernetes.io/arch"


@dataclass(frozen=True, slots=True)
class FailingPull:
    """Pods that wait for the same image.

    error    a key of `KNOWN.errors`; "" if the kubelet does not say why
    message  the newest that tells
    run_by   a pod that runs this very image
    """

    pods: list[PodState]
    image: str
    error: str
    message: str
    run_by: str

    @property
    def first(self) -> PodState:
        return self.pods[0]

    @property
    def secrets(self) -> list[str]:
        return [str(s.get("name")) for s in self.first.spec.get("imagePullSecrets") or ()]

    def assess(self) -> Assessment:
        pod, out, text = self.first, Assessment(*self.pods), self.message or self.image
        # The cause is at the end of a long message.
        text = text if len(text) <= 240 else f"{text[:80]} ... {text[-160:]}"
        add = out.proves if self.error not in ("", "ambiguous") else out.suggests
        return add(
            f"{clause(self.pods, 'waits')} with {pod.reason}: {text}", f"{pod.status_path}.state.waiting", pod.since
        )


@per_case
def failing_pulls(case: Case) -> list[FailingPull]:
    by_image: dict[str, list[PodState]] = {}
    for pod in case.in_stage("image"):
        named = (image for m in _messages(case, [pod]) for image in NAMED_IMAGE.findall(m))
        by_image.setdefault(str(pod.container_spec().get("image") or next(named, "its image")), []).append(pod)
    return [_read(case, image, pods) for image, pods in by_image.items()]


def _messages(case: Case, pods: list[PodState]) -> list[str]:
    events = [e for p in pods for e in case.events_of(p.pod, "Failed", "InspectFailed", "BackOff", "Pulling")]
    return [*(p.message for p in pods), *(e.message for e in sorted(events, key=lambda e: -e.last))]


def _read(case: Case, image: str, pods: list[PodState]) -> FailingPull:
    message = next((m for m in _messages(case, pods) if kind_of_error(m, image)), pods[0].message)
    by_reason = (kind for kind, row in KNOWN.errors.items() if row.reason and row.reason == pods[0].reason)
    error = next(by_reason, "") or kind_of_error(message, image)
    running = {
        str(c.get("image")): name_of(p) for p in case.listed("pods") if is_ready(p) for c in containers_in(p["spec"])
    }
    # Registries refuse a name that they do not know as they refuse a wrong login. Docker's official images need none.
    if (
        error in ("ambiguous", "unauthorized")
        and not pods[0].spec.get("imagePullSecrets")
        and full_name(image).startswith("docker.io/library/")
    ):
        error = "not-found"
    return FailingPull(pods, image, error, message, running.get(image, ""))


def kind_of_error(message: str, image: str) -> str:
    """Return the kind of an error of the container runtime; "" if it tells none."""
    # The name of the image may contain any of the words.
    text = message.replace(full_name(image), "").replace(image, "")
    return next((kind for kind, row in KNOWN.errors.items() if row.pattern and re.search(row.pattern, text, re.I)), "")


def architecture_of(case: Case, node: str) -> str:
    """Return "amd64" or "arm64"; "" if the node was not read."""
    found = case.node_named(node) or {}
    return str(field_at(found, "status", "nodeInfo").get("architecture") or labels_of(found).get(ARCHITECTURE) or "")


def architecture_advice(case: Case, wrong: str, right: str) -> Fix:
    summary = f"Build the image for {wrong or 'its nodes'}, too (docker build --platform linux/{wrong or '<architecture>'}), or keep the pods on nodes with {right or 'its architecture'}"
    keep = [patch_pod_spec(case.ref, nodeSelector={ARCHITECTURE: right})] if right and case.kind in ROLLED_OUT else []
    return Fix(summary, (get("nodes", L=ARCHITECTURE), *keep), "its pods are replaced" if keep else "")
