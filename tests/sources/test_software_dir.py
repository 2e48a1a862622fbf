"""A user's catalogue entries are read with all that a type cannot tell."""

import pickle
from functools import partial
from pathlib import Path

import pytest

from quorate.errors import ConfigError
from quorate.software import entry
from quorate.sources import software_dir

HEAD = "name: Example DB\nleadership: elected\n"


def test_the_built_in_entries_pass_as_a_user_s() -> None:
    assert entry.Catalogue(software_dir.read([entry.FILES.folder])) == entry.built_in()


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("failover:\n  vote: one", ":4: failover.vote: unknown field (did you mean votes?)"),
        ("failover:\n  takes:\n    dead: 3", ":5: failover.takes.dead: write stopped or killed or hung, not 'dead'"),
        ("failover:\n  takes:\n    hung: [3, 1]", ":5: failover.takes.hung: write the lower number first"),
        ("failover:\n  takes:\n    hung: {of: ttl}", ":5: failover.takes.hung.of: no such setting: ttl"),
        ("failover:\n  stops-without-votes: {plus: [2, 1]}", ":4: failover.stops-without-votes.plus: write the lower"),
        ("failover:\n  switchover-hook: {script: ../x.yaml}", ":4: failover.switchover-hook.script: no such file"),
        ("replication:\n  factor-setting: n", ":4: replication.factor-setting: "),
        ("recognise:\n- images: [a]\n- text: (a", ":5: recognise[1].text: is not a regular expression: missing )"),
        ("recognise:\n- images: [a/b]", ":4: recognise[0].images[0]: write a name of small letters"),
        ("recognise:\n- {}", ":4: recognise[0]: matches all software"),
        ("settings:\n  ttl: {read: ttl, default: 3s, unit: s}", ":4: settings.ttl.read: needs a group"),
        ("settings:\n  ttl:\n    default: soon", ":5: settings.ttl.default: "),
        ("depends-on: [etdc]", ":3: depends-on[0]: no such entry: etdc (did you mean etcd?)"),
        ("members: {start-takes: 1e300}", ":3: members.start-takes: write a number from 0 to"),
        ("members: {start-takes: [-5, 1]}", ":3: members.start-takes: write a number from 0 to"),
        ("settings: {n1: {default: '99999999999'}}", ":3: settings.n1.default: write at most"),
        ("members: {primary-if: (?a)(?u)a}", ":3: members.primary-if: is not a regular expression"),
        ("storage: {save: [{run: [], check: []}]}", ":3: storage.save[0]: write a program"),
        (
            f"failover: {{switchover-hook: {{script: {'a' * 300}}}}}",
            ":3: failover.switchover-hook.script: no such file",
        ),
        ("status: {like: x}", ":3: status.like: leads in a circle"),
        ("status: {limit: 0}", ":3: status.limit: write seconds, from 1"),
        ("status: {queries: {own: [{run: [ask]}]}}", ":3: status.state: write the role"),
        ("status: {queries: {pod: [{run: [ask]}]}}", ":3: status.queries.pod: is the name of a variable"),
        ("status:\n  state:\n    lead: true", ":5: status.state.lead: unknown field (did you mean leads?)"),
        ("status:\n  state:\n    symptoms: {seald: a}", ":5: status.state.symptoms.seald: unknown field"),
        ("status:\n  like: etcd\n  state: {role: '${owm.text}'}", ":5: status.state.role: not CEL"),
        ("source: a: b", ":3: not YAML"),
        ("name: again", ":3: name is written twice"),
    ],
)
def test_a_mistake_has_its_file_and_line(tmp_path: Path, text: str, message: str) -> None:
    (tmp_path / "x.yaml").write_text(HEAD + text)
    with pytest.raises(ConfigError) as error:
        software_dir.read([tmp_path])
    assert str(error.value).startswith(f"{tmp_path / 'x.yaml'}{message}")


def test_a_status_may_use_the_queries_and_variables_of_that_which_it_is_like(tmp_path: Path) -> None:
    (tmp_path / "x.yaml").write_text(HEAD + "status: {like: etcd, state: {unknown: '${own.stderr + alarms}'}}")
    assert software_dir.read([tmp_path])[0].status.like == "etcd"


def test_a_folder_without_entries_is_a_mistake(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match=r"has no file ID\.yaml"):
        software_dir.read([tmp_path])
    with pytest.raises(ConfigError, match="no such folder"):
        software_dir.read([tmp_path / "typo"])


def test_the_last_folder_counts_and_has_its_own_hooks(tmp_path: Path) -> None:
    for folder in ("a", "b"):
        (tmp_path / folder / "hooks").mkdir(parents=True)
        (tmp_path / folder / "hooks" / "stop.sh").write_text(f"echo {folder}")
        (tmp_path / folder / "x.yaml").write_text(HEAD + "failover: {switchover-hook: {script: stop.sh}}")
    (found,) = software_dir.read([tmp_path / "a", tmp_path / "b"])
    assert (found.id, found.failover.switchover_hook.script) == ("x", "echo b")


def name_of(id: str) -> str:
    return entry.catalogue()[id].name


def test_entries_are_in_use_only_meanwhile_and_travel_with_a_task(tmp_path: Path) -> None:
    (tmp_path / "etcd.yaml").write_text(HEAD)
    with entry.adding(software_dir.read([tmp_path])):
        assert name_of("etcd") == "Example DB"
        sent = pickle.dumps(partial(entry.call_with, entry.added(), name_of))
    assert (pickle.loads(sent)("etcd"), name_of("etcd")) == ("Example DB", "etcd")
