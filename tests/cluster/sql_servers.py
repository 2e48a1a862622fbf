"""What the tests of PostgreSQL, MySQL and their kin do to a running server."""

import os
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass

from tests.cluster.cluster import eventually
from tests.cluster.systems import System
from tests.recorded_members import summary

from quorate.engine.switchover import LiveGroup, switch_over
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members

MYSQL = """MYSQL_PWD="it's a secret" $(command -v mariadb || echo mysql) -uroot -hlocalhost -S /tmp/mysqld.sock -Nn"""


@dataclass
class Servers:
    """The servers of a system. `client` is a shell command that runs the statements on its stdin as an administrator."""

    system: System
    client: str

    def sql(self, pod: str, statements: str) -> str:
        return self.system.kubectl("exec", "-i", pod, "--", "sh", "-c", self.client, stdin=statements).strip()

    @contextmanager
    def session(self, pod: str, first: str = "", repeated: str = "") -> Iterator[None]:
        """Keep a client connected meanwhile. It sends the statement `first`, and `repeated` up to 5 times a second."""
        flag = f"/tmp/session-{os.urandom(4).hex()}"
        script = f'{{ echo "$1"; while [ -e {flag} ]; do echo "$2"; sleep 0.2; done; }} | ({self.client}) >/dev/null'
        self.system.exec(pod, "touch", flag)
        with ThreadPoolExecutor(1) as pool:
            ended = pool.submit(self.system.exec, pod, "sh", "-c", script, "-", first, repeated)
            try:
                yield
            finally:
                self.system.exec(pod, "rm", flag)
            ended.result()

    def assert_healthy_under_load(self, pod: str, table: str, times: int = 20) -> None:
        """Ask again and again while a client writes. The replicas are always a little behind, which is no problem."""
        before = int(self.sql(pod, f"SELECT count(*) FROM {table};"))
        with self.session(pod, repeated=f"INSERT INTO {table} (n) VALUES (1);"):
            for _ in range(times):
                group = self.system.status(limit=60)  # on a busy machine a member may really be too slow
                found = summary(group)
                assert (found["problems"], group.unknowns, found["writable"]) == ({}, (), True), self.system.replies
                assert len(found["in_sync"]) == len(group.members), self.system.replies
        assert int(self.sql(pod, f"SELECT count(*) FROM {table};")) > before + times

    def assert_switches_over(self, leader: str, target: str) -> None:
        client = self.system.cluster.client
        group = LiveGroup(Members.of(client, 15), self.system.status().application)
        result = switch_over(group, live_writer(client), leader, target)
        assert (result.leader, result.failure) == (target, "")

    @contextmanager
    def wrong_password(self, *pods: str) -> Iterator[None]:
        """Put a wrong password into the file that the containers' variable names meanwhile."""
        for pod in pods:
            self.system.exec(pod, "sh", "-c", "mv /data/admin /data/kept; echo wrong >/data/admin")
        yield
        for pod in pods:
            self.system.exec(pod, "mv", "-f", "/data/kept", "/data/admin")

    def processes(self, pod: str) -> dict[int, str]:
        """Return the command of each process in a container, also of zombies, without the one that lists them."""
        rows = (row.split(None, 1) for row in self.system.exec(pod, "busybox", "ps", "-o", "pid,args").splitlines()[1:])
        return {int(pid): command for pid, command in rows if "busybox ps" not in command}

    def assert_no_client_is_left(self, pod: str) -> None:
        def left() -> list[str]:
            own = ("quorate", "LIMIT=", "psql", "[local]", "sleep", "--connect-timeout", "-IS")
            return [c for c in self.processes(pod).values() if c.startswith("[") or any(word in c for word in own)]

        eventually(lambda: not left(), 30)

    @contextmanager
    def stopped(self, pod: str, command: str) -> Iterator[None]:
        """Send SIGSTOP to the processes that have this in their command, and SIGCONT afterwards. Not for PID 1."""
        pids = [str(pid) for pid, own in self.processes(pod).items() if command in own]
        self.system.exec(pod, "busybox", "kill", "-STOP", *pids)
        try:
            yield
        finally:
            self.system.exec(pod, "busybox", "kill", "-CONT", *pids)

    @contextmanager
    def gone(self, *pods: str) -> Iterator[None]:
        """Kill these servers, and let them start again afterwards."""
        for pod in pods:
            self.system.exec(pod, "touch", "/data/hold")
            self.system.kill(pod)
        yield
        for pod in pods:
            eventually(lambda pod=pod: self.system.exec(pod, "rm", "/data/hold") == "")
