"""Converts the values of the command line as typer does, but without pydantic where that is simple.

To import pydantic and to make a validator for each parameter takes a quarter of a second, much of the time of most commands.
"""

import os
from pathlib import Path
from typing import Any, get_args


class SimpleValues:
    """Stands for typer's own conversion of a parameter, to which it leaves all values that are not simple, or wrong."""

    def coerce(self, value: Any, param: Any, ctx: Any) -> Any:
        if value is None:
            return () if param.multiple or param.nargs == -1 else None
        kind, info = param.type_descriptor.annotation, param.type_descriptor.parameter_info
        try:
            if param.multiple or param.nargs == -1:
                return [converted(v, get_args(kind)[0], info) for v in value]
            return converted(value, kind, info)
        except ValueError:
            param._runtime_param = None  # typer makes its own now
            return param.get_runtime_param().coerce(value, param=param, ctx=ctx)


def converted(value: Any, kind: type, info: Any) -> Any:
    """Return a text, a default, a readable file, "-" or a whole number. Raises ValueError for everything else."""
    if info.parser is None and isinstance(value, kind):
        return value
    if kind is Path and os.access(value, os.R_OK) and (info.dir_okay if os.path.isdir(value) else info.file_okay):
        return Path(value)
    if kind is Path and value == "-" and not os.path.lexists(value):
        return Path(value)
    if kind is int and value.isascii() and value.isdecimal():
        number = int(value)
        if (info.min is None or number >= info.min) and (info.max is None or number <= info.max):
            return number
    raise ValueError(value)
