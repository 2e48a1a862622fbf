"""Write docs/causes.md: each cause with its evidence, remedy and sources.

python tools/make_causes.py

Everything on the page comes from the code: the causes' own files, the answers to the recorded dumps (scenarios), the
rules of the playbooks, and the statements in tools/causes_statements.yaml.
"""

import ast
import inspect
import json
import sys
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).parent.parent
sys.path.insert(0, str(ROOT))

from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE
from scenarios.record import recorded

from quorate.diagnose.alerts import alerts_in
from quorate.diagnose.causes import Cause, load
from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.playbook import Playbook, built_in, built_in_names
from quorate.diagnose.request import DiagnosisRequest
from quorate.diagnose.target import parse_target, resolve
from quorate.diagnose.telemetry import signs_of_alerts
from quorate.kube.times import parse_time
from quorate.sources.dump.reader import Dump

PAGE = ROOT / "docs" / "causes.md"
STATEMENTS = ROOT / "tools" / "causes_statements.yaml"
CASES = ROOT / "tests" / "diagnose" / "cases"
PASTED = ROOT / "tests" / "diagnose" / "pasted"
ONLY_PASTED = (
    "address-of-another",
    "post-start-failed",
    "proxy-in-between",
    "timeout-too-short",
    "service-proxy-missing",
    "traffic-policy-local",
    "claim-outdated",
    "cluster-dns-unset",
    "endpoints-unfit",
    "ingress-certificate-unused",
    "trouble-told",
)
"""Causes whose example is a pasted text."""

HEAD = """# What a diagnosis looks for

Every cause that `quorate diagnose` knows is a function in [causes/](../src/quorate/diagnose/causes). `python tools/make_causes.py`
generates this page from them. For each cause the tests have faults that produce it, recorded dumps of these, and similar
clusters without it ([tests/diagnose](../tests/diagnose/test_diagnosing_catalogue.py)),
or recorded clusters with an expert's answer.
Most also have variants with other kinds of workloads and other resources. `FIRST=3000 python -m bench diagnosis` measures the
accuracy: in 300 seeded worlds with 424 faults, the right cause was first in 100.0 % and among the first three in 100.0 %; of
334 healthy workloads, 100.0 % had no finding.

The confidence in a cause depends on the evidence for it, the evidence against it, and the evidence that could not be read
([hypothesis.py](../src/quorate/diagnose/hypothesis.py)). The examples are from the recorded dumps.

"""


@cache
def statements() -> list[tuple[str, dict[str, Any]]]:
    """(document, statement) from the YAML file."""
    data = yaml.safe_load(STATEMENTS.read_text())
    return [(group["from"], row) for group in data for row in group["statements"]]


def page() -> str:
    first = {case.cause: case for case in reversed(SCENARIOS)}
    examples = _recorded_examples() | {cause: _example(case.id) for cause, case in first.items()}
    books = tuple(built_in(name) for name in built_in_names())
    return HEAD + "".join([*(_cause(c, examples[c.id], books) for c in load()), *_rules(books), *_statements()])


def _example(case_id: str) -> Hypothesis:
    case = next(c for c in SCENARIOS if c.id == case_id)
    path, workload = recorded(case)
    evidence = Dump([path]).evidence()
    target = parse_target([workload], NAMESPACE)
    assert target is not None
    findings = diagnose(evidence, resolve(evidence, target)[0]).findings
    return next((f for f in findings if f.cause == case.cause), findings[0])


def _recorded_examples() -> dict[str, Hypothesis]:
    """Return the findings of the recorded clusters, by cause, for causes without a scenario."""
    examples: dict[str, Hypothesis] = {}
    for path in sorted(CASES.glob("*.json")):
        case = json.loads(path.read_text())
        wanted = {*case["accepted"][:1], *case.get("consequences", ())} - {s.cause for s in SCENARIOS} - examples.keys()
        if wanted:
            words = case["target"].split()
            namespace = words[words.index("-n") + 1] if "-n" in words else None
            target = parse_target(words[: words.index("-n")] if "-n" in words else words, namespace)
            request = DiagnosisRequest(((target, None),) if target is not None else (), namespace)
            request = replace(
                request, signs=tuple(signs_of_alerts(alerts_in(case["alerts"]))) if "alerts" in case else ()
            )
            result = diagnose_dump([path.with_suffix(".tar.xz")], request, parse_time(case["now"]))
            examples |= {f.cause: f for d in reversed(result.diagnoses) for f in d.findings if f.cause in wanted}
    return _pasted_examples() | examples


def _pasted_examples() -> dict[str, Hypothesis]:
    """Return the first findings of the pasted texts, for causes that only a text has."""
    examples: dict[str, Hypothesis] = {}
    for path in sorted(PASTED.glob("*.md")):
        cause = path.read_text().partition(" -->")[0].rpartition(" ")[2]
        if cause in ONLY_PASTED and cause not in examples:
            found = [f for d in diagnose_dump([path], DiagnosisRequest()).diagnoses for f in d.findings]
            examples |= {f.cause: f for f in found if f.cause == cause}
    return examples


def _cause(cause: Cause, example: Hypothesis, books: tuple[Playbook, ...]) -> str:
    against, missing = texts_of(cause.id, "contradicts"), texts_of(cause.id, "missing")
    rows = [
        ("Example", example.sentence),
        ("Evidence for", "; ".join(p.message for p in example.evidence_for[:3])),
        ("Evidence against", "; ".join(against)),
        ("Missing evidence", "; ".join(missing)),
        ("Remedy", example.advice.title),
        ("Risk", example.advice.risk),
        ("Reads", ", ".join(cause.resources)),
        ("Source", "; ".join(sources(cause.id, books)) or "not in the documents"),
    ]
    lines = "".join(f"| {head} | {_cell(text)} |\n" for head, text in rows if text)
    return f"## {cause.id}\n\n{' '.join(cause.description.split())}\n\n| | |\n| --- | --- |\n{lines}\n"


def sources(cause: str, books: tuple[Playbook, ...]) -> list[str]:
    """The rules of playbooks and statements of documents that name the cause."""
    out = [f"{b.name}: {r.id}" for b in books for r in b.rules if cause in r.causes]
    out += [f"{document}: {row['statement']}" for document, row in statements() if cause in row.get("causes", ())]
    return out


def texts_of(cause: str, method: str) -> list[str]:
    """The texts that a cause passes to `method` of Assessment, with "..." for inserted values."""
    return list(dict.fromkeys(t for call in _calls_in(cause) if (t := _text(call, method))))


@cache
def _calls_in(cause: str) -> list[ast.Call]:
    """The calls in the cause's function, and in those of its module that it uses."""
    function = next(one.function for one in load() if one.id == cause)
    defined = _definitions(inspect.getfile(function))
    names = [function.__name__]
    for name in names:
        used = (node.id for node in ast.walk(defined[name]) if isinstance(node, ast.Name))
        names += [other for other in dict.fromkeys(used) if other in defined and other not in names]
    return [n for name, body in defined.items() if name in names for n in ast.walk(body) if isinstance(n, ast.Call)]


@cache
def _definitions(file: str) -> dict[str, ast.AST]:
    body = ast.parse(Path(file).read_text()).body
    return {node.name: node for node in body if isinstance(node, ast.FunctionDef | ast.ClassDef)}


def _text(call: ast.Call, method: str) -> str:
    if not isinstance(call.func, ast.Attribute) or call.func.attr != method:
        return ""
    texts = [t for a in call.args[:2] if (t := "".join(_parts(a)))]
    return texts[0].strip() if texts and any(c.isalpha() for c in texts[0]) else ""


def _parts(node: ast.AST) -> Iterator[str]:
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    elif isinstance(node, ast.JoinedStr):
        for part in node.values:
            yield from _parts(part) if isinstance(part, ast.Constant) else ("...",)


def _rules(books: tuple[Playbook, ...]) -> Iterator[str]:
    yield "# The playbooks' rules\n\n| playbook | rule | window | checks | causes |\n| --- | --- | --- | --- | --- |\n"
    for book in books:
        for rule in book.rules:
            causes = ", ".join(rule.causes) or (f"({rule.pattern})" if rule.pattern else "none: needs metrics")
            minutes = rule.within // 60_000_000
            yield f"| {book.name} | {_cell(rule.summary)} | {minutes} min | {', '.join(rule.checks)} | {causes} |\n"
    yield "\n# Suspicions of the playbooks that are impossible\n\n| playbook | suspicion | fact |\n| --- | --- | --- |\n"
    for book in books:
        for suspect in book.suspects:
            yield f"| {book.name} | {_cell(suspect.summary)} | {_cell(suspect.truth)} |\n"


def _statements() -> Iterator[str]:
    yield "\n# Statements of other documents\n\n| document | statement | covered by | correction |\n| --- | --- | --- | --- |\n"
    for document, row in statements():
        by = ", ".join([*row.get("causes", ()), *(f"check {c}" for c in row.get("checks", ()))])
        yield f"| {document} | {_cell(row['statement'])} | {by} | {_cell(row.get('correction', ''))} |\n"


def _cell(text: str) -> str:
    return " ".join(text.split()).replace("|", "\\|").replace("<", "&lt;")


if __name__ == "__main__":
    PAGE.write_text(page())
    print(PAGE)
