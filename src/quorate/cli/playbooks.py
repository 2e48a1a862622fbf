"""quorate playbooks: list and print playbooks, list the checks that they can use, and verify the user's own."""

import json
import sys
from pathlib import Path
from typing import Annotated, Any

from quorate.cli import diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Argument, Option

EPILOG = """\
Examples:
  quorate playbooks                               list the built-in playbooks
  quorate playbooks KubePodCrashLooping           print its YAML, as a template for your own
  quorate playbooks --checks                      list the checks for steps and rules
  quorate playbooks --verify ./playbooks          verify your own, e.g. in CI
  quorate diagnose sts/kafka --playbooks ./playbooks --playbook my-kafka
"""
FORMATS = ("text", "json", "yaml")


def playbooks(
    name: Annotated[
        str | None, Argument(help="Print this one's YAML.", metavar="NAME", autocompletion=diagnose_complete.playbook)
    ] = None,
    checks: Annotated[bool, Option("--checks", help="List the checks that a playbook can use.")] = False,
    verify: Annotated[Path | None, Option(help="Verify the playbooks and phrases of this folder.")] = None,
    output: Annotated[
        str, Option("--output", "-o", help="text, json or yaml.", metavar="FORMAT", autocompletion=one_of(*FORMATS))
    ] = "text",
) -> None:
    """List the playbooks of quorate diagnose, or the checks that they can use."""
    check_format(output, FORMATS)
    if verify is not None:
        _verify(verify)
    elif checks:
        _checks(output)
    elif name is not None:
        _print_playbook(name)
    else:
        _list(output)


def _verify(folder: Path) -> None:
    from quorate.diagnose.playbook import PlaybookError
    from quorate.diagnose.playbook_file import parse
    from quorate.software.log_phrases import has_phrases
    from quorate.software.log_phrases import parse as parse_phrases
    from quorate.sources.alerts import InputError, read_playbooks

    errors = []
    try:
        files = read_playbooks(folder)
    except InputError as error:
        raise UsageError(str(error)) from None
    for path, text in files:
        try:
            if has_phrases(text):
                phrases = parse_phrases(text, path)
                print(f"{path}: {len(phrases)} phrases of {phrases[0].software if phrases else 'nobody'}")
                continue
            book = parse(text, path)
            print(f"{path}: {book.name}: {len(book.steps)} steps, {len(book.rules)} rules")
        except PlaybookError as error:
            errors.append(str(error))
    for line in errors:
        print(f"quorate: {line}", file=sys.stderr)
    if errors:
        sys.exit(2)


def _checks(output: str) -> None:
    from quorate.diagnose.checks import describe, names

    rows = [{"name": name, "about": describe(name)} for name in names()]
    _print(rows, output, ("name", "about"))


def _print_playbook(name: str) -> None:
    from importlib import resources

    from quorate.diagnose.playbook import FOLDER, built_in_names
    from quorate.kube.suggestions import nearest

    if name not in built_in_names():
        suggestions = nearest(name, built_in_names())
        hint = f"did you mean {', '.join(suggestions)}?" if suggestions else "quorate playbooks lists them"
        raise UsageError(f"no such playbook: {name} ({hint})")
    print(resources.files(FOLDER).joinpath(f"{name}.yaml").read_text(encoding="utf-8"), end="")


def _list(output: str) -> None:
    from quorate.diagnose.playbook import built_in, built_in_names

    rows = []
    for name in built_in_names():
        book = built_in(name)
        rows.append(
            {
                "name": name,
                "title": book.title,
                "source": book.source,
                "kinds": list(book.kinds),
                "alerts": list(book.alerts),
                "symptoms": list(book.symptoms),
                "steps": len(book.steps),
                "rules": len(book.rules),
            }
        )
    _print(rows, output, ("name", "title", "source"))


def _print(rows: list[dict[str, Any]], output: str, columns: tuple[str, ...]) -> None:
    if output == "json":
        print(json.dumps(rows, indent=2))
    elif output == "yaml":
        from quorate.kube import go_yaml

        print(go_yaml.dump(rows), end="")
    else:
        widths = [max(len(str(row[c])) for row in rows) for c in columns]
        for row in rows:
            print("  ".join(f"{row[c]!s:<{w}}" for c, w in zip(columns, widths, strict=True)).rstrip())
