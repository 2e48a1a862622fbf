"""Annotations that control how containers behave on simulated nodes.

On a Pod (durations as Go writes them: "300ms", "2s", "1m30s"); one that cannot be read counts as absent:

    sim.quorate.dev/start-after   from bound to its node to started                                    default 0s
    sim.quorate.dev/ready-after   from started to answering its readiness and startup probes           default 0s
    sim.quorate.dev/ready         "false": its readiness probe fails while this is set (live)          default true
    sim.quorate.dev/needs-peers   its readiness probe fails until so many pods of its workload, itself included, run
                                  and are found by name: those that are ready, or all of them where their Service
                                  has publishNotReadyAddresses. Those that a NetworkPolicy keeps from it do not
                                  count (live)                                                         default 0
    sim.quorate.dev/calls         what it connects to: "db:5432, redis://cache.shop, http://api/health" (live). The log
                                  has the client's error while it cannot                               default none
    sim.quorate.dev/client        whose errors these are (clients.py): java, node, python, ...         default by scheme
    sim.quorate.dev/on-failed-call  what such an error leads to: log, unready or crash (live)          default log
    sim.quorate.dev/live          "false": its liveness probe, if it has one, fails (live)             default true
    sim.quorate.dev/stop-after    from its deletion to its exit, within the grace period               default 0s
    sim.quorate.dev/stop-signal   the STOPSIGNAL of its image, which the kubelet sends                 default SIGTERM
    sim.quorate.dev/stops-on      the signals that end it: "SIGTERM, SIGQUIT". After any other, it is
                                  killed when the grace period ends                                    default all
    sim.quorate.dev/stop-code     its exit code when it is stopped because a probe has failed          default 137
    sim.quorate.dev/fault         ImagePullBackOff, ErrImagePull, InvalidImageName, CreateContainerConfigError,
                                  CrashLoopBackOff, Failed, Succeeded, NeverReady (live)               default none
    sim.quorate.dev/crash-after   its containers exit this long after each start                       default never
    sim.quorate.dev/exit-code     with which they exit, there and under CrashLoopBackOff and Failed;
                                  137 counts as killed for lack of memory (OOMKilled)                  default 1
    sim.quorate.dev/log           what it logs every half minute, and last before it exits with an error (live)
    sim.quorate.dev/architecture  for which its images are built, e.g. "arm64": on other nodes they cannot be executed
    sim.quorate.dev/killed-at     its containers that started before this time (RFC 3339) are killed then, for lack of memory,
                                  and restart as after any failure                                     default never
    rehearsal.quorate.dev/hung    "true": its main containers are frozen: all their probes fail, and they ignore the stop signal
                                  while this is set. "busy": only their probes fail (live)
    sim.quorate.dev/pull-after    a pull of an image that its node does not have yet takes this long   default 0s
    sim.quorate.dev/init-after    each of its init containers runs this long                           default 0s
    sim.quorate.dev/metrics       further lines of its /metrics, in Prometheus' text format (live)   default none
    sim.quorate.dev/cpu, memory   what it uses: "300m", "200Mi", for HorizontalPodAutoscalers (live);
                                  of one container: sim.quorate.dev/cpu.CONTAINER                      default none

Of one container: the same names followed by a dot and its name, e.g. `crash-after.proxy`, for those in PER_CONTAINER.

On a Node:

    sim.quorate.dev/down          "true": it has no power while this is set
    sim.quorate.dev/stopped       "kubelet" or "runtime": that service is stopped, while the containers keep running
    sim.quorate.dev/registry-down the registry that it cannot reach, e.g. "docker.io"; "*" for all
    rehearsal.quorate.dev/network the part of a cut network that it is in. The control plane is in "": from any other, its
                                  kubelet reaches no API server, while its containers keep running
"""

from functools import lru_cache
from typing import Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.clock import Duration, Instant
from quorate.kube.objects import annotations_of
from quorate.kube.times import optional_duration, optional_time
from quorate.simulator.nodes.simulated.clients import Call, parse_calls, words_of

PREFIX = "sim.quorate.dev/"
KILLED_AT = PREFIX + "killed-at"
DOWN = PREFIX + "down"
STOPPED = PREFIX + "stopped"
REGISTRY_DOWN = PREFIX + "registry-down"
NETWORK = "rehearsal.quorate.dev/network"
HUNG = "rehearsal.quorate.dev/hung"
FROZEN, BUSY = "true", "busy"
"""The values of HUNG."""

END_FAULTS = frozenset({"Failed", "Succeeded"})
PER_CONTAINER = frozenset(
    {
        "ready-after",
        "ready",
        "live",
        "fault",
        "crash-after",
        "exit-code",
        "killed-at",
        "calls",
        "client",
        "on-failed-call",
        "log",
    }
)
"""What can be said of a single container. Its faults do not end the pod."""


class Behaviour(NamedTuple):
    """How a pod's containers behave, from its present annotations."""

    start_after: Duration = 0
    ready_after: Duration = 0
    ready: bool = True
    needs_peers: int = 0
    live: bool = True
    stop_after: Duration = 0
    ignores_stop_signal: bool = False
    stop_code: int = 137
    fault: str = ""
    crash_after: Duration | None = None
    exit_code: int = 1
    killed_at: Instant | None = None
    hung: bool = False
    pull_after: Duration = 0
    init_after: Duration = 0
    calls: tuple[Call, ...] = ()
    client: str = "go"
    on_failed_call: str = "log"
    architecture: str = ""
    containers: tuple[tuple[str, "Behaviour"], ...] = ()
    """(name, behaviour) of the containers with annotations of their own."""

    def of_container(self, name: str) -> "Behaviour":
        return next((own for other, own in self.containers if other == name), self)


DEFAULT = Behaviour()


def behaviour(pod: Obj) -> Behaviour:
    annotations = pod["metadata"].get("annotations")
    return _of_annotations(annotations) if annotations else DEFAULT


@by_identity
def _of_annotations(annotations: Obj) -> Behaviour:
    items = [(k, str(v)) for k, v in annotations.items() if k.startswith(PREFIX) or k == HUNG]
    return _read(tuple(items)) if items else DEFAULT


@lru_cache(maxsize=1024)
def _read(items: tuple[tuple[str, str], ...]) -> Behaviour:
    values = {key.partition("/")[2]: value for key, value in items}
    own: dict[str, dict[str, str]] = {}
    for key, value in values.items():
        name, dot, container = key.partition(".")
        if dot and name in PER_CONTAINER:
            own.setdefault(container, {})[name] = value
    whole = _behaviour(values)
    if not own:
        return whole
    return whole._replace(
        containers=tuple((name, _behaviour({**values, **annotations})) for name, annotations in own.items())
    )


def _behaviour(values: dict[str, str]) -> Behaviour:
    signal = values.get("stop-signal", "SIGTERM").strip()
    is_ignored = signal not in values.get("stops-on", signal).replace(",", " ").split()
    peers = values.get("needs-peers", "").strip()
    return Behaviour(
        start_after=optional_duration(values.get("start-after")) or 0,
        ready_after=optional_duration(values.get("ready-after")) or 0,
        ready=values.get("ready") != "false",
        needs_peers=int(peers) if peers.isdecimal() and len(peers) < 6 else 0,
        live=values.get("live") != "false",
        stop_after=optional_duration(values.get("stop-after")) or 0,
        ignores_stop_signal=is_ignored or values.get("hung") == FROZEN,
        stop_code=_exit_code(values.get("stop-code", ""), DEFAULT.stop_code),
        fault=values.get("fault", ""),
        crash_after=optional_duration(values.get("crash-after")),
        exit_code=_exit_code(values.get("exit-code", ""), DEFAULT.exit_code),
        killed_at=optional_time(values.get("killed-at")),
        hung=values.get("hung") in (FROZEN, BUSY),
        pull_after=optional_duration(values.get("pull-after")) or 0,
        init_after=optional_duration(values.get("init-after")) or 0,
        calls=parse_calls(values.get("calls", ""), values.get("client", "")),
        client=values["client"] if words_of(values.get("client", "")) else "go",
        on_failed_call=values.get("on-failed-call", "log"),
        architecture=values.get("architecture", ""),
    )


def _exit_code(text: str, default: int) -> int:
    code = text.strip()
    return int(code) if code.isdecimal() and int(code) < 256 else default


def is_unreachable(node: Obj) -> bool:
    """Whether the node has no power, or is cut off from the control plane."""
    annotations = annotations_of(node)
    return annotations.get(DOWN) == "true" or bool(annotations.get(NETWORK))


def kubelet_state(node: Obj) -> Literal["running", "no runtime", "cut off", "stopped"]:
    """Only a running kubelet manages its pods. One without a container runtime still sends heartbeats."""
    annotations = annotations_of(node)
    if annotations.get(DOWN) == "true" or annotations.get(STOPPED) == "kubelet":
        return "stopped"
    if annotations.get(NETWORK):
        return "cut off"
    return "no runtime" if annotations.get(STOPPED) == "runtime" else "running"


def registry_down(node: Obj) -> str:
    """Return the registry that the node cannot reach; "*" for all, "" for none."""
    return str(annotations_of(node).get(REGISTRY_DOWN, ""))
