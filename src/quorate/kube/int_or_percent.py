"""Numbers of pods that are given as a number or a percentage (Kubernetes: apimachinery's util/intstr)."""


def scaled_value(value: int | str, total: int, *, round_up: bool) -> int:
    """Return the number, or the percentage of `total` (GetScaledValueFromIntOrPercent). Raises ValueError for other text."""
    if isinstance(value, int):
        return value
    digits = value.removesuffix("%")
    if digits == value or not digits.isascii() or not digits.isdigit():
        raise ValueError("invalid value for IntOrString: invalid type: string is not a percentage")
    share = int(digits) * total
    return -(-share // 100) if round_up else share // 100
