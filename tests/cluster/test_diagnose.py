"""`quorate diagnose` finds what readiness hides, and its dump shows the same."""

import json

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import running

from quorate.cli.main import main

ALL = "3 of 3 members answered"


@pytest.mark.lab
def test_a_ready_replica_without_a_link(cluster, tmp_path, capsys):
    def run(*words):
        with pytest.raises(SystemExit) as ended:
            main([*map(str, words), "-n", redis.namespace, "-o", "json"])
        return ended.value.code, json.loads(capsys.readouterr().out)

    def diagnose(*words):
        code, report = run("diagnose", "sts/redis", *words)
        return code, report["diagnoses"][0]

    with running(cluster, "redis-sentinel") as redis:
        cluster.wait_for_rollout(redis.namespace)
        group = redis.wait(problems={}, can_lose=1)
        eventually(lambda: ((found := diagnose()[1])["verdict"], found["members"]) == ("healthy", ALL))

        replica = next(member.name for member in group.members if member not in group.leaders)
        redis.exec(replica, "redis-cli", "config", "set", "masteruser", "nobody", "masterauth", "wrong")
        redis.exec(replica, "redis-cli", "client", "kill", "type", "master")
        redis.wait(problems=lambda found: replica in found.get("replication-stopped", ()))

        def saved():
            for earlier in tmp_path.glob("*.json"):
                earlier.unlink()
            code, found = diagnose("--save", tmp_path)
            return (code, found) if found["members"] == ALL else None  # on a busy machine a query can be late

        code, found = eventually(saved)
        assert (code, found["impact"]["ready"], found["findings"][0]["check"]) == (1, 3, "replication-stopped")
        assert f"Pod/{replica}" in found["findings"][0]["assessment"]["objects"]

    code, again = diagnose("--dump", tmp_path)
    assert (code, {**again, "remarks": []}) == (1, {**found, "remarks": []})
    code, status = run("status", "--dump", tmp_path)
    assert code == 1 and "replication-stopped" in json.dumps(status)
