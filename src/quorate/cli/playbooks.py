"""quorate playbooks: list and print playbooks, list the checks that they can use, and verify the user's own."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from quorate.cli.options import Typed, text_output
from quorate.cli.parsing import PATH, argument, command, flag, option
from quorate.errors import UsageError
from quorate.report.document import table
from quorate.report.output import echo, print_data, show

EPILOG = """\
Examples:
  quorate playbooks                               list the built-in playbooks
  quorate playbooks KubePodCrashLooping           print its YAML, as a template for your own
  quorate playbooks --checks                      list the checks for steps and rules
  quorate playbooks --verify ./playbooks          verify your own, e.g. in CI
  quorate diagnose sts/kafka --playbooks ./playbooks --playbook my-kafka
"""


def playbook_names(_: Typed) -> Iterable[str]:
    from quorate.diagnose.playbook import built_in_names

    return built_in_names()


@command(EPILOG)
@argument("name", required=False, complete=playbook_names, help="Print this one's YAML.")
@flag("--checks", help="List the checks that a playbook can use.")
@option("--verify", type=PATH, metavar="DIR", help="Verify the playbooks and phrases of this folder.")
@text_output
def playbooks(name: str | None, checks: bool, verify: Path | None, output: str) -> int:
    """List the playbooks of quorate diagnose, or the checks that they can use."""
    from quorate.diagnose.playbook import built_in, built_in_names
    from quorate.diagnose.playbook_checks import CHECKS

    if verify is not None:
        return _verify(verify)
    if checks:
        _print(
            [{"name": name, "about": check.__doc__} for name, check in sorted(CHECKS.items())],
            output,
            ("name", "about"),
        )
    elif name is not None:
        _print_playbook(name)
    else:
        rows = [
            {key: getattr(book, key) for key in ("name", "title", "source", "kinds", "alerts", "symptoms")}
            | {"steps": len(book.steps), "rules": len(book.rules)}
            for book in map(built_in, built_in_names())
        ]
        _print(rows, output, ("name", "title", "source"))
    return 0


def _verify(folder: Path) -> int:
    from quorate.diagnose import playbook
    from quorate.errors import ConfigError
    from quorate.software import log_phrases
    from quorate.sources.alerts import read_playbooks

    exit_code = 0
    for path, text in read_playbooks(folder):
        try:
            if log_phrases.has_phrases(text):
                phrases = log_phrases.parse(text, path)
                echo(f"{path}: {len(phrases)} phrases of {phrases[0].software if phrases else 'nobody'}")
            else:
                book = playbook.parse(text, path)
                echo(f"{path}: {book.name}: {len(book.steps)} steps, {len(book.rules)} rules")
        except ConfigError as error:
            echo(f"quorate: {error}", err=True)
            exit_code = 2
    return exit_code


def _print_playbook(name: str) -> None:
    from importlib import resources

    from quorate.diagnose.playbook import FOLDER, built_in_names
    from quorate.kube.suggestions import nearest

    if name not in built_in_names():
        suggestions = nearest(name, built_in_names())
        hint = f"did you mean {', '.join(suggestions)}?" if suggestions else "quorate playbooks lists them"
        raise UsageError(f"no such playbook: {name} ({hint})")
    echo(resources.files(FOLDER).joinpath(f"{name}.yaml").read_text(encoding="utf-8"), end="", redact=False)


def _print(rows: list[dict[str, Any]], output: str, columns: tuple[str, ...]) -> None:
    if output != "text":
        print_data(rows, output)
        return
    show(table((), ([row[column] for column in columns] for row in rows)))
