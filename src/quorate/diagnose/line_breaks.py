"""Passwords in Secrets that end with a line break: `echo` and editors add one, and no client sends it."""

from collections.abc import Iterable

from quorate.diagnose.case import Case
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import Command, get
from quorate.model.fix import Fix
from quorate.model.unseen import LINE_BREAK

_PASSWORD = lazy_regex(r"(?i)pass|pwd|\bpw\b|token|secret|api_?key")


def password_with_line_break(case: Case, taken: Iterable[tuple[str, str]]) -> tuple[str, str] | None:
    """Return (Secret, key) of a password that ends with a line break; None if there is none.

    `taken` are the passwords that the containers take, the key "" for all of a Secret. If there are none, any Secret counts.
    """
    taken = set(taken)
    for secret in case.evidence.list("secrets", case.namespace):
        name = secret["metadata"]["name"]
        for key, value in (secret.get("data") or {}).items():
            if value == LINE_BREAK and _PASSWORD.search(key) and (not taken or taken & {(name, key), (name, "")}):
                return name, key
    return None


def write_without_line_break(case: Case, secret: str, key: str) -> Fix:
    jsonpath = "{.data." + key.replace(".", r"\.") + "}"
    return Fix(
        "Encode the value again without a line break (printf %s instead of echo), or write it under stringData. A database that was set up with the old "
        "value keeps it as its password: give the user the new one there, too (ALTER USER)",
        (
            get("secret", secret, n=case.namespace, o=f"jsonpath={jsonpath}")
            | Command(("base64", "-d"))
            | Command(("tail", "-c", "1"))
            | Command(("od", "-c")),
        ),
    )
