"""How much memory a runtime or database takes for itself, by its own settings, compared with the limit of its container."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.diagnose.connections.settings import Setting
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse

UNITS = {"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30, "t": 1 << 40}
SHARE = 0.8
"""Above this part of the limit too little is left for threads, buffers, code and connections."""

_SIZE = r"(?P<size>\d+(?:\.\d+)?)\s*(?P<unit>[kmgt]?)i?b?"
_SETTINGS = (
    ("heap", "", rf"-Xmx{_SIZE}"),
    ("heap", "%", r"-XX:MaxRAMPercentage=(?P<size>\d+(?:\.\d+)?)(?P<unit>)"),
    ("heap", "m", r"--max[-_]old[-_]space[-_]size[= ](?P<size>\d+)(?P<unit>)"),
    ("memory", "", rf"GOMEMLIMIT\W+{_SIZE}\b"),
    ("data", "", rf"\bmaxmemory\W+{_SIZE}\b"),
    ("cache", "g", r"(?:wiredTigerCacheSizeGB|cacheSizeGB)\W+(?P<size>\d+(?:\.\d+)?)(?P<unit>)"),
    ("shared buffers", "", rf"\bshared_buffers\W+{_SIZE}\b"),
    ("buffer pool", "", rf"\binnodb[-_]buffer[-_]pool[-_]size\W+{_SIZE}\b"),
    ("heap", "", rf"(?:heap[._]+max[._]+size|MAX_HEAP_SIZE)\W+{_SIZE}\b"),
)
"""(what it limits, its unit if none is written, how it is written): of Java, Node.js, Go, Redis, MongoDB, PostgreSQL, MySQL, Neo4j, Cassandra."""
PATTERNS = tuple((what, unit, lazy_regex(pattern, re.I)) for what, unit, pattern in _SETTINGS)


@dataclass(frozen=True, slots=True)
class RuntimeLimit:
    """What a runtime may use: `what` up to `size` bytes, by `text` in a setting. `percentage` of the limit, if so written."""

    what: str
    size: int
    text: str
    setting: Setting
    percentage: str = ""


def runtime_limit(settings: Iterable[Setting], limit: str) -> RuntimeLimit | None:
    """Return the largest amount that a runtime was told to take; None if nothing tells. `limit`: of the container."""
    found = []
    for setting in settings:
        written = f"{setting.key} {setting.value}"
        for what, default, pattern in PATTERNS:
            for match in pattern.finditer(written):
                unit = match["unit"].lower() or default
                factor = float(parse(limit)) / 100 if unit == "%" else UNITS[unit]
                size = int(float(match["size"]) * factor)
                found.append(RuntimeLimit(what, size, match[0].strip(), setting, match["size"] if unit == "%" else ""))
    return max(found, key=lambda r: r.size, default=None)


def leaves_too_little(runtime: RuntimeLimit, limit: str) -> bool:
    """Whether the runtime may fill the container, so that the kernel kills it before it frees memory itself."""
    return runtime.size > SHARE * float(parse(limit))
