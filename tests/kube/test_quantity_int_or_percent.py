import pytest

from quorate.kube.quantity import scaled_value


@pytest.mark.parametrize(
    ("value", "total", "up", "down"),
    [
        (3, 10, 3, 3),
        (0, 10, 0, 0),
        ("0%", 7, 0, 0),
        ("25%", 10, 3, 2),
        ("50%", 10, 5, 5),
        ("1%", 3, 1, 0),
        ("150%", 3, 5, 4),
    ],
)
def test_percentages_are_rounded(value: int | str, total: int, up: int, down: int) -> None:
    assert scaled_value(value, total, round_up=True) == up
    assert scaled_value(value, total, round_up=False) == down


@pytest.mark.parametrize("value", ["", "3", "%", "ten%", "²%", "-5%", "5%%"])
def test_other_text_is_an_error(value: str) -> None:
    with pytest.raises(ValueError, match="not a percentage"):
        scaled_value(value, 10, round_up=True)
