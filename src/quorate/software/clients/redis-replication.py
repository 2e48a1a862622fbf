"""The probe's client for one Redis primary, with or without replicas and Sentinels. The numbers are one set.

A client of the group asks the Sentinels in the members' pods for the primary. Without them it asks each member for its role.
Not supported: TLS, a password that is only in arguments or in a configuration file, Sentinels that watch several primaries.
"""

from contextlib import suppress

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

PORT, SENTINEL_PORT = 6379, 26379


class Client:
    def __init__(self, target):
        self.target = target
        self.port = int(target.ports.get("redis") or target.ports.get("valkey") or PORT)
        self.server = self.connect(target.hosts[0], self.port) if target.direct else self.primary()

    def connect(self, host, port):
        """Log in only if the server asks for it: Sentinels often have no password."""
        target = self.target
        options = {
            "socket_timeout": target.timeout,
            "socket_connect_timeout": target.timeout,
            "retry": Retry(NoBackoff(), 0),  # the probe tries again, and counts the failure
            "protocol": 2,
            "driver_info": None,
            "decode_responses": True,
        }
        with suppress(redis.AuthenticationError):
            server = redis.Redis(host, port, **options)
            server.ping()
            return server
        user = target.secret("REDIS_USERNAME", "VALKEY_USERNAME") or None
        password = target.secret("REDISCLI_AUTH", "REDIS_PASSWORD", "VALKEY_PASSWORD", "AUTH")
        server = redis.Redis(host, port, username=user, password=password, **options)
        server.ping()
        return server

    def primary(self):
        target, failure = self.target, "each is a replica"
        watched = SENTINEL_PORT in target.ports.values()
        services = [name for name, ports in target.services if watched and SENTINEL_PORT in ports]
        for host in [*services[:1], *target.hosts]:
            try:
                server = self.connect(*(self.named_by(host) if watched else (host, self.port)))
                if server.role()[0] == "master":
                    return server
                server.close()
            except redis.RedisError as error:
                failure = error
        raise ConnectionError(f"no member is the primary: {failure}")

    def named_by(self, host):
        with self.connect(host, SENTINEL_PORT) as sentinel:
            (group,) = sentinel.sentinel_masters().values()
        return group["ip"], group["port"]

    def prepare(self):
        self.remove()

    def write(self, number):
        try:
            self.server.sadd(self.target.name, number)
        except redis.ReadOnlyError:
            if self.target.direct:
                return None
            raise  # a client of the group looks for the new primary
        return ""

    def read(self):
        return [int(number) for number in self.server.smembers(self.target.name)]

    def remove(self):
        self.server.delete(self.target.name)

    def close(self):
        self.server.close()
