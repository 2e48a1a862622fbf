"""The result for people and for CI servers: text, Markdown and JUnit."""

from collections.abc import Iterator, Sequence
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from quorate.rehearse.report.junit import xml_text
from quorate.rehearse.report.markdown import escaped, table_row
from quorate.watch.alert_tests.drills import HEALTHY, AlertDrill
from quorate.watch.alert_tests.report import count, expected_text, gap_text, skipped_drills, summary
from quorate.watch.alert_tests.suite import Result
from quorate.watch.alert_tests.verdicts import Verdict, seconds_text

Row = tuple[str, ...]
Section = tuple[str, list[str]]
HEADER = ("DRILL", "ALERT", "AFTER", "EXPECTED", "ALSO IN")
NOISE_ADVICE = "In a good change: a longer `for`, or leave out sets that start. docs/watch-test.md shows how."


def text(result: Result) -> str:
    blocks = [summary(result), "\n".join(_columns([HEADER, *rows])) if (rows := _rows(result)) else ""]
    blocks += ["\n".join([title, *(f"  {line}" for line in lines)]) for title, lines in _sections(result)]
    return "\n\n".join(filter(None, blocks)) + "\n"


def markdown(result: Result) -> str:
    lines = [f"**{escaped(summary(result))}**"]
    if rows := _rows(result):
        lines += ["", table_row(name.capitalize() for name in HEADER), table_row(["---"] * len(HEADER))]
        lines += [table_row(map(escaped, row)) for row in rows]
    for title, items in _sections(result):
        lines += ["", f"### {title}", "", *(f"- {escaped(item)}" for item in items)]
    return "\n".join(lines) + "\n"


def drill_list(drills: Sequence[AlertDrill]) -> str:
    rows = [(d.name, "good" if d.is_good else "made up" if d.make_up else "trouble", d.about) for d in drills]
    return "\n".join(_columns([("DRILL", "KIND", "WHAT HAPPENS"), *rows]))


def _columns(rows: Sequence[Row]) -> Iterator[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        yield "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()


def _rows(result: Result) -> list[Row]:
    """Return a row for each rule that fires, by drill and time."""
    order = [drill.name for drill in result.suite.drills]
    shown = [(v, main) for v in result.verdicts if v.status != "always" and (main := v.noise or v.main) is not None]
    rows: list[Row] = []
    for verdict, main in sorted(shown, key=lambda s: (order.index(s[1].case.played.drill.name), s[1].after)):
        drill = main.case.played.drill.name
        others = list(dict.fromkeys(n for f in verdict.firings if (n := f.case.played.drill.name) != drill))
        also = ", ".join(others) if len(others) < 3 else count(len(others), "other")
        rows.append(
            (
                drill + " (made up)" * verdict.is_made_up,
                verdict.rule.title,
                seconds_text(main.after),
                expected_text(verdict) + " (FAILS)" * bool(verdict.faults),
                also,
            )
        )
    return rows


def _sections(result: Result) -> list[Section]:
    """Return what the table does not say. What fails and what helps come last, where a terminal shows it."""
    quiet = [verdict for verdict in result.verdicts if not verdict.faults]
    sections = [
        ("Played on", [_setting(result), *skipped_drills(result)]),
        (
            "Outages",
            [
                f"{o.played.drill.name}: {o.workload} takes no writes for {seconds_text(o.length)}; "
                f"{o.page.case.rule.name} pages after {seconds_text(o.page.after)}"
                for o in result.outages
                if o.page is not None
            ],
        ),
        ("Always fire, as they should", [v.rule.title for v in quiet if v.status == "always"]),
        ("Cannot be played", list(_unplayable([v for v in quiet if v.status == "unplayable"]))),
        ("Fire in no drill", [f"{v.rule.title}: {v.why}" for v in quiet if v.status == "silent"]),
        (
            "Failed",
            [
                *(
                    f"{v.rule.title} ({v.rule.definition.source}): {fault}"
                    for v in result.verdicts
                    for fault in v.faults
                ),
                *(f"{gap.played.drill.name}: {gap_text(gap, result)}" for gap in result.gaps),
            ],
        ),
        ("What helps", [NOISE_ADVICE] * any(v.status == "noisy" for v in result.verdicts)),
    ]
    return [(title, lines) for title, lines in sections if lines]


def _setting(result: Result) -> str:
    ran = {played.drill.name: played.drill for played in result.drills if not played.skipped}
    good = [name for name, drill in ran.items() if drill.is_good and name != HEALTHY]
    workload = "a built-in set of three members" if result.is_built_in else ", ".join(result.workloads)
    troubles = count(sum(not drill.is_good for drill in ran.values()), "trouble")
    return f"{workload}: {troubles}" + f", {count(len(good), 'good change')} ({', '.join(good)})" * bool(good)


def _unplayable(verdicts: Sequence[Verdict]) -> Iterator[str]:
    """Yield a line for each rule, or for each exporter that more than three rules need."""
    by_exporter: dict[str, list[Verdict]] = {}
    for verdict in verdicts:
        by_exporter.setdefault(next(iter(verdict.missing.values()), ""), []).append(verdict)
    for exporter, own in by_exporter.items():
        if exporter and len(own) > 3:
            metric = next(iter(own[0].missing))
            yield f"{own[0].rule.title} and {len(own) - 1} more: no drill has {metric} and others ({exporter})"
        else:
            yield from (f"{verdict.rule.title}: {verdict.why}" for verdict in own)


def junit(result: Result) -> str:
    """Return a case for each rule and each long outage. Rules that were not seen to fire are skipped ones."""
    root = Element("testsuites", name="quorate watch test")
    rules, outages = (SubElement(root, "testsuite", name=name) for name in ("alerts", "outages"))
    for verdict in result.verdicts:
        case = _case(rules, verdict.rule.definition.group["name"], verdict.rule.title, "; ".join(verdict.faults))
        if verdict.firings:
            lines = (f"fires in {f.case.played.drill.name} after {seconds_text(f.after)}" for f in verdict.firings)
            SubElement(case, "system-out").text = "\n".join(lines)
        elif not verdict.faults:
            SubElement(case, "skipped", message=xml_text(verdict.why))
    for outage in result.outages:
        _case(outages, outage.workload, outage.played.drill.name, "" if outage.page else gap_text(outage, result))
    for element in (root, rules, outages):
        for name, tag in (("tests", "testcase"), ("failures", "failure"), ("errors", "error"), ("skipped", "skipped")):
            element.set(name, str(len(list(element.iter(tag)))))
    del root.attrib["skipped"]  # JUnit's schema has it only for a suite
    indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(root, "unicode")}\n'


def _case(suite: Element, group: str, name: str, failure: str) -> Element:
    case = SubElement(suite, "testcase", classname=xml_text(group), name=xml_text(name))
    if failure:
        SubElement(case, "failure", message=xml_text(failure))
    return case
