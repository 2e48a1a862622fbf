"""Why a pull fails, and what is advised for registries."""

from pathlib import Path

import pytest
import yaml
from scenarios.cluster import ScenarioCluster

from quorate.diagnose.engine import diagnose
from quorate.diagnose.pods.images import kind_of_error
from quorate.kube.clock import MINUTE
from quorate.kube.names import registry
from quorate.model.kubectl import shell_lines

# What containerd, CRI-O and Docker say when a pull fails, and what it means.

IMAGE = "registry.example.net/shop/not-found-page:2.1"
MESSAGES = yaml.safe_load(Path(__file__).with_name("pull_errors.yaml").read_text())


@pytest.mark.parametrize(("kind", "message"), [(k, m) for k, messages in MESSAGES.items() for m in messages])
def test_kind_of_error(kind: str, message: str) -> None:
    assert (kind_of_error(message, IMAGE) or "none") == kind


def test_the_advice_for_an_unreachable_registry_needs_no_image() -> None:
    """On a real cluster kubectl debug waited without end for its own image, and the rollback after it never ran."""
    image = "quay.io/a/b:1"
    cluster = ScenarioCluster(3)
    cluster.inject("registry-down", registry=registry(image))
    name = cluster.deployment(container={"image": image}, wait=False)
    cluster.run(5 * MINUTE)
    diagnosis = diagnose(cluster.evidence(), cluster.get("deployments.apps", name))
    assert diagnosis.first is not None and diagnosis.first.cause == "registry-unreachable"
    (command,) = shell_lines(diagnosis.first.advice.steps)
    assert command.startswith("kubectl describe pod ")
