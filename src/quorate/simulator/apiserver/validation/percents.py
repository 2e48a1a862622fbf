"""Validation of IntOrString percentages (apps/validation, ValidatePositiveIntOrPercent and IsNotMoreThan100Percent)."""

from quorate.simulator.apiserver.validation.errors import FieldError, each_invalid, invalid, not_negative
from quorate.simulator.apiserver.validation.texts import percent_errors


def int_or_percent(field: str, value: int | str) -> list[FieldError]:
    if isinstance(value, int):
        return not_negative(field, value)
    return each_invalid(field, value, percent_errors(value))


def at_most_100_percent(field: str, value: int | str) -> list[FieldError]:
    """Return an error for a percentage above 100."""
    if isinstance(value, str) and not percent_errors(value) and int(value[:-1]) > 100:
        return [invalid(field, value, "must not be greater than 100%")]
    return []


def is_zero(value: int | str) -> bool:
    """Whether the number or percentage is 0; invalid text counts as 0."""
    if isinstance(value, int):
        return value == 0
    return bool(percent_errors(value)) or int(value[:-1]) == 0
