"""The exact commands with which the catalogue switches leaders and scales groups.

Each action is run on a recorded group. Its script runs in a real shell, where the database's client only logs its arguments.
The expected IDs and addresses are those in tests/sources/recordings.
"""

import os
import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
import yaml
from msgspec import structs
from tests.recorded_members import load, replay

from quorate.engine.switchover import variables_of
from quorate.model.status.calls import requests_for, status_section
from quorate.model.status.group import GroupStatus
from quorate.software.entry import Software, catalogue
from quorate.software.queries import Action

REDIS_REPLIES = yaml.safe_load((Path(__file__).parent / "redis_replies.yaml").read_text())
CLIENTS = r"""
send() {
  printf '%s\0' "$*" >> sent
  read -r count < count
  echo $((count + 1)) > count
  [ ! -f "reply-$count" ] || cat "reply-$count"
}
limited() { send "$@"; }
sql() { send "$@"; }
evaluate() { send "$@"; }
configure() { server=$1; }
ask() { send "$server: ${*:-$(tr '\n' ';')}"; }
sleep() { :; }
date() { cat count; }
"""
"""Replaces the functions of the preludes that reach a server. Each command takes a second, whatever the machine's load."""


def actions_of(software: Software) -> dict[str, Action]:
    status = status_section(software)
    sections = (structs.asdict(section) for section in (status.switchover, status.scaling) if section)
    return {step: action for section in sections for step, action in section.items() if isinstance(action, Action)}


@dataclass(frozen=True)
class Case:
    """A step for the pod `target`, and the commands that it must send from `place`, which is POD/CONTAINER."""

    recording: str
    step: str
    target: str
    place: str
    commands: list[str]
    replies: Sequence[str] = ()
    remaining: int = 2


@dataclass(frozen=True)
class Run:
    place: str
    commands: list[str]
    is_accepted: bool = False


def run(case: Case, folder: Path) -> Run:
    evidence, application = replay(load(f"{case.recording}/healthy"))
    group = GroupStatus(application, evidence.answers)
    leader = group.leaders[0]
    (target,) = (member for member in group.members if member.name == case.target)
    others = [member.name for member in group.members if member is not target]
    variables = variables_of(leader, target) | {"others": others, "remaining": case.remaining}
    action = actions_of(application.software)[case.step]
    member = leader if action.at == "leader" else target
    request = next(requests_for(application.software, action.calls, member.pod, 15, variables))
    place = f"{member.name}/{request.container}"
    if request.command[0] != "sh":
        return Run(place, [" ".join(request.command)])

    _, _, script, *arguments = request.command
    body = next(call.script for call in action.calls if call.script and script.endswith(call.script))
    (folder / "count").write_text("0\n")
    (folder / "sent").write_text("")
    for number, reply in enumerate(case.replies):
        (folder / f"reply-{number}").write_text(reply)
    command = ["sh", "-c", script.removesuffix(body) + CLIENTS + body, *arguments]
    env = {"PATH": os.environ["PATH"], "PATRONICTL_CONFIG_FILE": "/etc/patroni.yaml"}
    done = subprocess.run(command, cwd=folder, env=env, input="", capture_output=True, text=True)
    sent = (folder / "sent").read_text().split("\0")[:-1]
    return Run(place, [" ".join(text.split()) for text in sent], bool(re.search(action.accepted, done.stdout)))


def etcd(step: str, command: str) -> Case:
    options = "--endpoints=http://127.0.0.1:2379 --dial-timeout=14s --command-timeout=14s"
    return Case("etcd", step, "etcd-2", "etcd-0/etcd", [f"etcdctl {command} {options}"])


def etcd_with_login(step: str, command: str) -> Case:
    options = "--dial-timeout=14s --command-timeout=14s --endpoints=http://127.0.0.1:2379"
    return Case("etcd-users", step, "etcd-2", "etcd-0/etcd", [f"etcdctl {command} {options}"])


def mongodb(step: str, script: str) -> Case:
    return Case("mongodb", step, "mongo-2", "mongo-0/mongod", [" ".join(script.split())])


STEP_DOWN = """var reply = run({replSetStepDown: 30, secondaryCatchUpPeriodSecs: 5});
    print(reply.ok ? "stepped down" : reply.errmsg)"""
RECONFIGURE = """host = "mongo-2.mongo:27017", reply = run({replSetGetConfig: 1}), config = reply.config;
    if (config) {
      var own = config.members.filter(m => m.host == host)[0], id = Math.max(...config.members.map(m => Number(m._id))) + 1;
      if (step == "remove") config.members = config.members.filter(m => m !== own);
      if (step == "add" && !own) config.members.push({_id: id, host: host, votes: 0, priority: 0});
      if (step == "promote" && own) own.votes = own.priority = 1;
      config.version++;
      delete config.term;
      reply = run({replSetReconfig: config, maxTimeMS: 15000});
    }
    print(reply.ok ? "reconfigured" : reply.errmsg)"""
PAUSE = "redis: client pause 30000 write;info replication;"
FAILOVER = "sentinel: sentinel failover main"
ASK_REPLICA = "redis: -h 127.0.0.1 -p 7602 info replication"
ASK_FOR_PRIMARY = "sentinel: sentinel get-master-addr-by-name main"
SENTINEL_SWITCHOVER = Case(
    "redis-sentinel",
    "act",
    "redis-2",
    "redis-0/redis",
    [
        "redis: info server",
        "redis: client list",
        "sentinel: sentinel masters",
        ASK_FOR_PRIMARY,
        "sentinel: sentinel slaves main",
        "redis: info replication",
        ASK_REPLICA,
        "sentinel: sentinel debug",
        "sentinel: sentinel debug info-period 50;sentinel debug info-period 10000;",
        "sentinel: sentinel debug",
        PAUSE,
        ASK_REPLICA,
        FAILOVER,
        ASK_FOR_PRIMARY,
        ASK_FOR_PRIMARY,
        "redis: slaveof 127.0.0.1 7602",
        "redis: client kill type normal;client unpause;config rewrite;",
    ],
    REDIS_REPLIES["act"],
)
SENTINEL_CHECK = Case(
    "redis-sentinel",
    "check",
    "redis-2",
    "redis-0/redis",
    ["redis: ping;info;", "redis: config get min-slaves-to-write"],
    REDIS_REPLIES["check"],
)
CASES = [
    etcd("act", "move-leader 581022782a0b2f8e"),
    etcd("remove", "member remove 581022782a0b2f8e"),
    etcd("add", "member add etcd-2 --learner --peer-urls=http://etcd-2.etcd:2380"),
    etcd("promote", "member promote 581022782a0b2f8e"),
    etcd_with_login("act", "move-leader 358d618fdd94c03"),
    etcd_with_login("remove", "member remove 358d618fdd94c03"),
    etcd_with_login("add", "member add etcd-2 --learner --peer-urls=http://etcd-2.peers:2380"),
    etcd_with_login("promote", "member promote 358d618fdd94c03"),
    mongodb("act", STEP_DOWN),
    mongodb("remove", f'var step = "remove", {RECONFIGURE}'),
    mongodb("add", f'var step = "add", {RECONFIGURE}'),
    mongodb("promote", f'var step = "promote", {RECONFIGURE}'),
    Case(
        "mysql-group-replication",
        "act",
        "db-2",
        "db-0/server",
        ["SELECT group_replication_set_as_primary('57b1032d-0166-11f2-b805-4ea5ae40e399') AS result"],
    ),
    Case(
        "patroni",
        "act",
        "pg-2",
        "pg-0/patroni",
        ["patronictl -c /etc/patroni.yaml switchover --candidate pg-2 --force"],
    ),
    Case("patroni", "check", "pg-2", "pg-0/patroni", ["python3 -IS - 10.244.3.105 8008 2"]),
    Case("redis-cluster", "act", "redis-5", "redis-5/redis", ["redis: cluster failover"]),
    SENTINEL_SWITCHOVER,
    SENTINEL_CHECK,
    Case(
        "redis-sentinel",
        "forget",
        "redis-2",
        "redis-0/sentinel",
        [
            "sentinel: info sentinel",
            "sentinel: sentinel reset main",
            "sentinel: info sentinel",
            "sentinel: info sentinel",
        ],
        REDIS_REPLIES["forget"],
    ),
]


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.recording} {case.step}")
def test_the_exact_commands(case: Case, tmp_path: Path) -> None:
    done = run(case, tmp_path)
    assert done.place == case.place
    assert done.commands == case.commands
    assert done.is_accepted == bool(case.replies), "no answer is not a yes"


def test_each_action_of_the_catalogue_has_a_case() -> None:
    """An entry that inherits an action needs no case of its own."""
    entries = catalogue()
    tested = [actions_of(entries[case.recording])[case.step] for case in CASES if case.recording in entries]
    for software in entries.values():
        for step, action in actions_of(software).items():
            assert action in tested, f"{software.id}: {step}"


def test_redis_resumes_writes_without_a_failover_if_a_replica_falls_silent_during_the_pause(tmp_path: Path) -> None:
    case = SENTINEL_SWITCHOVER
    paused = case.commands.index(PAUSE) + 1
    still_primary = case.replies[case.commands.index("sentinel: sentinel masters")]
    done = run(replace(case, replies=[*case.replies[:paused], "", "", still_primary]), tmp_path)
    assert done.commands[paused:] == [ASK_REPLICA, ASK_REPLICA, "sentinel: sentinel masters", "redis: client unpause"]
    assert not done.is_accepted


def test_redis_stays_paused_if_sentinel_falls_silent_during_the_failover(tmp_path: Path) -> None:
    case = SENTINEL_SWITCHOVER
    begun = case.commands.index(FAILOVER) + 1
    done = run(replace(case, replies=case.replies[:begun]), tmp_path)
    assert set(done.commands[begun:]) == {ASK_FOR_PRIMARY}
    assert len(done.commands) - case.commands.index(PAUSE) < 30, "it gives up before the pause ends"
    assert not done.is_accepted


def test_redis_is_not_scaled_below_min_replicas_to_write(tmp_path: Path) -> None:
    assert not run(replace(SENTINEL_CHECK, remaining=1), tmp_path).is_accepted
