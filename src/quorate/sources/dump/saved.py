"""A dump that Quorate has saved: the objects as kubectl prints them, and a file with all else that was read.

Secrets have no values, and the rest is masked like any output. Whoever reads it cannot rely on that, and masks it again.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any

import msgspec

from quorate.kube.clock import SECOND
from quorate.model.evidence import Evidence, UnreadResource
from quorate.model.measurements import Sign
from quorate.model.redaction import sanitize, sanitize_data, without_opaque_data
from quorate.model.status.answers import Answer
from quorate.sources.dump.files import DumpError, DumpFile
from quorate.system.files import replace_file

OBJECTS_FILE, SAVED_FILE = "objects.json", "quorate-dump.json"
VERSION = 1
MAX_BYTES = 64 << 20
YEAR_3000 = 32_503_680_000 * SECOND


class Log(msgspec.Struct, frozen=True):
    namespace: str
    pod: str
    container: str
    previous: bool
    lines: list[str]


class MemberAnswers(msgspec.Struct, frozen=True):
    """The answers of a member, oldest first."""

    namespace: str
    pod: str
    answers: Annotated[list[Answer], msgspec.Meta(min_length=1, max_length=100)]

    def __post_init__(self) -> None:
        if any(answer.outcome == "answered" and answer.state is None for answer in self.answers):
            raise ValueError("an answer has no state")


class Saved(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of SAVED_FILE. The fields are those of Evidence; `namespace` is the one that was asked about, "" for all."""

    version: int
    now: Annotated[int, msgspec.Meta(ge=0, le=YEAR_3000)]
    namespace: str
    read: list[str]
    within: dict[str, list[str]]
    partly: list[str]
    unread: list[UnreadResource]
    remarks: list[str]
    signs: list[Sign]
    members: list[MemberAnswers]
    logs: list[Log]

    def fields(self) -> dict[str, Any]:
        """Return the fields of the Evidence that objects and logs do not give."""
        return {
            "within": {resource: frozenset(namespaces) for resource, namespaces in self.within.items()},
            "partly": frozenset(self.partly),
            "unread": tuple(self.unread),
            "signs": tuple(self.signs),
            "answers": {(member.namespace, member.pod): member.answers for member in self.members},
        }


def check_folder(folder: Path) -> None:
    """Raise DumpError unless the folder is new or empty: an earlier dump would be lost, and other files read as evidence."""
    try:
        names = {file.name for file in folder.iterdir()} if folder.exists() else set()
        if names & {OBJECTS_FILE, SAVED_FILE}:
            raise DumpError(f"cannot save in {folder}: it has evidence that was saved earlier; name a new folder")
        if names:
            raise DumpError(f"cannot save in {folder}: it has other files; name a new folder")
    except OSError as error:
        raise DumpError(f"cannot save in {folder}: {error.strerror or error}") from None


def save(evidence: Evidence, folder: Path) -> None:
    """Write what was read of a live cluster, readable by its owner alone. Raises DumpError."""
    check_folder(folder)
    logs = evidence.logs if isinstance(evidence.logs, Mapping) else {}
    masked = evidence.secret_values.masked
    saved = Saved(
        VERSION,
        evidence.now,
        namespace="".join(evidence.namespaces or ()),
        read=sorted(evidence.read or ()),
        within={resource: sorted(namespaces) for resource, namespaces in evidence.within.items()},
        partly=sorted(evidence.partly),
        unread=[*evidence.unread],
        remarks=[*evidence.remarks],
        signs=[*evidence.signs],
        members=[MemberAnswers(*key, [*answers]) for key, answers in evidence.answers.items()],
        # A secret can span several lines.
        logs=[Log(*key, sanitize("\n".join(masked(key[0], lines))).splitlines()) for key, lines in logs.items()],
    )
    items = [obj for resource in evidence.objects.resources() for obj in evidence.list(resource)]
    # The answers come first: objects without them could pass for a healthy group.
    contents = {
        SAVED_FILE: msgspec.to_builtins(saved),
        OBJECTS_FILE: {"apiVersion": "v1", "kind": "List", "items": without_opaque_data(items)},
    }
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, content in contents.items():
            replace_file(folder / name, msgspec.json.format(msgspec.json.encode(_masked(content))) + b"\n")
    except OSError as error:
        raise DumpError(f"cannot save in {folder}: {error.strerror or error}") from None


def load(file: DumpFile) -> Saved:
    """Read SAVED_FILE. Raises ValueError with the reason, and OSError."""
    if file.size > MAX_BYTES:
        raise ValueError(f"it is larger than {MAX_BYTES >> 20} MB")
    try:
        content = msgspec.json.decode(file.read(), type=dict[str, Any])
        if content.get("version") != VERSION:
            raise ValueError(f"its version is not {VERSION}; read it with the Quorate that has saved it")
        return msgspec.convert(_masked(content), Saved)
    except (msgspec.MsgspecError, RecursionError) as error:
        raise ValueError(f"it is damaged: {sanitize(str(error))[:200]}") from None


def _masked(content: dict[str, Any]) -> dict[str, Any]:
    """The keys of `within` are resources: "secrets" is not the name of a secret value."""
    masked: dict[str, Any] = sanitize_data(content)
    return masked | {key: content[key] for key in ("within",) if key in content}
