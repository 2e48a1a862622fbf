"""Write docs/reference from the code. `make docs` runs this before it builds the site; the result is not committed."""

import json
import re
import shutil
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from inspect import cleandoc
from itertools import groupby
from pathlib import Path

import click

ROOT = Path(__file__).parents[1]
sys.path.insert(0, str(ROOT))

from tools.make_software_schema import SCHEMA, field_rows

from quorate import api
from quorate.checks import registry
from quorate.cli.main import app
from quorate.diagnose import causes as diagnosis_causes
from quorate.diagnose.fixing.remedies import REMEDIES
from quorate.drills import drill_file, steps
from quorate.kube import Obj
from quorate.model.status.calls import status_section
from quorate.monitoring import alerting
from quorate.report.schema import schema
from quorate.simulator.faults import injector
from quorate.software import entry, operator_entry
from quorate.software.configuration import Configuration
from quorate.software.recognition import as_software

FOLDER = ROOT / "docs" / "reference"
SHARED_BY = 5
"""An option that so many top-level commands have, with the same help, is described once."""
FIELDS = tuple(field_rows(entry.Entry))
Blocks = Iterator[str]


def text(plain: str) -> str:
    """Return plain text as one line of Markdown. Options become code, as do the parts that are in backticks already."""
    parts = re.split(r"(`[^`]+`)", " ".join(plain.split()))
    parts[::2] = (re.sub(r"[\\*\[|]", r"\\\g<0>", part).replace("<", "&lt;") for part in parts[::2])
    parts[::2] = (re.sub(r"(?<![\w-])--[a-z][\w-]*", r"`\g<0>`", part) for part in parts[::2])
    return "".join(parts)


def code(*words: str) -> str:
    return ", ".join(f"`{word}`" for word in words)


def table(header: str, rows: Iterable[Iterable[str]]) -> str:
    titles = header.split(" | ")
    return "\n".join(f"| {' | '.join(row)} |" for row in (titles, ["---"] * len(titles), *rows))


def definitions(items: Iterable[tuple[str, str]]) -> str:
    """Return a definition list, which a phone shows better than a table."""
    return "\n\n".join(f"{term}\n:   {meaning}" for term, meaning in items)


def path_of(context: click.Context) -> str:
    return f"{path_of(context.parent)} {context.info_name}" if context.parent else "quorate"


def command_tree(context: click.Context) -> Iterator[click.Context]:
    """Yield a context for each command that the help lists, parents first."""
    if (
        isinstance(group := context.command, click.Group) and context.info_name != "inject"
    ):  # faults have their own page
        for name in group.list_commands(context):
            if (command := group.get_command(context, name)) is not None and not command.hidden:
                yield (inner := click.Context(command, context, name))
                yield from command_tree(inner)


def options_of(context: click.Context) -> list[tuple[str, str]]:
    """Return the spelling and the help of each parameter."""
    records = (param.get_help_record(context) for param in context.command.params)
    return [record for record in records if record is not None and record[1]]


def options_list(options: Iterable[tuple[str, str]]) -> str:
    return definitions((code(name), text(about)) for name, about in options)


def epilog_of(command: click.Command) -> Blocks:
    """Yield its examples, which are indented, as code, and the rest as paragraphs."""
    for is_example, lines in groupby((command.epilog or "").splitlines(), lambda line: line.startswith(" ")):
        block = "\n".join(lines).removesuffix("Examples:")
        if is_example:
            yield f"```text\n{cleandoc(chr(10) + block)}\n```"
        else:
            yield from map(text, filter(str.strip, block.split("\n\n")))


def exit_codes_of(context: click.Context) -> str:
    """Return those that its help lists, else those of its group."""
    codes = re.findall(r"\b[012]\b", (context.command.epilog or "").partition("Exit code")[2])
    return ", ".join(sorted(set(codes))) or (exit_codes_of(context.parent) if context.parent else "")


def command_row(context: click.Context) -> tuple[str, ...]:
    names = {name for param in context.command.params for name in param.opts}
    flags = [name for name in ("-n", "-A", "--context", "--dump") if name in names]
    source = "all" if {"--chart", "--dump"} <= names else code(*flags) or "none"
    path = path_of(context)
    link = f"[`{path.removeprefix('quorate ')}`](#{path.replace(' ', '-')})"
    return link, source, "all" if "-o" in names else "none", exit_codes_of(context)


def commands() -> Blocks:
    root = click.Context(app, info_name="quorate")
    tree = list(command_tree(root))
    counts = Counter(option for context in tree if context.parent is root for option in options_of(context))
    shared = [option for option, count in counts.items() if count >= SHARED_BY]
    yield "# Commands"
    yield (
        "Input *all* means manifests, a chart, a cluster or a dump, by the [common options](#common-options). "
        "See also [formats and exit codes](../concepts/results.md#exit-codes)."
    )
    yield table(
        "Command | Input | `-o` | Exit codes",
        (command_row(c) for c in tree if getattr(c.command, "invoke_without_command", True)),
    )
    yield from ("## Common options", options_list(dict.fromkeys([*shared, *options_of(root)])))
    for context in tree:
        yield f"{'#' * len(path_of(context).split())} {path_of(context)}"
        yield f"`{' '.join((path_of(context), *context.command.collect_usage_pieces(context)))}`"
        yield from map(text, cleandoc(context.command.help or "").split("\n\n"))
        if own := [option for option in options_of(context) if option not in shared]:
            yield options_list(own)
        yield from epilog_of(context.command)


def checks() -> Blocks:
    yield "# Checks"
    yield (
        "What `quorate audit` finds. `quorate audit --explain ID` also says what a check reads, and what it does not report. "
        "`examples/audit` has manifests for each. The [severity](../concepts/results.md) is the worst that it can have."
    )
    for check in sorted(registry.load(), key=lambda check: check.id):
        needs = "; needs a cluster or a dump" if check.live else "; needs `--base`" if check.compares else ""
        summary = check.description.split("\n\n")[0]
        yield from (f"## {check.id}", f"**{text(check.title)}** ({check.severity}{needs}). {text(summary)}")
        yield f"Fix: {text(check.fix)}."


def drills() -> Blocks:
    yield from ("# Drills", "Those in bold run by default. `--drill all` runs all.")
    rows = (
        (f"**`{one.name}`**" if one.default else code(one.name), text(one.about), "yes" if one.planned else "no")
        for one in drill_file.drills()
    )
    yield table("Drill | What happens | Planned", rows)
    yield from ("## Steps", "For [your own drills](../formats.md#drills).")
    rows = ((code(one.name), arguments_of(one), text(one.about)) for one in steps.definitions().values())
    yield table("Step | Arguments (default) | What it does", rows)


def arguments_of(step: steps.Definition) -> str:
    return ", ".join(code(a.name) + (f" ({a.default})" if a.default and not a.required else "") for a in step.arguments)


def software_row(one: entry.Software) -> tuple[str, ...]:
    found = as_software(one, Configuration((), frozenset(), ()), "")
    takes = one.failover.takes
    times = ("{:g}-{:g}".format(*found.seconds(takes[loss])) if loss in takes else "?" for loss in ("stopped", "hung"))
    waits = "; ".join(times) if takes else ""
    return code(one.id), text(one.name), one.leadership if one.known else "unknown", waits, one.basis


def status_rows() -> Iterator[tuple[str, ...]]:
    for _, one in sorted(entry.catalogue().items()):
        if (section := status_section(one)).queries:
            scales = section.scaling and one.leadership != "separate"
            has = ("yes" if part else "no" for part in (section.switchover, scales, section.metrics.get("role")))
            base = entry.catalogue().get(one.status.like)
            tried = ", ".join(one.status.tried) or (f"see {base.name}, whose queries it uses" if base else "not tried")
            yield text(one.name), section.unit, *has, text(tried)


def software() -> Blocks:
    yield from ("# Supported software and operators", "## Databases, brokers and caches")
    yield (
        "The leader is *elected* (with failover), *fixed* (without), *shared* (each member leads a part) "
        "or *separate* (no replication). "
        "The failover is in seconds, with default settings: after a clean stop; after a power loss. "
        "It is empty if none is needed or the time is unknown. "
        "See [the sources](../concepts/simulated-and-measured.md#databases-are-a-model), "
        "or [add your own](../guides/unknown-software.md)."
    )
    entries = (one for _, one in sorted(entry.catalogue().items()) if one.recognise)
    yield table("Id | Software | Leader | Failover | Model", map(software_row, entries))
    yield from (
        "## Status queries",
        "What [`quorate status`](../guides/status.md) can ask, and the programs it was tried with.",
    )
    yield table("Software | Lag in | Switchover | Scaling | Prometheus | Tried with", status_rows())
    yield from ("## Operators", "Each is described at this version. Another version may behave differently.")
    kinds: dict[tuple[str, str], list[str]] = {}
    for operator in operator_entry.operators().values():
        kinds.setdefault((operator.name, operator.version), []).append(operator.kind)
    yield table("Operator | Version | Kinds", ((*key, ", ".join(names)) for key, names in sorted(kinds.items())))


def is_in_section(path: str) -> bool:
    """Whether the field is one of the sections of an entry, such as `failover`, or lies in one."""
    return path.strip("`").partition(".")[0] in {name.strip("`") for name, value, *_ in FIELDS if not value}


def catalogue_entries() -> Blocks:
    yield "# Catalogue entries"
    yield (
        "The fields that [describe a database](../guides/unknown-software.md#describe-a-database). "
        "Editors can use the [JSON Schema](entry.schema.json). A *pattern* is a case-insensitive regular expression, searched in "
        "commands, variables and configuration files. A *time* is seconds, a range `[MIN, MAX]`, or "
        "`{of: SETTING, times: RANGE, plus: RANGE}`."
    )
    for path, value, meaning, default in sorted(FIELDS, key=lambda row: is_in_section(row[0])):
        if not value and "." not in path:
            yield from (f"## {path}", meaning)
        else:
            facts = "; ".join(filter(None, (value, default if default in ("", "required") else f"default {default}")))
            yield definitions([(f"{path} ({facts})" if facts else path, meaning)])


def causes() -> Blocks:
    yield from ("# Diagnosis causes", "What `quorate diagnose` can find.")
    yield table("Id | Cause", ((code(cause.id), text(cause.title)) for cause in diagnosis_causes.load()))
    yield from ("## Remedies", "What [`--fix`](../guides/diagnose.md#apply-the-fix) can do.")
    rows = ((code(name), text(one.title), code(*one.parameters)) for name, one in sorted(REMEDIES.items()))
    yield table("Remedy | What it does | `--param`", rows)


def faults() -> Blocks:
    yield "# Faults"
    yield "For a [simulated cluster](../guides/simulated-cluster.md). `quorate sim fault show NAME` has details and examples."
    known = map(injector.fault_named, injector.names())
    rows = ((code(one.name), text(one.about), code(*(p.name for p in one.parameters))) for one in known)
    yield table("Fault | What happens | Parameters", rows)


def alerts() -> Blocks:
    yield from ("# Alert runbooks", "One for each alert of [`quorate alerts rules`](../guides/prometheus.md).")
    rules = {rule.alert: (rule.severity, rule.for_) for rule in alerting.rules()}
    names = sorted(page.stem for page in (FOLDER.parent / "alerts").glob("*.md"))
    yield table("Alert | Severity | For", ((f"[{n}](../alerts/{n}.md)", *rules.get(n, ("", ""))) for n in names))


def json_output() -> Blocks:
    whole = schema()
    envelope = whole["properties"]
    yield from (
        "# JSON output",
        "The top-level fields of `-o json`. The [JSON Schema](schema.json) also has the nested ones.",
    )
    yield fields_table(envelope, whole)
    for kind in envelope["kind"]["enum"]:
        described = whole["definitions"][kind]
        yield from (f"## {kind}", text(described["description"]))
        yield fields_table({name: one for name, one in described["properties"].items() if name not in envelope}, whole)


def fields_table(fields: Obj, whole: Obj) -> str:
    return table("Field | Meaning", ((code(name), text(meaning_of(one, whole))) for name, one in fields.items()))


def meaning_of(field: Obj, whole: Obj) -> str:
    """Return its description, else that of the definition that it refers to."""
    name = field.get("anyOf", [{}])[0].get("$ref", "").rpartition("/")[2]
    return field.get("description") or whole["definitions"].get(name, {}).get("description", "")


def helm_chart() -> Blocks:
    chart = ROOT / "charts" / "quorate"
    body = (chart / "README.md").read_text().partition("\n")[2]
    yield from ("# Helm chart", body.replace("](values.yaml)", "](#values)").strip())
    yield from ("## Values", f"```yaml\n{(chart / 'values.yaml').read_text()}```")


def python() -> Blocks:
    yield from (
        "# Python API",
        "See [the guide](../guides/python-and-assistants.md). Other modules may change in any release.",
    )
    for name in (*sorted(api.__all__, key=lambda name: (not name.islower(), name != "Result")), "InputOptions"):
        yield f"::: quorate.api.{name}" + "\n    options: {show_if_no_docstring: true}" * (name == "InputOptions")


PAGES = (commands, checks, drills, software, catalogue_entries, causes, faults, alerts, json_output, helm_chart, python)


def files() -> dict[str, str]:
    """Return the content of each file of the reference, by its name."""
    pages = {f"{page.__name__.replace('_', '-')}.md": "\n\n".join(page()) + "\n" for page in PAGES}
    return pages | {"schema.json": json.dumps(schema(), indent=2) + "\n", SCHEMA.name: SCHEMA.read_text()}


def write(folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    for name, content in files().items():
        (folder / name).write_text(content)


if __name__ == "__main__":
    write(FOLDER)
