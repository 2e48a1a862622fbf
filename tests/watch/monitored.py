"""A monitor on a simulated world, without threads or sockets."""

from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.kube.clock import MINUTE, Duration
from quorate.monitoring.slo.objective import Objective
from quorate.simulator.apiserver.store import Change
from quorate.watch import monitor
from quorate.watch.monitor import Monitor
from quorate.watch.state import Entry, Workload


class Monitored:
    """Begins to watch on construction. `fired`: (time, workload, alert, severity) whenever an alert begins to notify."""

    def __init__(self, cluster: ScenarioCluster, *objectives: Objective, **earlier: object) -> None:
        self.cluster, self.monitor = cluster, Monitor(objectives, context="prod cluster", **earlier)
        store = cluster.world.store
        self._changes = [(r, None, obj) for r in monitor.RESOURCES for obj in store.objects.list(r)]
        store.subscribe(self._on_change)
        self.workloads: dict[str, Workload] = {}
        self.entries: list[Entry] = []
        self.fired: list[tuple[int, str, str, str]] = []
        self.outages: dict[str, list] = {}
        self._last = cluster.world.now
        self.step()

    def __getitem__(self, name: str) -> Workload:
        return self.workloads[f"{NAMESPACE}/{name}"]

    def _on_change(self, change: Change) -> None:
        if change.resource in monitor.RESOURCES:
            self._changes.append((change.resource, change.old, None if change.type == "DELETED" else change.new))

    def step(self) -> monitor.Step:
        changes, self._changes, now = self._changes, [], self.cluster.world.now
        step, self._last = self.monitor.step(changes, self._last, now), now
        for workload in step.changed:
            old = self.workloads.get(workload.id)
            before = {(a.name, a.severity) for a in old.alerts if not a.silenced} if old else set()
            loud = {(a.name, a.severity) for a in workload.alerts if not a.silenced}
            self.fired += [(now, workload.name, *alert) for alert in sorted(loud - before)]
            self.workloads[workload.id] = workload
        for id in step.removed:
            del self.workloads[id]
        for id, (start, outages) in step.outages.items():
            self.outages[id] = [*(o for o in self.outages.get(id, ()) if o.start < start), *outages]
        self.entries += step.entries
        return step

    def run(self, duration: Duration, every: Duration = MINUTE) -> None:
        for begin in range(0, duration, every):
            self.cluster.run(min(every, duration - begin))
            self.step()

    def pages(self) -> list[str]:
        return [alert for _, _, alert, severity in self.fired if severity == "critical"]
