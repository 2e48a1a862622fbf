"""A drill that was recorded in a trace: what its members and their pods did, and what Kubernetes reported."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from quorate.drills.timeline import MemberSituation, Timeline, timeline_from
from quorate.drills.trace import RESULTS
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.clock import SECOND, Duration
from quorate.rehearse.story import TimelineEntry, story
from quorate.simulator.apiserver.table import printer_of


class TraceError(Exception):
    """The lines are not a trace of `quorate rehearse`."""


@dataclass(frozen=True, slots=True)
class RecordedDrill:
    """One drill of a trace.

    pods     member -> (since when, its state as `kubectl get pods` shows it), in order
    story    what happened, without the events of Kubernetes
    events   what happened, with them
    """

    workload: str
    drill: str
    verdict: str
    why: str
    timeline: Timeline
    pods: Mapping[str, tuple[tuple[Duration, str], ...]]
    story: tuple[TimelineEntry, ...]
    events: tuple[TimelineEntry, ...]

    def situation(self, member: str, at: Duration) -> MemberSituation:
        return next(s.situation for s in reversed(self.timeline.members[member]) if s.start <= at or not s.start)

    def pod(self, member: str, at: Duration) -> str:
        return next((state for since, state in reversed(self.pods[member]) if since <= at), "")

    def is_outage(self, at: Duration) -> bool:
        return any(start <= at < end for start, end in self.timeline.outages)


def recorded_drills(lines: Iterable[Any]) -> list[RecordedDrill]:
    """Return the drills of a trace. Raises TraceError."""
    drills, own = [], []
    try:
        for line in lines:
            own.append(line)
            if line["resource"] == RESULTS:
                drills.append(_recorded_drill(own))
                own = []
    except (AttributeError, KeyError, TypeError, ValueError, IndexError):
        raise TraceError("not a trace of quorate rehearse") from None
    if not drills:
        raise TraceError("no drill is complete in it: write it again with quorate rehearse --trace")
    return drills


def _recorded_drill(lines: list[Obj]) -> RecordedDrill:
    *changes, last = lines
    result = last["object"]
    timeline = timeline_from(result["timeline"])
    pods: dict[str, list[tuple[Duration, str]]] = {name: [] for name in timeline.members}
    members = result.get("members", {})
    for pod in result["pods"]:
        name = pod["metadata"]["name"]
        pods[members.get(name, name)].append((0, _pod_state(pod)))
    events = []
    for line in changes:
        at = round(line["after"] * SECOND)
        if event := line.get("event"):
            events.append(TimelineEntry(at, "event", f"{event['on']}: {event['reason']}: {event['message']}"))
        elif line["resource"] == "pods" and line["namespace"] == last["namespace"]:
            member = members.get(line["name"], line["name"])
            if member in pods:
                pods[member].append((at, "" if line["change"] == "DELETED" else _pod_state(line["object"])))
    own_story = story(timeline)
    return RecordedDrill(
        last["workload"],
        last["drill"],
        result["verdict"],
        result["why"],
        timeline,
        {name: tuple(states) for name, states in pods.items()},
        tuple(own_story),
        tuple(sorted([*own_story, *events], key=_time)),
    )


def _time(entry: TimelineEntry) -> Duration:
    return entry.at


def _pod_state(pod: Obj) -> str:
    """Return e.g. "Running 1/1"."""
    resource = by_kind("v1", "Pod")
    assert resource is not None
    _, ready, status, *_ = printer_of(resource).cells(pod, 0)
    return f"{status} {ready}"
