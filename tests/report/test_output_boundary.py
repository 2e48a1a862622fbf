"""Marked text in every string and every log line of every recorded case reaches no format as a secret, an escape sequence, shell
syntax or markup.

A case is diagnosed once, with the mark after all free text and before the name of each namespace and container. Other names,
label values, reasons and the like decide which cause is found, so a mark in them leaves little to report: every eighth case is
diagnosed a second time with the mark in them too.
"""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from tests.rehearse.formats import rehearsal_formats
from tests.status.reports import report_of

from quorate.audit.api import run_audit
from quorate.audit.checklist import ChecklistReport, checklist_formats, fill_in
from quorate.audit.report import Report, audit_formats
from quorate.diagnose.report.document import View, diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.drills.drill_file import default_drills
from quorate.inputs.configuration import Configuration
from quorate.kube.times import parse_time
from quorate.model.command import KubeconfigOptions
from quorate.model.evidence import Evidence, LogKey
from quorate.model.target import TargetError
from quorate.rehearse.api import rehearse_manifests
from quorate.report.data import json_bytes
from quorate.report.formats import Formats
from quorate.sources.dump.reader import Dump
from quorate.sources.manifests.reader import read_manifests
from quorate.status.screen import status_formats
from quorate.watch.notify.messages import mail_headers, notification_of, slack_message, text_of
from quorate.watch.notify.policy import FiringAlert, Message, Situation, Thread
from quorate.watch.notify.policy import Report as Notified
from quorate.watch.report import state_formats
from quorate.watch.state import Cluster as Watched
from quorate.watch.state import Workload
from quorate.watch.tracker import problem_of

ROOT = Path(__file__).parents[2]
FOLDER = ROOT / "tests" / "diagnose"
CASES = sorted([*FOLDER.glob("cases/*.tar.xz"), *FOLDER.glob("dumps/*.tar.xz"), *FOLDER.glob("pasted/*.md")])
CASES = [
    path for path in CASES if not re.search("(^|-)(lab|real)-", path.name)
]  # Their long logs take too long to mark.
SECRET = "zq9"
MARK = f"$(marker);\x1b]0;t\x07\u202e<img>[a](//b) x://u:{SECRET * 9}@h password={SECRET * 3} "
"""The URL is long, so that some places that shorten a text would cut it before the @."""
IDENTIFIER = re.compile(r"[\w./:@%+=-]*")
SECRET_NAME = re.compile(r"(?i)(?:password|_pass|token|api_key)$")
"""Variables and keys of ConfigMaps whose whole value is a secret."""
NOT_TEXT = re.compile(r"\d{4}-\d\d-\d\dT.*|[\d.]+(?:[a-zA-Z%]i?)?")
"""Times and quantities, for which an API server takes no other text."""
QUOTED = re.compile(r"""\$'(?:\\.|[^'\\])*'|'[^']*'|\\.|"[^"$`]*"|^ *#.*""", re.M)
LEAK = re.compile(rf"{SECRET}|[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]")


def planted(value: Any, everywhere: bool, key: str = "", parent: str = "") -> Any:
    if isinstance(value, dict):
        found = {k: planted(item, everywhere, k, key) for k, item in value.items()}
        if value.get("kind") == "Namespace" and "metadata" in value:
            found["metadata"]["name"] = planted(value["metadata"]["name"], everywhere, "namespace")
        if "value" in value and SECRET_NAME.search(str(value.get("name"))):
            found["value"] = SECRET * 3
        if key == "data":
            found |= {name: SECRET * 3 for name in value if SECRET_NAME.search(name)}
        return found
    if isinstance(value, list):
        return [planted(item, everywhere, key, parent) for item in value]
    if not isinstance(value, str) or not value or key in ("kind", "apiVersion") or NOT_TEXT.fullmatch(value):
        return value
    if key == "namespace" or (key == "name" and "ontainer" in parent):
        return value if value == "kube-system" else MARK + value
    if (
        (key == "schedule" or IDENTIFIER.fullmatch(value))
        and key not in ("message", "note")
        and parent != "annotations"
    ):
        return MARK + value if everywhere else value
    return f"{value} {MARK}"


class PlantedLogs:
    def __init__(self, logs: Any) -> None:
        self._logs = logs

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]:
        namespace, pod, container = (part.removeprefix(MARK) for part in key[:3])
        lines = self._logs.get((namespace, pod, container, key[3]), default)
        in_json = json.dumps(MARK)[1:-1]
        return [f'{line[:-2]} {in_json}"}}' if line.endswith('"}') else f"{line} {MARK}" for line in lines]


def evidence_of(path: Path, everywhere: bool = False) -> Evidence:
    question = path.with_name(path.name.removesuffix(".tar.xz") + ".json")
    dump = Dump([path], parse_time(json.loads(question.read_text())["now"]) if question.exists() else None)
    dump.objects = planted(dump.objects, everywhere)
    dump.text = dump.text.replace(".\n", f" {MARK}.\n")
    return replace(dump.evidence(), logs=PlantedLogs(dump.logs), source=MARK)


def strings_of(value: Any, key: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(value, str):
        yield key, value
    elif isinstance(value, dict | list):
        for inner, item in value.items() if isinstance(value, dict) else ((key, item) for item in value):
            yield from strings_of(item, inner)


def check_text(text: str) -> None:
    if found := LEAK.search(text):
        raise AssertionError(repr(text[max(0, found.start() - 200) : found.end() + 20]))


def check_shell(command: str) -> None:
    if "marker" in QUOTED.sub("", command):
        raise AssertionError(command)


def check_data(data: Any) -> None:
    strings = set(strings_of(data))
    check_text("\n".join(text for _, text in strings))
    for key, text in strings:
        if key in ("commands", "next"):
            check_shell(text)


def check(formats: Formats, *names: str) -> str:
    """Return the text of the first format."""
    texts = {name: formats.render(name) for name in names}
    for text in texts.values():
        check_text(text)
    assert "<img" not in texts.get("html", "")
    for command in re.findall(r"```sh\n(.*?)```", texts.get("markdown", ""), re.S):
        check_shell(command)
    outside_code = re.sub(r"(?s)```.*?```", "", texts.get("markdown", ""))
    assert "<img" not in outside_code and "[a](" not in re.sub("<summary>.*</summary>", "", outside_code)
    ElementTree.fromstring(texts.get("junit", "<none/>"))
    for name in texts.keys() & {"json", "sarif"}:
        check_data(json.loads(texts[name]))
    return texts[names[0]]


def check_notifications(result: DiagnosisResult) -> None:
    """What `watch` makes of a diagnosis: the data of its page and its API, and the messages."""
    for diagnosis in result.diagnoses[:1]:
        now, problem = diagnosis.at, problem_of(diagnosis, MARK)
        workload = Workload(
            MARK, diagnosis.kind, diagnosis.namespace, diagnosis.name, "problem", 0, 0, 0, problem=problem
        )
        check_data(json.loads(json_bytes(workload)))
        check(state_formats(Watched(MARK, "", now, now), [workload]), "text", "json")
        alerts = (FiringAlert(MARK, "critical", now, MARK),)
        thread = Thread("1", "page", now, now, alerts, Notified(now, 1, False, None, MARK, (), ()))
        sent = [notification_of(Message("firing", thread), Situation(MARK, alerts, workload), now, MARK, "")]
        check_data([sent, slack := slack_message(sent), text_of(sent), mail_headers(sent, "example.com")])
        assert "<img" not in json.dumps(slack)


def test_a_sample_of_the_diagnoses() -> None:
    check_diagnoses(CASES[::32])


@pytest.mark.parametrize("part", range(8))
def test_diagnoses(part: int) -> None:
    check_diagnoses(CASES[part::8])


def check_diagnoses(cases: Sequence[Path]) -> None:
    shown, leaks = 0, []
    for number, path in enumerate(cases):
        for everywhere in (False, True) if number % 8 == 0 else (False,):
            try:
                result = diagnose_evidence(evidence_of(path, everywhere), DiagnosisRequest(everywhere=True))
            except TargetError:  # it has no workload
                continue
            # One object for each combination of causes: the others have the same sentences.
            by_causes = {tuple(finding.cause for finding in d.findings): d for d in reversed(result.diagnoses)}
            result = replace(result, diagnoses=tuple(reversed(by_causes.values())))
            formats = diagnosis_formats(result, View(verbose=True))
            try:
                # Pages render the same document as the text does, and are slow.
                pages = ("markdown", "html") if number % 4 == 0 else ()
                shown += "marker" in check(formats, "text", "json", *pages, *["yaml"] * everywhere)
                check(diagnosis_formats(replace(result, requests=1)), "text")
                check_notifications(result)
            except AssertionError as error:
                leaks.append(f"{path.name}: {error}")
    assert not leaks, "\n".join(leaks)
    assert shown > len(cases) / 2, "the mark reaches the reports"


@pytest.mark.parametrize("path", sorted(FOLDER.glob("dumps/*.tar.xz"))[::34], ids=lambda path: path.name)
def test_audits_statuses_and_checklists(path: Path) -> None:
    evidence = evidence_of(path)
    report = Report(run_audit(evidence, jobs=1), verbose=True)
    assert "marker" in check(audit_formats(report), "text", "json", "yaml", "markdown", "html", "junit", "sarif")
    check(status_formats(report_of(evidence), verbose=True), "text", "json", "markdown", "html", "junit", "sarif")
    checklist = ChecklistReport(fill_in("incident", evidence, Configuration()), MARK, KubeconfigOptions(MARK))
    check(checklist_formats(checklist), "text", "json", "markdown")


def test_a_rehearsal() -> None:
    """The simulated API server refuses a mark in a name, so it is planted in the result."""
    drills = [drill for drill in default_drills() if drill.name == "node-drain"]
    manifests = read_manifests([str(ROOT / "examples/spoiled/etcd-no-budget.yaml")])
    report = rehearse_manifests(manifests, drills, seed=0, jobs=1)
    outcomes = tuple(replace(outcome, why=MARK, facts=(MARK,)) for outcome in report.outcomes)
    report = replace(
        report, outcomes=outcomes, warnings=(MARK,), sources=(MARK,) * len(report.sources), places={"etcd": MARK}
    )
    assert "marker" in check(
        rehearsal_formats(report, drills), "text", "json", "yaml", "markdown", "html", "junit", "sarif"
    )


def test_the_checks_find_what_they_look_for() -> None:
    for leak in (MARK, MARK.partition("<")[0], "u:zq9zq"):
        with pytest.raises(AssertionError):
            check_text(leak)
    for command in (f"kubectl get {MARK}", f'kubectl get "{MARK}"'):
        with pytest.raises(AssertionError):
            check_shell(command)
    check_shell(shlex.join(["kubectl", "get", f"it's {MARK}"]))
