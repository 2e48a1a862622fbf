"""The option --alerts of quorate rehearse, whose value may be left out."""

from typing import Any

OPTION = "--alerts"


def with_alerts_value(words: list[str]) -> list[str]:
    return [_with_value(word, words[i + 1 :]) for i, word in enumerate(words)]


def _with_value(argument: str, following: list[str]) -> str:
    """Give the option an empty value if an option or nothing follows: it then means the default rules."""
    is_bare = argument == OPTION and (not following or (following[0].startswith("-") and following[0] != "-"))
    return f"{OPTION}=" if is_bare else argument


def alert_judge(alerts: list[str] | None) -> Any:
    """Return the AlertJudge for the values of --alerts; None without the option. Raises RehearsalError."""
    if alerts is None:
        return None
    from quorate.rehearse.alerting import AlertJudge

    return AlertJudge([path for path in alerts if path])


def taken_as_rules(alerts: list[str] | None) -> str:
    """Return what to do if the only path came after --alerts, and so became its value."""
    path = (alerts or [""])[-1]
    return (
        f"{path} is the value of --alerts; for the default rules write: quorate rehearse {path} {OPTION}"
        if path
        else ""
    )
