"""quorate rollout: update a StatefulSet one pod at a time, and verify each pod before the next."""

from typing import Any

import click

from quorate.cli.changes import (
    EXIT_CODES,
    WithVerbs,
    change_options,
    example,
    exec_option,
    ignore_simulation,
    member_options,
)
from quorate.cli.inputs import input_options
from quorate.cli.options import kubernetes_option, output_option, prometheus_option, silence_options, silencer_for
from quorate.cli.parsing import DURATION, PATH, POSITIVE, combined, flag, option, refuse_if, repeatable
from quorate.inputs.given import Input

EPILOG = f"""\
Examples:
  quorate rollout sts/db --image db=postgres:17.2
  quorate rollout sts/db --template db.yaml --canary
  quorate rollout sts/db --image postgres:17.2 \\
      --check-command 'kubectl exec $POD -- pg_isready'
  quorate rollout sts/db       # after helm upgrade, with OnDelete
  quorate rollout restart sts/db
  quorate rollout status sts/db
  quorate rollout abort sts/db

Without --image and --template, the pods get the template that is already applied, and that OnDelete or a partition holds back.

The rollout is simulated first, and nothing is changed until you confirm the plan. With manifests or a dump as input, it is only
simulated. The members are queried as by quorate status: each must catch up before the next is restarted, and the leader is
switched over before its turn.

{EXIT_CODES}
"""
RESTART_EPILOG = f"""\
Examples:
  quorate rollout restart sts/db
  quorate rollout restart sts/db --canary

Each pod is deleted when the members and its PodDisruptionBudgets allow it. The StatefulSet is not changed, so Helm, Argo CD
and Flux see no drift. Use status, pause, resume and abort as for any rollout.

{EXIT_CODES}
"""
UNDO = "use quorate rollout abort to roll back a rollout in progress; after it has finished, roll out the old image or template"
pace_options = combined(
    option("--check-command", default="", help="Shell command that must succeed for each updated $POD in $NAMESPACE."),
    repeatable("--check-query", metavar="PROMQL", help="Condition that must hold for each updated $POD (repeatable)."),
    prometheus_option("for --check-query"),
    flag("--ignore-pdbs", help="Restart pods even if a PodDisruptionBudget forbids it."),
    option("--min-ready", "min_ready", type=DURATION, help="How long an updated pod must stay ready; by default 30s."),
    option("--timeout", "deadline", type=DURATION, help="How long to wait for each pod; by default 10m."),
    option("--leader", metavar="POD", help="Update this pod last; by default it is detected. none: ordinal order."),
    member_options,
)
update_options = combined(
    option("--batch", type=POSITIVE, help="After the first pod, verify this many at once; by default 1."), pace_options
)


@click.group(cls=WithVerbs, epilog=EPILOG, hints={"undo": UNDO, "rollback": UNDO})
@repeatable("--image", metavar="[CONTAINER=]IMAGE", help="New image of a container (repeatable).")
@option("--template", type=PATH, metavar="FILE", help="Take the new pod template from this StatefulSet manifest.")
@flag("--canary", help="Pause after the first pod, until you promote.")
@update_options
@flag("--committed", help="Wait for Argo CD, Flux or a similar tool to apply the template.")
@silence_options
@ignore_simulation
@kubernetes_option
@change_options()
def rollout(given: Input, **options: Any) -> int:
    """Update a StatefulSet one pod at a time, and verify each pod before the next."""
    if not (options["image"] or options["template"]):
        refuse_if(
            given.paths,
            "-f and PATH are manifests to simulate instead of the cluster. To roll out the pod template of a file, use "
            f"--template {' '.join(given.paths[:1])}",
        )
        refuse_if(options["committed"], "--committed needs --image or --template. After the sync, leave it out")
    return _run("", given, **options)


@rollout.command(epilog=RESTART_EPILOG)
@flag("--canary", help="Pause after the first pod, until you promote.")
@update_options
@silence_options
@ignore_simulation
@kubernetes_option
@change_options()
def restart(**options: Any) -> int:
    """Restart all pods one at a time, the leader last."""
    return _run("restart", **options)


@rollout.command(epilog=example("rollout", "status"))
@exec_option
@output_option
@input_options
def status(**options: Any) -> int:
    """Show the progress of a rollout, and why pods are not ready."""
    return _run("status", **options)


@rollout.command(epilog=example("rollout", "pause"))
@change_options(asks=False)
def pause(**options: Any) -> int:
    """Update no more pods until the rollout is resumed."""
    return _run("pause", **options)


@rollout.command(epilog=example("rollout", "resume"))
@update_options
@silence_options
@change_options()
def resume(**options: Any) -> int:
    """Continue a paused or interrupted rollout. Pass its checks again."""
    return _run("resume", **options)


@rollout.command(epilog=example("rollout", "promote"))
@update_options
@silence_options
@change_options()
def promote(**options: Any) -> int:
    """Update the remaining pods after --canary, the same as resume."""
    return _run("resume", **options)


@rollout.command(epilog=example("rollout", "abort"))
@pace_options
@silence_options
@change_options()
def abort(**options: Any) -> int:
    """Roll the updated pods back if their data allows it, or end a restart."""
    return _run("abort", **options)


def _run(verb: str, given: Input, output: str, cluster_label: str | None = None, **values: Any) -> int:
    from quorate.change.live import LiveChange
    from quorate.change.live_rollout import RolloutOptions, run_rollout
    from quorate.change.rollout import MACHINE

    options = RolloutOptions(prometheus=given.prometheus, **values)
    refuse_if(options.check_query and not options.prometheus, "--check-query needs --prometheus URL")
    silencer = silencer_for(given.alertmanager, cluster_label, "quorate rollout") if given.alertmanager else None
    change = LiveChange(given, MACHINE, output, silencer)
    return change.handle(lambda: run_rollout(change, verb, options))
