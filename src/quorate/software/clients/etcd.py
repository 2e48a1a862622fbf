"""The probe's client for etcd 3.4 and later, through its JSON gateway. It writes a key for each number.

It logs in as root if ETCD_ROOT_PASSWORD is set. TLS is not supported.
"""

import base64
import http.client
import json
import random


def encoded(text):
    return base64.b64encode(text.encode()).decode()


class Client:
    def __init__(self, target):
        port = target.ports.get("client", 2379)
        services = [] if target.direct else [name for name, ports in target.services if port in ports]
        host = services[0] if services else random.choice(target.hosts)
        self.prefix = f"{target.name}/"
        # "0" follows "/", so this range has exactly the keys with the prefix.
        self.keys = {"key": encoded(self.prefix), "range_end": encoded(f"{target.name}0")}
        self.headers = {}
        self.connection = http.client.HTTPConnection(host, port, timeout=target.timeout)
        self.connection.connect()
        if password := target.secret("ETCD_ROOT_PASSWORD"):
            login = self.call("auth/authenticate", {"name": "root", "password": password})
            self.headers = {"Authorization": login["token"]}

    def call(self, method, request):
        self.connection.request("POST", f"/v3/{method}", json.dumps(request).encode(), self.headers)
        response = self.connection.getresponse()
        answer = json.load(response)
        if response.status != 200:
            raise RuntimeError(answer.get("message", response.reason))
        return answer

    def prepare(self):
        self.remove()

    def write(self, number):
        # A follower passes the write on to the leader, so no member refuses it.
        self.call("kv/put", {"key": encoded(f"{self.prefix}{number}")})
        return ""

    def read(self):
        # Reads are linearizable by default: any member answers with the leader's state, or not at all.
        found = self.call("kv/range", {**self.keys, "keys_only": True}).get("kvs", [])
        return [int(base64.b64decode(entry["key"])[len(self.prefix) :]) for entry in found]

    def remove(self):
        self.call("kv/deleterange", self.keys)

    def close(self):
        self.connection.close()
