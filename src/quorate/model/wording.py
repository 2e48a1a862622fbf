"""Durations as a report prints them."""

from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.times import duration_text


def short_duration(duration: Duration) -> str:
    """Round to 0.1 s below a minute and to 1 s above, but never to 0: "1.4s", "16m", "1h30m"."""
    step = SECOND // 10 if duration < MINUTE else SECOND
    text = duration_text(max(step, round(duration / step) * step))
    return text.removesuffix("0s") if text.endswith("m0s") else text
