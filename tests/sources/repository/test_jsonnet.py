"""Jsonnet, evaluated by the real program."""

from pathlib import Path

import pytest
from tests.sources.repository.folders import needs, not_judged, read, replicas, write

pytestmark = [pytest.mark.usefixtures("repository"), needs("jsonnet")]
LIBRARY = "function(n) {apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: {name: 'db'}, spec: {replicas: n}}"


def test_environments_of_tanka_import_from_lib_and_have_their_namespace() -> None:
    write({"jsonnetfile.json": "{}", "lib/db.libsonnet": LIBRARY, "dashboard.jsonnet": "{panels: error 'no'}"})
    for number, name in enumerate(("dev", "prod")):
        write({f"environments/{name}/main.jsonnet": f"{{a: [(import 'db.libsonnet')({number})]}}"})
        write({f"environments/{name}/spec.json": '{"spec": {"namespace": "data"}}'})
    found = read()
    assert (replicas(found), not_judged(found)) == ({"dev": {"db": 0}, "prod": {"db": 1}}, {})
    assert found[0].manifests[0].obj["metadata"]["namespace"] == "data"


@pytest.mark.parametrize("literal", ["'OUTSIDE'", "/* a */ @'OUTSIDE'", "'\\u002fOUTSIDE'", "'../outside'", "'link'"])
def test_nothing_outside_the_repository_is_imported(literal: str, repository: Path) -> None:
    outside = str(repository.parent / "outside")
    write({outside: "private", "a.jsonnet": f"{{apiVersion: error importstr {literal.replace('OUTSIDE', outside)}}}"})
    Path("link").symlink_to(outside)
    reasons = {item.name: item.reason for item in read()[0].not_judged}
    assert "the repository" in reasons["a.jsonnet"] and "private" not in reasons["a.jsonnet"]
