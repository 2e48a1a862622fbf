"""How long `quorate status` takes for 30 members. It prints figures, which mean something only on a quiet machine.

make test-cluster TESTS=tests/cluster/test_status_speed.py ARGS=-s [RUNS=3]
"""

import os
import subprocess
import sys
import time
from collections.abc import Sequence
from statistics import median

import pytest
from tests.cluster.cluster import WORKLOADS, Cluster, CommandError, eventually
from tests.cluster.systems import System

from quorate.model.status.calls import Exec, requests_for, status_section

GROUPS, RUNS = 10, int(os.environ.get("RUNS", 3))


def seconds(commands: Sequence[Sequence[str]], code: int = 0, prints: str = "") -> float:
    """Return the time of whole commands, one after the other. It counts only if they have done their work."""
    begun = time.monotonic()
    for command in commands:
        done = subprocess.run(command, capture_output=True, text=True)
        if done.returncode != code or prints not in done.stdout:
            raise CommandError(done.stdout + done.stderr)
    return time.monotonic() - begun


@pytest.mark.lab
@pytest.mark.parametrize("through", ["port-forward", "exec"])
def test_status_of_30_members(cluster: Cluster, namespace: str, monkeypatch: pytest.MonkeyPatch, through: str) -> None:
    """Redis with a password is asked through exec. In the lab, each exec runs on the processors that Quorate and kubectl use."""
    for name in ("GOGC", "GOMAXPROCS"):  # kubectl runs as it does for users
        monkeypatch.delenv(name)
    manifest = (WORKLOADS / "redis-group.yaml").read_text()
    if through == "exec":
        manifest = manifest.replace("--dir /tmp", "--requirepass $REDISCLI_AUTH --masterauth $REDISCLI_AUTH --dir /tmp")
        manifest += "        env: [{name: REDISCLI_AUTH, value: harmless}]\n"
    cluster.need_images(manifest)
    groups = "---\n".join(manifest.replace("cache", f"cache{number}") for number in range(GROUPS))
    cluster.kubectl("-n", namespace, "apply", "-f", "-", stdin=groups)
    cluster.wait_for_rollout(namespace)
    status = [sys.executable, "-m", "quorate", "status", "-n", namespace]
    patient = [*status, "--timeout=60s"]  # on a busy machine it is then slow, not wrong
    eventually(lambda: seconds([patient]), 120)

    system = System(cluster, namespace, "redis-group")
    group = system.status()
    software = group.application.software
    section = status_section(software)
    requests = (
        requests_for(software, query, group.members[0].pod, section.limit) for query in section.queries.values()
    )
    queries = [first for each in requests if (first := next((r for r in each if isinstance(r, Exec)), None))]
    pods = cluster.kubectl("-n", namespace, "get", "pods", "-o", "name").split()
    execs = [["kubectl", "-n", namespace, "exec", pod, "--"] for pod in pods]
    same = [[*prefix, *query.command] for prefix in execs for query in queries]
    least = [[*prefix, "redis-cli", "info"] for prefix in execs]

    # In turns, so that a change in the machine's load hits all alike.
    runs = [(seconds([patient]), seconds(same), seconds(least, prints="role:")) for _ in range(RUNS)]
    ours, one_by_one, by_hand = map(median, zip(*runs, strict=True))
    with system.frozen("cache0-1"):
        frozen = median(seconds([status], code=1, prints="member unresponsive") for _ in range(RUNS))

    print(f"\n{len(pods)} members through {through}, medians of {RUNS} runs")
    print(f"quorate status                        {ours:5.1f} s")
    print(
        f"kubectl exec, the same {len(same)} queries     {one_by_one:5.1f} s, {one_by_one / ours:.1f} times as long; the target is 3"
    )
    print(f"kubectl exec, only redis-cli info     {by_hand:5.1f} s, {by_hand / ours:.1f} times as long")
    print(
        f"quorate status with a frozen member   {frozen:5.1f} s, {frozen - ours:.1f} s more; the time limit is {section.limit} s"
    )
