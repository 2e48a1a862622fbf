"""As a plugin of kubectl, help and hints use that name."""

import sys

import pytest

from quorate.system.program import as_called


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("see quorate audit --list.", "see kubectl quorate audit --list."),
        ("helm template c | quorate rehearse -", "helm template c | kubectl quorate rehearse -"),
        ("`quorate --schema` or kubectl quorate watch", "`kubectl quorate --schema` or kubectl quorate watch"),
        ("kubectl --context quorate rollout restart sts/db", None),
        ("kubectl -n quorate rollout undo deploy/quorate --help", None),
        ("kubectl --context=quorate rollout status; pip install quorate --upgrade", None),
        ("quorate: the cluster is quorate again", None),
    ],
)
def test_only_our_commands_change(text: str, expected: str | None, monkeypatch: pytest.MonkeyPatch) -> None:
    assert as_called(text) == text
    monkeypatch.setattr(sys, "argv", ["/usr/local/bin/kubectl-quorate"])
    assert as_called(text) == (expected or text)
