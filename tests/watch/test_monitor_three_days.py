"""Ten incidents in three days, on virtual time. `python -m bench three_days` runs them against the running program."""

from types import SimpleNamespace

from scenarios.three_days import LENGTH, NODES, ThreeDays
from tests.watch.monitored import Monitored

from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.status.health import NOT_ASKED
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig


def test_every_incident_alerts_in_time_and_nothing_else_does() -> None:
    world = create_world(1, WorldConfig(nodes=NODES, heartbeats=False))
    days = ThreeDays(world)
    m = Monitored(SimpleNamespace(world=world, run=world.run_for))
    m.run(LENGTH, 30 * SECOND)
    left = [(at - days.start, name, severity) for at, name, _, severity in m.fired]
    for incident in days.incidents:
        own = [x for x in left if x[1] == incident.workload and 0 <= x[0] - incident.at <= incident.lasts + 10 * MINUTE]
        assert own and own[0][0] - incident.at <= incident.within, incident
        assert any(severity == "critical" for _, _, severity in own) == (incident.route == "page"), incident
        left = [x for x in left if x not in own]
    assert left == []
    for workload in m.workloads.values():
        assert abs(workload.error_budget.outage - days.outage[workload.name]) <= 3 * SECOND
    assert sum(days.outage.values()) > HOUR and {w.state for w in m.workloads.values()} == {NOT_ASKED}
