"""The probe's client for a MongoDB replica set. It inserts into a database of its own, with `w: majority`.

It logs in as the root user that the official image, the community image or Bitnami's is given by variables.
TLS, and logins that only an operator knows, are not supported.
"""

from pymongo import MongoClient


class Client:
    def __init__(self, target):
        password = target.secret("MONGO_INITDB_ROOT_PASSWORD", "MONGODB_INITDB_ROOT_PASSWORD", "MONGODB_ROOT_PASSWORD")
        user = target.secret("MONGO_INITDB_ROOT_USERNAME", "MONGODB_INITDB_ROOT_USERNAME", "MONGODB_ROOT_USER")
        login = {"username": user or "root", "password": password} if password else {}
        limits = ("connectTimeoutMS", "socketTimeoutMS", "serverSelectionTimeoutMS")
        timeouts = dict.fromkeys(limits, 1000 * target.timeout) if target.timeout else {}
        self.direct = target.direct
        self.connection = MongoClient(
            list(target.hosts),
            target.ports.get("mongodb", 27017),
            directConnection=target.direct,
            retryWrites=not target.direct,
            w="majority",
            **login,
            **timeouts,
        )
        self.writes = self.connection[target.name].writes
        try:
            self.connection.admin.command("ping")
        except Exception:
            self.close()  # its threads would go on watching the members
            raise

    def prepare(self):
        self.remove()
        self.writes.database.create_collection(self.writes.name)

    def write(self, number):
        # A refused write makes the driver forget the member for half a second, which would lengthen each pause.
        if self.direct and not self.connection.is_primary:
            return None
        self.writes.insert_one({"_id": number})
        return ""

    def read(self):
        return [document["_id"] for document in self.writes.find()]

    def remove(self):
        self.connection.drop_database(self.writes.database)

    def close(self):
        self.connection.close()
