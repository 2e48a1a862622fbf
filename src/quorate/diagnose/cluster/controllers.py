"""Signs of life of the control plane: Leases and events."""

from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.names import LEASES
from quorate.kube.times import human_duration
from quorate.model.events import Event, instant, parse_event
from quorate.model.evidence import Evidence, remembered

MANAGER, SCHEDULER = "kube-controller-manager", "kube-scheduler"
OBSERVE_LIMIT: Duration = 10 * SECOND
"""A healthy controller observes a new spec within this time."""


@dataclass(frozen=True, slots=True)
class Leader:
    """The holder of a component's Lease. `overdue` is how long its renewal is overdue; 0 if it is renewed in time."""

    holder: str
    renewed: Instant | None
    overdue: Duration
    label: str

    @property
    def is_healthy(self) -> bool:
        return bool(self.holder) and not self.overdue

    @property
    def text(self) -> str:
        if self.is_healthy:
            return f"{self.holder} renews {self.label}"
        late = f"{self.holder} has not renewed {self.label} for {human_duration(self.overdue)} past its duration"
        return late if self.holder else f"no instance holds {self.label}"


def leader_of(case: Case, component: str) -> Leader | None:
    """Return the leader of the component; None without a Lease, since some clusters hide their control plane."""
    lease = case.evidence.get(LEASES, "kube-system", component)
    if lease is None:
        return None
    spec = lease["spec"]
    renewed = instant(spec.get("renewTime"))
    lasts = int(spec.get("leaseDurationSeconds") or 15) * SECOND
    late = 0 if renewed is None else max(0, case.now - renewed - 2 * lasts)
    return Leader(str(spec.get("holderIdentity") or ""), renewed, late, f"Lease/{component}")


_CONTROLLERS = ("statefulset", "deployment", "daemonset", "replicaset", "job", "cronjob", "node", "persistentvolume")
MANAGER_CONTROLLERS = frozenset(f"{name}-controller" for name in _CONTROLLERS)
"""Controllers of the controller manager, by the names in their events."""


def unobserved_for(case: Case) -> Duration | None:
    """Return how long its newest spec has been unobserved; None if the time of the write is not known."""
    return None if case.spec_changed_at is None else case.now - case.spec_changed_at


RECENT: Duration = 2 * MINUTE
"""If the time of the last spec write is not known, events of this period count as later."""


def last_controller_event(case: Case, own: bool) -> Event | None:
    """Return the last event since the spec was written: by the controller of its kind (`own`), or by any controller."""
    events = _newest_events(case.evidence, case.namespace)
    after = case.now - RECENT if case.spec_changed_at is None else case.spec_changed_at + OBSERVE_LIMIT
    own_controller = f"{case.kind.lower()}-controller"
    recent = [t for who, t in events.items() if t.last > after and (who == own_controller or not own)]
    return max(recent, key=lambda t: t.last, default=None)


@remembered
def _newest_events(evidence: Evidence, namespace: str) -> dict[str, Event]:
    """Return the newest event of each controller in the namespace."""
    events: dict[str, Event] = {}
    for event in filter(None, map(parse_event, evidence.list("events", namespace))):
        if event.source in MANAGER_CONTROLLERS and events.setdefault(event.source, event).last < event.last:
            events[event.source] = event
    return events
