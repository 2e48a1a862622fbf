"""The plan of a rollout warns of versions that may not go with the data."""

import pytest
from tests.change.cluster import statefulset

from quorate.change.guards import notes_on_versions


def template(image: str, mount: str = "data") -> dict:
    return {"spec": {"containers": [{"name": "db", "image": image, "volumeMounts": [{"name": mount}]}]}}


@pytest.mark.parametrize(
    ("old", "new", "mount", "note"),
    [
        ("postgres:17.2", "postgres:18-alpine", "data", "a different major version"),
        ("etcd:v3.6.5", "etcd:v3.5.9", "data", "is older than"),
        ("hub:5000/db:8.4@sha256:00", "hub:5000/db:9.0", "data", "a different major version"),
        ("rabbitmq:3.10.23", "rabbitmq:3.12.10", "data", "feature flags"),
        ("rabbitmq:3.10.23", "rabbitmq:3.10.25", "data", ""),
        ("postgres:17.2", "postgres:17.10", "data", ""),
        ("postgres:17.2", "postgres:17", "data", ""),
        ("postgres:17.2", "postgres:18", "scratch", ""),
        ("hub:5000/db:9f3a", "hub:5000/db:1c2b", "data", ""),
        ("redis:7", "valkey:8", "data", ""),
    ],
)
def test_a_version(old: str, new: str, mount: str, note: str) -> None:
    obj = statefulset(template=template(old))
    notes = list(notes_on_versions(obj, template(new, mount)))
    assert [note in n for n in notes] == ([True] if note else [])
