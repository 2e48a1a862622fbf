"""What the commands that change a cluster share: their verbs, and the user's consent."""

from collections.abc import Callable
from functools import wraps
from typing import Any

import click
from click.shell_completion import CompletionItem

from quorate.cli.inputs import input_options
from quorate.cli.options import check_consent, output_option
from quorate.cli.parsing import Decorator, Group, combined, flag, refuse_if
from quorate.inputs.given import Input
from quorate.model.command import quorate

EXIT_CODES = "Exit codes: 0 done, planned or paused; 1 refused or stopped; 2 error; 130 interrupted."


def example(name: str, verb: str, target: str = "statefulset/db") -> str:
    """Return the epilog of a command's verb."""
    return f"Example: {quorate(name, verb, target, n='prod')}\n\n{EXIT_CODES}"


class WithVerbs(Group):
    """A command that has arguments of its own, unless the first one names a subcommand."""

    allow_extra_args, allow_interspersed_args = False, True

    def __init__(self, **settings: Any) -> None:
        super().__init__(invoke_without_command=True, subcommand_metavar="", **settings)
        words = next(param for param in self.params if isinstance(param, click.Argument))
        objects = words.shell_complete

        def complete(ctx: click.Context, incomplete: str) -> list[CompletionItem]:
            verbs = [] if ctx.params.get("words") else self.shell_complete(ctx, incomplete)
            return verbs + objects(ctx, incomplete)

        words.shell_complete = complete  # type: ignore[method-assign]

    def make_context(self, info_name: str | None, args: list[str], *rest: Any, **extra: Any) -> click.Context:
        """Options may precede the verb, as in kubectl."""
        params = (param for command in (self, *self.commands.values()) for param in command.params)
        valued = {name for p in params if isinstance(p, click.Option) and not p.is_flag for name in p.opts}
        first = next((n for n, word in enumerate(args) if word[:1] != "-" and not valued & {*args[:n][-1:]}), None)
        if first is None or args[first] not in self.commands:
            return super().make_context(info_name, args, *rest, **extra)
        verb, others = args[first], [*args[:first], *args[first + 1 :]]
        return self.commands[verb].make_context(f"{info_name} {verb}", others, *rest, **extra)

    def invoke(self, ctx: click.Context) -> None:
        if exit_code := click.Command.invoke(self, ctx):
            ctx.exit(exit_code)

    def collect_usage_pieces(self, ctx: click.Context) -> list[str]:
        return ["[COMMAND]", *filter(None, super().collect_usage_pieces(ctx))]


def change_options(*, asks: bool = True) -> Decorator:
    """--yes, --dry-run, -o and the input. Manifests and dumps cannot be changed, so they imply --dry-run.

    `asks`: whether the command always asks for confirmation, which needs a terminal.
    """

    def with_consent(function: Callable[..., Any]) -> Callable[..., Any]:
        @wraps(function)
        def call(given: Input, yes: bool, dry_run: bool, **options: Any) -> Any:
            refuse_if(
                yes and not given.is_live,
                "--yes changes a live cluster, but the input is a manifest or a dump. To roll out the pod template of a "
                "manifest, use: quorate rollout statefulset/NAME --template FILE",
            )
            dry_run = dry_run or not given.is_live
            if asks:
                check_consent(yes=yes, dry_run=dry_run)
            return function(given=given, dry_run=dry_run, yes=yes, **options)

        return call

    return combined(
        flag("-y", "--yes", help="Do not ask for confirmation."),
        flag("--dry-run", help="Show the plan, and change nothing."),
        output_option,
        input_options,
        with_consent,
    )
