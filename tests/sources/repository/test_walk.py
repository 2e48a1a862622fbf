"""The walk, with a tool of its own: an Include stands for a file, which a ConfigMap may name."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.sources.repository.folders import manifest, stateful_set, write

from quorate.model.manifests import Manifest, RenderOptions
from quorate.sources.repository.selection import Selection
from quorate.sources.repository.tree import Repository
from quorate.sources.repository.units import Context, Tool, Unit
from quorate.sources.repository.walk import MAX_DEPTH, Walk


def include(name: str) -> str:
    return manifest("Include", name, "example.org/v1")


def file_unit(repository: Repository, name: str, file: str) -> Unit:
    path = repository.root / f"{file}.yaml"
    return Unit(name, name, lambda: repository.documents(path)[0], frozenset([path]), "test")


def by_setting(declaring: Manifest, context: Context) -> Iterator[Unit]:
    name = declaring.obj["metadata"]["name"]
    setting = context.get("ConfigMap", "default", name)
    yield file_unit(context.repository, name, setting.obj["data"]["file"] if setting else name)


def walked(declare: object = by_setting) -> Walk:
    repository = Repository(Path.cwd(), [Path.cwd()], RenderOptions())
    tool = Tool(lambda _: [file_unit(repository, "root", "root")], {("example.org", "Include"): declare})  # type: ignore[dict-item]
    walk = Walk(repository, [tool], Selection(repository), lambda _: None)
    walk.run()
    return walk


pytestmark = pytest.mark.usefixtures("repository")


def test_an_object_waits_for_one_that_comes_later() -> None:
    write({"root.yaml": include("db") + "---\n" + include("settings"), "real.yaml": stateful_set(), "other.yaml": ""})
    write({"settings.yaml": manifest("ConfigMap", "db", data={"file": "real"})})
    walk = walked()
    assert [(m.source, m.applications) for m in walk.visits[-1].manifests] == [("real.yaml:1", ("root", "db"))]
    assert [file.name for file in walk.repository.unclaimed()] == ["other.yaml"]


def test_a_loop_ends_and_a_failure_ends_nothing_else() -> None:
    write({"root.yaml": include("gone") + "---\n" + include("a"), "a.yaml": include("root")})
    found = {visit.unit.name: [item.reason for item in visit.not_judged] for visit in walked().visits}
    assert found == {"root": [], "gone": ["gone.yaml: No such file or directory"], "a": []}


def test_endless_nesting_is_named() -> None:
    write({"root.yaml": include("a")})
    walk = walked(lambda m, context: [file_unit(context.repository, m.applications[-1] + "x", "root")])
    assert len(walk.visits) == MAX_DEPTH + 1 and "nested" in walk.visits[-1].not_judged[0].reason
