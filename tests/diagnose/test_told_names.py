"""Commands with the names that a pasted text tells."""

import pytest

from quorate.diagnose.advice.following import told_names
from quorate.model.command import Command

COMMAND = "helm history <release> -n <namespace>"


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("$ helm upgrade -i web ./chart -f values.yaml -n shop", "helm history web -n shop"),
        (
            "helm --kube-context prod upgrade --install --timeout 9m web repo/web --namespace=shop",
            "helm history web -n shop",
        ),
        ("helm upgrade -nshop web .", "helm history web -n shop"),
        ("helm upgrade web . -n shop\nhelm upgrade api . -n shop", "helm history <release> -n shop"),
        ('key "meta.helm.sh/release-name" must equal "web": current value is "old"', "helm history web -n <namespace>"),
        ("helm version", COMMAND),
    ],
)
def test_only_one_name_is_taken(text: str, command: str) -> None:
    assert str(Command.from_template(COMMAND).filled(told_names(text))) == command
