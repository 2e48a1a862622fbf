"""`quorate alerts silence`: silence the alerts of StatefulSets while a command runs."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import IO

from quorate.checks.resources import PODS, SETS
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.indexer import key_of
from quorate.kube.objects import name_of
from quorate.kube.times import human_duration
from quorate.model.fix import ObjectRef
from quorate.report.document import Document, Paragraph
from quorate.report.formats import Formats
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.silences import SetKey, Silencer, sets_on, silenced
from quorate.system.processes import run_command
from quorate.system.signals import interrupted_by_signals


@dataclass(frozen=True, slots=True)
class Silence:
    """What is selected, and what happened.

    silenced    the selected StatefulSets for which Alertmanager had a silence when the command ended
    code        the command's exit code; None if it was not run
    extension   how long the silences last after the command
    """

    selected: tuple[SetKey, ...]
    nodes: tuple[str, ...]
    warnings: tuple[str, ...]
    silenced: tuple[SetKey, ...] = ()
    code: int | None = None
    extension: Duration = 0

    @property
    def author(self) -> str:
        """The drains of two nodes may affect the same StatefulSet, so each has its own silences."""
        return " ".join(["quorate alerts silence", *(f"node/{name}" for name in self.nodes)])


def plan_silence(given: Input) -> Silence:
    """Find the selected StatefulSets, and those on the named nodes: without -n in all namespaces. Raises QuorateError."""
    is_node = [target.kind == "Node" for target in given.targets]
    known = [*(_list(given, "nodes", "") if any(is_node) else ())]
    if given.selector or not all(is_node):
        known += _list(given, SETS, given.scope or "")
    found = given.select(known, "object")
    nodes = [name_of(obj) for obj in found if obj["kind"] == "Node"]
    selected = {key_of(obj) for obj in found if obj["kind"] != "Node"}
    if nodes:
        selected |= sets_on(nodes, _list(given, PODS, given.namespace or ""))
    warnings = (
        () if given.is_live else (*given.snapshot.remarks, "the input is not a live cluster, so this is a dry run")
    )
    return Silence(tuple(sorted(selected)), tuple(nodes), warnings)


def _list(given: Input, resource: str, namespace: str) -> list[Obj]:
    try:
        return given.cluster.list(resource, namespace)
    except RequestError as error:
        raise ClusterError(f"{given.cluster.source}: cannot list {resource}: {error}") from None


def run_silenced(
    plan: Silence,
    silencer: Silencer,
    command: Sequence[str],
    limit: Duration,
    extension: Duration,
    stdout: IO[str] | None,
) -> Silence:
    """Run the command. The silences end after `limit`, or `extension` after it succeeds. Raises UsageError if it cannot start."""
    # Only the program is named: its arguments may be secrets.
    comment = f"Planned work{' on ' if plan.nodes else ''}{', '.join(plan.nodes)}: {Path(command[0]).name} is running."
    with interrupted_by_signals(), silenced(silencer, dict.fromkeys(plan.selected, comment), limit) as ending:
        try:
            code = asyncio.run(run_command(command, {}, stdout))
        except OSError as error:
            raise UsageError(f"cannot run {command[0]}: {error.strerror}") from None
        active = silencer.active
        ending.tail = 0 if code else extension
    return replace(plan, silenced=active, code=code, extension=ending.tail if active and not silencer.failure else 0)


def silence_formats(result: Silence) -> Formats:
    def refs(keys: Sequence[SetKey]) -> list[ObjectRef]:
        return [ObjectRef("StatefulSet", *key) for key in keys]

    verb, keys = ("Would silence", result.selected) if result.code is None else ("Silenced", result.silenced)
    lines = [f"{verb} {', '.join(ref.full_name for ref in refs(keys)) or 'nothing'}."]
    if result.code:
        lines.append(f"The command failed with exit code {result.code}.")
    if result.extension:
        lines.append(f"The silences end in {human_duration(result.extension)}.")
    return Formats(
        kind="Silence",
        exit_code=int(bool(result.code)),
        warnings=result.warnings,
        data=lambda: {
            "selected": [ref.data for ref in refs(result.selected)],
            "silenced": [ref.data for ref in refs(result.silenced)],
            "commandExitCode": result.code,
            "endsInSeconds": result.extension // SECOND,
        },
        document=lambda _: Document("", [Paragraph(" ".join(lines))]),
    )
