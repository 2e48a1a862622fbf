"""quorate diagnose --fix: show the plan as a diff, ask, execute it, and print the result."""

from typing import TYPE_CHECKING

from rich.console import Console
from rich.markup import escape
from rich.text import Text

from quorate.cli.output_format import print_data

if TYPE_CHECKING:
    from quorate.diagnose.fixing.executor import StepResult
    from quorate.diagnose.fixing.result import FixResult
    from quorate.diagnose.fixing.targets import FixRequest
    from quorate.sources.cluster.client import ClusterClient


def run_fix(request: "FixRequest", cluster: "ClusterClient", output: str) -> int:
    """Fix what is wrong and return the exit code. Raises TargetError, and RequestError if the cluster does not answer."""
    from quorate.diagnose.fixing.targets import fix_each, live_target

    # With -o json or yaml, progress goes to stderr, so that stdout is one document.
    console = Console(highlight=False, stderr=output != "text", soft_wrap=True)
    where = f"{cluster.source} (context {cluster.context})" if cluster.context else cluster.source
    printer = _FixPrinter(console, where, asks_user=not (request.yes or request.dry_run))
    results = []
    for result in fix_each(live_target(cluster), request, printer.agree, printer.done):
        results.append(result)
        if output == "text":
            printer.end(result)
    if output != "text":
        _print(results, output)
    return max(result.exit_code for result in results)


def _print(results: "list[FixResult]", output: str) -> None:
    from quorate.diagnose.fixing.result import report_all

    print_data(report_all(results), output)


class _FixPrinter:
    """Prints the plan, its progress and the result."""

    def __init__(self, console: Console, where: str, asks_user: bool) -> None:
        self.console, self.where, self.asks_user = console, where, asks_user
        self.plan_printed = False

    def agree(self, result: "FixResult") -> bool:
        self.plan(result)
        if not self.asks_user or (result.fix is not None and result.fix.needs_yes):
            return True
        # A plain Text: in markup, [y/N] is a style and would not be printed.
        question = Text.assemble((f"Apply these changes to {self.where}?", "bold"), " [y/N] ")
        self.console.print(question, end="")
        try:
            answer = input().strip().lower()
        except EOFError:
            self.console.print()
            answer = ""
        return answer in ("y", "yes")

    def plan(self, result: "FixResult") -> None:
        self.plan_printed = True
        fix = result.fix
        if fix is None:
            return
        cause = f" [dim]({result.cause})[/]" if result.cause else ""
        self.console.print(
            f"[bold]{escape(result.label)} in {escape(result.namespace)}:[/] {escape(result.headline)}{cause}"
        )
        self.console.print(f"[bold]Plan: {escape(fix.summary)}[/] [dim]({fix.remedy})[/]")
        for number, done in enumerate(result.steps, 1):
            self.console.print(f"  {number}. {escape(done.step.summary)}")
            for line in done.changes.splitlines():
                self.console.print(Text(f"       {line}", style=_colour(line)))
            if done.message:
                self.console.print(f"       [red]refused[/] {escape(done.message)}")
        for fact in fix.facts:
            self.console.print(f"  [cyan]Note:[/] {escape(fact)}")
        for risk in fix.risks:
            self.console.print(f"  [magenta]Risk:[/] {escape(risk)}")

    def done(self, done: "StepResult") -> None:
        mark = "[green]done[/]" if done.state == "done" else "[red]failed[/]"
        self.console.print(f"  {mark} {escape(done.step.summary)}{escape(f': {done.message}') if done.message else ''}")

    def end(self, result: "FixResult") -> None:
        if result.fix is not None and not self.plan_printed:
            self.plan(result)
        self.plan_printed = False  # there may be another cause
        console, label = self.console, escape(result.label)
        message, headline = escape(result.message), escape(result.headline)
        match result.state:
            case "needless":
                console.print(f"[green]{headline}: there is nothing to fix[/]")
            case "refused":
                console.print(f"[yellow]{label} was left as it is{f': {headline}' if headline else ''}[/]")
                for line in message.splitlines():
                    console.print(f"  {line}")
            case "planned":
                console.print("[dim]--dry-run: nothing was changed[/]")
            case "declined":
                console.print("[yellow]Nothing was changed.[/]")
            case "fixed":
                console.print(f"[green]{headline}[/]")
            case "done":
                console.print(f"[red]All steps were done, but {message}:[/] {headline}")
            case "failed" | "partly":
                self._stopped(result)

    def _stopped(self, result: "FixResult") -> None:
        done = [d for d in result.steps if d.state == "done"]
        is_changed = result.state == "partly"
        progress = f"{len(done)} of {len(result.steps)} steps were done" if is_changed else "Nothing was changed"
        self.console.print(f"[red]{progress}:[/] {escape(result.message)}")
        if not is_changed:
            return
        for left in result.left:
            self.console.print(f"  [yellow]left[/] {escape(left.step.summary)}")
            manifest = _manifest(left)
            if manifest:
                self.console.print("  [bold]If it is deleted, create it again by applying this:[/]")
                self.console.print(Text(manifest))


def _manifest(done: "StepResult") -> str:
    from quorate.kube import go_yaml
    from quorate.model.fix import Create

    do = done.step.action
    return go_yaml.dump(do.obj) if isinstance(do, Create) else ""


def _colour(line: str) -> str:
    return {"+": "green", "-": "red"}.get(line[:1], "dim")
