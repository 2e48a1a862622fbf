"""The probe's client for PostgreSQL. It writes to a table of its own in the database `postgres`.

It logs in with the variables of the official image, Bitnami, Red Hat, Patroni, Spilo or Stolon. It uses TLS if the server
offers it, without verifying the certificate. Not supported: client certificates, and passwords only in a configuration file.
"""

from contextlib import suppress

from pg8000.native import Connection, DatabaseError, InterfaceError, identifier

READ_ONLY, NO_TABLE = "25006", "42P01"


def login(target):
    """Return the user and password, of a superuser if there is one."""
    if password := target.secret(
        "POSTGRES_POSTGRES_PASSWORD", "POSTGRESQL_POSTGRES_PASSWORD", "POSTGRESQL_ADMIN_PASSWORD"
    ):
        return "postgres", password
    users = (
        "PATRONI_SUPERUSER_USERNAME PGUSER_SUPERUSER STKEEPER_PG_SU_USERNAME POSTGRES_USER POSTGRESQL_USERNAME PGUSER"
    )
    passwords = (
        "PATRONI_SUPERUSER_PASSWORD PGPASSWORD_SUPERUSER STKEEPER_PG_SU_PASSWORD POSTGRES_PASSWORD POSTGRESQL_PASSWORD"
    )
    return target.secret(*users.split()) or "postgres", target.secret(*passwords.split(), "PGPASSWORD")


class Client:
    """One connection: to the given member, or else to the primary."""

    def __init__(self, target):
        self.target, self.table = target, identifier(target.name)
        self.port = int(target.secret("POSTGRESQL_PORT_NUMBER", "PGPORT") or 5432)
        if target.direct:
            self.connect(target.hosts[0])
            return
        # An application stays with its Service. Only if that leads to standbys too, it tries the members in turn.
        service = next((name for name, ports in target.services if self.port in ports), None)
        if service and self.connect_to_primary(service):
            return
        for host in target.hosts:
            with suppress(OSError, InterfaceError):
                if self.connect_to_primary(host):
                    return
        raise ConnectionError("no member is the primary")

    def connect(self, host):
        """Log in, and end the sessions that clients with the same timeout have given up."""
        user, password = login(self.target)
        timeout = self.target.timeout
        name = f"{self.target.name} {timeout}"
        self.connection = Connection(
            user, host, "postgres", self.port, password, timeout=timeout, application_name=name
        )
        if timeout:
            # A commit that waits for a standby does not notice that its client has left. They would use up max_connections.
            self.connection.run(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = :name"
                " AND wait_event = 'SyncRep' AND query_start < now() - make_interval(secs => :seconds)",
                name=name,
                seconds=2 * timeout,
            )

    def connect_to_primary(self, host):
        """Return whether the host is the primary, and stay connected only then."""
        self.connect(host)
        [[standby]] = self.connection.run("SELECT pg_is_in_recovery()")
        if standby:
            self.close()
        return not standby

    def prepare(self):
        """Create the empty table."""
        self.remove()
        self.create()

    def create(self):
        self.connection.run(f"CREATE TABLE IF NOT EXISTS {self.table} (number bigint PRIMARY KEY)")

    def write(self, number):
        """Commit one row, with the server's own synchronous_commit. Returns None on a standby."""
        try:
            self.connection.run(f"INSERT INTO {self.table} VALUES ({number:d})")
        except DatabaseError as error:
            if error.args[0]["C"] == READ_ONLY:
                return None
            if error.args[0]["C"] == NO_TABLE:  # the server has lost its data
                self.create()
            raise
        return ""

    def read(self):
        """Return all numbers."""
        try:
            return [number for [number] in self.connection.run(f"SELECT number FROM {self.table}")]
        except DatabaseError as error:
            if error.args[0]["C"] == NO_TABLE:
                return []
            raise

    def remove(self):
        """Drop the table."""
        self.connection.run(f"DROP TABLE IF EXISTS {self.table}")

    def close(self):
        """Close the connection, also a broken one."""
        with suppress(OSError, InterfaceError):
            self.connection.close()
