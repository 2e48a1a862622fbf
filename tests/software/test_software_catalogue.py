"""The entries of the catalogue: what they are recognised by, which settings and hooks they find, and what was measured."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from quorate.kube import go_yaml
from quorate.model.redaction import redact
from quorate.software.configuration import Configuration, configuration_of
from quorate.software.entry import catalogue
from quorate.software.recognition import as_software, recognise


@dataclass(frozen=True)
class Case:
    """A container and the file of its ConfigMap; then what is expected of them.

    checks  what a readiness probe with `probe` as its command checks
    group   the name of its cluster
    """

    id: str
    name: str = "db"
    image: str = "example.org/db:1"
    command: str = ""
    env: dict[str, str] = field(default_factory=dict)
    file: str = ""
    probe: str = ""
    pre_stop: str = ""
    settings: dict[str, float] = field(default_factory=dict)
    checks: str = "process"
    has_switchover: bool = False
    group: str = ""


CASES = [Case(**case) for case in go_yaml.load((Path(__file__).parent / "cases.yaml").read_bytes())]


def read(case: Case) -> Configuration:
    """Return the configuration of a manifest as people write it."""
    container: dict[str, Any] = {
        "name": "db",
        "image": case.image,
        "command": ["sh", "-c", case.command] if case.command else None,
        "env": [{"name": name, "value": value} for name, value in case.env.items()],
        "envFrom": [{"configMapRef": {"name": "config"}}],
    }
    if case.probe:
        container["readinessProbe"] = {"exec": {"command": ["sh", "-c", case.probe]}}
    if case.pre_stop:
        container["lifecycle"] = {"preStop": {"exec": {"command": ["sh", "-c", case.pre_stop]}}}
    config = {"kind": "ConfigMap", "metadata": {"name": "config"}, "data": {"server.conf": case.file}}
    stateful_set = {"metadata": {"name": case.name}, "spec": {"template": {"spec": {"containers": [container]}}}}
    return configuration_of(stateful_set, [config])


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.id)
def test_recognition(case: Case) -> None:
    found = recognise(read(case))
    assert found.software.id == case.id
    assert {name: found.settings[name].number for name in case.settings} == case.settings
    assert found.probe_scope() == (case.checks if case.probe else None)
    assert found.has_switchover == case.has_switchover
    if case.group:
        group = found.configuration.find(found.software.members.groups_by)
        assert group is not None and case.group in group[0].groups()


IMAGES = go_yaml.load((Path(__file__).parent / "images.yaml").read_bytes())


@pytest.mark.parametrize("id", IMAGES)
def test_usual_images(id: str) -> None:
    """Images as people name them, without any configuration."""
    assert {image: recognise(read(Case(id, image=image))).software.id for image in IMAGES[id]} == dict.fromkeys(
        IMAGES[id], id
    )


def test_each_entry_has_a_case() -> None:
    assert {id for id, entry in catalogue().items() if entry.recognise} <= {case.id for case in CASES}


MEASURED = [(id, loss) for id, entry in catalogue().items() for loss in entry.measured]


@pytest.mark.parametrize(("id", "loss"), MEASURED)
def test_the_range_covers_what_was_measured(id: str, loss: str) -> None:
    """With the default settings, within a second: the measurements ran on a busy machine."""
    entry = catalogue()[id]
    wait = entry.failover.switchover_takes if loss == "switchover" else entry.failover.takes[loss]  # type: ignore[index]
    low, high = as_software(entry, Configuration((), frozenset(), ()), "").seconds(wait)
    lowest, highest = entry.measured[loss]
    assert low == pytest.approx(lowest, abs=1)
    assert high == pytest.approx(highest, abs=1)


@pytest.mark.parametrize("id", [id for id, entry in catalogue().items() if entry.failover.switchover_hook.script])
def test_a_hook_is_printed_as_it_is(id: str) -> None:
    """A hook in which the redaction had taken a variable for a password could not log in."""
    script = catalogue()[id].failover.switchover_hook.script
    assert redact(script) == script
