"""Alerting rules for a rehearsal: read and checked before the drills, evaluated after them by Prometheus' engine."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.drills.alerts.evaluation import judge_alerts, sort_rules
from quorate.drills.errors import RehearsalError
from quorate.drills.sampling import Scrape
from quorate.monitoring.alerting import rule_groups, rules
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.rehearse.engine import Report
from quorate.sources.rule_files import RuleDocument, RuleFileError, read_rules


class AlertJudge:
    """Adds to reports which alerts would fire. `paths`: files and folders with rules; none: those of `quorate rules`.

    Raises RehearsalError if promtool is missing or the rules are invalid.
    """

    def __init__(self, paths: Sequence[str] = ()) -> None:
        try:
            self._engine = Promtool()
            documents = (
                read_rules(paths) if paths else [RuleDocument("quorate rules", tuple(rule_groups(rules())["groups"]))]
            )
            self._engine.check([(document.source, document.groups) for document in documents])
        except (PromtoolError, RuleFileError) as error:
            raise RehearsalError(f"--alerts: {error}") from None
        self._rules = sort_rules([group for document in documents for group in document.groups])
        if not paths:  # that no drill has an etcd exporter or Velero is no news about the user's rules
            self._rules = replace(self._rules, unjudged={})

    @property
    def scrape(self) -> Scrape:
        """What to record of each drill."""
        return self._rules.scrape

    def __call__(self, report: Report) -> Report:
        """Evaluate the rules for the recorded drills. Raises RehearsalError."""
        try:
            return replace(report, alerts=judge_alerts(self._rules, report.samples, self._engine))
        except PromtoolError as error:
            raise RehearsalError(f"--alerts: {error}") from None
