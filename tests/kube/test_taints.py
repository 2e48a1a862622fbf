from typing import Any

import pytest

from quorate.kube.taints import applies_to, tolerates, untolerated

GPU = {"key": "gpu", "value": "big", "effect": "NoSchedule"}


@pytest.mark.parametrize(
    ("toleration", "taint", "matches"),
    [
        ({"key": "gpu", "operator": "Exists", "effect": "NoSchedule"}, GPU, True),
        ({"key": "gpu", "operator": "Exists"}, GPU, True),
        ({"key": "gpu", "operator": "Exists", "effect": "NoExecute"}, GPU, False),
        ({"key": "cpu", "operator": "Exists"}, GPU, False),
        ({"operator": "Exists"}, GPU, True),
        ({"operator": "Exists", "effect": "NoExecute"}, GPU, False),
        ({"key": "gpu", "operator": "Equal", "value": "big"}, GPU, True),
        ({"key": "gpu", "value": "big", "effect": "NoSchedule"}, GPU, True),
        ({"key": "gpu", "operator": "", "value": "big", "effect": ""}, GPU, True),
        ({"key": "gpu", "operator": "Equal", "value": "small"}, GPU, False),
        ({"key": "gpu"}, GPU, False),
        ({"key": "gpu"}, {"key": "gpu", "effect": "NoSchedule"}, True),
        ({"key": "gpu", "value": ""}, {"key": "gpu", "value": None, "effect": "NoSchedule"}, True),
        ({"value": "big"}, GPU, True),
        ({"key": "gpu", "operator": "Near", "value": "big"}, GPU, False),
    ],
)
def test_a_toleration_matches_as_in_kubernetes(
    toleration: dict[str, Any], taint: dict[str, Any], matches: bool
) -> None:
    assert tolerates(toleration, taint) is matches


def test_only_hard_taints_keep_pods_away() -> None:
    soft, hard = {**GPU, "effect": "PreferNoSchedule"}, {**GPU, "effect": "NoExecute"}
    assert untolerated((soft, hard, GPU), [{"key": "gpu", "value": "big", "effect": "NoSchedule"}]) == [hard]
    assert untolerated((soft, GPU), None) == [GPU]


def test_a_toleration_applies_to_a_key_whatever_its_value() -> None:
    assert applies_to({"key": "gpu", "value": "small"}, "gpu", "NoExecute")
    assert not applies_to({"key": "gpu", "effect": "NoSchedule"}, "gpu", "NoExecute")
