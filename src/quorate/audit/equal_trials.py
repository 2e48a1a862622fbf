"""Recognises trials that differ in names only, such as those of one chart that is installed for a hundred tenants."""

import re
from collections.abc import Callable, Sequence
from hashlib import sha256
from typing import Any

from quorate.checks.scope import AuditedWorkload
from quorate.kube.lazy_regex import lazy_regex

WITHOUT_EFFECT = lazy_regex(r"'(?:checksum/[^']*|kubectl\.kubernetes\.io/restartedAt|uid|resourceVersion)': '[^']*'")
"""Entries of metadata, as `repr` writes them, that no simulation reads."""


def fingerprinter(workloads: Sequence[AuditedWorkload]) -> Callable[[Any], str]:
    """Return a function that gives values the same text if they are equal but for the names of these workloads and their namespace.

    The rules of the application are part of it, since a name can tell the software or a role.
    """
    application = workloads[0].application
    rules = (
        (application.software.id, application.rules, [m.arbiter for m in application.members]) if application else ()
    )
    names = list(dict.fromkeys((*(w.ref.name for w in workloads), workloads[0].ref.namespace)))
    pattern = re.compile(
        rf"(?<![A-Za-z0-9])(?:{'|'.join(map(re.escape, sorted(names, key=len, reverse=True)))})(?![A-Za-z0-9])"
    )

    def placeholder(found: re.Match[str]) -> str:
        return f"<{names.index(found[0])}>"

    def fingerprint(value: Any) -> str:
        text = pattern.sub(placeholder, WITHOUT_EFFECT.sub("", repr(value)))
        return sha256(f"{rules}{text}".encode(errors="replace")).hexdigest()

    return fingerprint
