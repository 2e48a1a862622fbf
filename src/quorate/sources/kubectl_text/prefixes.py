"""The pod that wrote a log which was pasted without its command: some logs name it, stern and kubectl put it before each line."""

import re

from quorate.kube.lazy_regex import lazy_regex

_OWN_NAME = lazy_regex(r'(?:"logging_pod": ?"|/var/log/containers/)([a-z0-9.-]+)')
"""Where a log names the pod that wrote it."""
_PREFIX = lazy_regex(
    r"^(?:\[pod/(?P<pod>[a-z0-9.-]+)/[a-z0-9-]+\] "
    r"|(?P<stern>[a-z0-9][a-z0-9.-]*-(?:\d{1,3}|[bcdfghjklmnpqrstvwxz2456789]{5})) [a-z0-9][a-z0-9-]* "
    r"(?=\S*\d{4}[-/]\d\d[-/]\d\d|[{\[]|[A-Z]))",
    re.M,
)
"""What `kubectl logs --prefix` and stern put before a line: the pod and the container."""


def writers_of(text: str) -> set[str]:
    """Return the names of the pods that wrote the lines of a log, as far as these tell it."""
    return {*_OWN_NAME.findall(text), *(m["pod"] or m["stern"] for m in _PREFIX.finditer(text))}


def without_prefixes(text: str) -> str:
    return _PREFIX.sub("", text)
