"""The tools. A class has the arguments of one, and its docstring is what the assistant reads."""

from collections.abc import Sequence
from typing import Annotated, Literal

from msgspec import Meta, Struct

from quorate.inputs.given import Input, Progress
from quorate.mcp.limits import narrowed
from quorate.model.command import naming_cluster
from quorate.model.not_judged import NotJudged, blocking
from quorate.report.formats import Formats

Answer = tuple[str, str]
"""A summary that quotes nothing of the input, and the text."""
Target = Annotated[str, Meta(description="One object as KIND/NAME, such as statefulset/db.")]
Verbose = Annotated[bool, Meta(description="Show all details; best with a target.")]


class Call(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    target: Target = ""
    namespace: Annotated[str, Meta(description="By default that of the server's context; * for all.")] = ""
    path: Annotated[str, Meta(description="Read only this file, folder or dump of those that the server has.")] = ""
    only: Annotated[str, Meta(description="Of a repository, only this environment or application.")] = ""
    page: Annotated[int, Meta(ge=1, description="The page of a long answer.")] = 1

    def input(self, served: Input) -> Input:
        """Raises UsageError."""
        return narrowed(served, self.path, self.only, self.namespace, self.target)

    def run(self, given: Input, on_progress: Progress) -> Answer:
        """Raises QuorateError."""
        raise NotImplementedError


class Status(Call, frozen=True):
    """Show each database's leader, lag, failure tolerance and last backup, and what readiness hides, such as a split brain.

    The members of a live cluster are queried only if the user has started this server with --exec.
    """

    verbose: Verbose = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.status.api import status_of_input
        from quorate.status.screen import status_formats

        with naming_cluster(given.named_cluster):
            report = status_of_input(given)
            return _answer(status_formats(report, self.verbose), report.not_judged)


class Diagnose(Call, frozen=True):
    """Find out what is wrong now: the causes, the evidence for each, and a fix. Without a target, the whole namespace."""

    verbose: Verbose = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.diagnose.api import diagnose_input

        with naming_cluster(given.named_cluster):
            report = diagnose_input(given, verbose=self.verbose, on_progress=on_progress)
            return _answer(report.formats, report.result.evidence.not_judged)


class Audit(Call, frozen=True):
    """Find misconfigurations of stateful workloads that can cause outages or data loss, with simulated proof and a fix."""

    checks: Annotated[tuple[str, ...], Meta(description="Only these checks, such as budget-missing.")] = ()
    verbose: Verbose = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.audit.api import audit_input

        report = audit_input(
            given, checks=self.checks, fail_on="warning", verbose=self.verbose, on_progress=on_progress
        )
        return _answer(report.formats(), report.result.not_judged)


class Rehearse(Call, frozen=True):
    """Simulate drains, crashes, zone failures and updates in a simulated cluster, and report outages and data loss.

    It takes seconds for each workload, so give a target in a large input.
    """

    drills: Annotated[tuple[str, ...], Meta(description="Only these drills, such as node-drain or zone-loss.")] = ()
    fixes: Annotated[bool, Meta(description="Also find and simulate fixes, which takes longer.")] = True
    verbose: Verbose = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.inputs.configuration import read_configuration
        from quorate.rehearse.api import FAIL_ON, RehearsalOptions, Tolerance, rehearsal_formats, rehearse_input

        tolerance = Tolerance(read_configuration(None, given.paths))
        options = RehearsalOptions(drills=self.drills, fixes=self.fixes, tolerance=tolerance)
        result = rehearse_input(given, options, on_progress)
        return _answer(rehearsal_formats(result, FAIL_ON["degraded"], self.verbose), result.not_judged)


class WhatIf(Call, frozen=True, kw_only=True):
    """Simulate one event from the present state: a node fails or is drained, a zone fails, or a pod is deleted."""

    target: Annotated[str, Meta(description="node/NAME, zone/NAME or pod/NAME.")]
    action: Literal["fail", "drain", "delete"]
    verbose: Verbose = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.rehearse.api import what_if_formats, what_if_input

        result = what_if_input(given, self.action, on_progress)
        return _answer(what_if_formats(result, self.verbose), result.not_judged)


class Evidence(Call, frozen=True, kw_only=True):
    """Show one object as YAML, its events, or a pod's logs. Secret values are masked, and Secrets are never shown.

    `graph` shows what it owns, selects, mounts, refers to, runs on and calls, and the logs along these edges folded into
    patterns. Start there if `diagnose` finds no cause.
    """

    target: Target
    show: Literal["object", "events", "logs", "graph"] = "object"
    previous: Annotated[bool, Meta(description="For logs: those from before the last restart.")] = False

    def run(self, given: Input, on_progress: Progress) -> Answer:
        from quorate.mcp import evidence

        obj = evidence.find(given)
        if self.show == "graph":
            from quorate.diagnose.api import diagnose_input, graph_text

            text = graph_text(diagnose_input(given, on_progress=on_progress).result.evidence, obj)
        elif self.show == "logs":
            text = evidence.logs(given, obj, self.previous)
        else:
            text = evidence.events(given, obj) if self.show == "events" else evidence.manifest(obj)
        source = "the cluster" if given.is_live else "a dump" if given.dump_paths else "a simulation of the manifests"
        return f"From {source}.", text


TOOLS: dict[str, type[Call]] = {
    "status": Status,
    "diagnose": Diagnose,
    "audit": Audit,
    "rehearse": Rehearse,
    "what_if": WhatIf,
    "evidence": Evidence,
}


def _answer(formats: Formats, not_judged: Sequence[NotJudged]) -> Answer:
    """The summary is on every page, so that a part of a report cannot look like a pass."""
    summary = ("Nothing fails.", "A problem was found.", "The result is unknown.")[formats.exit_code]
    if unjudged := len(blocking(not_judged)):
        summary += f" Not judged: {unjudged}."
    return summary, "\n".join((formats.render("text").rstrip(), *(f"warning: {text}" for text in formats.warnings)))
