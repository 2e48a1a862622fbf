"""Read evidence from a dump: files, folders, tar and zip archives, in any of the usual layouts.

kubectl get -o json|yaml; kubectl cluster-info dump (folder or its output); must-gather; troubleshoot support bundles; pasted
text. The content decides what a file is. Its path gives the kind only where the objects do not.
"""

import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice
from pathlib import Path
from typing import Any

from quorate.kube import Obj, api_resources, go_yaml
from quorate.kube.clock import Instant
from quorate.model.evidence import LISTED, LISTED_FILE, Evidence, collect
from quorate.model.evidence_time import NOW_HINT, dump_time, latest_time
from quorate.model.fix import Fix
from quorate.model.measurements import ClaimKey, VolumeStats, stats_of_summary
from quorate.model.not_judged import NotJudged
from quorate.model.redaction import SecretValues
from quorate.model.wording import some
from quorate.sources.dump.documents import ParseError, kind_from_path, large_json, parse_documents, unfold
from quorate.sources.dump.files import (
    ARCHIVE_SUFFIXES,
    MANIFEST_SUFFIXES,
    MAX_TEXT,
    TEXT_SUFFIXES,
    DumpError,
    DumpFile,
    Logs,
    files_in,
    is_log,
)
from quorate.sources.dump.gaps import add_inferred_workloads, partial_pod_lists
from quorate.sources.dump.saved import SAVED_FILE, Saved, load
from quorate.system.memory import long_lived

NO_OBJECTS = (
    "no file in it holds Kubernetes objects; create one with: "
    "kubectl get all,events,pvc,pv,nodes,pdb,quota -A -o json > dump.json"
)
NO_STATE = "the text does not show the state of an object; send the output of"
PASTED_LINES = 1000
"""Lines of a pasted log that are read: people choose what they paste, and the error need not be at its end."""
MIN_WORDS = 4
"""A text with fewer words is a note beside the dump, not kubectl output."""
TEXT_TAIL = 1 << 20
"""The bytes that are read of a text longer than MAX_TEXT, from its end."""


def read(paths: Iterable[Path], namespace: str = "", *, as_lists: bool = False) -> Evidence:
    """Read a whole dump, without values that no API server returns. `namespace` is the one in question. Raises DumpError.

    as_lists   documents of their own count as the items of a List do: they are all that there is of their kind
    """
    dump = Dump(paths)
    dump.repair()
    if as_lists and not (dump.printed or dump.saved):
        dump.complete |= dump.listed
    evidence = dump.evidence()
    custom = {r for r in evidence.objects.resources() if as_lists and api_resources.by_resource(r) is None}
    return replace(
        evidence,
        namespaces=(namespace,) if namespace else None,
        read=frozenset(dump.complete | custom),
        remarks=tuple(remark.removesuffix(NOW_HINT) for remark in evidence.remarks),  # an option of diagnose only
    )


class Dump:
    """The content of a dump, as it is written.

    listed     resources of which it has an object or a list
    complete   resources of which it has lists: an object that is not there does not exist
    within     resources that were listed in these namespaces only
    modified   the newest modification time of its files, in seconds since the epoch
    printed    when pasted text was printed; 0 if there is none
    saved      what Quorate has saved beside the objects; None in other dumps
    """

    def __init__(
        self,
        paths: Iterable[Path],
        now: Instant | None = None,
        namespace: str | None = None,
        expected: Iterable[tuple[str, str, str]] = (),
    ) -> None:
        """Read all files. Raises DumpError. `now` None: derive it from the objects and the files.

        Pasted text is incomplete. Its objects without a namespace are in `namespace`, and `expected` are workloads
        (kind, namespace, name) that exist even if only their pods are shown.
        """
        self.paths, self.now, self.namespace = list(paths), now, namespace or ""
        self.source = ", ".join("<stdin>" if str(p) == "-" else str(p) for p in self.paths)
        self.objects: list[Obj] = []
        self.logs = Logs()
        self.volume_stats: dict[ClaimKey, VolumeStats] = {}
        self.secret_values = SecretValues()
        self.listed: set[str] = set()
        self.complete: set[str] = set()
        self.within: dict[str, set[str]] = {}
        self.remarks: list[str] = []
        self.modified, self.printed, self.text = 0.0, 0, ""
        self.saved: Saved | None = None
        self.not_judged: list[NotJudged] = []
        self._hints: list[str] = []
        self._long: list[str] = []
        self._nested: list[str] = []
        with long_lived():
            for path in self.paths:
                self._read(files_in(path))
        if self.saved is not None:
            self.complete, self.now = set(self.saved.read), self.now or self.saved.now
        if self._nested:
            self.remarks.append(f"archives within the dump are not opened: {some(self._nested)}")
        if not self.objects and not self.listed:
            nothing = f"{NO_STATE}: {', '.join(dict.fromkeys(self._hints))}" if self._hints else NO_OBJECTS
            raise DumpError(f"{self.source}: {self.remarks[0] if self.remarks else nothing}")
        if self._long:
            self.remarks.append(f"only the end was read of files larger than {MAX_TEXT >> 20} MB: {some(self._long)}")
        if self.printed:
            from quorate.sources.kubectl_text.completion import complete
            from quorate.sources.kubectl_text.content import Statement, merge

            statements = [Statement(3 if o["metadata"].get("uid") else 2, o) for o in self.objects]
            self.objects = merge(statements, self.namespace)
            complete(self.objects, expected)

    def evidence(self) -> Evidence:
        """Index the objects. Without `repair`, a malformed one may raise any error, here or where it is used."""
        with long_lived():
            objects, read = collect(self.objects), frozenset(self.complete)
        inferred = add_inferred_workloads(objects, read, self.within.get("pods", ()))
        now, assumed = (self.now, "") if self.now is not None else self._time()
        evidence = Evidence(
            objects,
            now,
            kind="dump",
            source=self.source,
            logs=self.logs,
            text=self.text,
            read=read,
            within={r: frozenset(namespaces) for r, namespaces in self.within.items() if r not in read},
            unread=tuple(partial_pod_lists(objects)) if "pods" in read else (),
            remarks=tuple(filter(None, (*self.remarks, *inferred, assumed))),
            volume_stats=self.volume_stats,
            secret_values=self.secret_values,
            not_judged=tuple(self.not_judged),
        )
        return evidence if self.saved is None else replace(evidence, **self.saved.fields())

    def repair(self) -> None:
        """Drop values that are invalid for their field, with a remark. This is slower than reading."""
        from quorate.kube.well_formed import well_formed

        repaired, wrong = [], []
        for obj in self.objects:
            paths: list[str] = []
            repaired.append(well_formed(obj, paths.append))
            wrong += [f"{obj['kind'].lower()}/{obj['metadata'].get('name')} {path}" for path in paths]
        self.objects = [obj for obj in repaired if obj.get("metadata")]
        if wrong:
            self.remarks.append(f"left out, because no API server returns such values: {some(wrong)}")

    def _time(self) -> tuple[Instant, str]:
        latest = latest_time(self.objects)
        if self.printed:
            return max(latest, self.printed), ""
        has_heartbeats = any(obj.get("kind") in ("Lease", "Node") for obj in self.objects)
        return dump_time(latest, int(self.modified * 1_000_000), has_heartbeats=has_heartbeats)

    def _read(self, files: Iterator[DumpFile]) -> None:
        first = list(islice(files, 2))
        is_single = len(first) == 1
        for file in chain(first, files):
            try:
                self._read_file(file, is_single=is_single)
            except ParseError as error:
                if is_single and len(self.paths) == 1:
                    raise DumpError(f"{file.path}: {error}") from None
                self.remarks.append(f"{file.path}: {error}")
            except OSError as error:
                self.remarks.append(f"{file.path}: {error.strerror or error}")

    def _read_file(self, file: DumpFile, *, is_single: bool) -> None:
        """A single file may be anything, whatever its name. Raises ParseError, OSError."""
        path = file.path
        alone = is_single and len(self.paths) == 1 and not path.endswith(MANIFEST_SUFFIXES)
        if is_log(path):
            self.logs.add_file(file)
            if is_single:
                self._read_text(file, alone=alone)
            elif file.size > MAX_TEXT:
                self._long.append(path)
        elif path.rpartition("/")[2] == LISTED_FILE and (note := file.read().decode(errors="replace")).startswith(
            LISTED
        ):
            self.complete |= set(note.removeprefix(LISTED).strip().split("|"))
        elif path.rpartition("/")[2] == SAVED_FILE:
            self._read_saved(file)
        elif is_single or path.endswith(MANIFEST_SUFFIXES):
            self._read_objects_or_text(file, alone=alone)
        elif path.endswith(TEXT_SUFFIXES):
            self._read_text(file, alone=alone)
        elif path.endswith(ARCHIVE_SUFFIXES):
            self._nested.append(path)

    def _read_saved(self, file: DumpFile) -> None:
        """Without the answers in it a broken group may look healthy, so a file that is not read keeps the run from passing."""
        try:
            if self.saved is not None:
                raise ValueError("another saved dump was read before it")
            self.saved = load(file)
        except (ValueError, OSError) as error:
            reason = f"the answers of the members and the logs were not read: {error}"
            again = Fix("save the dump again, or give one dump at a time")
            self.not_judged.append(NotJudged(file.path, file.path, reason, again))
            return
        self.remarks += self.saved.remarks
        for log in self.saved.logs:
            self.logs.add_text((log.namespace, log.pod, log.container, log.previous), "\n".join(log.lines))

    def _read_objects_or_text(self, file: DumpFile, *, alone: bool) -> None:
        # Markdown is text with manifests in it, although its last part alone may be valid YAML.
        is_markdown = file.path.endswith(".md")
        if is_markdown and self._read_text(file, alone=alone):
            return
        try:
            documents = large_json(file) or list(parse_documents(file.read(), self.logs))  # half a file adds nothing
        except ParseError as error:
            if error.is_cut_off or is_markdown or not self._read_text(file, alone=alone):
                raise
            return
        if not self._add_documents(documents, file) and not is_markdown:
            self._read_text(file, alone=alone)

    def _add_documents(self, documents: Sequence[Any], file: DumpFile) -> bool:
        """Return whether they have an object or a list."""
        hint, has_objects = kind_from_path(file.path), False
        # If the folder is that of a kind, each of its files holds an object, and all exist.
        in_folder = kind_from_path(file.path.rpartition("/")[0]) is not None
        for document in documents:
            self.volume_stats.update(stats_of_summary(document))
            is_list = isinstance(document.get("items") if isinstance(document, dict) else document, list)
            for obj, resource in unfold(document, hint, self.secret_values):
                has_objects = True
                if obj is not None:
                    self.objects.append(obj)
                if resource:
                    self.listed.add(resource)
                if resource and (is_list or in_folder):
                    self.complete.add(resource)
        if has_objects:
            self.modified = max(self.modified, file.modified)
        return has_objects

    def _read_text(self, file: DumpFile, *, alone: bool) -> bool:
        """Read pasted output of kubectl. Return whether there was any. `alone`: any other text is a log."""
        data = file.read() if file.size <= MAX_TEXT else file.tail(TEXT_TAIL)
        if not alone and len(data[: MIN_WORDS * 100].split()) < MIN_WORDS:
            return False
        from quorate.sources.kubectl_text.reader import read_text  # most dumps do not need it

        written = int((file.modified or time.time()) * 1_000_000)
        text = read_text(go_yaml.decode(data), now=self.now, written=written, namespace=self.namespace, alone=alone)
        self._hints += text.hints
        self._long += [file.path] if file.size > MAX_TEXT else []
        for key, log in text.logs.items():
            self.logs.add_text(key, log, PASTED_LINES)
        if not text.objects and not text.listed:
            return False
        self.objects += text.objects
        self.printed, self.modified = max(self.printed, text.now), max(self.modified, file.modified)
        self.text += text.text if alone else ""
        for resource, namespaces in text.listed.items():
            self.listed.add(resource)
            self.within.setdefault(resource, set()).update(namespaces)
        return True
