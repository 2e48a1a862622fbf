"""quorate rules: print alerting rules for Prometheus. `quorate watch rules` shares its options."""

from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, Any

from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Option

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
FORMATS = ("prometheus", "operator")


def _complete(incomplete: str) -> list[str]:
    from quorate.monitoring.alerting import rules as known

    return [rule.alert for rule in known() if rule.alert.startswith(incomplete)]


Output = Annotated[
    str,
    Option(
        "--output",
        "-o",
        help="prometheus (a rule file) or operator (a PrometheusRule).",
        metavar="FORMAT",
        autocompletion=one_of(*FORMATS),
    ),
]
Select = Annotated[
    list[str] | None,
    Option(
        help="source (the runbook's), mixin (the kubernetes-mixin's), quorate (Quorate's own); by default all. Repeatable.",
        metavar="SET",
    ),
]
Only = Annotated[
    list[str] | None,
    Option(help="Alerts with this name; * matches any text. Repeatable.", metavar="ALERT", autocompletion=_complete),
]
Plain = Annotated[bool, Option("--plain", help="Omit rules that need metrics that only Quorate serves.")]
Job = Annotated[str, Option(help='The job label of the metrics; "" matches any job.')]
Runbooks = Annotated[
    str,
    Option(
        help="Base URL of the pages of docs/alerts, for runbook_url; by default the rules contain only the page's name.",
        metavar="URL",
    ),
]
Name = Annotated[str, Option(help="Name of the PrometheusRule.")]
Namespace = Annotated[str, Option("--namespace", "-n", help="Namespace of the PrometheusRule.")]
Labels = Annotated[list[str] | None, Option(help="A label of the PrometheusRule. Repeatable.", metavar="KEY=VALUE")]


@dataclass(frozen=True)
class RuleFile:
    """The options that say how rules are written. Raises UsageError if they cannot be used."""

    output: str
    runbooks: str
    name: str
    namespace: str
    labels: list[str]

    def __post_init__(self) -> None:
        check_format(self.output, FORMATS)
        if self.output == "prometheus" and (self.namespace or self.labels or self.name != "quorate"):
            raise UsageError("--name, --namespace and --label are for -o operator")
        if self.runbooks and not self.runbooks.startswith(("https://", "http://")):
            raise UsageError(f"--runbooks: write a URL, https://..., not {self.runbooks!r}")
        parse_labels(self.labels)

    def text(self, groups: list[dict[str, Any]]) -> str:
        from quorate.monitoring import alerting

        document: dict[str, Any] = {"groups": groups}
        if self.output == "operator":
            document = alerting.prometheus_rule((), self.name, self.namespace, parse_labels(self.labels)) | {
                "spec": document
            }
        return alerting.to_yaml(document)


def rules(
    output: Output = "prometheus",
    select: Select = None,
    only: Only = None,
    plain: Plain = False,
    job: Job = "kube-state-metrics",
    runbooks: Runbooks = "",
    name: Name = "quorate",
    namespace: Namespace = "",
    label: Labels = None,
) -> None:
    """Print alerting rules for Prometheus, each with a link to its runbook."""
    from quorate.monitoring import alerting

    file = RuleFile(output, runbooks, name, namespace, label or [])
    print(file.text(alerting.rule_groups(selected_rules(select, only, plain, job), runbooks)["groups"]), end="")


def selected_rules(select: list[str] | None, only: list[str] | None, plain: bool, job: str) -> tuple["Rule", ...]:
    """Return the alerts that these options choose. Raises UsageError."""
    from quorate.monitoring import alerting

    sets = select or list(alerting.SETS)
    for name in sets:
        if name not in alerting.SETS:
            raise UsageError(f"--select: no such set: {name} ({', '.join(alerting.SETS)})")
    try:
        return alerting.select_rules(sets, only or (), plain=plain, job=job)
    except ValueError as error:
        raise UsageError(f"{error}: see quorate rules | grep alert:") from None


def parse_labels(given: list[str]) -> dict[str, str]:
    labels = {}
    for pair in given:
        key, sign, value = pair.partition("=")
        if not sign or not key:
            raise UsageError(f"--label: write KEY=VALUE, not {pair!r}")
        labels[key] = value
    return labels
