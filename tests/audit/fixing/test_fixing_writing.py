"""quorate audit --fix changes files safely, or not at all."""

import codecs
import json
import os
from functools import partial
from pathlib import Path

import pytest
from tests.audit.auditing import example, example_file, input_of_file

from quorate.audit.api import audit_each
from quorate.audit.fixing import combination
from quorate.audit.fixing.combination import AuditedInput, AuditedTexts, FixFilter, fix_files
from quorate.checks.registry import check_named
from quorate.cli.main import main
from quorate.drills.drill_file import drill_named
from quorate.sources.manifests.files import ManifestFileError, read_for_writing, replace_texts

ETCD = example_file("budget-missing", "found").read_text()
BUDGET = """\
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: etcd
"""


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(combination, "default_drills", lambda: [drill_named("node-drain")])
    Path("etcd.yaml").write_text(ETCD)
    return Path("etcd.yaml")


def audit(*options: str) -> int | str | None:
    with pytest.raises(SystemExit) as ended:
        main(["audit", "etcd.yaml", "--check", "budget-missing", *options])
    return ended.value.code


def test_a_dry_run_shows_what_a_run_writes_once(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    added = "".join(f"+{line}\n" for line in BUDGET.splitlines())
    assert audit("--fix", "--dry-run", "-o", "json") == 1 and file.read_text() == ETCD
    shown = capsys.readouterr()
    assert added in shown.err and shown.out.startswith("{") and shown.out.endswith("}\n")
    assert audit("--fix") == 0 and file.read_text() == ETCD + BUDGET
    assert added in capsys.readouterr().out
    inode = file.stat().st_ino
    assert audit("--fix") == 0 and file.stat().st_ino == inode


def test_an_ignored_finding_is_not_fixed(file: Path) -> None:
    text = ETCD.replace("{name: etcd}", "{name: etcd, annotations: {audit.quorate.dev/ignore.budget-missing: a test}}")
    file.write_text(text)
    assert audit("--fix") == 0 and file.read_text() == text


def test_a_read_only_file_stays_and_its_finding_counts(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file.chmod(0o444)
    assert audit("--fix") == 1 and file.read_text() == ETCD
    assert "etcd.yaml or its folder is read-only" in capsys.readouterr().out


@pytest.mark.parametrize(
    "options", [["--dry-run"], ["--fix", "--changed"], ["--fix", "--write-baseline", "known.json"]]
)
def test_options_that_do_not_go_together(file: Path, options: list[str]) -> None:
    assert audit(*options) == 2


def test_a_file_that_has_changed_during_the_audit_is_refused(file: Path) -> None:
    given = [input_of_file(file)]
    audit_all = partial(audit_each, checks=[check_named("budget-missing")], configuration=None, jobs=1)
    start = AuditedTexts({}, given, audit_all(given))
    source = AuditedInput(lambda: [input_of_file(file)], lambda _: [], audit_all, [Path.cwd()])
    file.write_text(ETCD.replace("replicas: 3", "replicas: 5"))
    with pytest.raises(ManifestFileError, match="has changed since it was read"):
        fix_files(start, source, FixFilter({}), dry_run=False, on_progress=print)


def test_no_file_is_written_if_one_has_changed_meanwhile(file: Path) -> None:
    other = Path("other.yaml")
    other.write_text("a: 1\n")
    files = [(read_for_writing(path), "new\n") for path in (file, other)]
    other.write_text("a: 1 # edited\n")
    with pytest.raises(ManifestFileError, match=r"other\.yaml has changed"):
        replace_texts(files)
    assert file.read_text() == ETCD and sorted(os.listdir()) == ["etcd.yaml", "other.yaml"]


@pytest.mark.parametrize(
    ("mark", "encoding"), [(b"", "utf-8"), (codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le")]
)
def test_links_mode_and_encoding_stay(file: Path, mark: bytes, encoding: str) -> None:
    file.write_bytes(mark + "a: ü\r\n".encode(encoding))
    file.chmod(0o640)
    link = Path("link.yaml")
    link.symlink_to(file)
    read = read_for_writing(link)
    replace_texts([(read, read.text.replace("a", "b"))])
    assert link.is_symlink() and file.stat().st_mode & 0o777 == 0o640
    assert file.read_bytes() == mark + "b: ü\r\n".encode(encoding)


def test_bytes_that_are_no_text_would_be_lost(file: Path) -> None:
    file.write_bytes(b"# caf\xe9\n")
    with pytest.raises(ManifestFileError, match="not valid utf-8"):
        read_for_writing(file)


def test_recreate_is_written_although_a_bad_update_then_takes_effect(
    file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(combination, "default_drills", lambda: [drill_named("bad-update")])
    claim, deployment = example("shared-claim")
    deployment["kind"], deployment["spec"]["replicas"] = "Deployment", 1
    del deployment["spec"]["serviceName"]
    deployment["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 5432}}
    file.write_text(f"{json.dumps(claim)}\n---\n{json.dumps(deployment)}\n")
    assert audit("--check", "set-as-deployment", "--fix") == 0 and "Recreate" in file.read_text()
