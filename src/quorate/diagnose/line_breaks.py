"""Passwords in Secrets that end with a line break: `echo` and editors add one, and no client sends it."""

from collections.abc import Iterable

from quorate.diagnose.case import Case
from quorate.diagnose.finding import Advice
from quorate.kube.lazy_regex import lazy_regex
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


def write_without_line_break(case: Case, secret: str, key: str) -> Advice:
    jsonpath = "{.data." + key.replace(".", r"\.") + "}"
    return Advice(
        "Encode the value again without a line break (printf %s instead of echo), or write it under stringData. A database that was set up with the old "
        "value keeps it as its password: give the user the new one there, too (ALTER USER)",
        (f"kubectl get secret {secret} -n {case.namespace} -o jsonpath='{jsonpath}' | base64 -d | tail -c 1 | od -c",),
    )
