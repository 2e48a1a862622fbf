"""quorate rules: print alerting rules for Prometheus. `quorate alerts rules` shares its options."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from quorate.cli.options import Typed, output_option
from quorate.cli.parsing import combined, command, flag, gathered, option, pair, refuse_if, repeatable
from quorate.errors import UsageError
from quorate.report.output import echo

if TYPE_CHECKING:
    from quorate.monitoring.alerting import Rule

EPILOG = """\
Examples:
  quorate rules > quorate.rules.yaml                      a rule file for Prometheus
  quorate rules -o operator -n monitoring \\
    --label release=prometheus | kubectl apply -f -       for the Prometheus operator
  quorate rules --select quorate --plain                  only Quorate's rules that need no metrics besides kube-state-metrics'
  quorate rules --only 'Quorate*' --only KubePodNotReady  by name

docs/alerts/ explains each alert and what to do. To find its cause: quorate diagnose --alert FILE.
"""
LABEL = pair("KEY=VALUE", "release=prometheus", may_be_empty=True)


@dataclass(frozen=True)
class RuleOptions:
    """The options that choose alerts, and say how rules are written. Raises UsageError if they cannot be used."""

    output: str
    select: Sequence[str]
    only: Sequence[str]
    plain: bool
    job: str
    runbooks: str
    name: str
    namespace: str
    label: Sequence[tuple[str, str]]

    def __post_init__(self) -> None:
        refuse_if(
            self.output == "prometheus" and (self.namespace or self.label or self.name != "quorate"),
            "--name, --namespace and --label are for -o operator",
        )
        refuse_if(
            self.runbooks and not self.runbooks.startswith(("https://", "http://")),
            f"--runbooks: write a URL, https://..., not {self.runbooks!r}",
        )

    def alerts(self) -> tuple[Rule, ...]:
        """Raises UsageError."""
        from quorate.monitoring import alerting

        for name in self.select:
            refuse_if(name not in alerting.SETS, f"--select: no such set: {name} ({', '.join(alerting.SETS)})")
        try:
            return alerting.select_rules(self.select or list(alerting.SETS), self.only, plain=self.plain, job=self.job)
        except ValueError as error:
            raise UsageError(f"{error}: see quorate rules | grep alert:") from None

    def text(self, groups: list[dict[str, Any]]) -> str:
        from quorate.monitoring import alerting

        document: dict[str, Any] = {"groups": groups}
        if self.output == "operator":
            document = alerting.prometheus_rule((), self.name, self.namespace, dict(self.label)) | {"spec": document}
        return alerting.to_yaml(document)


def _alert_names(_: Typed) -> list[str]:
    from quorate.monitoring import alerting

    return [rule.alert for rule in alerting.rules()]


rule_options = combined(
    output_option("prometheus", "operator", help="prometheus (a rule file) or operator (a PrometheusRule)."),
    repeatable(
        "--select",
        metavar="SET",
        help="source (the runbook's), mixin (the kubernetes-mixin's), quorate (Quorate's own); by default all. Repeatable.",
    ),
    repeatable(
        "--only", metavar="ALERT", complete=_alert_names, help="Alerts with this name; * matches any text. Repeatable."
    ),
    flag("--plain", help="Omit rules that need metrics that only Quorate serves."),
    option("--job", default="kube-state-metrics", help='The job label of the metrics; "" matches any job.'),
    option(
        "--runbooks",
        default="",
        metavar="URL",
        help="Base URL of the pages of docs/alerts, for runbook_url; by default the rules contain only the page's name.",
    ),
    option("--name", default="quorate", help="Name of the PrometheusRule."),
    option("-n", "--namespace", default="", help="Namespace of the PrometheusRule."),
    repeatable("--label", type=LABEL, help="A label of the PrometheusRule. Repeatable."),
    gathered("options", RuleOptions),
)


@command(EPILOG)
@rule_options
def rules(options: RuleOptions) -> None:
    """Print alerting rules for Prometheus, each with a link to its runbook."""
    from quorate.monitoring.alerting import rule_groups

    echo(options.text(rule_groups(options.alerts(), options.runbooks)["groups"]), end="", redact=False)
