"""Diagnoses as a self-contained HTML page without scripts, fonts or network access."""

from collections.abc import Iterator, Sequence
from html import escape

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.finding import EvidenceItem, Finding
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.kube.ages import human_duration
from quorate.kube.times import time_text
from quorate.model.kubectl import shell_lines

STYLE = """
:root { color-scheme: light dark; --line: #8884; --soft: #8882; }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
h1 { font-size: 1.4rem } h2 { font-size: 1.2rem; margin-top: 2.5rem } h3 { font-size: 1rem; margin: 1.2rem 0 .3rem }
.problem { color: #c22 } .unknown { color: #b70 } .healthy { color: #282 } .progressing { color: #067 }
pre { background: var(--soft); padding: .6rem .8rem; overflow-x: auto; border-radius: 4px }
table { border-collapse: collapse; width: 100%; font-size: .9em } td, th { text-align: left; vertical-align: top; padding: .2rem .6rem .2rem 0; border-bottom: 1px solid var(--line) }
ul { margin: .2rem 0; padding-left: 1.3rem } li.for::marker { content: "+ " } li.against::marker { content: "- " } li.missing::marker { content: "? " }
small { opacity: .7 } details { margin: .8rem 0 } summary { cursor: pointer; font-weight: 600 }
"""


def html(diagnoses: Sequence[Diagnosis], source: str = "") -> str:
    title = f"Diagnosis{f' of {source}' if source else ''}"
    body = "\n".join(line for diagnosis in diagnoses for line in _diagnosis(diagnosis))
    return (
        f'<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><title>{escape(title)}</title>'
        f"<style>{STYLE}</style></head>\n<body><h1>{escape(title)}</h1>\n{body}\n</body></html>\n"
    )


def _diagnosis(diagnosis: Diagnosis) -> Iterator[str]:
    where = f" in {diagnosis.namespace}" if diagnosis.namespace else ""
    yield f'<h2>{escape(diagnosis.label + where)}: <span class="{diagnosis.verdict}">{escape(diagnosis.summary)}</span></h2>'
    yield f"<p>{escape(diagnosis.headline)}</p>"
    since = (
        f", since {time_text(diagnosis.onset)} ({human_duration(diagnosis.at - diagnosis.onset)})"
        if diagnosis.onset is not None
        else ""
    )
    reach = diagnosis.blast_radius.text()
    yield f"<p><small>As of {time_text(diagnosis.at)}{since}.{f' {escape(reach)}.' if reach else ''}</small></p>"
    yield _list((s.message, "") for s in diagnosis.symptoms)
    if diagnosis.next_steps:
        yield f"<p><b>Look here next:</b></p><pre>{escape(chr(10).join(shell_lines(diagnosis.next_steps)))}</pre>"
    for number, finding in enumerate(diagnosis.findings, 1):
        yield from _finding(number, finding)
    if diagnosis.playbook is not None:
        yield from _playbook(diagnosis.playbook)
    if diagnosis.timeline:
        rows = "".join(
            f"<tr><td>{time_text(m.at)}</td><td>{escape(m.regarding)}</td><td>{escape(m.message)}{f' (x{m.count})' if m.count > 1 else ''}</td></tr>"
            for m in diagnosis.timeline
        )
        yield f"<details><summary>Timeline</summary><table>{rows}</table></details>"
    notes = [
        *(f"not read: {u}" for u in diagnosis.unread),
        *(f"not examined: {u}" for u in diagnosis.unexamined),
        *diagnosis.remarks,
    ]
    yield _list((n, "") for n in notes)


def _list(items: "Iterator[tuple[str, str]]") -> str:
    found = "".join(
        f'<li class="{kind}">{escape(text)}</li>' if kind else f"<li>{escape(text)}</li>" for text, kind in items
    )
    return f"<ul>{found}</ul>" if found else ""


def _finding(number: int, finding: Finding) -> Iterator[str]:
    after = finding.place
    yield f"<h3>{number}. {escape(finding.title)} <small>{finding.cause}, {finding.confidence:.0%}, {finding.likelihood}{after}</small></h3>"
    yield f"<p>{escape(finding.sentence)}</p>"
    items = [(_evidence_item(p), "for") for p in finding.evidence_for] + [
        (_evidence_item(p), "against") for p in finding.evidence_against
    ]
    yield _list(iter([*items, *((m, "missing") for m in finding.missing)]))
    if finding.advice.title:
        yield f"<p><b>Do:</b> {escape(finding.advice.title)}</p>"
        if finding.advice.steps:
            yield f"<pre>{escape(chr(10).join(shell_lines(finding.advice.steps)))}</pre>"
        if finding.advice.risk:
            yield f"<p><b>Risk:</b> {escape(finding.advice.risk)}</p>"


def _evidence_item(item: EvidenceItem) -> str:
    return f"{item.message}{f' ({item.where})' if item.where else ''}"


def _playbook(run: PlaybookRun) -> Iterator[str]:
    yield f"<details><summary>Playbook: {escape(run.title)}</summary><ol>"
    for step in run.steps:
        yield f"<li>{escape(step.instruction)} <small>read {escape('; '.join(step.read))}</small>{_list((s, '') for s in step.lines)}</li>"
    yield "</ol>"
    if run.rules:
        rows = "".join(
            f"<tr><td>{escape(r.summary)}</td><td>{r.result} within "
            f"{human_duration(r.within)}</td><td>{escape(r.message)}</td></tr>"
            for r in run.rules
        )
        yield f"<table>{rows}</table>"
    if run.widened:
        yield f"<p>{escape(run.widened)}</p>"
    yield _list((f'The playbook says "{d.summary}": {d.message}', "") for d in run.dismissed)
    yield _list((m, "") for m in run.mitigation)
    yield "</details>"
