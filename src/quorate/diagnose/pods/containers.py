"""What a container runs, how much memory that takes, and where it keeps its data."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.diagnose.network.settings import Setting
from quorate.kube import Obj
from quorate.kube.objects import command_words
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.model.pod_state import PodState


def words(container: Obj) -> str:
    return " ".join(map(str, command_words(container)))


# How much memory a runtime or database takes for itself, by its own settings, compared with the limit of its container.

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


@dataclass(frozen=True, slots=True)
class RuntimeLimit:
    """What a runtime may use: `what` up to `size` bytes, by the `number` in this `text` of a setting."""

    what: str
    size: int
    text: str
    number: str
    setting: Setting
    is_share: bool


def runtime_limit(settings: Iterable[Setting], limit: str) -> RuntimeLimit | None:
    """Return the largest amount that a runtime was told to take; None if nothing tells. `limit`: of the container."""
    found, units = [], {**UNITS, "%": float(parse(limit or "0")) / 100}
    for setting in settings:
        for what, default, pattern in _SETTINGS:
            for match in re.finditer(pattern, f"{setting.key} {setting.value}", re.I):
                size = int(float(match["size"]) * units[match["unit"].lower() or default])
                found.append(RuntimeLimit(what, size, match[0].strip(), match["size"], setting, default == "%"))
    return max(found, key=lambda r: r.size, default=None)


# Where a pod keeps its data if no volume outlives it.

LASTS = ("persistentVolumeClaim", "hostPath", "nfs", "csi", "ephemeral", "iscsi", "local", "awsElasticBlockStore")

SCRATCH = lazy_regex(r"^/(tmp|run|dev/shm|var/(run|tmp|log))(/|$)|cache")
"""Where no program keeps what it needs later."""


def volatile_place(pod: PodState) -> str:
    """Return "an emptyDir (data)" or "its container, without a volume"; "" if a volume keeps what it writes."""
    spec = pod.container_spec() or pod.spec["containers"][0]
    mounted = {m["name"] for m in spec.get("volumeMounts") or ()}
    volumes = [v for v in pod.spec.get("volumes") or () if v["name"] in mounted]
    if any(kind in volume for volume in volumes for kind in LASTS):
        return ""
    scratch = {m["name"] for m in spec.get("volumeMounts") or () if SCRATCH.search(m["mountPath"])}
    empty = next((v["name"] for v in volumes if "emptyDir" in v and v["name"] not in scratch), "")
    return f"an emptyDir ({empty})" if empty else "its container, without a volume"
