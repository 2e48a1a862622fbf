"""The /metrics of `quorate watch`: what Quorate's rules and dashboards need, under kube-state-metrics' names and its own."""

from collections.abc import Callable, Iterable

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.monitoring.metrics import ChangeMetrics, Exposition, ends_attaching, family_text
from quorate.sources.cluster.reflector import Reflector, kind_of
from quorate.watch.state import Workload


class ClusterMetrics:
    """Give the reflector `on_change`, then `render` its objects. `now` returns the cluster's time."""

    def __init__(self, now: Callable[[], Instant]) -> None:
        self._exposition, self._changes, self._now = Exposition(), ChangeMetrics(), now

    def on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        # Reading the clock of a simulated cluster takes a request, which is too slow for every change.
        self._changes.on_change(resource, old, new, self._now() if ends_attaching(resource, old, new) else 0)

    def render(self, reflector: Reflector) -> bytes:
        now = self._now()
        text = reflector.read(lambda objects: self._exposition.render(objects, now) + self._changes.render())
        return text + _reflector_metrics(reflector)


def health_metrics(workloads: Iterable[Workload]) -> bytes:
    """Return the verdict on each workload, in Prometheus' text format."""
    samples = [
        ((("namespace", w.namespace), ("kind", w.kind), ("workload", w.name), ("verdict", w.health)), 1)
        for w in workloads
        if w.health
    ]
    return family_text(
        "quorate_workload_health", "1 for the verdict on a workload, as quorate status gives it.", samples
    )


def _reflector_metrics(reflector: Reflector) -> bytes:
    """Return its numbers of requests, under kube-state-metrics' names, and the unreadable resources."""
    attempts, out = reflector.attempts, b""
    for name, counts in (("list", attempts.lists), ("watch", attempts.watches)):
        samples = [
            ((("resource", f"*{kind.version}.{kind.kind}"), ("result", result)), count)
            for (resource, result), count in sorted(counts.copy().items())
            if (kind := kind_of(resource))
        ]
        out += family_text(f"kube_state_metrics_{name}_total", f"Number of total resource {name} calls.", samples)
    unread = [((("resource", resource),), 1) for resource in sorted(reflector.unread.copy())]
    return out + family_text("quorate_unread", "Resources that cannot be read.", unread)
