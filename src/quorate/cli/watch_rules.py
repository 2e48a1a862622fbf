"""quorate watch rules: everything that Prometheus needs."""

from quorate.observe import alerting

EPILOG = """\
Examples:
  quorate watch rules > quorate.rules.yaml   a rule file for Prometheus
"""


def rules() -> None:
    """Print the rules for Prometheus."""
    print(alerting.to_yaml(alerting.rule_groups(alerting.rules())), end="")
