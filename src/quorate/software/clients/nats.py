"""The probe's client for NATS. It publishes to a JetStream stream of its own, on disk, with up to three replicas.

It logs in with NATS_USER and NATS_PASSWORD, or NATS_TOKEN, if the servers have these variables. TLS, NKeys and JWTs
are not supported.
"""

import asyncio
import json
import time
from contextlib import suppress
from urllib.request import urlopen

import nats
from nats.js.errors import NoStreamResponseError, NotFoundError


class Client:
    def __init__(self, target):
        self.target, self.name = target, target.name
        port = target.ports.get("nats") or target.ports.get("client") or 4222
        services = [] if target.direct else [name for name, ports in target.services if port in ports]
        self.runner, self.connection, self.step = asyncio.Runner(), nats.NATS(), None
        self.streams = self.connection.jetstream(timeout=target.timeout)
        connecting = self.connection.connect(
            [f"nats://{host}:{port}" for host in services[:1] or target.hosts],
            user=target.secret("NATS_USER") or None,
            password=target.secret("NATS_PASSWORD") or None,
            token=target.secret("NATS_TOKEN") or None,
            allow_reconnect=False,
            max_reconnect_attempts=1,  # this and the wait also rule the first connection
            reconnect_time_wait=0,
            error_cb=self._ignore,
            closed_cb=self._end_step,
        )
        try:
            self._run(connecting)
        except Exception:
            self.close()
            raise

    async def _ignore(self, error):
        """The step that failed raises, so the library need not log."""

    async def _end_step(self):
        """The library would let a request wait for its answer after the connection has gone."""
        self.step.cancel()

    def _run(self, step):
        loop = self.runner.get_loop()
        self.step = loop.create_task(asyncio.wait_for(step, self.target.timeout))
        try:
            return loop.run_until_complete(self.step)
        except asyncio.CancelledError:
            raise ConnectionError("the connection was closed") from None

    def prepare(self):
        self.remove()
        replicas = min(len(self.target.hosts), 3)
        self._run(self.streams.add_stream(name=self.name, subjects=[self.name], num_replicas=replicas))
        with suppress(OSError, KeyError):  # there is no monitoring port, or no cluster
            self._move_to_meta_leader()

    def _move_to_meta_leader(self):
        """Each stream elects its own leader. A drill hits the meta leader, and would often miss this stream's."""
        port = self.target.ports.get("monitor") or self.target.ports.get("monitoring") or 8222
        with urlopen(f"http://{self.target.hosts[0]}:{port}/jsz", timeout=5) as page:
            leader = json.load(page)["meta_cluster"]["leader"]
        # Servers before 2.11 choose the successor themselves.
        wish = json.dumps({"placement": {"preferred": leader}}).encode()
        for _ in range(5):
            if self._run(self.streams.stream_info(self.name)).cluster.leader == leader:
                return
            self._run(self.connection.request(f"$JS.API.STREAM.LEADER.STEPDOWN.{self.name}", wish, timeout=5))
            time.sleep(1)

    def write(self, number):
        try:
            self._run(self.streams.publish(self.name, b"%d" % number))
        except NoStreamResponseError:
            return None
        return ""

    def read(self):
        try:
            count = self._run(self.streams.stream_info(self.name)).state.messages
        except NotFoundError:
            return []
        reader = self._run(self.streams.subscribe(self.name, stream=self.name, ordered_consumer=True))
        numbers = [int(self._run(reader.next_msg(self.target.timeout)).data) for _ in range(count)]
        self._run(reader.unsubscribe())
        return numbers

    def remove(self):
        with suppress(NotFoundError):
            self._run(self.streams.delete_stream(self.name))

    def close(self):
        with suppress(Exception):
            self._run(self.connection.close())
        self.runner.close()
