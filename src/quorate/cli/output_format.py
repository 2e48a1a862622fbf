"""Printing a result as JSON or YAML."""

import re
from typing import Any


def print_data(data: Any, output: str) -> None:
    """Print JSON if `output` is "json", and else YAML."""
    if output == "json":
        import orjson

        print(orjson.dumps(as_unicode(data), option=orjson.OPT_INDENT_2).decode())
    else:
        from quorate.kube import go_yaml

        print(go_yaml.dump(as_unicode(data)), end="")


def as_unicode(data: Any) -> Any:
    """Return the data with U+FFFD for the bytes of file names that are not UTF-8, which JSON and YAML cannot hold."""
    if isinstance(data, dict):
        return {as_unicode(key): as_unicode(value) for key, value in data.items()}
    if isinstance(data, list | tuple):
        return [as_unicode(item) for item in data]
    return re.sub(r"[\ud800-\udfff]", "\ufffd", data) if isinstance(data, str) and not data.isascii() else data
