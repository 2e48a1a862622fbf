"""The result of a Pod Security check, and helpers for its wording."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from quorate.kube import Obj


class Violation(NamedTuple):
    """Errors show both fields: "hostPort (container "c" uses hostPort 80)". Warnings about existing pods show `reason` only."""

    reason: str
    detail: str


class Check(NamedTuple):
    """One check of a level.

    since      the first minor version of the standard that has it
    replaces   the name of the baseline check that it includes, or ""
    """

    name: str
    since: int
    find: Callable[[Obj, int], Violation | None]
    """(pod or pod template, minor version of the standard) -> violation"""
    replaces: str = ""


def containers(pod: Obj) -> Iterator[Obj]:
    spec = pod.get("spec") or {}
    for field in ("initContainers", "containers", "ephemeralContainers"):
        yield from spec.get(field) or ()


def security_context(owner: Obj) -> Obj:
    """Return the securityContext of a container or a pod spec."""
    return owner.get("securityContext") or {}


def pod_security_context(pod: Obj) -> Obj:
    return security_context(pod.get("spec") or {})


def quote_names(names: Iterable[str]) -> str:
    return ", ".join(f'"{name}"' for name in names)


def noun_with_names(noun: str, names: list[str]) -> str:
    """`container "a"`, `containers "a", "b"`."""
    return f"{noun}{'s' if len(names) != 1 else ''} {quote_names(names)}"


def subjects(in_pod: bool, names: list[str]) -> str:
    """Return the subject of a message: "pod", the containers, or both."""
    parts = ["pod"] if in_pod else []
    if names:
        parts.append(noun_with_names("container", names))
    return " and ".join(parts)


def container_names(pod: Obj, is_match: Callable[[Obj], bool]) -> list[str]:
    """Return the names of the containers for which `is_match` is true."""
    return [c.get("name", "") for c in containers(pod) if is_match(c)]


def on_windows(pod: Obj) -> bool:
    return bool(((pod.get("spec") or {}).get("os") or {}).get("name") == "windows")


def relaxed_for_user_namespace(pod: Obj, version: int) -> bool:
    """Whether user checks are relaxed: root in a pod with a user namespace is unprivileged on the node (since 1.35)."""
    return version >= 35 and (pod.get("spec") or {}).get("hostUsers") is False
