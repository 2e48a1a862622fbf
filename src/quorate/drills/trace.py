"""The trace of a drill: every commit and event with its time, then the result. The same seed gives the same lines."""

from collections.abc import Mapping
from typing import Any

from quorate.drills.timeline import Timeline, timeline_data
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import name_of
from quorate.kube.times import micro_time_text
from quorate.simulator.world import World

RESULTS = "drillresults.quorate.dev"
"""The resource in the last line of each drill."""


class Trace:
    """Records the changes in a world from its creation on."""

    def __init__(self, world: World) -> None:
        self.world, self.start = world, world.now
        self.lines: list[dict[str, Any]] = []
        self._pods = list(world.reader.list("pods"))
        world.subscribe(self.on_change)

    def on_change(self, change: Any) -> None:
        meta = change.new["metadata"]
        line = self._line(change.revision, change.type, change.resource, meta.get("namespace", ""), meta["name"])
        if change.resource == "events" and change.type != "DELETED":
            line["event"] = event_summary(change.new)
        else:
            line["object"] = change.new
        self.lines.append(line)

    def add_result(self, outcome: Outcome, timeline: Timeline, namespace: str, members: Mapping[str, str]) -> None:
        """Add the result of the drill, with its timeline and the members' pods at its start, as if it were an object.

        `members`: name of a pod -> name of the member, where these differ.
        """
        revision = self.lines[-1]["revision"] if self.lines else 0
        pods = [
            p
            for p in self._pods
            if p["metadata"]["namespace"] == namespace and members.get(name_of(p), name_of(p)) in timeline.members
        ]
        result = {
            "apiVersion": "quorate.dev/v1",
            "kind": "DrillResult",
            "verdict": outcome.verdict,
            "why": outcome.why,
            "timeline": timeline_data(timeline),
            "pods": pods,
            "members": dict(members),
        }
        self.lines.append({**self._line(revision, "ADDED", RESULTS, namespace, outcome.drill), "object": result})

    def _line(self, revision: int, change: str, resource: str, namespace: str, name: str) -> dict[str, Any]:
        now: Instant = self.world.now
        return {
            "time": micro_time_text(now),
            "after": round((now - self.start) / SECOND, 6),
            "revision": revision,
            "change": change,
            "resource": resource,
            "namespace": namespace,
            "name": name,
        }


def event_summary(event: Obj) -> Obj:
    """Return the fields of an Event that `kubectl get events` shows."""
    regarding = event["involvedObject"]
    return {
        "on": f"{regarding.get('kind', '')}/{regarding.get('name', '')}",
        "type": event.get("type", ""),
        "reason": event.get("reason", ""),
        "message": event.get("message", ""),
        "count": event.get("count") or 1,
    }
