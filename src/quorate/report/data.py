"""Plain data (dicts, lists, scalars) as JSON and YAML. Every key and string is sanitized."""

from typing import Any

import orjson

from quorate.model.redaction import sanitize_data


def json_text(data: Any, *, is_sanitized: bool = False) -> str:
    return orjson.dumps(data if is_sanitized else sanitize_data(data), option=orjson.OPT_INDENT_2).decode() + "\n"


def json_bytes(data: Any) -> bytes:
    """Return JSON on one line, for a response, a webhook or a trace. The data may hold dataclasses."""
    return orjson.dumps(sanitize_data(data))


def yaml_text(data: Any, *, is_sanitized: bool = False) -> str:
    from quorate.kube import go_yaml

    return go_yaml.dump(data if is_sanitized else sanitize_data(data))
