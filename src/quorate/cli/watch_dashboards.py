"""quorate watch dashboards: the dashboards for Grafana, as files or as ConfigMaps."""

import re
from pathlib import Path
from typing import Annotated

from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Argument, Option

EPILOG = """\
Examples:
  quorate watch dashboards grafana/                 all three, and a provisioning file
  quorate watch dashboards on-call > on-call.json   one, to import by hand
  quorate watch dashboards -o configmap -n monitoring \\
    | kubectl apply -f -                            for the sidecar of Grafana's chart
  quorate watch dashboards grafana/ \\
    --lag-query pg_replication_lag_seconds          with the lag from your exporter

The dashboards read kube-state-metrics, the rules of quorate watch rules, and quorate metrics. See docs/dashboards.md.
"""
FORMATS = ("json", "configmap")
PROVIDER = "quorate.yaml"
_QUERY = "Its series need the labels namespace and pod, unless it uses $namespace or $statefulset."


def dashboards(
    target: Annotated[
        str,
        Argument(
            help="A folder to write to; or executive, on-call or debug to print that one.",
            metavar="DIR | NAME",
            autocompletion=one_of("executive", "on-call", "debug"),
            show_default=False,
        ),
    ] = "",
    lag_query: Annotated[
        str | None, Option(help=f"PromQL for the replication lag in seconds. {_QUERY}", metavar="EXPR")
    ] = None,
    leader_query: Annotated[
        str | None, Option(help=f"PromQL that is 1 for the leader and 0 for the others. {_QUERY}", metavar="EXPR")
    ] = None,
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="json, or configmap for the sidecar of Grafana's chart.",
            metavar="FORMAT",
            autocompletion=one_of(*FORMATS),
        ),
    ] = "json",
    schema: Annotated[
        str,
        Option(
            "--schema",
            help="classic, which every Grafana reads, or v2 (dashboard.grafana.app/v2).",
            metavar="SCHEMA",
            autocompletion=one_of("classic", "v2"),
        ),
    ] = "classic",
    mounted_at: Annotated[
        str, Option(help="The path of DIR for Grafana, if it is another, as in a container.", metavar="PATH")
    ] = "",
    namespace: Annotated[str, Option("--namespace", "-n", help="Namespace of the ConfigMaps.")] = "",
    label: Annotated[
        list[str] | None,
        Option(help="A label of the ConfigMaps instead of grafana_dashboard=1. Repeatable.", metavar="KEY=VALUE"),
    ] = None,
) -> None:
    """Write dashboards for Grafana: executive, on-call and debug."""
    from quorate.cli.rules import parse_labels
    from quorate.kube import go_yaml
    from quorate.monitoring import dashboards as shipped

    check_format(output, FORMATS)
    if schema not in shipped.SCHEMAS:
        raise UsageError(f"no such schema: {schema} ({', '.join(shipped.SCHEMAS)})")
    if output == "json" and (namespace or label):
        raise UsageError(
            "--namespace and --label are for -o configmap; the dashboards have a variable for the namespace"
        )
    if output == "json" and not target:
        raise UsageError(f"name a folder to write to, or a dashboard to print ({', '.join(shipped.NAMES)})")
    folder = _folder(target, shipped.NAMES)
    if mounted_at and (folder is None or output != "json"):
        raise UsageError("--mounted-at is for the provisioning file, which is written to a folder with -o json")
    labels = parse_labels(label) if label else shipped.SIDECAR_LABELS
    queries = {
        shipped.LAG: _checked("--lag-query", lag_query),
        shipped.LEADER: _checked("--leader-query", leader_query),
    }

    files = {}
    for name in (target,) if target in shipped.NAMES else shipped.NAMES:
        document = shipped.dashboard(name, schema, queries)
        if output == "json":
            files[shipped.file_name(name)] = shipped.to_json(document)
        else:
            files[f"quorate-dashboard-{name}.yaml"] = go_yaml.dump(
                shipped.config_map(name, document, namespace, labels)
            )
    if folder is None:
        print("---\n".join(files.values()), end="")
    elif output == "json":
        _write(folder, {**files, PROVIDER: go_yaml.dump(shipped.provider(mounted_at or str(folder.resolve())))})
        print(f"Copy {folder / PROVIDER} to Grafana's provisioning/dashboards/ and restart Grafana.")
    else:
        _write(folder, files)


def _folder(target: str, names: tuple[str, ...]) -> Path | None:
    """Return the folder that the argument names; None if it names a dashboard, or nothing."""
    from difflib import get_close_matches

    if not target or target in names:
        return None
    if "/" not in target and not Path(target).is_dir() and (meant := get_close_matches(target.lower(), names, 1, 0.7)):
        raise UsageError(f"no such dashboard: {target}. Write {meant[0]}, or ./{target} for a folder")
    return Path(target)


def _checked(option: str, expr: str | None) -> str:
    """Return the query, or "" for none. Prometheus' parser checks it where promtool is installed."""
    from quorate.monitoring.promtool import Promtool, PromtoolError

    if expr is None:
        return ""
    if not expr.strip() or re.search(r'\bnamespace\s*=~?\s*""', expr):
        raise UsageError(
            f"{option}: the query or its namespace is empty: put it in single quotes, or the shell replaces $namespace"
        )
    try:
        promtool = Promtool()
    except PromtoolError:
        return expr
    plain = re.sub(r"\$\{?__(rate_interval|interval|range)\b\}?", "5m", expr)
    if "$__" in plain:  # Other variables of Grafana may stand anywhere.
        return expr
    try:
        for text in (plain, f"abs(\n{plain}\n)"):  # The second refuses what is no instant vector.
            promtool.check([(option, [{"name": "query", "rules": [{"record": "query", "expr": text}]}])])
    except PromtoolError as error:
        reason = str(error).rpartition("parse error: ")[2].replace(' in call to function "abs"', "")
        raise UsageError(f"{option}: Prometheus refuses it: {reason}") from None
    return expr


def _write(folder: Path, files: dict[str, str]) -> None:
    """Write the files with the usual permissions: Grafana runs as another user."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, encoding="utf-8")
            print(f"Wrote {folder / name}")
    except BrokenPipeError:
        raise
    except OSError as error:
        reason = "it is a file" if isinstance(error, FileExistsError) else error.strerror
        raise UsageError(f"cannot write to {error.filename or folder}: {reason}. Name another folder") from None
