"""Reads a plain and valid command line without typer, from the same declarations and with the same result.

Everything else is left to typer: help, mistakes, subcommands, completion, joined short options, rare kinds of values.
"""

import os
from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from types import NoneType, UnionType
from typing import Any, NamedTuple, Union, get_args, get_origin

from quorate.cli.commands import NAMES
from quorate.cli.parameters import Option, Parameter, declared
from quorate.cli.values import converted

UNDERSTOOD = {"help", "metavar", "autocompletion", "show_default", "hidden", "min", "max", "file_okay", "dir_okay"}
"""The settings of a parameter that are followed here, or that only concern help and completion."""
_REQUIRED = object()


class _Parameter(NamedTuple):
    name: str
    declared: Parameter
    kind: type
    is_list: bool
    default: Any


def plain_call(words: list[str]) -> "partial[None] | None":
    """Return the command's function with its arguments; None if typer has to read these words."""
    if not words or words[0] not in NAMES or os.name == "nt":  # there typer expands patterns, as a shell does elsewhere
        return None
    module = import_module(f"quorate.cli.{words[0]}")
    if hasattr(module, "app") or hasattr(module, "COMMAND_CLASS"):
        return None
    command = getattr(module, words[0])
    try:
        parameters = list(_parameters(command))
        given = _given(parameters, getattr(module, "REWRITE", list)(words[1:]))
        return partial(command, **{p.name: _value(p, given.get(p.name)) for p in parameters})
    except ValueError:
        return None


def _parameters(command: Callable[..., None]) -> Iterator[_Parameter]:
    """Raises ValueError for one that only typer understands."""
    code = command.__code__
    defaults = dict(zip(code.co_varnames[: code.co_argcount][::-1], (command.__defaults__ or ())[::-1], strict=False))
    defaults.update(command.__kwdefaults__ or {})
    for name in code.co_varnames[: code.co_argcount + code.co_kwonlyargcount]:
        annotation = command.__annotations__[name]
        parameter = declared(annotation)
        if parameter is None:
            raise ValueError(name)
        # An eager option, such as --schema, does something else in place of the command, and nothing if it is absent.
        if parameter.settings.keys() - UNDERSTOOD and not parameter.settings.get("is_eager"):
            raise ValueError(name)
        kind = get_args(annotation)[0]
        if get_origin(kind) in (Union, UnionType):
            (kind,) = set(get_args(kind)) - {NoneType}
        is_list = get_origin(kind) is list
        yield _Parameter(
            name, parameter, get_args(kind)[0] if is_list else kind, is_list, defaults.get(name, _REQUIRED)
        )


def _given(parameters: list[_Parameter], words: list[str]) -> dict[str, list[Any]]:
    """Return the texts for each parameter that has any, and True for flags. Raises ValueError."""
    options = {
        name: p
        for p in parameters
        if isinstance(p.declared, Option) and not p.declared.settings.get("is_eager")
        for name in p.declared.names or [f"--{p.name.replace('_', '-')}"]
    }
    given: dict[str, list[Any]] = {}
    arguments: list[str] = []
    rest = iter(words)
    for word in rest:
        if word == "--":
            arguments += rest
        elif word == "-" or not word.startswith("-"):
            arguments.append(word)
        else:
            name, sign, text = word.partition("=") if word.startswith("--") else (word, "", "")
            option = options.get(name)
            if option is None or (option.kind is bool and sign):
                raise ValueError(word)
            value = True if option.kind is bool else text if sign else next(rest, None)
            if value is None:
                raise ValueError(word)
            given.setdefault(option.name, []).append(value)
    return given | _by_position([p for p in parameters if not isinstance(p.declared, Option)], arguments)


def _by_position(parameters: list[_Parameter], words: list[str]) -> dict[str, list[Any]]:
    if any(p.is_list for p in parameters[:-1]):
        raise ValueError("a list before other arguments")
    given = {p.name: words[i:] if p.is_list else words[i : i + 1] for i, p in enumerate(parameters)}
    if sum(map(len, given.values())) < len(words):
        raise ValueError(words[-1])
    return given


def _value(parameter: _Parameter, given: list[Any] | None) -> Any:
    """Raises ValueError."""
    if given:
        values = [converted(value, parameter.kind, parameter.declared) for value in given]
        return values if parameter.is_list else values[-1]
    if parameter.default is None:
        return None
    if parameter.is_list or type(parameter.default) is not parameter.kind:
        raise ValueError(parameter.name)
    return parameter.default
