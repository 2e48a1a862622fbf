"""quorate alerts: rules, SLOs, routes and dashboards for Prometheus, Alertmanager and Grafana."""

import re
import shutil
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import click

from quorate.cli.inputs import input_options
from quorate.cli.options import Typed, exec_option, output_option, prometheus_option, silence_options, silencer_for
from quorate.cli.parsing import (
    DURATION,
    PATH,
    Command,
    OneOf,
    Parsed,
    argument,
    flag,
    group,
    option,
    pair,
    refuse_if,
    repeatable,
)
from quorate.errors import ConfigError, UsageError
from quorate.inputs.given import Input
from quorate.report.formats import file_formats
from quorate.report.output import echo, progress

ALERTS = """\
Examples:
  quorate alerts rules > quorate.rules.yaml   rules for Prometheus
  quorate alerts test k8s/ --rules my.yaml    do my alerts fire?
  quorate alerts slos -n prod > slos.yaml     an SLO for each StatefulSet
  quorate alerts dashboards grafana/          dashboards for Grafana
"""
RULES = """\
The default SLO of a StatefulSet is a ready majority for 99.9% of the period.

Examples:
  quorate alerts rules > quorate.rules.yaml   a rule file
  quorate alerts rules --slo slos.yaml        with your SLOs
  quorate alerts rules --select quorate       without the Kube* alerts
  quorate alerts rules --format operator -n monitoring | kubectl apply -f -

Exit codes: 0 done, 2 error.
"""
TEST = """\
It simulates failures and normal operations on a copy of your workloads, and promtool evaluates the rules on the metrics.
Without --rules it tests the PrometheusRules in the manifests, or else those of quorate alerts rules.
A rule can state where it must fire with the annotations quorate_drill and quorate_within.

Examples:
  quorate alerts test k8s/ --rules alerts/       on your manifests
  quorate alerts test --sample --rules my.yaml   on a sample StatefulSet
  quorate alerts test sts/db --drill node-crash  on a copy of a live one
  quorate alerts test --sample --rules my.yaml --unit-tests tests/

Exit codes: 0 passed, 1 an alert is noisy, late or broken, or a long outage does not page, 2 error or not tested.
"""
SLOS = """\
Each SLO counts the time in which too few pods are ready: a majority or one, depending on the software.

Examples:
  quorate alerts slos -n prod > slos.yaml     from the cluster
  quorate alerts slos -A --format openslo     all namespaces, as OpenSLO
  quorate alerts slos k8s/ --target 99.5      from manifests
  quorate alerts rules --slo slos.yaml        then generate the rules

Exit codes: 0 done, 2 error.
"""
ROUTES = """\
DEST is https://HOST/PATH, webhook:/FILE, slack:/FILE[#CHANNEL], pagerduty:/FILE or mailto:ADDRESS. FILE holds the secret URL
or key, on the Alertmanager host.

TIMES is [DAYS] [HH:MM-HH:MM] [ZONE], e.g. 'mon-fri 22:00-07:00 Europe/Berlin'; by default in UTC. A lost quorum always pages.

Examples:
  quorate alerts routes --page pagerduty:/etc/key --ticket slack:/etc/hook
  quorate alerts routes --page webhook:/etc/hook --mute 'sat 02:00-04:00'
  quorate alerts routes --page webhook:/etc/hook --format operator

Exit codes: 0 done, 2 error.
"""
DASHBOARDS = """\
The dashboards read kube-state-metrics, the output of quorate alerts rules, and the metrics of quorate watch.

Examples:
  quorate alerts dashboards grafana/          all, with a provisioning file
  quorate alerts dashboards on-call > a.json  one, for import
  quorate alerts dashboards --format configmap | kubectl apply -f -
  quorate alerts dashboards grafana/ --lag-query pg_replication_lag_seconds

Exit codes: 0 done, 2 error.
"""
SILENCE = """\
Write the command after --. node/NAME selects the StatefulSets with a pod on that node. A lost quorum, node or PVC and a failed
volume attachment are never silenced. The silences end when the command fails, and within 10 minutes if Quorate is killed.
If Alertmanager is unreachable, the command still runs.

Examples:
  export ALERTMANAGER_URL=http://localhost:9093
  quorate alerts silence node/node-2 -- kubectl drain node-2
  quorate alerts silence statefulset/db -n prod -- ./upgrade.sh
  quorate alerts silence node/node-2 --dry-run

Exit codes: 0 the command succeeded, 1 it failed, 2 it was not started.
"""
NOTIFY = """\
Examples:
  quorate alerts notify env:SLACK_URL         the URL is in a variable
  quorate alerts notify https://example.com/hook
  quorate alerts notify page=mailto:oncall@example.com

Mail is sent through $QUORATE_SMTP_URL.

Exit codes: 0 sent, 1 delivery failed, 2 error.
"""
INDICATORS = """\
Examples:
  quorate alerts indicators -A                from the cluster and its members
  quorate alerts indicators statefulset/db    one StatefulSet
  quorate alerts indicators --prometheus http://localhost:9090
  quorate alerts indicators --prometheus URL --query replication-lag=pg_lag

Exit codes: 0 no target is missed, 1 a target is missed, 2 error or nothing could be measured.
"""
LABEL = pair("KEY=VALUE", "release=prometheus", may_be_empty=True)
APPLY_LIMIT = 256 * 1024
"""The size limit of an object's annotations, in which `kubectl apply` keeps a copy of it."""
SECRET = "quorate-routes"
PROVIDER = "quorate.yaml"


@group(ALERTS)
def alerts() -> None:
    """Generate and test alerting rules, SLOs, routes and dashboards."""


@contextmanager
def about(option: str) -> Iterator[None]:
    """Turn a ValueError into a UsageError about this option."""
    try:
        yield
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None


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


def _known_alerts(_: Typed) -> list[str]:
    from quorate.monitoring.slo.rules import all_groups

    return [rule["alert"] for group in all_groups() for rule in group["rules"] if "alert" in rule]


def _drill_names(_: Typed) -> list[str]:
    from quorate.alerts.rule_tests.drills import alert_drills

    return [drill.name for drill in alert_drills()]


slo_option = repeatable("--slo", type=PATH, metavar="PATH", help="SLOs in Sloth or OpenSLO format: a file or folder.")
period_option = option(
    "--period",
    type=Parsed("days", _period),
    default="30d",
    complete=lambda _: ("7d", "28d", "30d", "90d"),
    help="Period of SLOs that specify none, 7d to 90d.",
)
_alert_option = repeatable(
    "--alertname", "alert_names", metavar="NAME", complete=_known_alerts, help="Only this alert; * matches any text."
)


@alerts.command(epilog=RULES)
@slo_option
@period_option
@flag("--no-default-slo", help="Omit the SLO for StatefulSets that --slo does not cover.")
@repeatable(
    "--select",
    type=OneOf("rule set", "quorate", "kubernetes-mixin", "awesome-prometheus-alerts"),
    help="Only this rule set: quorate, kubernetes-mixin or awesome-prometheus-alerts. SLO rules are always included.",
)
@_alert_option
@option("--job", default="kube-state-metrics", help='Job label of kube-state-metrics; "" matches any.')
@option("--interval", type=Parsed("duration", _interval), default="30s", help="Evaluation interval, 5s to 2m.")
@option("--runbooks", default="", metavar="URL", help="Base URL of the runbooks, for runbook_url.")
@flag("--no-validate", help="Do not check SLO queries with promtool, e.g. for MetricsQL.")
@option(
    "--format",
    "form",
    type=OneOf("format", "prometheus", "operator"),
    default="prometheus",
    help="prometheus (a rule file) or operator (a PrometheusRule).",
)
@option("--name", default="quorate", help="Name of the PrometheusRule.")
@option("-n", "--namespace", default="", help="Namespace of the PrometheusRule.")
@repeatable("--label", type=LABEL, help="Label of the PrometheusRule.")
@output_option
def rules(
    slo: Sequence[Path],
    period: int,
    no_default_slo: bool,
    select: Sequence[str],
    alert_names: Sequence[str],
    job: str,
    interval: int,
    runbooks: str,
    no_validate: bool,
    form: str,
    name: str,
    namespace: str,
    label: Sequence[tuple[str, str]],
    output: str,
) -> int:
    """Generate alerting and SLO rules for Prometheus."""
    from quorate.kube import go_yaml
    from quorate.monitoring import alerting
    from quorate.monitoring.objectives import check_queries, read_objectives
    from quorate.monitoring.routing import is_url
    from quorate.monitoring.slo.limits import warnings_about
    from quorate.monitoring.slo.objective import DEFAULT
    from quorate.monitoring.slo.rules import all_groups

    is_operator = form == "operator"
    refuse_if(
        not is_operator and (namespace or label or name != "quorate"),
        "--name, --namespace and --label need --format operator",
    )
    refuse_if(runbooks and not is_url(runbooks), f"--runbooks: write a URL, https://..., not {runbooks!r}")
    objectives, default = read_objectives(slo, period), None if no_default_slo else replace(DEFAULT, period=period)
    selected = alerting.select_rules(select or alerting.SETS, job)
    groups = all_groups(objectives, job, interval=interval, runbooks=runbooks, alerts=selected, default=default)
    with about("--alertname"):
        groups = alerting.only_alerts(groups, alert_names)
    resource = alerting.prometheus_rule(groups, name, namespace, dict(label))
    text = go_yaml.dump(resource if is_operator else resource["spec"])
    warnings = warnings_about((*objectives, *([default] if default else [])), interval)
    try:
        warnings += [] if no_validate else check_queries(objectives)
    except ConfigError as error:
        raise UsageError(f"{error} (reported by promtool; --no-validate skips this check)") from None
    if is_operator and len(text) > APPLY_LIMIT:
        warnings.append(
            f"the PrometheusRule has {len(text) // 1024} KiB, which may be too large for kubectl apply and the operator: "
            "remove SLOs that equal the default one"
        )
    return file_formats({"quorate.rules.yaml": text}, warnings).print(output)


@alerts.command(epilog=TEST)
@flag("--sample", help="Test on a sample StatefulSet with three replicas, not on your workloads.")
@repeatable("--rules", "files", metavar="PATH", help="Rules to test: a rule file, PrometheusRules or a folder.")
@flag("--with-built-in", help="Also test the rules of quorate alerts rules; --slo implies it.")
@slo_option
@option("--expect", type=PATH, metavar="FILE", help="Expectations, as lines 'ALERT: {drill: NAME, within: 10m}'.")
@_alert_option
@repeatable("--drill", metavar="NAME", complete=_drill_names, help="Only this drill.")
@flag("--list", "list_drills", help="List the drills.")
@flag("--strict", help="Also fail if an alert fires in no drill.")
@option("--unit-tests", type=PATH, metavar="DIR", help="Write unit tests for promtool to this folder.")
@output_option
@input_options(prefer_paths=True)
def test(
    given: Input,
    sample: bool,
    files: Sequence[str],
    with_built_in: bool,
    slo: Sequence[Path],
    expect: Path | None,
    alert_names: Sequence[str],
    drill: Sequence[str],
    list_drills: bool,
    strict: bool,
    unit_tests: Path | None,
    output: str,
) -> int:
    """Test that alerts fire in failures and stay silent in normal operations."""
    from quorate.alerts.rule_tests import suite
    from quorate.alerts.rule_tests.drills import alert_drills
    from quorate.alerts.rule_tests.report import drill_formats, result_formats
    from quorate.model.wording import plural
    from quorate.system.signals import exit_on_signals

    if list_drills:
        return drill_formats(alert_drills()).print(output)
    refuse_if(sample and given != Input(), "--sample replaces your workloads: omit it, or the input")
    selection = suite.Selection(files, with_built_in, slo, expect, alert_names, drill, strict)
    if unit_tests is not None:
        suite.check_folder(unit_tests)
    with exit_on_signals(), progress() as show:
        result = suite.run_tests(None if sample else given, selection, show)
        show("writing unit tests")
        written = suite.write_unit_tests(result, unit_tests) if unit_tests is not None else None
    code = result_formats(result).print(output)
    if written is not None:
        echo(f"Wrote {plural(written, 'unit test')} for `promtool test rules` to {unit_tests}", err=True)
    return code


@alerts.command(epilog=SLOS)
@option("--format", "form", type=OneOf("format", "sloth", "openslo"), default="sloth", help="sloth or openslo.")
@option("--target", type=float, metavar="PERCENT", help="By default 99.9, or 99.5 if each restart is an outage.")
@period_option
@output_option
@input_options(prefer_paths=True)
def slos(given: Input, form: str, target: float | None, period: int, output: str) -> int:
    """Generate an availability SLO for each StatefulSet."""
    from quorate.alerts.slos import candidates_in
    from quorate.monitoring.slo.limits import target_problem, warnings_about
    from quorate.monitoring.slo.objective import Objective
    from quorate.monitoring.slo.starter import openslo_file, sloth_file
    from quorate.system.signals import exit_on_signals

    requested = [] if target is None else [Objective("--target", target, period)]
    if requested and (problem := target_problem(requested[0], "", "")):
        raise UsageError(f"--target: {problem}")
    with exit_on_signals(), progress() as show:
        candidates, warnings = candidates_in(given, show)
    text = (sloth_file if form == "sloth" else openslo_file)(candidates, target, period)
    return file_formats({"slos.yaml": text}, [*warnings, *warnings_about(requested)]).print(output)


@alerts.command(epilog=ROUTES)
@repeatable("--page", metavar="DEST", help="Receiver of critical alerts.")
@repeatable("--ticket", metavar="DEST", help="Receiver of all other alerts.")
@option("--watch-url", metavar="URL", help="Also send every alert to this quorate watch.")
@option("--watch-token-file", default="", help="File with its token, on the Alertmanager host.")
@repeatable("--mute", metavar="TIMES", help="Maintenance window: mutes tickets, and pages that planned work causes.")
@repeatable("--mute-tickets", metavar="TIMES", help="Times when tickets wait, such as nights.")
@option("--smtp", default="", metavar="HOST:PORT", help="SMTP server for mailto:.")
@option("--smtp-from", default="", metavar="ADDRESS", help="Sender address.")
@option("--smtp-user", default="", metavar="NAME", help="SMTP user.")
@option("--smtp-password-file", default="", help="File with its password, on the Alertmanager host.")
@option(
    "--format",
    "form",
    type=OneOf("format", "alertmanager", "operator"),
    default="alertmanager",
    help="alertmanager (a configuration file) or operator (a Secret).",
)
@option("--name", default=SECRET, help="Name of the Secret.")
@option("-n", "--namespace", default="", help="Namespace of the Secret.")
@output_option
def routes(
    page: Sequence[str],
    ticket: Sequence[str],
    watch_url: str | None,
    watch_token_file: str,
    mute: Sequence[str],
    mute_tickets: Sequence[str],
    smtp: str,
    smtp_from: str,
    smtp_user: str,
    smtp_password_file: str,
    form: str,
    name: str,
    namespace: str,
    output: str,
) -> int:
    """Generate an Alertmanager configuration for pages and tickets."""
    from quorate.kube import go_yaml
    from quorate.monitoring import routing

    refuse_if(form != "operator" and (namespace or name != SECRET), "--name and --namespace need --format operator")
    refuse_if(watch_token_file and not watch_url, "--watch-token-file needs --watch-url")
    mail = routing.MailServer(smtp, smtp_from, smtp_user, smtp_password_file)
    with about("--page"):
        pages = routing.receiver("page", page, mail)
    with about("--ticket"):
        tickets = routing.receiver("ticket", ticket, mail)
    with about("--watch-url"):
        watcher = routing.watch_receiver(watch_url, watch_token_file) if watch_url else None
    with about("--mute"):
        maintenance = [interval for times in mute for interval in routing.time_intervals(times)]
    with about("--mute-tickets"):
        nights = [interval for times in mute_tickets for interval in routing.time_intervals(times)]
    text = go_yaml.dump(routing.configuration(pages, tickets, watcher, maintenance, nights))
    if gap := routing.gaps(pages, tickets, watcher):
        text = f"# Warning: {gap}\n{text}"
    if form == "operator":
        text = go_yaml.dump(routing.operator_secret(text, name, namespace))
    return file_formats({"alertmanager.yaml": text}, [gap] if gap else []).print(output)


@alerts.command(epilog=DASHBOARDS)
@argument(
    "target",
    default="",
    metavar="[DIR | NAME]",
    complete=lambda _: ("executive", "on-call", "debug"),
    help="A folder to write to, or a dashboard to print: executive, on-call or debug.",
)
@option("--lag-query", metavar="EXPR", help="PromQL for the replication lag in seconds, by namespace and pod.")
@option("--leader-query", metavar="EXPR", help="PromQL that is 1 for the leader and 0 otherwise, by namespace and pod.")
@option(
    "--format",
    "form",
    type=OneOf("format", "grafana", "configmap"),
    default="grafana",
    help="grafana (JSON) or configmap (for the Grafana sidecar).",
)
@option(
    "--grafana-schema",
    type=OneOf("schema", "classic", "v2"),
    default="classic",
    help="classic, or v2 (dashboard.grafana.app/v2).",
)
@option("--mounted-at", metavar="PATH", help="Path of DIR in the Grafana container.")
@option("-n", "--namespace", default="", help="Namespace of the ConfigMaps.")
@repeatable("--label", type=LABEL, help="Label of the ConfigMaps; by default grafana_dashboard=1.")
@output_option
def dashboards(
    target: str,
    lag_query: str | None,
    leader_query: str | None,
    form: str,
    grafana_schema: str,
    mounted_at: str | None,
    namespace: str,
    label: Sequence[tuple[str, str]],
    output: str,
) -> int:
    """Generate Grafana dashboards: executive, on-call and debug."""
    from quorate.kube import go_yaml
    from quorate.monitoring import dashboards as shipped

    is_json = form == "grafana"
    refuse_if(is_json and (namespace or label), "--namespace and --label need --format configmap")
    refuse_if(
        is_json and not target, f"name a folder to write to, or a dashboard to print ({', '.join(shipped.NAMES)})"
    )
    folder = _folder(target, shipped.NAMES)
    refuse_if(mounted_at and not (folder and is_json), "--mounted-at needs a folder and --format grafana")
    with about("--lag-query"):
        queries = {shipped.LAG: shipped.validated(lag_query)}
    with about("--leader-query"):
        queries[shipped.LEADER] = shipped.validated(leader_query)
    files = {}
    for name in (target,) if target in shipped.NAMES else shipped.NAMES:
        document = shipped.dashboard(name, grafana_schema, queries)
        if is_json:
            files[shipped.file_name(name)] = shipped.to_json(document)
        else:
            config_map = shipped.config_map(name, document, namespace, dict(label) or shipped.SIDECAR_LABELS)
            files[f"quorate-dashboard-{name}.yaml"] = go_yaml.dump(config_map)
    if folder is None:
        return file_formats(files).print(output)
    if is_json:
        files[PROVIDER] = go_yaml.dump(shipped.provider(mounted_at or str(folder.resolve())))
    _write(folder, files)
    lines = [f"Wrote {folder / name}\n" for name in files]
    lines += [f"Copy {folder / PROVIDER} to Grafana's provisioning/dashboards/ and restart Grafana.\n"] * is_json
    return file_formats(files, text="".join(lines)).print(output)


def _folder(target: str, names: tuple[str, ...]) -> Path | None:
    """Return the folder that the argument names; None if it names a dashboard, or nothing."""
    from difflib import get_close_matches

    if not target or target in names:
        return None
    if "/" not in target and not Path(target).is_dir() and (meant := get_close_matches(target.lower(), names, 1, 0.7)):
        raise UsageError(f"no such dashboard: {target}. Write {meant[0]}, or ./{target} for a folder")
    return Path(target)


def _write(folder: Path, files: dict[str, str]) -> None:
    """Write the files with the usual permissions: Grafana runs as another user."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, encoding="utf-8")
    except OSError as error:
        reason = "it is a file" if isinstance(error, FileExistsError) else error.strerror
        raise UsageError(f"cannot write to {error.filename or folder}: {reason}") from None


class _Wrapper(Command):
    """A command that gets the words after -- as `program`, apart from its own arguments."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        end = args.index("--") if "--" in args else len(args)
        rest = super().parse_args(ctx, args[:end])
        ctx.params["program"] = args[end + 1 :]
        return rest

    def collect_usage_pieces(self, ctx: click.Context) -> list[str]:
        return [*super().collect_usage_pieces(ctx), "-- COMMAND"]


@alerts.command(cls=_Wrapper, epilog=SILENCE)
@option("--extend", type=DURATION, default="10m", help="Time that the silences last after the command succeeds.")
@option("--max-duration", type=DURATION, default="1h", help="End the silences after this time, even if it still runs.")
@flag("--dry-run", help="Only show what would be silenced.")
@output_option
@silence_options
@input_options
def silence(
    given: Input,
    program: Sequence[str],
    cluster_label: str | None,
    extend: int,
    max_duration: int,
    dry_run: bool,
    output: str,
) -> int:
    """Silence the alerts of StatefulSets while a command runs, such as a drain."""
    from quorate.alerts.silence import plan_silence, run_silenced, silence_formats

    is_plan = dry_run or not given.is_live
    refuse_if(not given.has_selection, "name what to silence: statefulset/NAME, node/NAME or -l SELECTOR")
    if not is_plan:
        refuse_if(not program, "write the command after --, e.g. -- kubectl drain node-2")
        refuse_if(not given.alertmanager, "add --alertmanager URL, or set ALERTMANAGER_URL")
        refuse_if(shutil.which(program[0]) is None, f"no such command: {program[0]}")
    result = plan_silence(given)
    if not is_plan:
        silencer = silencer_for(given.alertmanager or "", cluster_label, result.author)
        stdout = None if output == "text" else sys.__stderr__
        result = run_silenced(result, silencer, program, max_duration, extend, stdout)
    return silence_formats(result).print(output)


@alerts.command(epilog=NOTIFY)
@argument(
    "destinations",
    nargs=-1,
    required=True,
    metavar="DESTINATION...",
    help="A webhook URL, slack:URL, mailto:ADDRESS, env:NAME, file:PATH or -.",
)
@output_option
def notify(destinations: Sequence[str], output: str) -> int:
    """Send a test message to a destination of quorate watch --notify."""
    from quorate.alerts.notify import send_tests
    from quorate.watch.notify.destinations import parse_destination

    refuse_if(output != "text" and any(re.fullmatch(r"(\w+=)?-", d) for d in destinations), "- needs -o text")
    try:
        parsed = [parse_destination(text) for text in destinations]
    except ValueError as error:
        raise UsageError(str(error)) from None
    return send_tests(parsed).print(output)


@alerts.command(epilog=INDICATORS)
@repeatable(
    "--query",
    type=pair("NAME=EXPR", "replication-lag=pg_replication_lag_seconds"),
    help="Your own PromQL for an indicator; times in seconds.",
)
@output_option
@prometheus_option("to query instead of the cluster")
@exec_option("ask", default=True)
@input_options
def indicators(given: Input, query: Sequence[tuple[str, str]], output: str, ask: bool) -> int:
    """Compare health indicators, such as backup age, with their targets."""
    from quorate.alerts.indicators import measure_input

    refuse_if(len(dict(query)) < len(query), "--query names an indicator twice: join the expressions with `or`")
    refuse_if(query and not given.prometheus, "--query needs --prometheus URL")
    if given.prometheus:
        refuse_if(
            not given.is_live or given.kubeconfig or given.context or given.selector,
            "--prometheus replaces the input: it takes only -n and statefulset/NAME",
        )
        refuse_if(
            re.match(r"[^/]*(//)?[^/]*@", given.prometheus),
            "--prometheus: put the credentials in PROMETHEUS_USER and PROMETHEUS_PASSWORD, not in the URL",
        )
    return measure_input(given, dict(query), ask=ask).print(output)
