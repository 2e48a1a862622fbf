"""quorate watch init: write a first file of objectives."""

import sys
from pathlib import Path
from typing import Annotated

from quorate.cli import audit_input, cluster_options, slo_options
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

EPILOG = """\
Each StatefulSet gets one objective: enough of its members are ready, a majority or one, as its software needs. The
cluster is only read.

Examples:
  quorate watch init -n prod --output-file slos.yaml   from a namespace of kubectl's current cluster
  quorate watch init -A --format openslo               the whole cluster, as OpenSLO
  quorate watch init k8s/ -n prod --objective 99.5     from manifests
  quorate watch init --dump ./dump                     from a dump

Then: quorate watch rules --slo slos.yaml. docs/slos.md explains the files.
"""
FORMATS = ("sloth", "openslo")

Format = Annotated[str, Option("--format", help="sloth or openslo.", autocompletion=one_of(*FORMATS))]
Target = Annotated[
    float | None,
    Option(help="The target for all; by default 99.9, and 99.5 where each restart is an outage.", metavar="PERCENT"),
]
File = Annotated[Path | None, Option(help="Write this file instead of standard output.", metavar="FILE")]
Overwrite = Annotated[bool, Option("--overwrite", help="Replace the file if it exists.")]


def init(
    paths: audit_input.Paths = None,
    kustomize: audit_input.Kustomize = None,
    chart: audit_input.ChartPath = None,
    values: audit_input.Values = None,
    set_values: audit_input.SetValues = None,
    release: audit_input.Release = None,
    namespace: audit_input.Namespace = None,
    everywhere: audit_input.Everywhere = False,
    dump: audit_input.Dump = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    form: Format = "sloth",
    objective: Target = None,
    period: slo_options.Period = "30d",
    output_file: File = None,
    overwrite: Overwrite = False,
) -> None:
    """Write a file of objectives for the StatefulSets of a cluster, of manifests or of a dump."""
    from quorate.cli.output_file import OutputFile
    from quorate.cli.progress import shown_progress
    from quorate.cli.signals import exit_on_signals
    from quorate.monitoring.slo.first_file import openslo_file, sloth_file
    from quorate.monitoring.slo.limits import target_problem, warnings_about
    from quorate.monitoring.slo.objective import Objective, ObjectiveError
    from quorate.watch.first_objectives import candidates_in

    if form not in FORMATS:
        raise UsageError(f"no such format: {form} ({', '.join(FORMATS)})")
    length = slo_options.period_of(period)
    requested = [] if objective is None else [Objective("--objective", objective, length)]
    if requested and (problem := target_problem(requested[0], "", "")):
        raise UsageError(f"--objective: {problem}")
    if output_file is not None and output_file.is_file() and not overwrite:
        raise UsageError(f"{output_file} exists: name another file, or add --overwrite")
    source = audit_input.Source(
        tuple(paths or ()),
        tuple(kustomize or ()),
        chart,
        tuple(values or ()),
        tuple(set_values or ()),
        release,
        namespace,
        everywhere,
        tuple(dump or ()),
        kubeconfig,
        context,
        command="watch init",
    )
    with exit_on_signals(), shown_progress() as tell, OutputFile(output_file, "objectives") as file:
        try:
            candidates, warnings = candidates_in(source.read(tell), is_namespace_given=bool(namespace))
        except ObjectiveError as error:
            raise UsageError(str(error)) from None
        text = (sloth_file if form == "sloth" else openslo_file)(candidates, objective, length)
        file.write([text.encode()])
    if output_file is None:
        print(text, end="")
    else:
        print(f"Wrote {len(candidates)} objective{'s' if candidates[1:] else ''} to {output_file}.", file=sys.stderr)
    for warning in (*warnings, *warnings_about(requested)):
        print(f"warning: {warning}", file=sys.stderr)
