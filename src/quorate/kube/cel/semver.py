"""Semantic versions in expressions (Kubernetes: the semver library)."""

import re
from typing import Any

from quorate.kube.cel.declarations import Library, declare
from quorate.kube.cel.values import CelError, Opaque
from quorate.kube.lazy_regex import lazy_regex

SEMVER = "kubernetes.Semver"
_MAX_UINT64 = 2**64 - 1
_LETTERS = lazy_regex(r"[0-9A-Za-z-]*")


def _parse(text: str, normalize: bool = False) -> Opaque:
    """Parse a version. Raises CelError if it is invalid."""
    if normalize:
        text = _normalized(text)
    if not text:
        raise CelError("Version string empty")
    parts = text.split(".", 2)
    if len(parts) != 3:
        raise CelError("No Major.Minor.Patch elements found")
    major, minor = _number(parts[0], "major"), _number(parts[1], "minor")
    head, plus, build = parts[2].partition("+")
    patch, dash, prerelease = head.partition("-")
    version = major, minor, _number(patch, "patch"), tuple(map(_prerelease_part, prerelease.split("."))) if dash else ()
    for word in build.split(".") if plus else ():
        if not word:
            raise CelError("Build meta data is empty")
        if not _LETTERS.fullmatch(word):
            raise CelError(f'Invalid character(s) found in build meta data "{word}"')
    return Opaque(SEMVER, version)


def _number(text: str, which: str) -> int:
    if re.search("[^0-9]", text):
        raise CelError(f'Invalid character(s) found in {which} number "{text}"')
    if len(text) > 1 and text[0] == "0":
        raise CelError(f'{which.capitalize()} number must not contain leading zeroes "{text}"')
    if not text or int(text) > _MAX_UINT64:
        message = "value out of range" if text else "invalid syntax"
        raise CelError(f'strconv.ParseUint: parsing "{text}": {message}')
    return int(text)


def _prerelease_part(text: str) -> str:
    """Check one part of the pre-release, which follows the dash."""
    if not text:
        raise CelError("Prerelease is empty")
    if not _LETTERS.fullmatch(text):
        raise CelError(f'Invalid character(s) found in prerelease "{text}"')
    if text.isdigit() and len(text) > 1 and text[0] == "0":
        raise CelError(f'Numeric PreRelease version must not contain leading zeroes "{text}"')
    return text


def _normalized(text: str) -> str:
    """Remove a leading "v" and leading zeros, and add missing numbers."""
    parts = text.removeprefix("v").split(".", 2)
    for i, part in enumerate(parts):
        bare = part.lstrip("0")
        if len(part) > 1:
            parts[i] = bare if re.match("[0-9]", bare) else "0" + bare
    if len(parts) < 3 and re.search("[-+]", parts[-1]):
        raise CelError("short version cannot contain PreRelease/Build meta data")
    return ".".join([*parts, "0", "0"][: max(3, len(parts))])


def _is_semver(text: str, normalize: bool = False) -> bool:
    try:
        _parse(text, normalize)
    except CelError:
        return False
    return True


def _sort_key(version: Opaque) -> tuple[Any, ...]:
    major, minor, patch, prerelease = version.value
    # A version with a pre-release comes before the release; numbers before words.
    parts = tuple((0, int(m), "") if m.isdigit() else (1, 0, m) for m in prerelease)
    return major, minor, patch, not prerelease, parts


def _compare(a: Opaque, b: Opaque) -> int:
    return (_sort_key(a) > _sort_key(b)) - (_sort_key(a) < _sort_key(b))


def library() -> Library:
    return declare(
        [
            ("semver(string)", SEMVER, _parse),
            ("semver(string, bool)", SEMVER, _parse),
            ("isSemver(string)", "bool", _is_semver),
            ("isSemver(string, bool)", "bool", _is_semver),
            (f"{SEMVER}|major()", "int", lambda v: v.value[0]),
            (f"{SEMVER}|minor()", "int", lambda v: v.value[1]),
            (f"{SEMVER}|patch()", "int", lambda v: v.value[2]),
            (f"{SEMVER}|isLessThan({SEMVER})", "bool", lambda a, b: _compare(a, b) < 0),
            (f"{SEMVER}|isGreaterThan({SEMVER})", "bool", lambda a, b: _compare(a, b) > 0),
            (f"{SEMVER}|compareTo({SEMVER})", "int", _compare),
        ]
    )
