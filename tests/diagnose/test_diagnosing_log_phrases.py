"""The phrases of logs/*.yaml: each finds its own examples, among all others."""

import json
from pathlib import Path
from unittest.mock import Mock

import pytest
import yaml

from quorate.cli.main import main
from quorate.kube.compiled import COMPILED
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import HARMLESS, message_in
from quorate.software.log_phrases import (
    LOGS,
    Phrase,
    PhraseIndex,
    SlowPatternError,
    built_in,
    built_in_index,
    parse,
    phrase_folder,
)

FILES = sorted(f.name for f in LOGS.iterdir() if f.name.endswith(".yaml"))


@pytest.mark.parametrize("name", FILES)
def test_the_patterns_are_valid_and_find_their_examples(name: str) -> None:
    phrases = parse(LOGS.joinpath(name).read_bytes(), name)
    assert phrases and all(p.examples for p in phrases)


@pytest.mark.parametrize("phrase", built_in(), ids=lambda p: f"{p.software}-{p.kind}-{p.pattern[:30]}")
def test_no_other_phrase_takes_its_examples(phrase: Phrase) -> None:
    for example in phrase.examples:
        assert phrase.may_be_in(example.lower())
        (line,) = parse_lines([example])
        message = message_in(line, built_in_index().phrases_in(line.text.lower()))
        assert message is not None and message.kind == phrase.kind, (example, message)


OWN = """\
software: Ledger
phrases:
  - kind: login-denied
    pattern: 'door stays shut for {user}'
    examples: 'E42 door stays shut for anna'
"""


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("login-denied", "login-denid", ":3: phrases[0].kind: no such kind: login-denid (did you mean login-denied?)"),
        ("{user}", "{usr}", ":4: phrases[0].pattern: there is no {usr} (did you mean user?)"),
        ("door stays shut for {user}", "door|", ":4: phrases[0].pattern: matches every line"),
        (
            "for {user}",
            "for ({user}",
            ":4: phrases[0].pattern: is not a regular expression: missing ), unterminated subpattern",
        ),
        ("{user}", "{user}" + 1000 * "x", ":4: phrases[0].pattern: is longer than 1000 characters"),
        (
            "door stays",
            "gate stays",
            ":4: phrases[0].pattern: does not match its example: E42 door stays shut for anna",
        ),
        ("    pattern", "    patern", ":4: phrases[0].patern: unknown field (did you mean pattern?)"),
        ("software: Ledger\n", "", ":1: software: is missing"),
        (
            "    examples",
            "    command: echo 'open\n    examples",
            ":5: phrases[0].command: cannot be split into arguments",
        ),
    ],
)
def test_a_wrong_phrase_of_a_user_is_refused_with_its_line(
    old: str, new: str, message: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    own = OWN.replace(old, new, 1)
    (tmp_path / "own.yaml").write_text(own)
    for words in (
        ["diagnose", "--list", "--playbooks", str(tmp_path)],
        ["diagnose", "--dump", "x", "--playbooks", str(tmp_path)],
    ):
        with pytest.raises(SystemExit) as ended:
            main(words)
        assert ended.value.code == 2
        assert capsys.readouterr().err.startswith(f"quorate: {tmp_path}/own.yaml{message}")


def test_the_phrases_of_a_user_are_understood(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "own.yaml").write_text(OWN)
    ended = {"exitCode": 1, "message": "E42 door stays shut for anna"}
    status = {"name": "app", "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": ended}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "a", "namespace": "shop"},
        "spec": {"nodeName": "n", "containers": [{"name": "app", "image": "app:1"}]},
        "status": {"phase": "Running", "containerStatuses": [{**status, "restartCount": 4, "ready": False}]},
    }
    (tmp_path / "pod.json").write_text(json.dumps(pod))
    dump = ["diagnose", "pod/a", "-n", "shop", "--dump", str(tmp_path / "pod.json")]
    answers = []
    for words in ([], ["--playbooks", str(tmp_path)]):
        with pytest.raises(SystemExit):
            main([*dump, *words])
        answers.append(capsys.readouterr().out)
    assert "anna" in answers[1] and "(login-refused," in answers[1] and "(login-refused," not in answers[0]


def test_a_pattern_of_a_user_that_takes_too_long_is_named() -> None:
    phrase = Phrase("locked", "door (a|aa)+$", "Ledger", is_own=True)
    assert phrase.names_in("door aaa") == {}
    with pytest.raises(SlowPatternError, match=r"make it simpler: door \(a\|aa\)\+\$"):
        phrase.names_in(f"door {60 * 'a'}!")


@pytest.mark.parametrize(
    ("line", "user"),
    [("door shut for anna", "anna"), ("Door shut for 'a.b@c', go", "a.b@c"), ("door shut for anna.", "anna")],
)
def test_a_user_at_the_end_of_a_pattern_is_named_in_full(line: str, user: str) -> None:
    assert Phrase("login-denied", "door shut for '?{user}", "Ledger").names_in(line) == {"user": user}


def read_folder(folder: Path) -> tuple[Phrase, ...]:
    return PhraseIndex(files=phrase_folder(folder).values()).all_phrases()


def test_only_a_changed_file_of_phrases_is_parsed_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    changed = OWN.replace("door", "window")
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(OWN)
    (tmp_path / COMPILED).write_bytes(phrase_folder(tmp_path).compile())
    (tmp_path / "b.yaml").write_text(changed)
    spy = Mock(wraps=parse)
    monkeypatch.setattr("quorate.software.log_phrases.parse", spy)
    phrases, expected = read_folder(tmp_path), (*parse(OWN, "", checked=False), *parse(changed, "", checked=False))
    assert [(p, p.literals) for p in phrases] == [(p, p.literals) for p in expected]
    assert [call.args[1] for call in spy.call_args_list] == ["b.yaml"]


def test_phrases_are_read_although_their_compiled_file_is_cut_off(tmp_path: Path) -> None:
    (tmp_path / "a.yaml").write_text(OWN)
    (tmp_path / COMPILED).write_bytes(phrase_folder(tmp_path).compile()[:100])
    assert read_folder(tmp_path) == parse(OWN, "", checked=False)


HEALTHY = yaml.safe_load(Path(__file__).with_name("healthy_logs.yaml").read_text())


@pytest.mark.parametrize("software", HEALTHY)
def test_healthy_software_says_nothing_that_is_wrong(software: str) -> None:
    lines = parse_lines(HEALTHY[software].splitlines())
    assert len(lines) > 1
    found = [m for line in lines if (m := message_in(line, built_in())) is not None and m.kind != HARMLESS]
    assert not found, [(m.text, m.phrase.pattern) for m in found]
