"""What the commands that change a cluster share: their verbs, and the user's consent."""

import os
from collections.abc import Callable, Mapping
from functools import wraps
from itertools import pairwise
from typing import Any

import click
from click.shell_completion import CompletionItem

from quorate.cli.inputs import input_options
from quorate.cli.options import check_consent, output_option
from quorate.cli.parsing import Decorator, Group, combined, flag, refuse_if, repeatable, valued_options
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.model.command import quorate

EXIT_CODES = "Exit codes: 0 done, planned or paused; 1 refused or stopped; 2 error; 130 interrupted."
exec_option = click.option(
    "--exec/--no-exec",
    default=None,
    help="Query the members through pods/exec and port-forwards. --no-exec relies on readiness alone.",
)
ignore_simulation = flag(
    "--ignore-simulation", help="Go on although the simulation fails, e.g. for a provisioner that it does not model."
)
member_options = combined(
    exec_option,
    flag("--no-switchover", help="Restart the leader without moving the leadership first."),
    repeatable("--ignore-problem", metavar="ID", help="Restart pods despite this problem of the group (repeatable)."),
)


def example(name: str, verb: str, target: str = "statefulset/db") -> str:
    """Return the epilog of a command's verb."""
    return f"Example: {quorate(name, verb, target, n='prod')}\n\n{EXIT_CODES}"


class WithVerbs(Group):
    """A command that has arguments of its own, unless the first one names a subcommand."""

    allow_extra_args, allow_interspersed_args = False, True

    def __init__(self, hints: Mapping[str, str] = {}, **settings: Any) -> None:
        """`hints`: what to use instead of verbs that only kubectl has."""
        super().__init__(invoke_without_command=True, subcommand_metavar="", **settings)
        self.hints = hints
        words = next(param for param in self.params if isinstance(param, click.Argument))
        objects = words.shell_complete

        def complete(ctx: click.Context, incomplete: str) -> list[CompletionItem]:
            verbs = [] if ctx.params.get("words") else self.shell_complete(ctx, incomplete)
            return verbs + objects(ctx, incomplete)

        words.shell_complete = complete  # type: ignore[method-assign]

    def make_context(self, info_name: str | None, args: list[str], *rest: Any, **extra: Any) -> click.Context:
        """Options may precede the verb, as in kubectl."""
        valued = valued_options(self, click.Context(self))
        words = [word for before, word in pairwise(["", *args]) if word[:1] != "-" and before not in valued]
        if words and words[0] in self.commands:
            first = next(n for n, word in enumerate(args) if word == words[0] and not valued & {*args[:n][-1:]})
            others = [*args[:first], *args[first + 1 :]]
            return self.commands[words[0]].make_context(f"{info_name} {words[0]}", others, *rest, **extra)
        if len(words) > 1 and not getattr(extra.get("parent"), "resilient_parsing", False):
            self._refuse_other_verb(*words[:2])
        return super().make_context(info_name, args, *rest, **extra)

    def _refuse_other_verb(self, first: str, second: str) -> None:
        """Raise UsageError for `rollout restart sts/db` and `rollout sts/db abort`."""
        refuse_if("/" in first and second in self.commands, f"write {second} before {first}")
        if first.isalpha() and "/" in second and not os.path.exists(first):
            hint = self.hints.get(first) or ", ".join(self.commands)
            raise UsageError(f"no such command: {self.name} {first} ({hint})")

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
