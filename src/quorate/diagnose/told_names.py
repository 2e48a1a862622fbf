"""Names for the placeholders of commands, from the commands and messages in a text that somebody pasted."""

import re
from collections.abc import Iterable
from functools import lru_cache

from quorate.kube.lazy_regex import lazy_regex

_HELM = lazy_regex(
    r"\bhelm3?(?P<before>(?: +-\S+(?:[ =][^\s-]\S*)?)*?) +(?:upgrade|install|uninstall|delete|rollback|history|status|get \w+)\b(?P<rest>[^\n|;&`]*)"
)
_SWITCHES = (
    "-i",
    "--install",
    "--wait",
    "--atomic",
    "--debug",
    "--dry-run",
    "--force",
    "--create-namespace",
    "--devel",
)
"""Options of Helm without a value."""
_NAME = lazy_regex(r"[a-z0-9][a-z0-9.-]*")
_RELEASE = lazy_regex(
    r"meta\.helm\.sh/release-name\W+(?:must (?:be set to|equal) \W*)?([a-z0-9][a-z0-9.-]*)|\brelease:? \"?([a-z0-9][a-z0-9.-]*)\"? (?:failed|in namespace)"
)
_NAMESPACE = lazy_regex(
    r"(?:\s-n(?!ame\b)[ =]?|--namespace[ =]|\bnamespace:? \"|^\s*namespace: +)([a-z0-9][a-z0-9-]*)", re.I | re.M
)


@lru_cache(maxsize=8)
def told_names(text: str) -> dict[str, str]:
    """Return the "release" and the "namespace" that a text names; "" unless it names exactly one."""
    releases = [name for found in _HELM.finditer(text) if (name := _first_argument(found["rest"].split()))]
    releases = releases or [first or second for first, second in _RELEASE.findall(text)]
    return {"release": _only(releases), "namespace": _only(_NAMESPACE.findall(text))}


def _first_argument(words: list[str]) -> str:
    """Return the first word that is neither an option nor its value, if it is a name."""
    is_value = False
    for word in words:
        if is_value:
            is_value = False
        elif word.startswith("-"):
            # "-nshop" has its value with it.
            is_value = "=" not in word and word not in _SWITCHES and (word.startswith("--") or len(word) == len("-n"))
        else:
            return word if _NAME.fullmatch(word) else ""
    return ""


def _only(names: Iterable[str]) -> str:
    found = set(names)
    return found.pop() if len(found) == 1 else ""
