"""How commands are declared with click: their help, their parameters, and the types of values."""

import re
import textwrap
from collections.abc import Callable, Iterable
from dataclasses import fields
from functools import partial, wraps
from itertools import pairwise, takewhile
from pathlib import Path
from typing import Any

import click
from click.shell_completion import CompletionItem

from quorate.errors import UsageError
from quorate.system.program import as_called

Decorator = Callable[[Callable[..., Any]], Callable[..., Any]]
Candidates = Callable[[dict[str, Any]], Iterable[str]]
"""Returns the words that may complete a parameter, given the values of those that were typed before it."""
ARGUMENTS = "quorate.arguments"
"""The key of `Context.meta` for the words after the command's name."""
TYPED = "quorate.typed"
"""The key for the same words as they were typed, with the values of flags: --dry-run=server."""
_FLAG_VALUES = {"true": True, "false": False}
_DRY_RUN_VALUES = {"client": True, "server": True, "none": False}
_MAY_BE_EMPTY = ("--job", "--alertmanager", "--cluster-label")
"""Options for which "" means "any", or overrides an environment variable."""
_METAVARS = {"integer": "N", "integer range": "N", "directory": "DIR"}


def _start_debug_log(ctx: click.Context, _: click.Parameter, is_on: bool) -> None:
    if is_on and not ctx.resilient_parsing:
        from quorate.report import debug_log

        debug_log.start()


class Command(click.Command):
    """A command whose function returns the exit code, and whose epilog keeps the layout of its examples. Each has --debug."""

    def __init__(self, *arguments: Any, **settings: Any) -> None:
        super().__init__(*arguments, **settings)
        debug = _Option(
            ["--debug"],
            is_flag=True,
            is_eager=True,
            expose_value=False,
            callback=_start_debug_log,
            help="Log requests, queries and decisions on stderr.",
        )
        self.params = [*self.params, debug]

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        ctx.meta[TYPED] = tuple(args)
        args, turned_off = self._with_kubectl_spellings(args)
        ctx.meta[ARGUMENTS] = tuple(args)
        if not ctx.resilient_parsing and getattr(self, "invoke_without_command", True):  # else its subcommand does
            self._check_values(args)
        rest = super().parse_args(ctx, args)
        for param in self.params:
            is_both = turned_off.intersection(param.opts) and ctx.params.get(param.name or "")
            refuse_if(is_both and not ctx.resilient_parsing, f"{param.opts[-1]} is turned both on and off")
        return rest

    def _with_kubectl_spellings(self, args: list[str]) -> tuple[list[str], set[str]]:
        """Accept -n=shop, --all-namespaces=true and --dry-run=client, as kubectl does. Also return the flags set to false."""
        flags, valued = option_names(self, flags=True), option_names(self)
        words: list[str] = []
        turned_off: set[str] = set()
        for number, word in enumerate(args):
            name, sign, value = word.partition("=")
            is_on = (_FLAG_VALUES | _DRY_RUN_VALUES if name == "--dry-run" else _FLAG_VALUES).get(value)
            if word == "--":
                return words + args[number:], turned_off
            if not sign or (number and args[number - 1] in valued):
                words.append(word)
            elif name in flags and is_on is not None:
                words += [name] * is_on
                turned_off |= set() if is_on else {name}
            else:
                words += [name, value] if name in valued and (len(name) == 2 or not value) else [word]
        return words, turned_off

    def _check_values(self, args: list[str]) -> None:
        """An unset shell variable must not select the current cluster or all workloads, skip a check, or swallow --dry-run."""
        flags, valued = option_names(self, flags=True), option_names(self)
        for name, value in pairwise(["", *takewhile(lambda word: word != "--", args)]):
            if name in valued:
                refuse_if(value in flags | valued, f"{name} needs a value, but {value} follows")
                refuse_if(not value and name not in _MAY_BE_EMPTY, f"{name} is empty: is a shell variable unset?")
            else:
                refuse_if(not value, "an argument is empty: is a shell variable unset?")

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the command's own options first, then those that it shares with others."""
        sections: dict[str, list[tuple[str, str]]] = {"Options": []}
        for param in self.get_params(ctx):
            if isinstance(param, click.Option) and (record := param.get_help_record(ctx)):
                sections.setdefault(getattr(param, "section", "Options"), []).append((record[0], as_called(record[1])))
        for title, records in sections.items():
            with formatter.section(title):
                formatter.write_dl(records, col_max=26)
        if isinstance(self, click.Group):
            self.format_commands(ctx, formatter)

    def invoke(self, ctx: click.Context) -> None:
        if exit_code := super().invoke(ctx):
            ctx.exit(exit_code)

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Lay out examples, which are indented, and paragraphs, which are not."""
        for line in ("", *re.sub(r"^(\S.*)\n(?=\S)", r"\1 ", as_called(self.epilog or ""), flags=re.M).splitlines()):
            formatter.write(textwrap.indent("\n".join(_wrap(line, formatter.width - 2)), "  ") + "\n")


class Group(Command, click.Group):
    command_class = Command

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """As kubectl does, accept the options of a command before its name. Their order is kept: the last one wins."""
        if args and args[0].startswith("-") and not self.invoke_without_command:
            for number, word in enumerate(takewhile(lambda word: word != "--", args)):
                found = self.get_command(ctx, word) if word in self.names(ctx) else None
                if found and args[number - 1] not in valued_options(found, ctx):  # a namespace may be named "audit"
                    return super().parse_args(ctx, [word, *args[:number], *args[number + 1 :]])
        return super().parse_args(ctx, args)

    def names(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands, also of those that the help does not list."""
        return self.list_commands(ctx)

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(self.commands)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List each command with the whole first sentence of its help."""
        commands = {name: self.get_command(ctx, name) for name in self.list_commands(ctx)}
        with formatter.section("Commands"):
            formatter.write_dl([(name, c.get_short_help_str(1000)) for name, c in commands.items() if c is not None])


def option_names(command: click.Command, *, flags: bool = False) -> set[str]:
    """Return the spellings of the options that take a value, or else of the flags."""
    return {name for p in command.params if isinstance(p, click.Option) and p.is_flag == flags for name in p.opts}


def valued_options(command: click.Command, ctx: click.Context) -> set[str]:
    """Return the options that take a value, of a command and of all below it."""
    below = [command.get_command(ctx, n) for n in command.list_commands(ctx)] if isinstance(command, Group) else []
    return option_names(command).union(*(valued_options(one, ctx) for one in below if one))


def _wrap(line: str, width: int) -> list[str]:
    """Wrap a paragraph, or the comment beside a command. The command stays whole, so that it can be pasted."""
    columns = re.match(r"\s+\S.*\s{2,}|\s{10,}", line)
    if len(line) <= width or (columns is None and line[0] == " "):
        return [line]
    before, command = columns[0] if columns is not None else "", []
    if len(before) > width / 2:  # too little space beside it
        before, command = " " * 6, [before.rstrip()] if before.strip() else []
    comment = line[columns.end() if columns is not None else 0 :]
    return command + textwrap.wrap(comment, width, initial_indent=before, subsequent_indent=" " * len(before))


class _Option(click.Option):
    def __init__(self, *names: Any, section: str = "Options", **settings: Any) -> None:
        super().__init__(*names, **settings)
        self.section = section
        """Its heading in the help."""

    def make_metavar(self, ctx: click.Context) -> str:
        """Name a value after its type, and a text after the last word of its option."""
        name = self.opts[-1].rpartition("-")[2] if self.type is click.STRING else self.type.name
        return self.metavar or _METAVARS.get(name, name.upper())

    def get_help_extra(self, ctx: click.Context) -> Any:
        """Leave out ranges and empty defaults."""
        extra = super().get_help_extra(ctx)
        extra.pop("range", None)
        if not self.default:
            extra.pop("default", None)
        return extra


def command(epilog: str, name: str | None = None, **settings: Any) -> Callable[[Callable[..., Any]], Command]:
    return click.command(name, cls=Command, epilog=epilog, **settings)


def group(epilog: str, **settings: Any) -> Callable[[Callable[..., Any]], Group]:
    return click.group(cls=Group, epilog=epilog, **settings)


def option(*names: str, complete: Candidates | None = None, **settings: Any) -> Decorator:
    """As `click.option`. The long name comes after the short one."""
    return click.option(*names, cls=_Option, show_default=True, **{"shell_complete": _completion(complete), **settings})


def argument(name: str, complete: Candidates | None = None, **settings: Any) -> Decorator:
    return click.argument(name, **{"shell_complete": _completion(complete), **settings})


flag = partial(option, is_flag=True)
repeatable = partial(option, multiple=True)


def candidates(find: Candidates, typed: dict[str, Any], prefix: str) -> list[str]:
    """Return the words that begin with `prefix`. A completion must not fail or print, so any error gives none."""
    try:
        return [word for word in dict.fromkeys(find(typed)) if word and word.startswith(prefix)]
    except Exception:  # no cluster, no permission, no such kind
        return []


def _completion(find: Candidates | None) -> Callable[[click.Context, click.Parameter, str], list[str]] | None:
    return None if find is None else lambda ctx, _, prefix: candidates(find, ctx.params, prefix)


def combined(*decorators: Decorator) -> Decorator:
    """Return one decorator for all of these, in the order of the help."""

    def decorate(function: Callable[..., Any]) -> Callable[..., Any]:
        for decorator in reversed(decorators):
            function = decorator(function)
        return function

    return decorate


def section(title: str, *decorators: Decorator) -> Decorator:
    """As `combined`, for options that the help lists under a heading of their own."""

    def decorate(function: Callable[..., Any]) -> Callable[..., Any]:
        count = len(getattr(function, "__click_params__", ()))
        function = combined(*decorators)(function)
        for param in function.__click_params__[count:]:  # type: ignore[attr-defined]
            param.section = title
        return function

    return decorate


def gathered(name: str, kind: type) -> Decorator:
    """Hand the parameters that are fields of the dataclass `kind` to the command as one object, `name`."""

    def decorate(function: Callable[..., Any]) -> Callable[..., Any]:
        @wraps(function)
        def call(**given: Any) -> Any:
            given[name] = kind(**{field.name: given.pop(field.name) for field in fields(kind) if field.name in given})
            return function(**given)

        return call

    return decorate


class OneOf(click.ParamType[str, str]):
    """One of some words. `what` names them in the error."""

    def __init__(self, what: str, *words: str) -> None:
        self.what, self.name, self.words = what, what.split()[-1], words

    def convert(self, value: str, param: click.Parameter | None, ctx: click.Context | None) -> str:
        if value not in self.words:
            raise UsageError(f"no such {self.what}: {value} ({', '.join(self.words)})")
        return value

    def shell_complete(self, ctx: click.Context, param: click.Parameter, incomplete: str) -> list[CompletionItem]:
        return [CompletionItem(word) for word in self.words if word.startswith(incomplete)]


class Parsed(click.ParamType[Any, str]):
    """What `parse` makes of a text. The message of its ValueError follows the option and, if `quotes`, the text."""

    def __init__(self, name: str, parse: Callable[[str], Any], *, quotes: bool = True) -> None:
        self.name, self.parse, self.quotes = name, parse, quotes

    def convert(self, value: str, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        return self.value_of(param.opts[-1] if param else self.name, value)

    def value_of(self, option_name: str, text: str) -> Any:
        """Raises UsageError."""
        try:
            return self.parse(text)
        except ValueError as error:
            raise UsageError(f"{option_name}{f' {text}' if self.quotes else ''}: {error}") from None


def pair(form: str, example: str, *, may_be_empty: bool = False) -> Parsed:
    """Return the type of a (name, value) that is written as `form`, such as KEY=VALUE."""

    def parse(text: str) -> tuple[str, str]:
        name, sign, value = (part.strip() for part in text.partition("="))
        if not (name and sign and (value or may_be_empty)):
            raise ValueError(f"write it as {form}, e.g. {example}")
        return name, value

    return Parsed(form, parse)


def _duration(text: str) -> int:
    from quorate.kube.times import parse_duration

    return parse_duration(text)


def is_positive_quantity(text: str) -> bool:
    from quorate.kube import quantity

    try:
        return quantity.parse(text) > 0
    except ValueError:
        return False


DURATION = Parsed("duration", _duration, quotes=False)
"""Such as 1h30m; the value is in microseconds."""
PATH = click.Path(path_type=Path)
FILE = click.Path(path_type=Path, dir_okay=False)
FOLDER = click.Path(path_type=Path, file_okay=False)
PORT = click.IntRange(0, 65535)
POSITIVE = click.IntRange(min=1)


def refuse_if(condition: object, message: str) -> None:
    """Raise UsageError if options contradict each other, or lack the one that they belong to."""
    if condition:
        raise UsageError(message)
