"""What a run has judged and what not, in every format. All commands that read repositories say it in this way."""

import glob
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Any

from quorate.kube import go_yaml
from quorate.model.finding import Finding, Severity
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.not_judged import ACCEPT, CONFIGURATION, Judged, NotJudged, blocking, shown_name
from quorate.model.wording import plural, some
from quorate.report import junit, sarif
from quorate.report.document import (
    Block,
    Code,
    Item,
    Paragraph,
    Span,
    Table,
    Text,
    code,
    labelled,
    optional,
    plain,
    status,
    table,
)

NOT_JUDGED = "not judged"
MAX_LISTED, MAX_COMMANDS, LOG_WIDTH = 8, 3, 120
"""Unless it is verbose: with more names a paragraph leaves out their places; further commands are left out."""
MAX_ENVIRONMENTS = 2
"""Further ones are only counted in the line of a workload."""
MIN_FINDINGS_WIDTH = 24
MAX_DETAIL = 60
"""Characters in which reasons may differ and still be folded: the name and version of a chart."""
WHAT = {
    "yes": ("stateful workload", "stateful workloads"),
    "maybe": ("item that may be stateful", "items that may be stateful"),
    "no": ("item without stateful workloads", "items without stateful workloads"),
}


def in_environments(environments: Iterable[str]) -> str:
    """Return " in prod, staging"; "" for none."""
    names = list(dict.fromkeys(environments))
    return f" in {some(names, 4)}" if names else ""


# A line for each workload.


@dataclass(frozen=True, slots=True)
class Observation:
    """What was found about an object. `label`: the check or drill, if any. `link`: the id of the Section with the details."""

    ref: ObjectRef
    verdict: str
    label: str = ""
    environments: tuple[str, ...] = ()
    place: str = ""
    link: str = ""


@dataclass(slots=True)
class _Line:
    workloads: list[Judged] = field(default_factory=list)
    observations: list[Observation] = field(default_factory=list)


def workload_table(
    judged: Sequence[Judged],
    observations: Iterable[Observation],
    not_judged: Sequence[NotJudged],
    verdicts: Sequence[str],
    with_files: bool = True,
) -> Table:
    """Return a row for each workload. `verdicts`: the worst first, NOT_JUDGED among them; the last is that without observations."""
    missing = (n for n in blocking(not_judged) if n.stateful == "yes")
    lines = _lines(
        judged, [*observations, *(Observation(n.ref, NOT_JUDGED, n.reason, n.environments, n.place) for n in missing)]
    )
    namespaces = {w.ref.namespace for line in lines for w in line.workloads} - {""}
    environments = {name for line in lines for w in line.workloads for name in w.environments}
    has_files = with_files and any(w.place for line in lines for w in line.workloads)
    rows = []
    for line in lines:
        line.observations.sort(key=lambda one: verdicts.index(one.verdict))
        first, verdict = line.workloads[0], line.observations[0].verdict if line.observations else verdicts[-1]
        names = list(dict.fromkeys(name for w in line.workloads for name in w.environments))
        cells: dict[str, Text] = {
            "Result": status(verdict),
            "Namespace": _first_of(w.ref.namespace for w in line.workloads) * (len(namespaces) > 1),
            "Workload": shown_name(first.ref) if first.release in first.ref.name else first.title,
            "Environment": ", ".join(names) if len(names) <= MAX_ENVIRONMENTS else _first_of(names),
            "File": Span(_first_of(w.place for w in line.workloads), "dim"),
            "Findings": list(_findings(line.observations, set(names))),
        }
        rows.append(((verdicts.index(verdict), first.ref.namespace, first.ref.name), cells))
    ordered = [cells for _, cells in sorted(rows, key=lambda pair: pair[0])]
    found = table((), ((cells["Result"], _in_words(cells)) for cells in ordered), prose=MIN_FINDINGS_WIDTH)
    headings = ["Result", "Namespace" * (len(namespaces) > 1), "Workload", "Environment" * bool(environments)]
    for last in (["Findings"], *[["File", "Findings"]] * has_files):
        shown = [*filter(None, headings), *last]
        found = table(shown, ([row[key] for key in shown] for row in ordered), prose=MIN_FINDINGS_WIDTH, narrower=found)
    return found


def _in_words(cells: dict[str, Text]) -> str:
    """Return "statefulset/db in shop (prod): budget-missing". Names stay whole, so that they can be passed as KIND/NAME."""
    forms = {"Workload": "{}", "Namespace": " in {}", "Environment": " ({})", "Findings": ": {}"}
    return "".join(form.format(text) for key, form in forms.items() if (text := plain(cells[key])))


def _lines(judged: Sequence[Judged], observations: Sequence[Observation]) -> list[_Line]:
    """Workloads share a line if they are one resource, or one manifest that environments put into different namespaces."""
    lines: list[_Line] = []
    by_key: dict[object, _Line] = {}
    for workload in judged:
        origin = workload.title, workload.place
        line = by_key.get(workload.ref)
        if line is None and workload.place and workload.environments and origin in by_key:
            taken = {name for other in by_key[origin].workloads for name in other.environments}
            line = by_key[origin] if taken.isdisjoint(workload.environments) else None
        if line is None:
            lines.append(line := _Line())
        line.workloads.append(workload)
        by_key |= dict.fromkeys((workload.ref, origin), line)
    for one in observations:
        # Objects that belong to no workload, such as released volumes, may be hundreds.
        is_workload = one.ref in by_key or one.verdict == NOT_JUDGED
        key = one.ref if is_workload else (one.ref.kind, one.label, one.place)
        if key not in by_key:
            by_key[key] = _Line([Judged(one.ref, one.place, environments=one.environments)])
            lines.append(by_key[key])
        elif one.verdict == NOT_JUDGED:
            by_key[key].workloads.append(Judged(one.ref, one.place, environments=one.environments))
        by_key[key].observations.append(one)
    return lines


def _first_of(texts: Iterable[str]) -> str:
    first, *others = dict.fromkeys(filter(None, texts)) or [""]
    return f"{first} +{len(others)}" if others else first


def _findings(found: Sequence[Observation], environments: set[str]) -> Iterator[Span]:
    """Yield the parts of "budget-missing; spread-missing in prod". What holds in all `environments` names none."""
    labels: dict[str, list[Observation]] = {}
    for one in (one for one in found if one.label):
        labels.setdefault(one.label, []).append(one)
    by_environments: dict[str, list[Span]] = {}
    for label, observations in labels.items():
        count = len({one.ref for one in observations if not one.environments})
        text = label + (f" ({count} objects)" if count > 1 else "")
        names = [name for one in observations for name in one.environments]
        where = "" if set(names) == environments else in_environments(names)
        by_environments.setdefault(where, []).append(Span(text, link=observations[0].link))
    for number, (where, parts) in enumerate(by_environments.items()):
        for position, part in enumerate(parts):
            yield from (Span(", " if position else "; " if number else ""), part)
        yield Span(where, "dim")


def scope_text(judged: Sequence[Judged]) -> str:
    """Return "3 stateful workloads" or "3 stateful workloads of 2 environments"."""
    environments = {name for workload in judged for name in workload.environments}
    within = f" of {len(environments)} environments" if len(environments) > 1 else ""
    return plural(count_of(judged), "stateful workload") + within


def count_of(judged: Sequence[Judged]) -> int:
    """Return how many lines these workloads take."""
    return len(_lines(judged, ()))


# What was not judged.


def not_judged_counts(not_judged: Sequence[NotJudged]) -> list[str]:
    """Return the parts of a summary: ["not judged: 1 stateful workload, 80 that may be stateful"]."""
    kinds = _counts([entry for entry in not_judged if not entry.accepted])
    accepted = len({entry.name for entry in not_judged if entry.accepted})
    return [f"{NOT_JUDGED}: {kinds}"] * bool(kinds) + [f"{accepted} accepted as {NOT_JUDGED}"] * bool(accepted)


def not_judged_sections(
    not_judged: Sequence[NotJudged], verbose: bool = False, *, can_accept: bool = True
) -> list[Block]:
    """Return all names, by reason, known stateful ones first; what to paste to accept them; those that are accepted.

    `can_accept`: whether the command reads the configuration.
    """
    groups: dict[object, list[NotJudged]] = {}
    accepted: dict[str, list[str]] = {}
    not_judged = sorted(not_judged, key=lambda entry: list(WHAT).index(entry.stateful))
    for entry in not_judged:
        if entry.accepted:
            accepted.setdefault(entry.accepted, []).append(entry.title)
        else:
            words = entry.reason.split()
            groups.setdefault((entry.stateful == "no", entry.next_step.title, *words[:1], *words[-2:]), []).append(
                entry
            )
    reasons = (_item(group, verbose) for group in groups.values())
    briefly = (Item(f"{', '.join(dict.fromkeys(names))}: {why}") for why, names in accepted.items())
    return [
        *optional("Not judged", [*reasons, *_how_to_accept(blocking(not_judged) if can_accept else (), verbose)]),
        *optional("Accepted as not judged", briefly),
    ]


def _item(group: Sequence[NotJudged], verbose: bool) -> Item:
    reason, difference = _shared_reason([entry.reason for entry in group])
    blocks: list[Block] = []
    if verbose or len(group) <= MAX_LISTED or difference > MAX_DETAIL:
        heading = _counts(group) if difference else _heading(reason, group)
        for entry in group:
            own = f": {entry.reason}" if difference else ""
            blocks.append(Paragraph((entry.title, Span(_where(entry), "dim"), own), hang=2))
    else:
        heading, is_mixed = _heading(reason, group), group[0].stateful != group[-1].stateful
        for stateful, label in (("yes", "Stateful: "), ("maybe", "May be stateful: "), ("no", "")):
            found = list(dict.fromkeys(entry.title for entry in group if entry.stateful == stateful))
            is_long = stateful == "no" and len(found) > MAX_LISTED
            names = f"{some(found)} (-v lists all)" if is_long else ", ".join(found)
            blocks += [Paragraph((Span(label * is_mixed, "strong"), names), hang=2, limit=LOG_WIDTH)] if names else []
    commands = list(dict.fromkeys(command for entry in group for command in _commands(entry)))
    shown = commands if verbose else commands[:MAX_COMMANDS]
    blocks += [*labelled("Next", group[0].next_step.title), *code(shown)]
    blocks += [Paragraph(f"and {plural(len(commands) - len(shown), 'more command')}: add -v", "dim")] * (
        shown != commands
    )
    return Item(Span(heading, "dim" if group[0].stateful == "no" else "warning"), blocks)


def _heading(reason: str, group: Sequence[NotJudged]) -> str:
    """Return "3 stateful workloads: encrypted with SOPS", or "...: each has replicas and storage"."""
    reason = reason.removeprefix("it is ")
    return f"{_counts(group)}: " + (re.sub("^it ", "each ", reason) if group[1:] else reason)


def _counts(entries: Sequence[NotJudged]) -> str:
    """Count what has one name in several environments once."""
    counts = {stateful: len({entry.name for entry in entries if entry.stateful == stateful}) for stateful in WHAT}
    return ", ".join(plural(count, *WHAT[stateful]) for stateful, count in counts.items() if count)


def _shared_reason(reasons: Sequence[str]) -> tuple[str, int]:
    """Return ("the chart ... is not in the cache", the most characters that the dots stand for)."""
    if len(set(reasons)) == 1:
        return reasons[0], 0
    words = [reason.split() for reason in reasons]
    start = _common_start(words)
    end = _common_start([own[len(start) :][::-1] for own in words])[::-1]
    return " ".join((*start, "...", *end)), max(map(len, reasons)) - len(" ".join((*start, *end)))


def _common_start(sentences: Sequence[Sequence[str]]) -> list[str]:
    return [words[0] for words in takewhile(lambda words: len(set(words)) == 1, zip(*sentences, strict=False))]


def _where(entry: NotJudged) -> str:
    return (f" at {entry.place}" if entry.place not in ("", entry.name) else "") + in_environments(entry.environments)


def _commands(entry: NotJudged) -> list[str]:
    return list(map(str, commands_for(entry.next_step.steps)))


def _how_to_accept(entries: Sequence[NotJudged], verbose: bool) -> Iterator[Block]:
    names = list(dict.fromkeys(glob.escape(entry.spelling) for entry in entries))
    shown = names if verbose else names[:MAX_LISTED]
    if names:
        more = f" (-v prints all {len(names)} names; patterns such as * work, too)" if shown != names else ""
        yield Paragraph(f"To let the run pass without judging them, add this to {CONFIGURATION}{more}:", "dim")
        rule = {"name": shown if shown[1:] else shown[0], "reason": "TODO say why"}
        yield Code(go_yaml.dump({ACCEPT: [rule]}), "yaml")


def sentence(entry: NotJudged) -> str:
    """Return all that is known about it, on one line."""
    step = ": ".join(filter(None, (entry.next_step.title, "; ".join(_commands(entry)))))
    return f"{entry.title}{_where(entry)} is {NOT_JUDGED}: {entry.reason}." + (f" Next: {step}" if step else "")


def coverage_data(judged: Sequence[Judged], not_judged: Sequence[NotJudged]) -> dict[str, Any]:
    """Return the fields that JSON reports share."""
    return {
        "environments": sorted(set().union(*(w.environments for w in judged), *(n.environments for n in not_judged))),
        "judged": [
            {
                **workload.ref.data,
                "release": workload.release or None,
                "place": workload.place,
                "environments": list(workload.environments),
            }
            for workload in judged
        ],
        "notJudged": not_judged_data(not_judged),
    }


def not_judged_data(not_judged: Sequence[NotJudged]) -> list[dict[str, Any]]:
    return [
        {
            "name": entry.name,
            "place": entry.place,
            "environments": list(entry.environments),
            "stateful": entry.stateful,
            "reason": entry.reason,
            "nextStep": {"title": entry.next_step.title, "commands": _commands(entry)},
            "accepted": entry.accepted or None,
        }
        for entry in not_judged
    ]


def not_judged_suites(not_judged: Sequence[NotJudged], may_fail: bool) -> list[junit.Suite]:
    """What can make the exit code 2 is an error; the rest is skipped."""
    cases = [
        junit.Case(
            NOT_JUDGED,
            entry.title + in_environments(entry.environments),
            "error" if may_fail and entry.is_blocking else "skipped",
            f"accepted: {entry.accepted}" if entry.accepted else f"{NOT_JUDGED}: {entry.reason}",
            [sentence(entry)],
        )
        for entry in not_judged
    ]
    return [junit.Suite(NOT_JUDGED, cases)] if cases else []


RULE = sarif.Rule(
    "not-judged",
    "Not judged",
    "Quorate could not read, render or simulate this, so it knows nothing about the stateful workloads in it.",
    {"Fix": f"Take the next step that the message names, or accept it under {ACCEPT} in {CONFIGURATION}."},
)
LEVELS: dict[str, Severity] = {"yes": "error", "maybe": "warning", "no": "note"}


def with_coverage(run: sarif.Run, judged: Sequence[Judged], not_judged: Sequence[NotJudged]) -> sarif.Run:
    """Add a result for all that can make the exit code 2, as code scanning shows only results; for the rest a notification."""
    results, notifications = list(run.results), list(run.notifications)
    for entry in not_judged:
        if entry.is_blocking:
            finding = Finding(check=RULE.id, subject=entry.ref, severity=LEVELS[entry.stateful], message=entry.reason)
            key = f"{RULE.id}/{entry.name}"
            results.append(sarif.Result(finding, sentence(entry), entry.place, key, environments=entry.environments))
        else:
            why = f" Accepted: {entry.accepted}" if entry.accepted else ""
            notifications.append(sarif.Notification("note", sentence(entry) + why, entry.place))
    return replace(
        run,
        rules=[*run.rules, *[RULE] * bool(blocking(not_judged))],
        results=results,
        notifications=notifications,
        properties={"judged": coverage_data(judged, ())["judged"]},
    )
