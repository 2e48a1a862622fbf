"""Who pulls from the registry of a cloud: its nodes, by a role of their own."""

import pytest

from quorate.diagnose.pods.images import cloud_login
from quorate.model.kubectl import shell_lines


@pytest.mark.parametrize(
    ("image", "words"),
    [
        ("123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/web:1", "AmazonEC2ContainerRegistryReadOnly"),
        ("ledger.azurecr.io/web:1", "--attach-acr=ledger"),
        ("europe-west1-docker.pkg.dev/ledger-prod/apps/web:1", "add-iam-policy-binding ledger-prod"),
        ("eu.gcr.io/ledger-prod/web:1", "add-iam-policy-binding ledger-prod"),
    ],
)
def test_the_nodes_are_given_a_role(image: str, words: str) -> None:
    advice = cloud_login(image)
    assert advice is not None and words in shell_lines(advice.steps)[0]


@pytest.mark.parametrize("image", ["web:1", "registry.example.org/shop/web:1", "ghcr.io/shop/web:1"])
def test_other_registries_want_a_secret(image: str) -> None:
    assert cloud_login(image) is None
