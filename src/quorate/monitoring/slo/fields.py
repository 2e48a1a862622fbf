"""Read the fields of a document, with errors that give the file and the path."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Any

from quorate.monitoring.slo.objective import ObjectiveError


@dataclass(frozen=True, slots=True)
class Field:
    """A value and its place. `file` is e.g. "slos.yaml:12", `path` e.g. "slos[0].sli". A missing field has the value None.

    Every method raises ObjectiveError if the value is not of the kind that it returns.
    """

    value: Any
    file: str
    path: str = ""

    def error(self, problem: str) -> ObjectiveError:
        return ObjectiveError(self.remark(problem))

    def remark(self, text: str) -> str:
        return ": ".join(part for part in (self.file, self.path, text) if part)

    @property
    def is_set(self) -> bool:
        return self.value is not None

    def __getitem__(self, key: str) -> "Field":
        return Field(self._map().get(key), self.file, f"{self.path}.{key}" if self.path else key)

    def only(self, *known: str) -> "Field":
        """Return this map, if it has no other keys."""
        for key in self._map():
            if key not in known:
                raise self[key].error(f"unknown field ({suggestion(key, known)})")
        return self

    def one_of(self, *keys: str) -> str:
        """Return the one of these keys that the map has."""
        present = [key for key in keys if self[key].is_set]
        if len(present) != 1:
            raise self.error(f"write {'only ' if present else ''}one of {', '.join(present or keys)}")
        return present[0]

    def items(self) -> list["Field"]:
        """Return the items of a list that is not empty."""
        if not isinstance(self.value, list) or not self.value:
            raise self._expected("a list of one or more")
        return [Field(item, self.file, f"{self.path}[{i}]") for i, item in enumerate(self.value)]

    def text(self, default: str | None = None) -> str:
        if default is not None and self.value in (None, ""):
            return default
        if not isinstance(self.value, str) or not self.value.strip():
            raise self._expected("a text")
        return self.value.strip()

    def name(self) -> str:
        if not re.fullmatch(r"[A-Za-z0-9]([-\w.]*[A-Za-z0-9])?", self.text(), re.A):
            raise self._expected("a name of letters, digits, '-', '_' and '.'")
        return self.text()

    def choice(self, *choices: str) -> str:
        if self.value not in choices:
            raise self._expected(" or ".join(choices))
        return self.text()

    def number(self) -> float:
        if isinstance(self.value, bool) or not isinstance(self.value, int | float) or not abs(self.value) < 1e100:
            raise self._expected("a number")
        return float(self.value)

    def flag(self) -> bool:
        if self.is_set and not isinstance(self.value, bool):
            raise self._expected("true or false")
        return bool(self.value)

    def pairs(self) -> dict[str, str]:
        """Return labels or annotations for Prometheus."""
        for key, value in self._map().items():
            if not re.fullmatch(r"(?!__)[A-Za-z_]\w*", key, re.A):
                raise self[key].error("Prometheus needs a name of letters, digits and '_'")
            if value is None or isinstance(value, dict | list):
                raise self[key]._expected("a text")
        return {
            key: str(value).lower() if isinstance(value, bool) else str(value) for key, value in self._map().items()
        }

    def _map(self) -> dict[str, Any]:
        if self.is_set and not isinstance(self.value, dict):
            raise self._expected("a map")
        return self.value or {}

    def _expected(self, what: str) -> ObjectiveError:
        if not self.is_set:
            return self.error(f"is missing: write {what}")
        found = {"dict": "a map", "list": "a list" if self.value else "an empty list"}.get(type(self.value).__name__)
        return self.error(f"write {what}, not {found or repr(self.value)[:60]}")


def suggestion(word: str, known: Iterable[str]) -> str:
    names = list(known)
    similar = get_close_matches(word, names, n=1)
    return f"did you mean {similar[0]}?" if similar else f"known: {', '.join(names) or 'none'}"
