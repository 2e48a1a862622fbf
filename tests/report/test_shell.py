"""A command that is broken into lines gives a shell the same arguments."""

import json
import subprocess

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.model.command import Command, Document
from quorate.report import shell, terminal

PATCH = json.dumps({"spec": {"template": {"spec": {"containers": [{"name": "a, b: c", "image": "x" * 20}] * 3}}}})
SCRIPT = "for member in $(etcdctl member list); do echo checking $member, then the next one; done"


def arguments(lines: list[str]) -> list[str]:
    script = "\n".join(('kubectl() { printf "%s\\0" "$@"; }', *lines))
    return subprocess.run(["bash", "-c", script], capture_output=True, check=True).stdout.decode().split("\0")[:-1]


def wrapped(*words: str, width: int = 50) -> list[str]:
    return list(shell.wrap(str(Command(("kubectl", *words))), 2, width))


@settings(max_examples=30)
@given(st.lists(st.text("ab  ,'\"\\#$<=-\n", max_size=70), min_size=1, max_size=6))
def test_any_arguments_stay_the_same(words: list[str]) -> None:
    assert arguments(wrapped(*words, width=40)) == words


def test_a_short_option_stays_with_its_value() -> None:
    assert wrapped("rollout", "status", "statefulset/database", "-n", "production") == [
        "  kubectl rollout status statefulset/database \\",
        "    -n production",
    ]


def test_a_long_script_is_broken_between_its_words() -> None:
    lines = wrapped(*(words := ["exec", "db-0", "--", "sh", "-c", SCRIPT, "last"]))
    assert max(map(len, lines)) <= 50 and arguments(lines) == words


def test_a_long_patch_stays_the_same_json() -> None:
    lines = wrapped("patch", "sts/db", "-p", PATCH)
    assert max(map(len, lines)) <= 50 and json.loads(arguments(lines)[-1]) == json.loads(PATCH)


def test_yaml_in_quotes_is_not_wrapped() -> None:
    *_, first, second, end = wrapped(
        "patch", "statefulset/database", "-n", "a" * 20, "-p", Document(f"a:\n  b: {SCRIPT}\n")
    )
    assert first.endswith("-p 'a:") and (second, end) == (f"    b: {SCRIPT}", "  '")


def test_comments_stay_comments() -> None:
    code = f"kubectl get pods   # {SCRIPT}\n\n# kubectl set env statefulset/database -n production PASSWORD=***"
    lines = list(shell.wrap(code, 0, 50))
    assert max(map(len, lines)) <= 50 and arguments(lines) == ["get", "pods"]
    assert arguments([line.removeprefix("# ") for line in lines[lines.index("") + 1 :]])[-1] == "PASSWORD=***"


def test_a_command_at_the_end_of_a_sentence_can_be_pasted() -> None:
    words = ["rollout", "undo", "statefulset/a-database-with-a-long-name", "-n", "production"]
    first, *rest = terminal.wrap(f"it failed; to go back: kubectl {' '.join(words)}", 50).split("\n")
    assert first == "it failed; to go back:" and arguments(rest) == words


@pytest.mark.parametrize(
    "sentence",
    ["kubectl is not installed", "run: helm history db -n a (it lists them)", "first: kubectl get pods -A, then wait"],
)
def test_prose_is_not_taken_for_a_command(sentence: str) -> None:
    assert shell.command_start(sentence) is None
