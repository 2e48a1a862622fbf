"""The result of --fix, and its report for -o json and -o yaml. docs/fix.md describes the fields.

Fields are added, never renamed or removed, within one apiVersion.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Literal

from quorate.diagnose.fixing.executor import StepResult
from quorate.diagnose.fixing.plan import Plan
from quorate.model.fix import Action, Create, Evict, Patch, Wait

Data = dict[str, Any]
API_VERSION, KIND = "quorate.dev/v1", "FixReport"

State = Literal["needless", "refused", "planned", "declined", "failed", "partly", "done", "fixed"]
"""needless: nothing is wrong. refused: nothing was done, see the message. planned: --dry-run. declined: the user said no.
failed: the first step failed. partly: a later step failed, or the server may have executed the first one. done: all steps succeeded, but a problem remains.
fixed: all steps succeeded, and the workload is healthy."""


@dataclass(frozen=True, slots=True)
class FixResult:
    """The result of a fix. `before` and `after` are the verdicts of the diagnoses, "" if there was none; `headline` is that of the last one."""

    source: str
    kind: str
    namespace: str
    name: str
    state: State
    before: str
    cause: str = ""
    fix: Plan | None = None
    message: str = ""
    steps: tuple[StepResult, ...] = ()
    after: str = ""
    headline: str = ""

    @property
    def label(self) -> str:
        return f"{self.kind}/{self.name}" if self.kind else self.source

    @property
    def left(self) -> tuple[StepResult, ...]:
        return tuple(s for s in self.steps if s.state in ("failed", "left"))

    @property
    def exit_code(self) -> int:
        """0: healthy now. 1: a problem remains. 2: the fix was refused or failed."""
        match self.state:
            case "needless" | "fixed":
                return 0
            case "planned" | "declined":
                return 0 if self.before in ("healthy", "progressing") else 1
            case "done":
                return 1
            case _:
                return 2


def report_all(results: Sequence[FixResult]) -> Data:
    """Return the report of one fix, or a list of reports if several causes were independent."""
    if len(results) == 1:
        return report(results[0])
    return {"apiVersion": API_VERSION, "kind": f"{KIND}List", "items": [report(r) for r in results]}


def report(result: FixResult) -> Data:
    fix = result.fix
    return {
        "apiVersion": API_VERSION,
        "kind": KIND,
        "source": result.source,
        "object": {"kind": result.kind, "namespace": result.namespace, "name": result.name},
        "cause": result.cause or None,
        "state": result.state,
        "why": "; ".join(result.message.splitlines()),
        "plan": None if fix is None else _plan(fix),
        "steps": [_step(s) for s in result.steps],
        "left": [s.step.summary for s in result.left if result.state in ("failed", "partly")],
        "before": result.before or None,
        "after": result.after or None,
        "headline": result.headline,
        "exitCode": result.exit_code,
    }


def _plan(fix: Plan) -> Data:
    return {
        "remedy": fix.remedy,
        "says": fix.summary,
        "risks": list(fix.risks),
        "shows": list(fix.facts),
        "needsYes": fix.needs_yes,
    }


def _step(result: StepResult) -> Data:
    action = result.step.action
    out: Data = {
        "says": result.step.summary,
        "verb": verb(action),
        "object": {"kind": action.ref.kind, "namespace": action.ref.namespace, "name": action.ref.name},
        "uid": ((result.step.expected or {}).get("metadata") or {}).get("uid"),
        "state": result.state,
        "diff": result.changes,
        "why": result.message,
    }
    if isinstance(action, Create) and result.state != "done":
        # After the old object was deleted this is the only copy.
        out["manifest"] = action.obj
    return out


def verb(action: Action) -> str:
    """Return the API verb of an action."""
    if isinstance(action, Patch):
        return "patch"
    if isinstance(action, Evict):
        return "evict"
    if isinstance(action, Create):
        return "create"
    return "watch" if isinstance(action, Wait) else "delete"
