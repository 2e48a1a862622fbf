"""The duration of lifecycle hooks: a sleep action, or the sleeps in a command; any other hook takes no time."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.kube.lazy_regex import lazy_regex

FOREVER: Duration = 1000 * 24 * HOUR
_SLEEP = lazy_regex(r"\bsleep\s+(?:(\d+(?:\.\d+)?)([smhd]?)|(inf(?:inity)?)\b)")
_UNIT = {"": SECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": 24 * HOUR}


def duration(container: Obj, hook: str) -> Duration:
    """Return the duration of the container's `hook` ("preStop" or "postStart")."""
    handler = (container.get("lifecycle") or {}).get(hook)
    if not handler:
        return 0
    if handler.get("sleep"):
        return int(handler["sleep"].get("seconds") or 0) * SECOND
    command = (handler.get("exec") or {}).get("command")
    return _sleep_in_command(" ".join(map(str, command))) if command else 0


@lru_cache(maxsize=512)
def _sleep_in_command(command: str) -> Duration:
    total = 0
    for number, unit, forever in _SLEEP.findall(command):
        total += FOREVER if forever else round(float(number) * _UNIT[unit])
    return total
