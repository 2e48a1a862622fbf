"""Tables of kubectl, oc, k9s and crictl: a header in capitals, and rows of cells below it."""

import re
from dataclasses import dataclass

from quorate.kube.lazy_regex import lazy_regex

WIDE_HEADERS = (
    "LAST SEEN",
    "FIRST SEEN",
    "NOMINATED NODE",
    "READINESS GATES",
    "ACCESS MODES",
    "RECLAIM POLICY",
    "POD ID",
    "LAST SCHEDULE",
    "MIN AVAILABLE",
    "MAX UNAVAILABLE",
    "ALLOWED DISRUPTIONS",
    "NODE SELECTOR",
    "SYNC STATUS",
    "HEALTH STATUS",
    "REFRESH INTERVAL",
    "LAST SYNC",
)
"""Headers of two words. Other spaces separate columns, also where a copy has kept only one of them."""
_HEADER = lazy_regex("|".join(WIDE_HEADERS) + r"|\S+")
_LINE = lazy_regex(r"[A-Z][A-Z0-9 %/():._+↑↓-]*$")
_TELLING = frozenset(("NAME", "OBJECT", "CONTAINER", "REASON"))
_SPACES = lazy_regex(r"\s{2,}|\t+")
_AGO = lazy_regex(r" \((?=\S+ ago\)|x\d+ over )")


@dataclass(frozen=True, slots=True)
class Header:
    """The columns of a table: their names and where they begin."""

    names: tuple[str, ...]
    starts: tuple[int, ...]


def is_header(line: str) -> bool:
    """Whether a line is the header of a table."""
    if len(line) < 8 or len(line) > 1000 or not _LINE.match(line):
        return False
    names = {name.strip("↑↓") for name in _HEADER.findall(line)}
    return len(names) > 1 and bool(names & _TELLING)


def parse_header(line: str) -> Header:
    found = list(_HEADER.finditer(line))
    return Header(tuple(f[0].strip("↑↓") for f in found), tuple(f.start() for f in found))


def parse_row(header: Header, line: str) -> dict[str, str] | None:
    """Return the cells of a row by header; None if the line does not fit the table."""
    cells = _by_position(header, line) or _by_spaces(header, line)
    return dict(zip(header.names, cells, strict=True)) if cells is not None else None


def _by_position(header: Header, line: str) -> list[str] | None:
    """Cut a row where the columns begin, if it is aligned with them."""
    out = []
    for number, start in enumerate(header.starts):
        is_last = number + 1 == len(header.starts)
        if start and (line[start - 1 : start] or " ") != " ":
            return None
        cell = line[start:] if is_last else line[start : header.starts[number + 1]]
        if not is_last and ((cell[:1] == " " and cell.strip()) or _SPACES.search(cell.strip())):
            return None
        out.append(cell.strip())
    return out if sum(map(bool, out)) > 1 else None


def _by_spaces(header: Header, line: str) -> list[str] | None:
    """Separate the cells by their spaces, for rows that are wider than their header, or that were copied without them."""
    count = len(header.names)
    cells = _SPACES.split(line.strip(), count - 1)
    if len(cells) == count:
        return cells
    # "5 (2m ago)" and "28s (x7 over 25m)" are single cells.
    joined = re.sub(r"\((\S+) ago\)", r"(\1_ago)", _AGO.sub("_(", line.strip()))
    joined = re.sub(r"_\(x(\d+) over (\S+)\)", r"_(x\1_over_\2)", joined)
    cells = joined.split(None, count - 1)
    if len(cells) != count:
        return None
    return [cell.replace("_(", " (").replace("_ago)", " ago)").replace("_over_", " over ") for cell in cells]
