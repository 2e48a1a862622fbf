"""Validation of paths inside volumes and profiles, which may not contain ".."."""

from quorate.simulator.apiserver.validation.errors import FieldError, invalid


def no_backsteps(field: str, path: str) -> list[FieldError]:
    if ".." in path and ".." in path.split("/"):
        return [invalid(field, path, "must not contain '..'")]
    return []


def descending_path(field: str, path: str) -> list[FieldError]:
    """Validate a relative path without ".."."""
    errors = [invalid(field, path, "must be a relative path")] if path.startswith("/") else []
    return errors + no_backsteps(field, path)


def local_path(field: str, path: str) -> list[FieldError]:
    """Validate a relative path that does not start with "..", which the kubelet reserves."""
    errors = descending_path(field, path)
    if path.startswith("..") and not path.startswith("../"):
        errors.append(invalid(field, path, "must not start with '..'"))
    return errors
