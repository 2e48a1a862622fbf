"""Charts of the repository with their files of values, rendered by the real helm."""

import pytest
from tests.sources.repository.folders import needs, not_judged, read, replicas, stateful_set, write

pytestmark = [pytest.mark.usefixtures("repository"), needs("helm")]


def chart(name: str, more: str = "", count: str = ".Values.replicas") -> dict[str, str]:
    return {
        f"{name}/Chart.yaml": f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n{more}",
        f"{name}/values.yaml": "replicas: 1",
        f"{name}/templates/set.yaml": stateful_set(name, "{{ " + count + " }}"),
    }


def test_files_of_values_are_environments() -> None:
    write(chart("db") | {"db/values-dev.yaml": "replicas: 2", "db/values/prod.yaml": "replicas: 3"})
    write(
        {
            "environments/test/db.yaml": "replicas: 4",
            "environments/x/db.yaml": "a: b",
            "db/ci/a-values.yaml": "replicas: 9",
        }
    )
    found = read()
    assert replicas(found) == {"dev": {"db": 2}, "prod": {"db": 3}, "test": {"db": 4}}
    charts = [given.manifests[0].chart for given in found]
    assert [c.values_at.file for c in charts if c and c.values_at][:2] == ["db/values-dev.yaml", "db/values/prod.yaml"]


def test_the_defaults_count_unless_production_has_its_own_values_or_they_do_not_render() -> None:
    write(chart("db") | chart("mq", count='required "set it" .Values.count'))
    assert not_judged(read()) == {"mq": "yes"}
    write({"db/values-dev.yaml": "replicas: 2", "mq/values-dev.yaml": "count: 3"})
    found = read()
    assert (replicas(found), not_judged(found)) == ({"default": {"db": 1}, "dev": {"db": 2, "mq": 3}}, {})


def test_dependencies_and_libraries_are_not_judged_alone() -> None:
    write(chart("db") | chart("common", "type: library"))
    write(chart("shop", "dependencies: [{name: db, version: 1.0.0, repository: 'file://../db'}]"))
    write({"shop/values.yaml": "replicas: 2\ndb: {replicas: 3}"})
    found = read()
    assert (replicas(found), not_judged(found)) == ({"": {"db": 3, "shop": 2}}, {})
