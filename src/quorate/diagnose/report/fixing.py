"""What `quorate diagnose --fix` prints: the plan as a diff, the question, the steps as they happen, and the result."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from quorate.diagnose.fixing.plan import FixResult, Plan, StepResult
from quorate.engine.report import confirm_plan, irreversible_mark
from quorate.engine.runner import Event
from quorate.kube import go_yaml
from quorate.kube.objects import field_at
from quorate.model.fix import Create, Delete, Evict, Patch, Wait
from quorate.model.redaction import redact
from quorate.report import output
from quorate.report.document import Block, Code, Document, Item, Paragraph, Span, Style, labelled
from quorate.report.formats import Formats
from quorate.report.shapes import Data, object_data
from quorate.sources.cluster.client import ClusterClient

VERBS = {Patch: "patch", Evict: "evict", Create: "create", Wait: "watch", Delete: "delete"}
DIFF_STYLES: Mapping[str, Style] = {"+": "good", "-": "bad"}


class FixPrinter:
    """The console of a fix. `err`: print on stderr, so that stdout is one document."""

    def __init__(self, cluster: ClusterClient, *, err: bool) -> None:
        self._cluster = cluster
        self._err = err
        self._plan_printed = False

    def show_plan(self, result: FixResult) -> None:
        self._show(*_plan(result))
        self._plan_printed = True

    def ask(self) -> bool:
        return confirm_plan(self._cluster, err=self._err)

    def step(self, event: Event) -> None:
        if event.state != "noted":
            mark = Span("done ", "good") if event.state == "done" else Span("waiting ", "dim")
            self._show(Item((mark, event.text), mark="  "))

    def note(self, notes: Iterable[str]) -> None:
        self._show(*(block for note in notes for block in labelled("Note", note, "info")))

    def end(self, result: FixResult) -> None:
        self._show(*(() if self._plan_printed else _plan(result)), *_result(result))
        self._plan_printed = False  # there may be another cause

    def _show(self, *blocks: Block) -> None:
        output.show(*blocks, err=self._err)


def _plan(result: FixResult) -> Iterator[Block]:
    if (fix := result.fix) is None or not result.steps:
        return
    cause = Span(f" ({result.cause})" if result.cause else "", "dim")
    yield Paragraph(
        (Span(f"{result.label}: ", "strong"), result.headline.removeprefix(f"{result.ref.argument} is "), cause)
    )
    steps: list[Block] = []
    for number, done in enumerate(result.steps, 1):
        lines = redact(done.changes).splitlines()  # as a whole: the name of a variable and its value have a line each
        diff: list[Block] = [Item(Span(line, DIFF_STYLES.get(line[:1], "dim")), mark="  ") for line in lines]
        diff += [Item((Span("refused ", "bad"), done.message), mark="  ")] if done.message else []
        steps.append(Item((done.step.summary, irreversible_mark(done.step.irreversible)), diff, f"{number}. "))
    steps += (block for fact in fix.facts for block in labelled("Note", fact, "info"))
    steps += (block for risk in fix.risks for block in labelled("Risk", risk, "warning"))
    yield Paragraph((Span(f"Plan: {fix.summary} ", "strong"), Span(f"({fix.remedy})", "dim")))
    yield Item("", steps, "  ")


def _result(result: FixResult) -> Iterator[Block]:
    headline = result.headline
    match result.state:
        case "needless":
            yield Paragraph(f"{headline}: there is nothing to fix", "good")
        case "refused":
            yield Paragraph(f"{result.label} was not changed{f': {headline}' if headline else ''}", "warning")
            yield from (Item([line], mark="  ") for line in result.message.splitlines())
        case "planned":
            yield Paragraph("--dry-run: nothing was changed", "dim")
        case "declined":
            yield Paragraph("Nothing was changed.", "warning")
        case "fixed":
            yield Paragraph(headline, "good")
        case "done":
            yield from labelled(f"All steps were done, but {result.message}", headline, "bad")
        case "failed":
            yield from labelled("Nothing was changed", result.message, "bad")
        case "partly":
            done = sum(step.state == "done" for step in result.steps)
            yield from labelled(f"{done} of {len(result.steps)} steps were done", result.message, "bad")
            for left in result.left:
                yield Item((Span("left ", "warning"), left.step.summary), mark="  ")
                if isinstance(action := left.step.action, Create):
                    yield Item(Span("If it is deleted, create it again by applying this:", "strong"), mark="  ")
                    yield Code(go_yaml.dump(action.obj), "yaml", indent=0)


def fix_formats(results: Sequence[FixResult], warnings: Sequence[str] = ()) -> Formats:
    """The text is empty, because `FixPrinter` has printed it as it happened."""

    def document(format: str) -> Document:
        blocks = [block for result in results for block in (*_plan(result), *_result(result))]
        return Document("", []) if format == "text" else Document(f"Fix in {results[0].source}", blocks)

    return Formats(
        kind="FixReport",
        exit_code=max(result.exit_code for result in results),
        data=lambda: {"fixes": list(map(_result_data, results))},
        document=document,
        warnings=warnings,
    )


def _result_data(result: FixResult) -> Data:
    fix = result.fix
    return {
        "source": result.source,
        "object": object_data(result.ref),
        "cause": result.cause or None,
        "state": result.state,
        "message": "; ".join(result.message.splitlines()),
        "plan": None if fix is None else _plan_data(fix),
        "steps": [_step_data(s) for s in result.steps],
        "left": [s.step.summary for s in result.left if result.state in ("failed", "partly")],
        "before": result.before or None,
        "after": result.after or None,
        "headline": result.headline,
    }


def _plan_data(fix: Plan) -> Data:
    return {
        "remedy": fix.remedy,
        "title": fix.summary,
        "risks": list(fix.risks),
        "notes": list(fix.facts),
        "needsYes": fix.needs_yes,
    }


def _step_data(result: StepResult) -> Data:
    action = result.step.action
    out: Data = {
        "title": result.step.summary,
        "verb": VERBS[type(action)],
        "object": action.ref.data,
        "uid": field_at(result.step.expected, "metadata").get("uid"),
        "state": result.state,
        "diff": result.changes,
        "message": result.message,
    }
    if isinstance(action, Create) and result.state != "done":
        # After the old object was deleted this is the only copy.
        out["manifest"] = action.obj
    return out
