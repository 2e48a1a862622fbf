"""Plain data (dicts, lists, scalars) as JSON, YAML and CSV. Every key and string is sanitized."""

import io
from collections.abc import Mapping, Sequence
from typing import Any

import orjson

from quorate.model.redaction import sanitize, sanitize_data


def json_text(data: Any, *, exact: bool = False) -> str:
    """`exact`: the data holds generated files, which are not sanitized."""
    return orjson.dumps(data if exact else sanitize_data(data), option=orjson.OPT_INDENT_2).decode() + "\n"


def json_bytes(data: Any) -> bytes:
    """Return JSON on one line, for a response, a webhook or a trace. The data may hold dataclasses."""
    return orjson.dumps(sanitize_data(data))


def yaml_text(data: Any, *, exact: bool = False) -> str:
    from quorate.kube import go_yaml

    return go_yaml.dump(data if exact else sanitize_data(data))


def csv_text(rows: Sequence[Mapping[str, Any]]) -> str:
    """Return a line for each row, below the keys of the first. A list becomes words."""
    import csv

    out = io.StringIO()
    writer = csv.DictWriter(out, [sanitize(key) for key in rows[0]] if rows else [], lineterminator="\n")
    writer.writeheader()
    writer.writerows({key: _cell(value) for key, value in row.items()} for row in sanitize_data(rows))
    return out.getvalue()


def _cell(value: Any) -> Any:
    value = " ".join(value) if isinstance(value, list) else value
    return f"'{value}" if isinstance(value, str) and value.startswith(("=", "+", "@")) else value  # no formulas
