"""Only quorate.report writes to stdout and stderr, or makes a page or XML: nothing can go round its boundary for untrusted text."""

import ast
from collections.abc import Iterator
from pathlib import Path

SOURCE = Path(__file__).parents[2] / "src" / "quorate"
WRITERS = {
    *("print", "input", "sys.stdout", "sys.stderr", "sys.__stdout__", "sys.__stderr__"),
    *("click.echo", "click.secho", "click.confirm", "click.prompt", "traceback.print_exc", "traceback.print_exception"),
}
LIBRARIES = {"rich", "jinja2", "markupsafe", "junitparser"}
HARMLESS = {"isatty", "flush", "fileno"}
EXCEPTIONS = {
    "cli/alerts.py": "the user's own command, which `silence` runs, writes to stderr if stdout is for a program",
    "cli/main.py": "it discards the streams when their reader has ended",
    "simulator/server/api.py": "the traceback of a bug in the simulator, which lies below quorate.report",
    "rehearse/what_if/child.py": "stdout is a pipe to the parent process",
    "sources/cluster/kubeconfig.py": "a login plugin may talk to its user",
}


def writers_in(code: str) -> Iterator[str]:
    nodes = list(ast.walk(ast.parse(code)))
    inspected = {node.value for node in nodes if isinstance(node, ast.Attribute) and node.attr in HARMLESS}
    for node in nodes:
        match node:
            case ast.Call(func=ast.Name(id=name)) if name in WRITERS:
                yield name
            case ast.Attribute(value=ast.Name(id=module), attr=name) if (
                f"{module}.{name}" in WRITERS and node not in inspected
            ):
                yield f"{module}.{name}"
            case ast.ImportFrom(module=str(module)):
                names = (f"{module}.{alias.name}" for alias in node.names)
                yield from (name for name in names if name in WRITERS or name.partition(".")[0] in LIBRARIES)
            case ast.Import():
                yield from (alias.name for alias in node.names if alias.name.partition(".")[0] in LIBRARIES)


def test_only_the_report_package_writes() -> None:
    words = ("print", "input(", "stdout", "stderr", "click", *LIBRARIES)
    codes = {path.relative_to(SOURCE).as_posix(): path.read_text() for path in SOURCE.rglob("*.py")}
    found = {name: set(writers_in(code)) for name, code in codes.items() if any(word in code for word in words)}
    outside = {name: used for name, used in found.items() if used and not name.startswith("report/")}
    assert {name: used for name, used in outside.items() if name not in EXCEPTIONS} == {}
    assert outside.keys() == EXCEPTIONS.keys(), "an exception is no longer needed"
    assert [name for name, used in found.items() if name.startswith("report/") and used & WRITERS] == [
        "report/output.py"
    ]


def test_each_way_to_write_is_found() -> None:
    code = "import rich.console\nfrom sys import stderr\nprint(1)\nsys.stdout.write('')\nsys.stdout.isatty()\nformats.print('')"
    assert sorted(writers_in(code)) == ["print", "rich.console", "sys.stderr", "sys.stdout"]
