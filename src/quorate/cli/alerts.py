"""quorate alerts: rules, SLOs, routes and dashboards for Prometheus, Alertmanager and Grafana."""

import re
import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

from quorate.cli.inputs import RehearsalInput, Source, rehearsal_input, source_options
from quorate.cli.options import (
    KubeOptions,
    Typed,
    all_namespaces,
    kube_options,
    output_option,
    prometheus_option,
    silence_options,
    silencer_for,
    software_option,
    target_argument,
)
from quorate.cli.parsing import (
    DURATION,
    PATH,
    OneOf,
    Parsed,
    argument,
    command,
    flag,
    group,
    option,
    refuse_if,
    repeatable,
)
from quorate.cli.rules import LABEL, RuleOptions, rule_options
from quorate.errors import UsageError
from quorate.model.command import Command
from quorate.report.output import echo, progress, warn

TEST = """\
Prometheus' own engine (promtool) plays each rule on the metrics of simulated clusters.
A rule can say what it must do, in its annotations:
  quorate_drill: node-crash
  quorate_within: 10m

Examples:
  quorate alerts test                          Quorate's own rules
  quorate alerts test --rules alerts.yaml      yours, on a built-in set of three members
  quorate alerts test k8s/ --rules alerts/     yours, on your manifests
  quorate alerts test --slo slo.yaml           with the burn alerts of your objectives
  quorate alerts test --rules alerts.yaml --unit-tests tests/
  quorate alerts test --list                   the drills

Exit code: 0 passed; 1 a rule fires in a good change, always, or not as expected,
or a long outage pages nobody; 2 the test could not run.
"""
SLOS = """\
Each StatefulSet gets one objective: enough of its members are ready, a majority or one, as its software needs. The
cluster is only read.

Examples:
  quorate alerts slos -n prod --output-file slos.yaml   from a namespace of kubectl's current cluster
  quorate alerts slos -A --format openslo               the whole cluster, as OpenSLO
  quorate alerts slos k8s/ -n prod --objective 99.5     from manifests
  quorate alerts slos --dump ./dump                     from a dump

Then: quorate alerts rules --slo slos.yaml. docs/slos.md explains the files.
"""
RULES = """\
A StatefulSet that no file names has the default objective: a majority of its members is ready for 99.9 % of the period.

Examples:
  quorate alerts rules > quorate.rules.yaml                   a rule file for Prometheus
  quorate alerts rules --slo slos.yaml --period 28d           with your objectives
  quorate alerts rules --slo slos.yaml --select quorate       if you have the kubernetes-mixin's alerts
  quorate alerts rules --slo slos.yaml --objectives-only      if you have those of `quorate rules`
  quorate alerts rules --slo slos.yaml -o operator -n monitoring \\
    --label release=prometheus | kubectl apply -f -          for the Prometheus operator

docs/slos.md explains the files and the rules.
"""
ROUTES = """\
Examples:
  quorate alerts routes --page pagerduty:/etc/alertmanager/key \\
    --ticket slack:/etc/alertmanager/hook > alertmanager.yml          pages apart from tickets
  quorate alerts routes --page https://example.com/page \\
    --mute 'sat 02:00-04:00 Europe/Berlin'                            with a maintenance window
  quorate alerts routes --page https://example.com/page -o operator    for the Prometheus operator

DEST is https://HOST/PATH or webhook:/FILE for a webhook, slack:/FILE[#CHANNEL], pagerduty:/FILE or mailto:ADDRESS. A FILE has the
secret address or key; Alertmanager reads it, not this command.

TIMES is [DAYS] [HH:MM-HH:MM] [ZONE], e.g. 'sat,sun', 'mon-fri 22:00-07:00 Europe/Berlin'; without a zone UTC. A lost quorum pages
at any time. docs/routing.md explains the routes.
"""
DASHBOARDS = """\
Examples:
  quorate alerts dashboards grafana/                 all three, and a provisioning file
  quorate alerts dashboards on-call > on-call.json   one, to import by hand
  quorate alerts dashboards -o configmap -n monitoring \\
    | kubectl apply -f -                            for the sidecar of Grafana's chart
  quorate alerts dashboards grafana/ \\
    --lag-query pg_replication_lag_seconds          with the lag from your exporter

The dashboards read kube-state-metrics, the rules of quorate alerts rules, and quorate metrics. See docs/dashboards.md.
"""
SILENCE = """\
Examples:
  quorate alerts silence --node node-2 --alertmanager http://localhost:9093 \\
    -- kubectl drain node-2 --ignore-daemonsets                     the sets with a member on that node
  quorate alerts silence statefulset/db -n prod -- ./upgrade.sh      one set; the address is in $ALERTMANAGER_URL

A lost quorum, claim or node and a volume that does not attach are never silenced. If the command fails, the silences end at once;
if this process is killed, within 10 minutes. If Alertmanager does not respond, the command runs all the same.

Exit code: that of the command; 2 if it was not started.
"""
INDICATORS = """\
Examples:
  quorate alerts indicators                                     what the Kubernetes API tells now
  quorate alerts indicators -n prod -o json                     one namespace, with all values
  quorate alerts indicators --prometheus http://localhost:9090  with their history
  quorate alerts indicators --prometheus http://localhost:9090 --query M3=pg_replication_lag_seconds

It only reads. Exit code: 0 no target is missed, 1 one is, 2 nothing could be read. docs/indicators.md has more.
"""
NOTIFY = """\
Examples:
  quorate alerts notify env:SLACK_URL                       a test ticket, and its end
  quorate alerts notify page=mailto:oncall@example.com      a test page, through $QUORATE_SMTP_URL

Exit code: 0 sent, 1 a destination did not take it, 2 one is written wrongly. docs/notify.md has more.
"""
APPLY_LIMIT = 256 * 1024
"""The size of all annotations of an object, in one of which `kubectl apply` keeps a copy."""
SECRET = "quorate-routes"
PROVIDER = "quorate.yaml"
_QUERY = "Its series need the labels namespace and pod, unless it uses $namespace or $statefulset."


def _period(text: str) -> int:
    from quorate.monitoring.promql import duration
    from quorate.monitoring.slo.limits import period_problem

    if not re.fullmatch(r"\d{1,4}[dw]", text):
        raise ValueError("write days or weeks, like 30d or 4w")
    if problem := period_problem(duration(text)):
        raise ValueError(problem)
    return duration(text)


def _interval(text: str) -> int:
    from quorate.kube.clock import SECOND
    from quorate.monitoring.promql import duration
    from quorate.monitoring.slo.rules import PERIOD_INTERVAL

    if not re.fullmatch(r"(\d{1,4}m)?(\d{1,4}s)?", text) or not 5 * SECOND <= duration(text) <= PERIOD_INTERVAL:
        raise ValueError("write 5s to 2m; the shortest window has 5 minutes and needs several samples")
    return duration(text)


slo_option = repeatable(
    "--slo",
    type=PATH,
    metavar="FILE",
    help="Objectives, in Sloth's format or OpenSLO; `quorate alerts slos` writes such a file. Also a folder. Repeatable.",
)
period_option = option(
    "--period",
    type=Parsed("days", _period),
    default="30d",
    complete=lambda _: ("7d", "28d", "30d", "90d"),
    help="The period of objectives whose file names none, as Sloth's does not: 7d to 90d.",
)


def _drill_names(_: Typed) -> list[str]:
    from quorate.alerts.rule_tests.drills import alert_drills

    return [drill.name for drill in alert_drills()]


@command(TEST)
@rehearsal_input(only="--application")
@repeatable(
    "--rules", metavar="PATH", help="Rule file, PrometheusRules or a folder (repeatable); by default Quorate's."
)
@flag("--with-ours", help="With --rules: Quorate's own rules, too.")
@repeatable("--slo", type=PATH, metavar="FILE", help="Objectives (repeatable): their rules, with Quorate's own.")
@option(
    "--expect", type=PATH, metavar="FILE", help="What alerts must do, as lines 'NAME: {drill: DRILL, within: 10m}'."
)
@repeatable("--only", metavar="NAME", help="Only this alert, or a pattern: 'Kube*' (repeatable).")
@repeatable("--drill", metavar="NAME", complete=_drill_names, help="Only this drill (repeatable).")
@flag("--list", "list_drills", help="List the drills and exit.")
@flag("--strict", help="Also fail for an alert that fires in no drill.")
@option("--unit-tests", type=PATH, metavar="DIR", help="Write the rules, and unit tests for promtool, to this folder.")
@repeatable("--workload", metavar="NAME", help="Only this workload of the manifests (repeatable).")
@output_option("table", "json", "yaml", "markdown", "junit")
@software_option
def test(
    given: RehearsalInput,
    rules: Sequence[str],
    with_ours: bool,
    slo: Sequence[Path],
    expect: Path | None,
    only: Sequence[str],
    drill: Sequence[str],
    list_drills: bool,
    strict: bool,
    unit_tests: Path | None,
    workload: Sequence[str],
    output: str,
) -> int:
    """Test alerts: each must fire in its drill, and stay silent in good changes."""
    from quorate.alerts.rule_tests import suite as running
    from quorate.alerts.rule_tests.drills import alert_drills
    from quorate.alerts.rule_tests.report import drill_formats, result_formats
    from quorate.model.wording import plural
    from quorate.system.signals import exit_on_signals

    if list_drills:
        drill_formats(alert_drills()).print(output if output in ("json", "yaml") else "table")
        return 0
    is_built_in = given == RehearsalInput()
    if not is_built_in:
        given.check("--namespace, --context and --kubeconfig belong to --from-cluster")
    selection = running.Selection(rules, with_ours, slo, expect, only, drill, strict)
    if unit_tests is not None:
        running.check_folder(unit_tests)
    running.check_manifests(given.paths, selection)
    with exit_on_signals(), progress() as tell:
        tell("reading")
        suite = running.read_suite(selection, is_built_in=is_built_in)
        manifests = None if is_built_in else given.read().documents
        untested = running.untested_rules(manifests or (), selection)
        result = running.play_suite(suite, manifests, workload, tell)
        tell("writing unit tests")
        written = running.write_unit_tests(result, unit_tests) if unit_tests is not None else None
    result_formats(result).print(output)
    if untested:
        warn(untested)
    if written is not None:
        promtool = Command(("promtool", "test", "rules", str(unit_tests)))
        run = f": {promtool}/*.test.yaml" if written else ", as no alert fires"
        echo(f"Wrote {plural(written, 'unit test')}{run}", err=True)
    return int(result.has_failed)


@command(SLOS)
@source_options
@all_namespaces
@option("--format", "form", type=OneOf("format", "sloth", "openslo"), default="sloth", help="sloth or openslo.")
@option(
    "--objective",
    type=float,
    metavar="PERCENT",
    help="The target for all; by default 99.9, and 99.5 where each restart is an outage.",
)
@period_option
@option("--output-file", type=PATH, metavar="FILE", help="Write this file instead of standard output.")
@flag("--overwrite", help="Replace the file if it exists.")
@software_option
def slos(
    source: Source, form: str, objective: float | None, period: int, output_file: Path | None, overwrite: bool
) -> None:
    """Write a file of objectives for the StatefulSets of a cluster, of manifests or of a dump."""
    from quorate.alerts.slos import candidates_in
    from quorate.monitoring.slo.limits import target_problem, warnings_about
    from quorate.monitoring.slo.objective import Objective
    from quorate.monitoring.slo.starter import openslo_file, sloth_file
    from quorate.system.files import OutputFile
    from quorate.system.signals import exit_on_signals

    requested = [] if objective is None else [Objective("--objective", objective, period)]
    if requested and (problem := target_problem(requested[0], "", "")):
        raise UsageError(f"--objective: {problem}")
    refuse_if(
        output_file and output_file.is_file() and not overwrite,
        f"{output_file} exists: name another file, or add --overwrite",
    )
    with exit_on_signals(), progress() as tell, OutputFile(output_file, "objectives") as file:
        candidates, warnings = candidates_in(source.read(tell), is_namespace_given=bool(source.namespace))
        text = (sloth_file if form == "sloth" else openslo_file)(candidates, objective, period)
        file.write([text.encode()])
    if output_file is None:
        echo(text, end="", redact=False)
    else:
        echo(f"Wrote {len(candidates)} objective{'s' if candidates[1:] else ''} to {output_file}.", err=True)
    warn(*warnings, *warnings_about(requested))


@command(RULES)
@slo_option
@period_option
@flag("--no-default", help="Give no objective to StatefulSets that no file names.")
@option(
    "--interval",
    type=Parsed("duration", _interval),
    default="30s",
    help="How often the rules are evaluated, 5s to 2m; best the scrape interval.",
)
@flag("--objectives-only", help="Omit the alerts of `quorate rules`.")
@rule_options
@flag("--no-check", help="Do not let promtool check your queries, e.g. for MetricsQL.")
def rules(
    slo: Sequence[Path],
    period: int,
    no_default: bool,
    interval: int,
    objectives_only: bool,
    options: RuleOptions,
    no_check: bool,
) -> None:
    """Print all rules for Prometheus, with those of error budgets."""
    from quorate.errors import ConfigError
    from quorate.monitoring.objectives import check_queries, read_objectives
    from quorate.monitoring.slo.limits import warnings_about
    from quorate.monitoring.slo.objective import DEFAULT
    from quorate.monitoring.slo.rules import all_groups

    refuse_if(
        objectives_only and (options.select or options.only or options.plain),
        "--select, --only and --plain choose among the alerts that --objectives-only omits",
    )
    refuse_if(no_default and not slo, "--no-default leaves no objective: give --slo FILE, or use `quorate rules`")
    alerts = () if objectives_only else options.alerts()
    objectives = read_objectives(slo, period)
    default = None if no_default else replace(DEFAULT, period=period)
    groups = all_groups(
        objectives, options.job, interval=interval, runbooks=options.runbooks, alerts=alerts, default=default
    )
    text = options.text(groups)
    warnings = warnings_about((*objectives, *([default] if default else [])), interval)
    try:
        warnings += [] if no_check else check_queries(objectives)
    except ConfigError as error:
        raise UsageError(f"{error} (says promtool; --no-check leaves it out)") from None
    if objectives_only and any(o.availability and o.availability.needs == "one" for o in objectives):
        warnings.append(
            "QuorateQuorumLost of `quorate rules` pages sets that need only one member: replace those rules with these, "
            "without --objectives-only"
        )
    if options.output == "operator" and len(text) > APPLY_LIMIT:
        warnings.append(
            f"the PrometheusRule has {len(text) // 1024} KiB, which may be too much for kubectl apply and the operator: "
            "remove objectives that equal the default one"
        )
    echo(text, end="", redact=False)
    warn(*warnings)


@command(ROUTES)
@repeatable("--page", metavar="DEST", help="Where critical alerts go. Repeatable.")
@repeatable("--ticket", metavar="DEST", help="Where all others go. Repeatable.")
@option("--watch", metavar="URL", help="A quorate watch that gets a copy of each alert.")
@option("--watch-token-file", default="", help="The file from which Alertmanager reads its token.")
@repeatable(
    "--mute",
    metavar="TIMES",
    help="A maintenance window: no tickets, and no pages that planned work causes. Repeatable.",
)
@repeatable("--quiet-nights", metavar="TIMES", help="When tickets wait; pages do not. Repeatable.")
@option("--smtp", default="", metavar="HOST:PORT", help="The mail server for mailto:.")
@option("--smtp-from", default="", metavar="ADDRESS", help="The sender of e-mails.")
@option("--smtp-user", default="", metavar="NAME", help="The login at the mail server.")
@option("--smtp-password-file", default="", help="The file from which Alertmanager reads its password.")
@output_option(
    "alertmanager", "operator", help="alertmanager (its configuration file) or operator (a Secret with that file)."
)
@option("--name", default=SECRET, help="Name of the Secret.")
@option("-n", "--namespace", default="", help="Namespace of the Secret.")
def routes(
    page: Sequence[str],
    ticket: Sequence[str],
    watch: str | None,
    watch_token_file: str,
    mute: Sequence[str],
    quiet_nights: Sequence[str],
    smtp: str,
    smtp_from: str,
    smtp_user: str,
    smtp_password_file: str,
    output: str,
    name: str,
    namespace: str,
) -> None:
    """Print a configuration for Alertmanager: pages apart from tickets, one group for each incident."""
    from quorate.kube import go_yaml
    from quorate.monitoring.routing import MailServer, configuration, gaps, operator_secret, receiver, watch_receiver

    refuse_if(output != "operator" and (namespace or name != SECRET), "--name and --namespace are for -o operator")
    refuse_if(watch_token_file and not watch, "--watch-token-file is for --watch URL")
    mail = MailServer(smtp, smtp_from, smtp_user, smtp_password_file)
    with about("--page"):
        pages = receiver("page", page, mail)
    with about("--ticket"):
        tickets = receiver("ticket", ticket, mail)
    with about("--watch"):
        copies = watch_receiver(watch, watch_token_file) if watch else None
    times = _intervals("--mute", mute), _intervals("--quiet-nights", quiet_nights)
    text = go_yaml.dump(configuration(pages, tickets, copies, *times))
    if gap := gaps(pages, tickets, copies):
        text = f"# Warning: {gap}\n{text}"
    echo(go_yaml.dump(operator_secret(text, name, namespace)) if output == "operator" else text, end="", redact=False)
    if gap:
        echo(f"quorate: warning: {gap}", err=True)


@contextmanager
def about(option: str) -> Iterator[None]:
    try:
        yield
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None


def _intervals(option: str, texts: Sequence[str]) -> list[dict[str, Any]]:
    from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

    from quorate.monitoring.routing import time_intervals

    out = []
    for text in texts:
        with about(f"{option} {text!r}"):
            out += time_intervals(text)
            zone = out[-1]["location"]
            try:
                if zone != "UTC":
                    ZoneInfo(zone)
            except (OSError, ValueError, ZoneInfoNotFoundError):
                raise ValueError(f"this machine knows no time zone {zone}: write it like Europe/Berlin") from None
    return out


@command(DASHBOARDS)
@argument(
    "target",
    default="",
    metavar="[DIR | NAME]",
    complete=lambda _: ("executive", "on-call", "debug"),
    help="A folder to write to; or executive, on-call or debug to print that one.",
)
@option("--lag-query", metavar="EXPR", help=f"PromQL for the replication lag in seconds. {_QUERY}")
@option("--leader-query", metavar="EXPR", help=f"PromQL that is 1 for the leader and 0 for the others. {_QUERY}")
@output_option("json", "configmap", help="json, or configmap for the sidecar of Grafana's chart.")
@option(
    "--schema",
    type=OneOf("schema", "classic", "v2"),
    default="classic",
    help="classic, which every Grafana reads, or v2 (dashboard.grafana.app/v2).",
)
@option("--mounted-at", metavar="PATH", help="The path of DIR for Grafana, if it is another, as in a container.")
@option("-n", "--namespace", default="", help="Namespace of the ConfigMaps.")
@repeatable("--label", type=LABEL, help="A label of the ConfigMaps instead of grafana_dashboard=1. Repeatable.")
def dashboards(
    target: str,
    lag_query: str | None,
    leader_query: str | None,
    output: str,
    schema: str,
    mounted_at: str | None,
    namespace: str,
    label: Sequence[tuple[str, str]],
) -> None:
    """Write dashboards for Grafana: executive, on-call and debug."""
    from quorate.kube import go_yaml
    from quorate.monitoring import dashboards as shipped

    refuse_if(
        output == "json" and (namespace or label),
        "--namespace and --label are for -o configmap; the dashboards have a variable for the namespace",
    )
    if output == "json" and not target:
        raise UsageError(f"name a folder to write to, or a dashboard to print ({', '.join(shipped.NAMES)})")
    folder = _folder(target, shipped.NAMES)
    refuse_if(
        mounted_at and (folder is None or output != "json"),
        "--mounted-at is for the provisioning file, which is written to a folder with -o json",
    )
    labels = dict(label) or shipped.SIDECAR_LABELS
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
        echo("---\n".join(files.values()), end="", redact=False)
    elif output == "json":
        _write(folder, {**files, PROVIDER: go_yaml.dump(shipped.provider(mounted_at or str(folder.resolve())))})
        echo(f"Copy {folder / PROVIDER} to Grafana's provisioning/dashboards/ and restart Grafana.")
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
            echo(f"Wrote {folder / name}")
    except BrokenPipeError:
        raise
    except OSError as error:
        reason = "it is a file" if isinstance(error, FileExistsError) else error.strerror
        raise UsageError(f"cannot write to {error.filename or folder}: {reason}. Name another folder") from None


@command(SILENCE)
@target_argument("[statefulset/NAME]... -- COMMAND", "The StatefulSets, if any; after -- the command.", required=True)
@repeatable("--node", help="Silence the sets that have a member on this node. Repeatable.")
@silence_options
@option(
    "--tail",
    type=DURATION,
    default="10m",
    help="How long the silences outlast a command that succeeds: evicted members still have to start.",
)
@option("--at-most", type=DURATION, default="1h", help="When the silences end although the command still runs.")
@kube_options("Namespace of the sets; by default the context's, for --node all.")
def silence(
    target: Sequence[str],
    node: Sequence[str],
    alertmanager: str | None,
    cluster_label: str | None,
    tail: int,
    at_most: int,
    kube: KubeOptions,
) -> int:
    """Silence the alerts of StatefulSets while a command runs, such as a drain."""
    import asyncio

    from quorate.kube.times import human_duration
    from quorate.sources.silences import silenced
    from quorate.system.processes import run_command
    from quorate.system.signals import interrupted_by_signals

    names, command = _split(list(target))
    nodes = [name.removeprefix("node/") for name in node]
    refuse_if(not names and not nodes, "say what to silence: statefulset/NAME or --node NODE")
    refuse_if(not command, "name the command after --, e.g. -- kubectl drain node-2")
    refuse_if(not alertmanager, "add --alertmanager URL, or set ALERTMANAGER_URL")
    refuse_if(shutil.which(command[0]) is None, f"no such command: {command[0]}")
    # The drains of two nodes may disturb the same set: each has a silence of its own.
    author = " ".join(["quorate alerts silence", *(f"--node {name}" for name in nodes)])
    silencer, sets = silencer_for(alertmanager or "", cluster_label, author), _sets(kube, names, nodes)
    # Only the program is named: its arguments may be secrets.
    comment = f"Planned work{' on ' if nodes else ''}{', '.join(nodes)}: {Path(command[0]).name} runs."
    with interrupted_by_signals(), silenced(silencer, dict.fromkeys(sets, comment), at_most) as ending:
        if not sets:
            echo(f"quorate: no StatefulSet has a member on {', '.join(nodes)}: nothing is silenced", err=True)
        elif not silencer.failure:
            echo(f"quorate: silenced {', '.join(map('/'.join, sets))}", err=True)
        try:
            code = asyncio.run(run_command(command, {}))
        except OSError as error:
            raise UsageError(f"cannot run {command[0]}: {error.strerror}") from None
        ending.tail = 0 if code else tail
    if ending.tail and sets and not silencer.failure:
        echo(f"quorate: the silence ends in {human_duration(tail)}", err=True)
    return code


def _split(words: list[str]) -> tuple[list[str], list[str]]:
    """Return the names of the StatefulSets at the start, and the command after them."""
    names = []
    for word in words:
        kind, _, name = word.partition("/")
        if kind.lower().removesuffix(".apps") not in ("sts", "statefulset", "statefulsets") or not name:
            break
        names.append(name)
    return names, words[len(names) :]


def _sets(kube: KubeOptions, names: list[str], nodes: list[str]) -> list[tuple[str, str]]:
    """Raises UsageError for a set or a node that does not exist, and RequestError."""
    from quorate.change.view import statefulset_ref
    from quorate.model.fix import ObjectRef
    from quorate.sources.cluster.writer import live_writer
    from quorate.sources.silences import sets_on

    reader, where = live_writer(kube.cluster), kube.current_namespace
    for name in names:
        if reader.read(statefulset_ref(where, name)) is None:
            raise UsageError(f"there is no statefulset/{name} in {where}: see kubectl get statefulsets -A")
    for name in nodes:
        if reader.read(ObjectRef("Node", "", name)) is None:
            raise UsageError(f"there is no node {name}: see kubectl get nodes")
    on_nodes = sets_on(nodes, reader.list("pods", kube.namespace or "")) if nodes else set()
    return sorted({*((where, name) for name in names), *on_nodes})


def _own_query(text: str) -> tuple[str, str]:
    from quorate.monitoring import indicators as known

    id, _, expr = text.partition("=")
    if id.upper() not in {indicator.id for indicator in known.INDICATORS} or not expr.strip():
        raise ValueError("write one of M1 to M15 and its PromQL, e.g. M3=pg_replication_lag_seconds")
    return id.upper(), expr


@command(INDICATORS)
@kube_options("Only this namespace; by default all.")
@prometheus_option("to ask instead of the cluster")
@repeatable(
    "--query",
    type=Parsed("ID=EXPR", _own_query),
    help="Your own PromQL for an indicator; times in seconds. Repeatable.",
)
@output_option("table", "json", "yaml")
def indicators(kube: KubeOptions, prometheus: str | None, query: Sequence[tuple[str, str]], output: str) -> int:
    """Measure the indicators M1 to M15 against their targets."""
    from quorate.alerts.indicators import measure_cluster, measure_prometheus, measurements_formats

    kube.check_namespace()
    namespace, ids = kube.namespace or "", [id for id, _ in query]
    for id in ids:
        refuse_if(ids.count(id) > 1, f"--query {id} is given twice: join the expressions with `or`")
    if prometheus is None:
        refuse_if(query, "--query is PromQL: say where to run it, with --prometheus URL")
        source, found = kube.cluster.source, measure_cluster(kube.cluster, namespace)
    else:
        refuse_if(
            kube.kubeconfig or kube.context,
            "--context and --kubeconfig are for a cluster; with --prometheus only Prometheus is asked",
        )
        refuse_if(
            re.match(r"[^/]*(//)?[^/]*@", prometheus),
            "--prometheus: give the login in PROMETHEUS_USER and PROMETHEUS_PASSWORD, not in the address",
        )
        source, found = prometheus, measure_prometheus(prometheus, namespace, dict(query))
    source += f", namespace {namespace}" if namespace else ""
    measurements_formats(found, source).print(output)
    return int(any(measurement.missed for measurement in found))


@command(NOTIFY, "notify")
@argument(
    "destinations",
    nargs=-1,
    required=True,
    metavar="DESTINATION...",
    help="As for --notify: a URL, slack:URL, mailto:ADDRESS, env:NAME, file:PATH or -.",
)
def send_test_message(destinations: Sequence[str]) -> int:
    """Send a test message to destinations of --notify. It needs no cluster."""
    from quorate.watch.notify.delivery import DeliveryError, PartlyDeliveredError, send_trial
    from quorate.watch.notify.destinations import parse_destination

    try:
        parsed = [parse_destination(text) for text in destinations]
    except ValueError as error:
        raise UsageError(str(error)) from None
    has_failed = False
    for destination in parsed:
        try:
            send_trial(destination)
            echo(f"{destination.label}: sent")
        except (DeliveryError, PartlyDeliveredError) as error:
            echo(f"{destination.label}: {error}", err=True)
            has_failed = True
    return int(has_failed)


@group("", commands=(rules, test, slos, routes, dashboards, silence, send_test_message, indicators))
def alerts() -> None:
    """Generate and test alerting rules, SLOs, routes and dashboards."""
