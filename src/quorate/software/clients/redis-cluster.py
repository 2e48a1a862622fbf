"""The probe's client for Redis Cluster. Each shard has one set of numbers, and is named after its first slot.

Not supported: TLS, a password that is only in arguments or in a configuration file, slots that move during a drill.
"""

from collections import deque
from itertools import count

import redis
from redis.backoff import NoBackoff
from redis.crc import key_slot
from redis.exceptions import MovedError
from redis.retry import Retry

PORT = 6379


class Client:
    def __init__(self, target):
        self.target = target
        port = int(target.ports.get("redis") or target.ports.get("valkey") or PORT)
        options = {
            "username": target.secret("REDIS_USERNAME", "VALKEY_USERNAME") or None,
            "password": target.secret("REDISCLI_AUTH", "REDIS_PASSWORD", "VALKEY_PASSWORD") or None,
            "socket_timeout": target.timeout,
            "socket_connect_timeout": target.timeout,
            "retry": Retry(NoBackoff(), 0),  # the probe tries again, and counts the failure
            "protocol": 2,
            "driver_info": None,
        }
        if target.direct:
            self.server = redis.Redis(target.hosts[0], port, **options)
            ranges = self.server.execute_command("CLUSTER", "SLOTS")
            owners = {(first, last): primary[2] for first, last, primary, *_ in ranges}
        else:
            services = [name for name, ports in target.services if port in ports]
            nodes = [redis.cluster.ClusterNode(host, port) for host in services[:1] or target.hosts]
            self.server = redis.RedisCluster(startup_nodes=nodes, **options)
            owners = {slots: shard["primary"] for slots, shard in self.server.cluster_slots().items()}
        if not owners:
            raise ConnectionError("the member knows no slots")
        lowest = {owner: slots for slots, owner in sorted(owners.items(), reverse=True)}
        self.shards = deque((f"slot {first}", self.key_in(first, last)) for first, last in lowest.values())

    def key_in(self, first, last):
        keys = (f"{self.target.name}:{suffix}" for suffix in count())
        return next(key for key in keys if first <= key_slot(key.encode()) <= last)

    def prepare(self):
        self.remove()

    def write(self, number):
        for _ in range(len(self.shards)):
            self.shards.rotate()
            shard, key = self.shards[0]
            try:
                self.server.sadd(key, number)
            except MovedError:
                if not self.target.direct:
                    raise
            else:
                return shard
        return None

    def read(self):
        return [int(number) for _, key in self.shards for number in self.server.smembers(key)]

    def remove(self):
        for _, key in self.shards:
            self.server.delete(key)

    def close(self):
        self.server.close()
