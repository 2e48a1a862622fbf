"""Diagnoses as Markdown, for an incident report."""

from collections.abc import Iterator, Sequence

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.finding import EvidenceItem, Finding
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.kube.ages import human_duration
from quorate.kube.times import time_text
from quorate.model.kubectl import shell_lines


def markdown(diagnoses: Sequence[Diagnosis], source: str = "") -> str:
    lines = [f"# Diagnosis{f' of {_text(source)}' if source else ''}", ""]
    for diagnosis in diagnoses:
        lines += [*_diagnosis(diagnosis), ""]
    return "\n".join(lines).rstrip() + "\n"


def _diagnosis(diagnosis: Diagnosis) -> Iterator[str]:
    where = f" in {diagnosis.namespace}" if diagnosis.namespace else ""
    yield f"## {diagnosis.label}{where}: {diagnosis.summary}"
    yield ""
    yield _text(diagnosis.headline)
    yield ""
    since = (
        f", since {time_text(diagnosis.onset)} ({human_duration(diagnosis.at - diagnosis.onset)})"
        if diagnosis.onset is not None
        else ""
    )
    reach = diagnosis.blast_radius.text()
    yield f"As of {time_text(diagnosis.at)}{since}.{f' {_text(reach)}.' if reach else ''}"
    if diagnosis.symptoms:
        yield ""
        yield from (f"- {_text(s.message)}" for s in diagnosis.symptoms)
    if diagnosis.next_steps:
        yield from ("", "**Look here next:**", "", "```", *shell_lines(diagnosis.next_steps), "```")
    for number, finding in enumerate(diagnosis.findings, 1):
        yield ""
        yield from _finding(number, finding)
    if diagnosis.playbook is not None:
        yield ""
        yield from _playbook(diagnosis.playbook)
    if diagnosis.timeline:
        yield from ("", "### Timeline", "", "| when | what | happened |", "| --- | --- | --- |")
        for moment in diagnosis.timeline:
            times = f" (x{moment.count})" if moment.count > 1 else ""
            yield f"| {time_text(moment.at)} | {_cell(moment.regarding)} | {_cell(moment.message)}{times} |"
    notes = [
        *(f"not read: {u}" for u in diagnosis.unread),
        *(f"not examined: {u}" for u in diagnosis.unexamined),
        *diagnosis.remarks,
    ]
    if notes:
        yield ""
        yield from (f"- {_text(n)}" for n in notes)


def _finding(number: int, finding: Finding) -> Iterator[str]:
    after = finding.place
    yield f"### {number}. {_text(finding.title)} (`{finding.cause}`, {finding.confidence:.0%}, {finding.likelihood}{after})"
    yield ""
    yield _text(finding.sentence)
    yield ""
    yield from (f"- for: {_evidence_item(p)}" for p in finding.evidence_for)
    yield from (f"- against: {_evidence_item(p)}" for p in finding.evidence_against)
    yield from (f"- missing: {_text(m)}" for m in finding.missing)
    if finding.advice.title:
        yield ""
        yield f"**Do:** {_text(finding.advice.title)}"
        if finding.advice.steps:
            yield from ("", "```", *shell_lines(finding.advice.steps), "```")
        if finding.advice.risk:
            yield from ("", f"**Risk:** {_text(finding.advice.risk)}")


def _evidence_item(item: EvidenceItem) -> str:
    where = f" ({_text(item.where)})" if item.where else ""
    return f"{_text(item.message)}{where}"


def _playbook(run: PlaybookRun) -> Iterator[str]:
    yield f"### Playbook: {_text(run.title)}"
    yield ""
    for number, step in enumerate(run.steps, 1):
        yield f"{number}. {_text(step.instruction)}"
        yield f"   - read: {_text('; '.join(step.read))}"
        yield from (f"   - {_text(line)}" for line in step.lines)
    if run.rules:
        yield from ("", "| rule | result | why |", "| --- | --- | --- |")
        for rule in run.rules:
            yield f"| {_cell(rule.summary)} | {rule.result} within {human_duration(rule.within)} | {_cell(rule.message)} |"
    if run.widened:
        yield from ("", _text(run.widened))
    if run.dismissed:
        yield ""
        yield from (f'- The playbook says "{_text(d.summary)}": {_text(d.message)}' for d in run.dismissed)
    if run.mitigation:
        yield ""
        yield from (f"- {_text(m)}" for m in run.mitigation)


def _text(text: str) -> str:
    """Escape names and messages of objects, so that they do not become markup."""
    out = " ".join(text.split())
    for sign in ("\\", "`", "*", "_", "<", "[", "]", "#"):
        out = out.replace(sign, f"\\{sign}") if sign != "<" else out.replace("<", "&lt;")
    return out


def _cell(text: str) -> str:
    return _text(text).replace("|", "\\|")
