"""The token and the test result that `quorate watch` is given."""

import os
import secrets
from pathlib import Path

import orjson

from quorate.cli.errors import UsageError
from quorate.kube.clock import HOUR, Duration
from quorate.kube.times import parse_duration

TOKEN_VARIABLE = "QUORATE_WATCH_TOKEN"
MIN_TOKEN_LENGTH = 16


def token_of(file: Path | None) -> tuple[str, bool]:
    """Return the token, and whether it is a new one. Raises UsageError."""
    if file is None and not os.environ.get(TOKEN_VARIABLE):
        return secrets.token_urlsafe(24), True
    text = os.environ[TOKEN_VARIABLE] if file is None else _read("--token-file", file).decode(errors="replace")
    token = text.strip()
    if len(token) < MIN_TOKEN_LENGTH or not (token.isascii() and token.isprintable()) or " " in token:
        where = TOKEN_VARIABLE if file is None else f"--token-file {file}"
        raise UsageError(
            f"{where}: a token is one word of at least {MIN_TOKEN_LENGTH} characters; make one with: openssl rand -hex 16"
        )
    return token, False


def tested_of(file: Path | None) -> tuple[str, bool]:
    """Return the summary of a result of `quorate watch test`, and whether it has failed. Raises UsageError."""
    if file is None:
        return "", False
    try:
        result = orjson.loads(_read("--tested", file))
        summary, passed = result["summary"], result["passed"]
    except (ValueError, KeyError, TypeError):
        summary = passed = None
    if not (isinstance(summary, str) and isinstance(passed, bool)):
        raise UsageError(f"--tested {file}: this is not what quorate watch test -o json prints")
    return summary, not passed


def kept_for(text: str) -> Duration:
    try:
        duration = parse_duration(text)
    except ValueError as error:
        raise UsageError(f"--keep: {error}") from None
    if not HOUR <= duration <= 90 * 24 * HOUR:
        raise UsageError(f"--keep: between 1h and 90d, not {text}")
    return duration


def _read(option: str, file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise UsageError(f"{option} {file}: {error.strerror}") from None
