"""The probe's client for ZooKeeper, with kazoo. It creates a znode for each number.

TLS and SASL are not supported.
"""

import logging
import threading

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

BATCH = 1000
"""Deletions in one transaction, which must stay below jute.maxbuffer (1 MB)."""

logging.getLogger("kazoo").setLevel(logging.CRITICAL)


class Client:
    def __init__(self, target):
        port = target.ports.get("client", target.ports.get("tcp-client", 2181))
        services = [] if target.direct else [name for name, ports in target.services if port in ports]
        hosts = [f"[{host}]:{port}" if ":" in host else f"{host}:{port}" for host in services[:1] or target.hosts]
        self.parent, self.timeout = f"/{target.name}", target.timeout
        # Without a back-off, which would count as a pause.
        self.client = KazooClient(hosts, connection_retry={"max_tries": -1, "delay": 0.2, "backoff": 1})
        if not self.client.start_async().wait(self.timeout):
            self.close()
            raise TimeoutError("no session")

    def answer(self, request):
        return request.get(timeout=self.timeout)

    def prepare(self):
        self.remove()
        self.answer(self.client.create_async(self.parent))

    def write(self, number):
        # A follower passes the write on to the leader, so no member refuses it.
        self.answer(self.client.create_async(f"{self.parent}/{number}", makepath=True))
        return ""

    def read(self):
        # A follower answers reads by itself: let it catch up first.
        self.answer(self.client.sync_async("/"))
        try:
            return [int(name) for name in self.answer(self.client.get_children_async(self.parent))]
        except NoNodeError:
            return []

    def remove(self):
        paths = [f"{self.parent}/{number}" for number in self.read()]
        for start in range(0, len(paths), BATCH):
            transaction = self.client.transaction()
            for path in paths[start : start + BATCH]:
                transaction.delete(path)
            self.answer(transaction.commit_async())
        if self.answer(self.client.exists_async(self.parent)):
            self.answer(self.client.delete_async(self.parent))

    def close(self):
        # kazoo waits for a silent server for many seconds, which would count as a pause too.
        threading.Thread(target=lambda: (self.client.stop(), self.client.close()), daemon=True).start()
