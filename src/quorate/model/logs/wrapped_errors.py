"""Wrapped errors, as in "no subnets found: no credentials": the last one caused the others."""

from collections.abc import Iterable

from quorate.kube.regexes import lazy_regex
from quorate.software.log_phrases import Phrase

Found = tuple[Phrase, dict[str, str]]
"""A phrase that a line matches, with its captures."""
_BETWEEN = lazy_regex(r"[^:.,;]{0,40}: ")


def innermost(text: str, best: Found, others: Iterable[Found]) -> Found:
    """Return the innermost error wrapped by the line's best match; that match if it wraps none."""
    found = best[0].regex.search(text)
    end = found.end() if found is not None else len(text)
    for phrase, names in others:
        inner = phrase.regex.search(text, end) if not phrase.is_own and phrase is not best[0] else None
        if inner is not None and _BETWEEN.match(text[end : inner.start()]):
            return phrase, names
    return best
