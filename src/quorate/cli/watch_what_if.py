"""quorate watch what-if: a failure, played in a copy of the cluster."""

import sys
from typing import Annotated

import typer

from quorate.cli import audit_input, cluster_options, diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format, print_data
from quorate.cli.parameters import Argument, Option

EPILOG = """\
Examples:
  quorate watch what-if node-dies node-2             the cluster is only read
  quorate watch what-if node-drained node-2          would a budget block it?
  quorate watch what-if zone-dies zone-b -n prod     only tell about this namespace
  quorate watch what-if pod-deleted prod/db-0 --story
  quorate watch what-if node-dies node-2 --dump ./dump -o json

Exit code: 0 everything serves, 1 a workload goes down or blocks the drain, 2 the question cannot be answered.
"""
EVENTS = ("node-dies", "node-drained", "zone-dies", "pod-deleted")
FORMATS = ("text", "json", "yaml")


def _targets(ctx: typer.Context, incomplete: str) -> list[str]:
    from quorate.kube.node_labels import ZONE

    event = ctx.params.get("event")
    found = diagnose_complete.objects(ctx, "pods" if event == "pod-deleted" else "nodes")
    metas = [obj["metadata"] for obj in found]
    if event == "zone-dies":
        names = [(meta.get("labels") or {}).get(ZONE, "") for meta in metas]
    elif event == "pod-deleted" and not ctx.params.get("namespace"):
        names = [f"{meta.get('namespace', 'default')}/{meta['name']}" for meta in metas]
    else:
        names = [meta["name"] for meta in metas]
    return sorted({name for name in names if name and name.startswith(incomplete)})


def what_if(
    event: Annotated[
        str, Argument(help="node-dies, node-drained, zone-dies or pod-deleted.", autocompletion=one_of(*EVENTS))
    ],
    target: Annotated[str, Argument(help="The node, the zone, or NAMESPACE/POD.", autocompletion=_targets)],
    namespace: Annotated[
        str | None,
        Option(
            "--namespace",
            "-n",
            autocompletion=diagnose_complete.namespace,
            help="Tell only about this namespace; by default about all.",
        ),
    ] = None,
    story: Annotated[bool, Option("--story", help="List every affected workload, with what happens when.")] = False,
    dump: audit_input.Dump = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    output: Annotated[
        str, Option("--output", "-o", help="text, json or yaml.", metavar="FORMAT", autocompletion=one_of(*FORMATS))
    ] = "text",
) -> None:
    """Play a failure in a copy of the cluster. It tells which workloads would go down now."""
    from quorate.cli import audit_output
    from quorate.cli.progress import shown_progress
    from quorate.watch.questions.asking import of_one_namespace
    from quorate.watch.questions.child import ask
    from quorate.watch.questions.reading import read_cluster, read_dump
    from quorate.watch.questions.targets import event_named
    from quorate.watch.questions.text import answer_data, answer_text
    from quorate.watch.what_if import Question, QuestionError

    check_format(output, FORMATS)
    source = audit_input.Source(namespace=namespace, dump=tuple(dump or ()), kubeconfig=kubeconfig, context=context)
    source.check()
    try:
        question = Question(event_named(event), target)
        with shown_progress() as tell, audit_input.usage_errors():
            tell("reading")
            read = read_dump(dump) if dump else read_cluster(source.cluster, namespace or "")
            tell("playing")
            answer = ask(question, read.objects, read.now, namespace or "")
    except QuestionError as error:
        raise UsageError(str(error)) from None
    answer = of_one_namespace(answer, read.only) if read.only else answer
    if output == "text":
        print(answer_text(answer, min(audit_output.terminal_width() or 120, 120), story), end="")
    else:
        print_data(answer_data(answer), output)
    sys.exit(1 if any(effect.verdict != "degraded" for effect in answer.effects) else 0)
