"""quorate rollout: a new pod template for a StatefulSet, member by member, each judged before the next."""

from collections.abc import Sequence
from typing import Any

from quorate.cli.options import (
    KubeOptions,
    change_options,
    check_consent,
    prometheus_option,
    silence_options,
    silencer_for,
    software_option,
    statefulset_name,
    target_argument,
)
from quorate.cli.parsing import DURATION, PATH, POSITIVE, command, flag, option, refuse_if, repeatable

EPILOG = """\
Examples:
  quorate rollout statefulset/db --image db=postgres:17.2        show the plan, ask, then one member after the other
  quorate rollout sts/db -f db.yaml --canary                     only the first member; the others wait
  quorate rollout sts/db --image db=postgres:17.2 --check-command 'kubectl exec $POD -- pg_isready'
  quorate rollout sts/web --image web=web:2 --prometheus http://prometheus:9090 --check 'rate(errors{pod="$POD"}[1m]) < 0.1'
  quorate rollout sts/zk --image zk=zookeeper:3.9 --leader zk-2   the leader last, if the cluster does not tell which it is
  quorate rollout status sts/db                                  how far it is
  quorate rollout pause sts/db                                   no further member for now
  quorate rollout promote sts/db                                 go on, also after an interruption (or: resume)
  quorate rollout abort sts/db                                   every member gets the old template back

The rollout is tried in a copy of the cluster first; without --yes nothing is written before you agree.

Exit code: 0 done (or planned, paused, needless, under way), 1 refused, stopped or a bad member,
2 the cluster or the command line cannot be used.
"""
VERBS = ("status", "pause", "resume", "promote", "abort")


@command(EPILOG)
@target_argument(
    "[VERB] statefulset/NAME",
    "The StatefulSet. For one that is under way, first status, pause, resume, promote or abort.",
    required=True,
)
@repeatable("--image", metavar="[CONTAINER=]IMAGE", help="New image of a container (repeatable).")
@option(
    "-f",
    "--file",
    type=PATH,
    metavar="FILE",
    help="A manifest with the new pod template; its other fields are ignored.",
)
@flag("--canary", help="Stop after the first member, until you promote.")
@option("--batch", type=POSITIVE, help="Members between two judgements, after the first; 1 at first.")
@option("--dwell", type=DURATION, help="How long a new member has to stay ready; 30s at first.")
@option("--deadline", type=DURATION, help="How long a new member may take to get ready; 10m at first.")
@repeatable(
    "--check", metavar="PROMQL", help="A condition that Prometheus has to confirm for each new member (repeatable)."
)
@prometheus_option("for --check")
@option(
    "--check-command",
    default="",
    help="A shell command that has to succeed for each new member, with $POD and $NAMESPACE.",
)
@option("--leader", metavar="POD", help="The member that leads, and goes last; none: the ordinals give the order.")
@option(
    "--leader-command", default="", help="A shell command that succeeds if $POD leads; it is asked before each step."
)
@flag("--ignore-budgets", help="Restart members although a PodDisruptionBudget forbids it.")
@flag("--committed", help="Argo CD, Flux or another tool applies the template: wait for its sync.")
@silence_options
@change_options
@software_option
def rollout(
    target: Sequence[str],
    alertmanager: str | None,
    cluster_label: str | None,
    kube: KubeOptions,
    output: str,
    **given: Any,
) -> int:
    """Give a StatefulSet a new image or pod template: one member first, then the others, and back if you say so."""
    from quorate.change.live import LiveChange
    from quorate.change.live_rollout import RolloutOptions, run_rollout
    from quorate.change.rollout import MACHINE

    options = RolloutOptions(**given)
    has_template = options.image or options.file
    verb = target[0] if len(target) > 1 and target[0] in VERBS else ""
    refuse_if(
        len(target) > 1 and target[0] in ("undo", "rollback"),
        f"there is no {target[0]}: quorate rollout abort takes back a rollout that is under way; after its end, roll out "
        "the old image or manifest",
    )
    check_consent(yes=options.yes or verb in ("status", "pause"), dry_run=options.dry_run)
    refuse_if(verb and has_template, f"rollout {verb} takes no new template")
    refuse_if(not (verb or has_template), "say what to roll out: --image CONTAINER=IMAGE or -f FILE")
    refuse_if(options.check and not options.prometheus, "--check asks Prometheus: add --prometheus URL")
    refuse_if(options.leader and options.leader_command, "--leader and --leader-command exclude each other")
    name = statefulset_name(target[1:] if verb else target)
    silencer = silencer_for(alertmanager, cluster_label, "quorate rollout") if alertmanager else None
    return run_rollout(LiveChange(kube.cluster, kube.namespace, name, MACHINE, output, silencer), verb, options)
