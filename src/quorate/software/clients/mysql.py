"""The probe's client for MySQL and MariaDB, also with Galera or Group Replication. It writes to a database of its own.

It logs in as root, with the variables of the official images or Bitnami, so root must be allowed to connect from other pods.
Client certificates are not supported, nor is MySQL's caching_sha2_password on a server without TLS.
"""

from contextlib import suppress

import pymysql

NOT_READY, NO_DATABASE, SYNTAX, NO_TABLE = 1047, 1049, 1064, 1146
PASSWORDS = (
    "MARIADB_ROOT_PASSWORD",
    "MYSQL_ROOT_PASSWORD",
    "MARIADB_MASTER_ROOT_PASSWORD",
    "MYSQL_MASTER_ROOT_PASSWORD",
)


class Client:
    """One connection: to the given member, or else to one that takes writes."""

    def __init__(self, target):
        self.target, self.database = target, f"`{target.name}`"
        self.port = int(target.secret("MARIADB_PORT_NUMBER", "MYSQL_PORT_NUMBER", "MYSQL_TCP_PORT") or 3306)
        if target.direct:
            self.connect(target.hosts[0])
            return
        # An application stays with its Service. Only if that leads to replicas too, it tries the members in turn.
        service = next((name for name, ports in target.services if self.port in ports), None)
        if service and self.connect_to_source(service):
            return
        for host in target.hosts:
            with suppress(pymysql.OperationalError):
                if self.connect_to_source(host):
                    return
        raise ConnectionError("no member takes writes")

    def connect(self, host):
        """Log in."""
        timeout = self.target.timeout
        self.connection = pymysql.connect(
            host=host,
            port=self.port,
            user=self.target.secret("MARIADB_ROOT_USER", "MYSQL_ROOT_USER") or "root",
            password=self.target.secret(*PASSWORDS),
            autocommit=True,
            connect_timeout=timeout or 3600,  # it cannot be turned off
            read_timeout=timeout,
            write_timeout=timeout,
        )

    def connect_to_source(self, host):
        """Return whether the host is no replica, and stay connected only then."""
        self.connect(host)
        if replica := self.is_replica():
            self.close()
        return not replica

    def run(self, statement):
        """Return the rows, each as a dict."""
        with self.connection.cursor(pymysql.cursors.DictCursor) as cursor:
            cursor.execute(statement)
            return cursor.fetchall()

    def is_replica(self):
        """Return whether a write here would break replication. The server would not refuse it: root overrides read_only."""
        if self.run("SHOW GLOBAL VARIABLES LIKE 'read_only'")[0]["Value"] != "OFF":
            return True
        try:
            sources = self.run("SHOW REPLICA STATUS")
        except pymysql.ProgrammingError as error:
            if error.args[0] != SYNTAX:
                raise
            sources = self.run("SHOW SLAVE STATUS")
        return bool(sources)

    def prepare(self):
        """Create the database with an empty table."""
        self.remove()
        self.create()

    def create(self):
        self.run(f"CREATE DATABASE IF NOT EXISTS {self.database}")
        self.run(f"CREATE TABLE IF NOT EXISTS {self.database}.numbers (number bigint PRIMARY KEY) ENGINE = InnoDB")

    def write(self, number):
        """Commit one row. Returns None on a replica, and on a member of Galera outside the primary component."""
        try:
            if self.is_replica():
                return None
            self.run(f"INSERT INTO {self.database}.numbers VALUES ({number:d})")
        except pymysql.MySQLError as error:
            # An application connects again, as its Service may lead to another member then.
            if error.args[0] == NOT_READY and self.target.direct:
                return None
            if error.args[0] in (NO_DATABASE, NO_TABLE):  # the server has lost its data
                self.create()
            raise
        return ""

    def read(self):
        """Return all numbers, after a member of Galera has applied what the group has committed."""
        if self.run("SHOW VARIABLES LIKE 'wsrep_sync_wait'"):
            self.run("SET wsrep_sync_wait = 1")
        try:
            return [row["number"] for row in self.run(f"SELECT number FROM {self.database}.numbers")]
        except pymysql.MySQLError as error:
            if error.args[0] in (NO_DATABASE, NO_TABLE):
                return []
            raise

    def remove(self):
        """Drop the database."""
        self.run(f"DROP DATABASE IF EXISTS {self.database}")

    def close(self):
        """Close the connection, also a broken one."""
        with suppress(pymysql.Error):
            self.connection.close()
