"""No change restarts a crashed member whose log says that it is ahead of its group."""

from types import SimpleNamespace

import pytest
from tests.change.cluster import NAMESPACE, view
from tests.diagnose.fixing.test_steps import Group, repair

from quorate.engine.failing_members import check_failing_members
from quorate.engine.steps import RefusedError
from quorate.kube.clock import MINUTE
from quorate.software.log_phrases import built_in
from quorate.sources.simulated import WorldLogs

AHEAD = next(phrase.examples[0] for phrase in built_in() if phrase.ahead and "history" in phrase.examples[0])


def crashed(line: str, monkeypatch: pytest.MonkeyPatch) -> Group:
    group = Group(image="bitnami/mariadb-galera:11.8", leaders=())
    fault = {"metadata": {"annotations": {"sim.quorate.dev/fault": "CrashLoopBackOff"}}}
    group.world.client().patch("pods", NAMESPACE, "db-0", fault)
    group.world.run_for(3 * MINUTE)
    monkeypatch.setattr(WorldLogs, "get", lambda _, key, default=(): [line] if key[1] == "db-0" else [])
    return group


def check(group: Group, *ignored: str) -> None:
    cluster = SimpleNamespace(begin=lambda: None, log=lambda *key: WorldLogs(group.world).get(key))
    check_failing_members(cluster, group.writer, view(group.world).pods.values(), ignored)


def test_a_member_that_is_ahead_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    group = crashed(AHEAD, monkeypatch)
    with pytest.raises(RefusedError, match="db-0 is ahead"):
        check(group)
    check(group, "unreplicated-writes")
    assert "db-0 is ahead" in repair(group, "delete-pod", pod="db-0").message


def test_any_other_crashed_member_may_go(monkeypatch: pytest.MonkeyPatch) -> None:
    check(crashed("Aborting", monkeypatch))
