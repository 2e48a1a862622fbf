"""Read objects and logs from a dump: files, folders, tar and zip archives, in any of the usual layouts.

kubectl get -o json|yaml; kubectl cluster-info dump (folder or its output); must-gather; troubleshoot support bundles.
The content decides what a file is. Its path gives the kind only where the objects do not.
"""

import copy
import gc
import time
from collections.abc import Callable, Container, Iterable
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.kube import api_resources
from quorate.kube.clock import Instant
from quorate.sources.dump.events import RawEvents
from quorate.sources.dump.files import Logs, Member, members
from quorate.sources.dump.objects import unfold
from quorate.sources.dump.paths import kind_from_path
from quorate.sources.dump.scope import EVERYTHING, NamespaceFormat, Scope
from quorate.sources.dump.slices import INDENTED_ITEMS, Form, Piece, SplitError, kind_of, kind_of_single, pieces
from quorate.sources.dump.text import ParseError, parse_json, parse_yaml

if TYPE_CHECKING:
    from quorate.sources.kubectl_text.content import Pasted  # most dumps do not need it

Obj = dict[str, Any]


NO_OBJECTS = (
    "no file in it holds Kubernetes objects; create one with: "
    "kubectl get all,events,pvc,pv,nodes,pdb,quota -A -o json > dump.json"
)
NOT_TOLD = "the text does not tell the state of an object; send the output of"
PASTED_LINES = 1000
"""Lines of a pasted log that are read: people choose what they paste, and the error need not be at its end."""
MIN_WORDS = 4
"""What has fewer is no output of kubectl, but a note beside the dump."""
MAX_TEXT_BYTES = 8 << 20
"""Size up to which a whole file is searched for pasted output."""
TEXT_TAIL_BYTES = 1 << 20
"""What is read of a longer one, from its end."""


class DumpError(Exception):
    """The dump cannot be read. The message gives the file, the place and the problem, in one line."""


@dataclass(slots=True)
class Dump:
    """The content of a dump.

    objects         parsed objects that the scope includes
    events          unparsed events; None when events are among `objects`
    deferred        unparsed objects that the scope does not need yet; None when they exceeded MAX_DEFERRED_BYTES
    deferred_bytes  size of `deferred`
    listed          resources that the dump contains, included by the scope or not
    complete        resources of which the dump has lists: an object that is not there does not exist
    within          resources that were listed in these namespaces only
    remarks         problems that the user should know of
    modified        newest modification time of its files, in seconds since the epoch
    printed         when pasted text was printed; 0 if there is none
    text            the pasted text itself, where it is all that there is to read
    """

    source: str
    objects: list[Obj] = field(default_factory=list)
    events: RawEvents | None = None
    deferred: list[tuple[api_resources.APIResource, Piece]] | None = field(default_factory=list)
    deferred_bytes: int = 0
    logs: Logs = field(default_factory=Logs)
    listed: set[str] = field(default_factory=set)
    complete: set[str] = field(default_factory=set)
    within: dict[str, set[str]] = field(default_factory=dict)
    remarks: list[str] = field(default_factory=list)
    modified: float = 0.0
    printed: Instant = 0
    text: str = ""


MAX_DEFERRED_BYTES = 64 << 20
"""Limit of `Dump.deferred`."""
SMALL_BYTES = 16 << 20
"""So much JSON is parsed in a tenth of a second: to leave out a part of it is not worth a worse diagnosis."""
YAML_COST = 12
"""YAML takes so many times as long."""


class DumpFiles:
    """The files of a dump. Standard input and archives are read once and can be searched several times."""

    def __init__(
        self,
        paths: Iterable[Path],
        now: Instant | None = None,
        namespace: str | None = None,
        expected: Iterable[tuple[str, str, str]] = (),
    ) -> None:
        """Raises DumpError. The other arguments are for pasted text, which does not tell everything.

        Ages count back from `now`. Objects without a namespace are in `namespace`. `expected` are workloads (kind, namespace,
        name) that exist even if only their pods are shown.
        """
        self.paths, self.now, self.namespace, self.expected = list(paths), now, namespace or "", tuple(expected)
        self.source = ", ".join("<stdin>" if str(p) == "-" else str(p) for p in self.paths)
        self._members: list[list[Member]] = [_members(p) for p in self.paths]
        self._texts: dict[str, Pasted] = {}
        """What was read from pasted text, by path."""

    @property
    def members(self) -> list[Member]:
        """All files, also those in folders and archives."""
        return [member for files in self._members for member in files]

    @property
    def is_small(self) -> bool:
        manifests = [m for files in self._members for m in files if m.is_manifest or len(files) == 1]
        return sum(m.size * (1 if m.path.endswith(".json") else YAML_COST) for m in manifests) <= SMALL_BYTES

    def read(self, scope: Scope = EVERYTHING, *, raw_events: bool = False) -> Dump:
        """Return the Kubernetes objects that `scope` includes, and all logs. Raises DumpError.

        With `raw_events`, events stay unparsed text where possible until a caller needs them.
        """
        dump = Dump(self.source, events=RawEvents() if raw_events else None)
        was_enabled = gc.isenabled()
        gc.disable()  # it would scan millions of small dicts that are all in use
        try:
            for files in self._members:
                self._read(files, scope, dump)
        finally:
            gc.freeze()
            if was_enabled:
                gc.enable()
        if not dump.objects and not dump.listed:
            raise DumpError(f"{dump.source}: {dump.remarks[0] if dump.remarks else self._nothing()}")
        if dump.printed:
            from quorate.sources.kubectl_text.completion import complete
            from quorate.sources.kubectl_text.statements import Statement, merge

            dump.objects = merge(
                [Statement(3 if o["metadata"].get("uid") else 2, o) for o in dump.objects], self.namespace
            )
            complete(dump.objects, self.expected)
        return dump

    def _nothing(self) -> str:
        """Say what to send instead of what was found."""
        requested = [hint for text in self._texts.values() for hint in text.hints]
        return f"{NOT_TOLD}: {', '.join(dict.fromkeys(requested))}" if requested else NO_OBJECTS

    def _read_text(self, member: Member, scope: Scope, dump: Dump, *, alone: bool) -> bool:
        """Read pasted output of kubectl. Return whether there was any. `alone`: any other text is a log."""
        text = self._texts.get(member.path)
        if text is None:
            data = member.read() if member.size <= MAX_TEXT_BYTES else member.tail(TEXT_TAIL_BYTES)
            if not alone and len(data[: MIN_WORDS * 100].split()) < MIN_WORDS:
                return False
            from quorate.kube import yaml_documents
            from quorate.sources.kubectl_text.reader import read_text

            written = int((member.modified or time.time()) * 1_000_000)
            text = read_text(
                yaml_documents.decode(data), now=self.now, written=written, namespace=self.namespace, alone=alone
            )
            self._texts[member.path] = text
        for (namespace, pod, container, previous), log in text.logs.items():
            dump.logs.put(namespace, pod, container, log, previous=previous, lines=PASTED_LINES)
        if not text.objects and not text.listed:
            return False
        dump.objects += [o for o in copy.deepcopy(text.objects) if scope.wants(o)]
        dump.printed = max(dump.printed, text.now)
        dump.text += text.text if alone else ""
        dump.modified = max(dump.modified, member.modified)
        dump.listed |= {
            r.stored_resource
            for o in text.objects
            if (r := api_resources.by_kind(str(o.get("apiVersion") or ""), o["kind"]))
        }
        for resource, namespaces in text.listed.items():
            dump.listed.add(resource)
            dump.within.setdefault(resource, set()).update(namespaces)
        return True

    def _read(self, files: list[Member], scope: Scope, dump: Dump) -> None:
        is_single = len(files) == 1
        alone = is_single and len(self.paths) == 1 and not files[0].is_manifest
        for member in files:
            is_log = dump.logs.take(member)
            if not is_single and (is_log or not (member.is_manifest or member.is_text)):
                continue
            try:
                if is_log or (member.is_text and not is_single):
                    self._read_text(member, scope, dump, alone=alone)
                    continue
                if member.is_markdown and self._read_text(member, scope, dump, alone=alone):
                    continue
                reader = _FileReader(member, scope, dump)
                reader.read()
                if not reader.has_objects:
                    self._read_text(member, scope, dump, alone=alone)
            except ParseError as error:
                if not error.is_cut_off and self._read_text(member, scope, dump, alone=alone):
                    continue
                if is_single and len(self.paths) == 1:
                    raise DumpError(f"{member.path}: {error}") from None
                dump.remarks.append(f"{member.path}: {error}")
            except OSError as error:
                dump.remarks.append(f"{member.path}: {error.strerror or error}")


def deferred_bytes(dump: Dump, resources: Container[str]) -> int:
    """Return how many bytes of JSON take as long to parse as the deferred objects of these resources."""
    found = (piece for kind, piece in dump.deferred or () if kind.stored_resource in resources)
    return sum(len(piece.text) * (1 if piece.form == "json" else YAML_COST) for piece in found)


def read_deferred(dump: Dump, resource: str) -> None:
    """Add the deferred objects of a resource to `dump.objects`."""
    for kind, piece in dump.deferred or ():
        if kind.stored_resource == resource:
            for document in piece.documents():
                dump.objects += [_without_managed_fields(obj) for obj, _ in unfold(document, kind) if obj is not None]


def _without_managed_fields(obj: Obj) -> Obj:
    """Remove managedFields, which are half of a pod and which no diagnosis reads."""
    obj["metadata"].pop("managedFields", None)
    return obj


def _members(path: Path) -> list[Member]:
    try:
        return list(members(path))
    except OSError as error:
        raise DumpError(f"{path}: {error.strerror or error}") from None
    except ValueError as error:
        raise DumpError(f"{path}: {error}") from None


class _FileReader:
    """Reads one file. The dump receives its objects only after the whole file was read."""

    def __init__(self, member: Member, scope: Scope, dump: Dump) -> None:
        self.member, self.scope, self.dump = member, scope, dump
        self.hint = kind_from_path(member.path)
        self.in_folder = kind_from_path(member.path.rpartition("/")[0]) is not None
        """Whether its folder is that of a kind. Then each of its files holds an object, and all exist."""
        self.objects: list[Obj] = []
        self.listed: set[str] = set()
        self.complete: set[str] = set()
        self.events: list[bytes] = []
        self.deferred: list[tuple[api_resources.APIResource, Piece]] = []

    def read(self) -> None:
        """Read the file. Raises ParseError, OSError."""
        try:
            self._read_split()
        except SplitError:
            self.objects, self.listed, self.complete, self.events, self.deferred = [], set(), set(), [], []
            self._read_whole()
        self.dump.objects += self.objects
        self.dump.listed |= self.listed
        self.dump.complete |= self.complete
        if self.dump.events is not None:
            self.dump.events.take(self.events)
        if self.dump.deferred is not None:
            self.dump.deferred += self.deferred
            self.dump.deferred_bytes += sum(len(piece.text) for _, piece in self.deferred)
            if self.dump.deferred_bytes > MAX_DEFERRED_BYTES:
                self.dump.deferred = None
        if self.objects or self.listed:
            self.dump.modified = max(self.dump.modified, self.member.modified)

    @property
    def has_objects(self) -> bool:
        return bool(self.objects or self.listed)

    def _read_split(self) -> None:
        with self.member.open() as stream:
            start = stream.read(1024)
            if not start:
                return
            form: Form = "json" if start.lstrip(b"\xef\xbb\xbf \t\r\n")[:1] in (b"{", b"[") else "yaml"
            stream.seek(0)
            listed = _item_kind_of_list(start, form) or self.hint
            raw = self.dump.events is not None and form == "json"
            namespace_format = _namespace_format(start, form)
            seen: set[api_resources.APIResource] = set()

            def is_needless(text: bytes, kinds_in: Callable[[], list[bytes]]) -> bool:
                """Whether all are of other namespaces, and of kinds that are known to be listed. Most of a large dump is."""
                known = {kind.kind.encode() for kind in seen if self.scope.is_by_namespace(kind)}
                if not known or self.scope.mentions_namespace(text):
                    return False
                kinds = set(kinds_in()) or ({listed.kind.encode()} if listed is not None else None)
                return kinds is not None and kinds <= known

            for piece in pieces(stream, self.member.size, form, is_needless):
                if piece.frame:
                    for document in piece.documents():
                        self._add_document(document)
                    continue
                kind = _kind_named(*kind_of(piece)) or listed
                if kind is None:
                    self._parse(piece, None)
                    continue
                if kind.stored_resource not in self.listed:
                    self.listed.add(kind.stored_resource)
                    seen.add(kind)
                decision = self.scope.decide(kind, piece.text, namespace_format)
                if decision == "later":
                    self.deferred.append((kind, piece))
                elif decision == "no":
                    continue
                elif raw and kind.kind == "Event" and not piece.joined:
                    self.events.append(piece.text)
                else:
                    self._parse(piece, kind)
            self.complete |= self.listed

    def _parse(self, piece: Piece, kind: api_resources.APIResource | None) -> None:
        for document in piece.documents():
            for obj, listed in unfold(document, kind):
                self._add(obj, listed, is_complete=True)

    def _read_whole(self) -> None:
        data = self.member.read()
        head = data[:1024].lstrip(b"\xef\xbb\xbf \t\r\n")[:1]
        if not head:
            return
        if head not in b"{[" and self._exclude_or_defer(data):
            return
        for document in parse_json(data, self.dump.logs) if head in b"{[" else parse_yaml(data):
            self._add_document(document)

    def _exclude_or_defer(self, data: bytes) -> bool:
        """Whether the file is one YAML object that the scope excludes or defers. (A must-gather has a file for every pod.)"""
        kind = _kind_named(*kind_of_single(data)) if self.scope.limited else None
        decision = self.scope.decide(kind, data, _namespace_format(data, "yaml")) if kind is not None else "yes"
        if kind is None or decision == "yes":
            return False
        self.listed.add(kind.stored_resource)
        if self.in_folder:
            self.complete.add(kind.stored_resource)
        if decision == "later":
            self.deferred.append((kind, Piece("yaml", data, frame=True)))
        return True

    def _add_document(self, document: Any) -> None:
        is_list = isinstance(document, list) or (isinstance(document, dict) and isinstance(document.get("items"), list))
        for obj, listed in unfold(document, self.hint):
            self._add(obj, listed, is_complete=is_list or self.in_folder)

    def _add(self, obj: Obj | None, listed: str, *, is_complete: bool) -> None:
        if listed:
            self.listed.add(listed)
            if is_complete:
                self.complete.add(listed)
        if obj is not None and self.scope.wants(obj):
            self.objects.append(obj)


def _namespace_format(start: bytes, form: Form) -> NamespaceFormat:
    if form == "yaml":
        return NamespaceFormat(b"namespace: ", b"\n", quoted=True)
    indented = INDENTED_ITEMS.search(start)
    if indented is not None:
        # Fields of metadata are indented twice as deep as the item; so are those of involvedObject, with the same namespace.
        return NamespaceFormat(b"\n" + 2 * indented[1] + b'"namespace": "', b'"', first=True)
    return NamespaceFormat(b'"namespace": "' if b'": ' in start else b'"namespace":"', b'"')


@lru_cache(maxsize=512)
def _kind_named(api_version: bytes, kind: bytes) -> api_resources.APIResource | None:
    return api_resources.by_kind(api_version.decode(errors="replace"), kind.decode(errors="replace")) if kind else None


def _item_kind_of_list(start: bytes, form: Form) -> api_resources.APIResource | None:
    """Return the kind of a list's items if the beginning of the file names it."""
    found = kind_of(Piece(form, start.lstrip(b"{ \n\t") if form == "json" else start.removeprefix(b"---\n")))
    return _kind_named(found[0], found[1].removesuffix(b"List")) if found[1] not in (b"", b"List") else None
