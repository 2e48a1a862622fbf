"""The report as Markdown, for the summary of a CI run or a comment on a pull request. It is made of `report_data`."""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from quorate.kube import go_yaml
from quorate.kube.clock import SECOND
from quorate.model.wording import short_duration
from quorate.model.workload import title
from quorate.rehearse.report.alerts import alert_notes, alert_rows

Obj = dict[str, Any]
SIGNS = {"pass": "✅", "degraded": "⚠️", "fail": "❌", "skipped": "➖"}
HEADINGS = ("Drill", "Verdict", "Outage", "Recovery", "Why")


def markdown(report: Obj, to_do: str) -> str:
    """Format the result of `report_data`: what to do and which drills do not pass, then the details, folded."""
    return "\n".join(_lines(report, to_do)) + "\n"


def _lines(report: Obj, to_do: str) -> Iterator[str]:
    first, _, more = to_do.partition("\n")
    yield from (f"## {SIGNS[report['verdict']]} Rehearsal: {report['verdict']}", "", f"**{escaped(first)}**", "")
    for line in more.splitlines():
        yield from (escaped(line), "")
    for workload in report["workloads"]:
        yield f"- {escaped(_name(workload))}: judged as {escaped(workload['judgedAs'])}"
    problems = [drill for drill in report["drills"] if drill["verdict"] in ("fail", "degraded")]
    if problems:
        yield from ("", *_table(problems, with_workload=len(report["workloads"]) > 1))
    for workload in report["workloads"]:
        drills = [drill for drill in report["drills"] if drill["workload"] == _name(workload)]
        verdicts = [drill["verdict"] for drill in drills]
        counts = ", ".join(f"{verdicts.count(v)} {v}" for v in SIGNS if v in verdicts)
        yield from folded(f"All drills of {_name(workload)}: {counts}", _table(drills))
    if report.get("alerts"):
        yield from _alerts(report)
    if report["fixes"]:
        yield from folded("Fixes, the most effective first; each was tested with all drills", _fixes(report))
    if report["warnings"]:
        count = len(report["warnings"])
        warnings = [f"- {escaped(warning)}" for warning in report["warnings"]]
        yield from folded("1 warning" if count == 1 else f"{count} warnings", warnings)


def _name(workload: Obj) -> str:
    return title(workload["namespace"], workload["name"])


def folded(summary: str, lines: Iterable[str]) -> Iterator[str]:
    """GitHub and GitLab format the lines only after an empty one."""
    yield from ("", f"<details><summary>{escaped(summary)}</summary>", "", *lines, "", "</details>")


def _table(drills: list[Obj], with_workload: bool = False) -> Iterator[str]:
    headings = ("Application", *HEADINGS) if with_workload else HEADINGS
    yield table_row(headings)
    yield table_row(["---"] * len(headings))
    for drill in drills:
        yield table_row([*([escaped(drill["workload"])] if with_workload else []), *_cells(drill)])


def _fixes(report: Obj) -> Iterator[str]:
    for number, fix in enumerate(report["fixes"], 1):
        yield from _fix(number, fix)


def _alerts(report: Obj) -> Iterator[str]:
    yield from ("", "### Alerts", "", table_row(("Drill", "Alerts that would fire")), table_row(["---"] * 2))
    for drill, firing, missed in alert_rows(report):
        yield table_row((escaped(drill), escaped(firing) + (f": {SIGNS['fail']} {escaped(missed)}" if missed else "")))
    for note in alert_notes(report["alerts"]):
        yield from ("", escaped(note))


def _cells(drill: Obj) -> list[str]:
    verdict = f"{SIGNS[drill['verdict']]} {drill['verdict']}"
    if drill["verdict"] == "skipped":
        return [escaped(drill["drill"]), verdict, "", "", escaped(drill["why"])]
    recovery = drill["recoverySeconds"]
    return [
        escaped(drill["drill"]),
        verdict,
        _duration(drill["longestOutageSeconds"]),
        "never" if recovery is None else _duration(recovery),
        escaped(drill["why"]),
    ]


def _duration(seconds: float) -> str:
    return short_duration(round(seconds * SECOND)) if seconds else "none"


def table_row(cells: Any) -> str:
    return f"| {' | '.join(cells)} |"


def _fix(number: int, fix: Obj) -> Iterator[str]:
    yield from ("", f"{number}. **{escaped(fix['title'])}**", "")
    for word, changes in (("", fix["cures"]), ("but ", fix["harms"])):
        for change in changes:
            yield f"   - {word}{escaped(change['workload'])} {escaped(change['drill'])}: {change['before']} → {change['after']}"
    values = fix["values"]
    if values and values["yaml"]:
        yield from _yaml(values["title"], values["yaml"])
        if values["tested"] and set(values["replaces"]) == ({p["id"] for p in fix["parts"]} or {fix["id"]}):
            return
    for change in fix["changes"]:
        yield from _yaml(f"in {change['source']}" if change["source"] else "a new object", change["yaml"])


def _yaml(title: str, data: Obj) -> Iterator[str]:
    text = go_yaml.dump(data, short=True).rstrip()
    yield from ("", f"   <details><summary>{escaped(title)}</summary>", "")
    yield from (f"   {line}" for line in code_block(text, "yaml"))
    yield from ("", "   </details>")


def code_block(code: str, language: str) -> list[str]:
    """Return the lines of the code within a fence that none of them can close."""
    fence = "`" * max(3, *(len(run) + 1 for run in re.findall("`+", code) or [""]))
    return [fence + language, *re.split(r"\r\n?|\n", code), fence]


def escaped(text: str) -> str:
    """Keep names and messages from becoming markup: tables, HTML, emphasis, links and mentions."""
    text = " ".join(text.split()).replace("&", "&amp;").replace("<", "&lt;").replace("@", "@\u200b")
    return re.sub(r"([\\`*_\[\]|~])", r"\\\1", text)
