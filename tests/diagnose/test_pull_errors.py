"""What containerd, CRI-O and Docker say when a pull fails, and what it means."""

from pathlib import Path

import pytest
import yaml

from quorate.diagnose.pods.images import kind_of_error

IMAGE = "registry.example.net/shop/not-found-page:2.1"
MESSAGES = yaml.safe_load(Path(__file__).with_name("pull_errors.yaml").read_text())


@pytest.mark.parametrize(("kind", "message"), [(k, m) for k, messages in MESSAGES.items() for m in messages])
def test_kind_of_error(kind: str, message: str) -> None:
    assert (kind_of_error(message, IMAGE) or "none") == kind
