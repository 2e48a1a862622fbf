"""writer.py SOFTWARE: write as a careful application would. writes.py runs it in a pod beside one of the workloads.

It writes every 50 ms on one connection. After an error, or a second without an answer, it connects again.
It prints "ready" after its first writes, and goes on until its stdin ends. Then it reads back what the database has,
and prints its result as JSON. For each line on stdin it prints the result so far, and goes on writing.
The variables SERVICE and PASSWORD are for other workloads than those of workloads/.
It uses only the standard library, so that Python's public image can run it.
"""

import base64
import hashlib
import http.client
import json
import os
import socket
import struct
import sys
import threading
import time
from contextlib import closing, suppress

PERIOD, TIMEOUT = 0.05, 1
FAILURES = (OSError, http.client.HTTPException, ValueError)
SERVICE = os.environ.get("SERVICE")
PASSWORD = os.environ.get("PASSWORD")


class Etcd:
    def __init__(self, timeout: float) -> None:
        self.connection = http.client.HTTPConnection(SERVICE or "etcd-client", 2379, timeout=timeout)
        self.close = self.connection.close

    def call(self, verb: str, **fields: str) -> dict:
        encoded = {name: base64.b64encode(value.encode()).decode() for name, value in fields.items()}
        self.connection.request("POST", f"/v3/kv/{verb}", json.dumps(encoded).encode())
        response = self.connection.getresponse()
        body = json.load(response)
        if response.status != 200:
            raise OSError(body)
        return body

    def write(self, run: str, number: int) -> None:
        self.call("put", key=f"{run}/{number}", value=str(number))

    def read(self, run: str) -> list[bytes]:
        return [
            base64.b64decode(kv["value"])
            for kv in self.call("range", key=f"{run}/", range_end=f"{run}0").get("kvs", [])
        ]


class Connection:
    def __init__(self, host: str, port: int, timeout: float) -> None:
        self.socket = socket.create_connection((host, port), timeout)
        self.answers = self.socket.makefile("rb")

    def take(self, size: int) -> bytes:
        if len(data := self.answers.read(size)) < size:
            raise ConnectionError("closed by the server")
        return data

    def close(self) -> None:
        self.answers.close()
        self.socket.close()


class Redis(Connection):
    """Asks a Sentinel for the primary whenever it connects, as most libraries do."""

    def __init__(self, timeout: float) -> None:
        self.connect(SERVICE or "redis", 26379, timeout)
        with closing(self):
            host, port = self.call("SENTINEL get-master-addr-by-name mymaster")
        self.connect(host.decode(), int(port), timeout)

    def connect(self, host: str, port: int, timeout: float) -> None:
        super().__init__(host, port, timeout)
        if PASSWORD:
            self.call(f"AUTH {PASSWORD}")

    def call(self, command: str) -> list[bytes]:
        self.socket.sendall(f"{command}\r\n".encode())
        return self.reply()

    def reply(self) -> list[bytes]:
        kind, rest = self.take(1), self.answers.readline().strip()
        if kind == b"-":
            raise OSError(rest.decode())
        if kind == b"*":
            return [value for _ in range(int(rest)) for value in self.reply()]
        return [self.take(int(rest) + 2)[:-2] if kind == b"$" else rest]

    def write(self, run: str, number: int) -> None:
        self.call(f"SADD {run} {number}")

    def read(self, run: str) -> list[bytes]:
        self.write(run, -1)  # which only a primary takes
        return self.call(f"SMEMBERS {run}")


class Postgres(Connection):
    """The simple query protocol, with a server that trusts its clients."""

    def __init__(self, timeout: float) -> None:
        super().__init__(SERVICE or "pg", 5432, timeout)
        self.call(b"", struct.pack("!HH", 3, 0) + b"user\0postgres\0\0")
        self.execute("create table if not exists writes (run text, number int)")

    def call(self, kind: bytes, body: bytes) -> list[bytes]:
        """Return the first column of each row. A commit is acknowledged when the server is ready again."""
        self.socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)
        rows = []
        while kind != b"Z":
            kind, size = struct.unpack("!cI", self.take(5))
            body = self.take(size - 4)
            if kind == b"E":
                raise OSError(body.replace(b"\0", b" ").decode())
            if kind == b"D":
                rows.append(body[6:])
        return rows

    def execute(self, statement: str) -> list[bytes]:
        return self.call(b"Q", f"{statement}\0".encode())

    def write(self, run: str, number: int) -> None:
        self.execute(f"insert into writes values ('{run}', {number})")

    def read(self, run: str) -> list[bytes]:
        return self.execute(f"select number from writes where run = '{run}'")


class MariaDB(Connection):
    """The text protocol, as root with mysql_native_password."""

    PROTOCOL_41, SECURE_CONNECTION = 0x200, 0x8000
    has_table = False

    def __init__(self, timeout: float) -> None:
        super().__init__(SERVICE or "mariadb", 3306, timeout)
        after_version = self.packet().partition(b"\0")[2]
        salt = after_version[4:12] + after_version[31:43]
        digest = hashlib.sha1((PASSWORD or "").encode()).digest()
        mask = hashlib.sha1(salt + hashlib.sha1(digest).digest()).digest()
        proof = bytes(a ^ b for a, b in zip(digest, mask, strict=True))
        header = struct.pack("<IIB23x", self.PROTOCOL_41 | self.SECURE_CONNECTION, 1 << 24, 8)
        self.call(header + b"root\0" + bytes([len(proof)]) + proof, sequence=1)

    def packet(self) -> bytes:
        body = self.take(int.from_bytes(self.take(4)[:3], "little"))
        if body.startswith(b"\xff"):
            raise OSError(body[3:].decode())
        return body

    def call(self, body: bytes, sequence: int = 0) -> bytes:
        self.socket.sendall(len(body).to_bytes(3, "little") + bytes([sequence]) + body)
        return self.packet()

    def execute(self, statement: str) -> None:
        self.call(b"\3" + statement.encode())

    def write(self, run: str, number: int) -> None:
        if not MariaDB.has_table:
            self.execute(f"create database if not exists {run}")
            self.execute(f"create table if not exists {run}.writes (number int primary key)")
            MariaDB.has_table = True
        self.execute(f"insert into {run}.writes values ({number})")

    def read(self, run: str) -> list[bytes]:
        self.execute("set wsrep_sync_wait = 1")
        self.execute(f"select number from {run}.writes")
        self.until_eof()  # the columns
        return [row[1:] for row in self.until_eof()]

    def until_eof(self) -> list[bytes]:
        packets = []
        while not (packet := self.packet()).startswith(b"\xfe"):
            packets.append(packet)
        return packets


class Nats(Connection):
    """Publishes to a JetStream stream with three replicas on disk."""

    has_stream = False

    def __init__(self, timeout: float) -> None:
        super().__init__(SERVICE or "nats", 4222, timeout)
        self.inbox = f"_INBOX.{time.time_ns()}"
        self.socket.sendall(f'CONNECT {{"verbose": false}}\r\nSUB {self.inbox} 1\r\n'.encode())

    def send(self, subject: str, body: object) -> None:
        text = json.dumps(body)
        self.socket.sendall(f"PUB {subject} {self.inbox} {len(text)}\r\n{text}\r\n".encode())

    def message(self) -> bytes:
        while line := self.answers.readline():
            if line.startswith(b"MSG"):
                return self.take(int(line.split()[-1]) + 2)[:-2]
            if line.startswith(b"PING"):
                self.socket.sendall(b"PONG\r\n")
        raise ConnectionError("closed by the server")

    def call(self, subject: str, body: object) -> dict:
        self.send(subject, body)
        answer = json.loads(self.message())
        if "error" in answer:
            raise OSError(answer["error"])
        return answer

    def write(self, run: str, number: int) -> None:
        if not Nats.has_stream:
            self.call(f"$JS.API.STREAM.CREATE.{run}", {"name": run, "num_replicas": 3})
            Nats.has_stream = True
        self.call(run, number)

    def read(self, run: str) -> list[bytes]:
        count = self.call(f"$JS.API.STREAM.INFO.{run}", {})["state"]["messages"]
        consumer = self.call(f"$JS.API.CONSUMER.CREATE.{run}", {"stream_name": run, "config": {"ack_policy": "none"}})
        self.send(f"$JS.API.CONSUMER.MSG.NEXT.{run}.{consumer['name']}", {"batch": count})
        return [self.message() for _ in range(count)]


CLIENTS = {"etcd": Etcd, "redis": Redis, "patroni": Postgres, "mariadb": MariaDB, "nats": Nats}


def keep_writing(connect: type, run: str, stop: threading.Event, attempts: list[tuple[float, str]]) -> None:
    """Append for each attempt when it ended, and its error; "" if it was acknowledged. Its number is its index."""
    acknowledged = 0
    client = None
    while not stop.is_set():
        begun, error = time.monotonic(), ""
        try:
            client = client or connect(TIMEOUT)
            client.write(run, len(attempts))
            if (acknowledged := acknowledged + 1) == 10:
                print("ready", flush=True)
        except FAILURES as failure:
            if client:
                client.close()
            client, error = None, repr(failure)
        attempts.append((time.monotonic(), error))
        if acknowledged < 10 and attempts[-1][0] - attempts[0][0] > 120:
            sys.exit(f"no writes within two minutes: {error}")
        stop.wait(begun + PERIOD - time.monotonic())


def read_back(connect: type, run: str) -> list[int] | None:
    for _ in range(60):
        with suppress(*FAILURES), closing(connect(10)) as client:
            return [int(number) for number in client.read(run)]
        time.sleep(1)
    return None


def main(software: str) -> None:
    run, stop = f"run{time.time_ns()}", threading.Event()
    attempts = []

    def report() -> None:
        so_far = attempts.copy()
        print(json.dumps({"attempts": so_far, "stored": read_back(CLIENTS[software], run)}), flush=True)

    def follow_stdin() -> None:
        for _ in sys.stdin.buffer.raw:
            report()
        stop.set()

    threading.Thread(target=follow_stdin, daemon=True).start()
    keep_writing(CLIENTS[software], run, stop, attempts)
    report()


if __name__ == "__main__":
    main(sys.argv[1])
