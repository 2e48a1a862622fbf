"""The trace of a drill: every commit and event with its time, then the result. The same seed gives the same lines."""

from typing import Any

from quorate.drills.timeline import Timeline, timeline_data
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import micro_time_text
from quorate.simulator.world import World

RESULTS = "drillresults.quorate.dev"
"""The resource in the last line of each drill."""


class Trace:
    """Records the changes in a simulated cluster from its creation on."""

    def __init__(self, world: World) -> None:
        self.world, self.start = world, world.now
        self.lines: list[dict[str, Any]] = []
        world.subscribe(self.on_change)

    def on_change(self, change: Any) -> None:
        meta = change.new["metadata"]
        line = self._line(change.revision, change.type, change.resource, meta.get("namespace", ""), meta["name"])
        if change.resource == "events" and change.type != "DELETED":
            line["event"] = event_summary(change.new)
        else:
            line["object"] = change.new
        self.lines.append(line)

    def add_result(self, outcome: Outcome, timeline: Timeline, namespace: str) -> None:
        """Add the result of the drill and its timeline, as if they were an object."""
        revision = self.lines[-1]["revision"] if self.lines else 0
        result = {
            "apiVersion": "quorate.dev/v1",
            "kind": "DrillResult",
            "verdict": outcome.verdict,
            "reason": outcome.why,
            "timeline": timeline_data(timeline),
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
