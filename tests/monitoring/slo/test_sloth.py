"""Files in Sloth's format, and what is refused in any format."""

import pytest
from tests.monitoring.slo.evaluation import read

from quorate.errors import ConfigError
from quorate.kube.clock import MINUTE, SECOND
from quorate.monitoring.slo.files import objectives_in
from quorate.monitoring.slo.limits import target_problem, warnings_about
from quorate.monitoring.slo.objective import DAY, DEFAULT, Availability, Events, Objective
from quorate.monitoring.slo.queries import availability_of
from quorate.monitoring.slo.rules import slo_groups

FILE = """\
version: prometheus/v1
service: shop
labels: {team: a, tier: 2}
slos:
  - name: web
    objective: 99.5
    labels: {team: b}
    sli:
      events:
        error_query: sum(rate(errors[{{ .window }}]))
        total_query: sum(rate(requests[{{.window}}]))
    alerting:
      name: ShopFails
      labels: {kind: web}
      annotations: {summary: It fails.}
      page_alert: {labels: {severity: phone}}
      ticket_alert: {disable: true}
"""


def test_what_a_file_says_reaches_the_rules() -> None:
    (objective,) = objectives_in([("slos.yaml", FILE)], 14 * DAY)
    assert (objective.name, objective.target, objective.period) == ("shop-web", 99.5, 14 * DAY)
    assert objective.indicator == Events("sum(rate(errors[{{.window}}]))", "sum(rate(requests[{{.window}}]))")
    rules = [
        rule for group in slo_groups([objective], runbooks="https://wiki", default=None) for rule in group["rules"]
    ]
    page, missing = (rule for rule in rules if "alert" in rule)
    assert (page["alert"], missing["alert"]) == ("ShopFails", "QuorateMetricsMissing")
    assert rules[0]["labels"] == {"slo": "shop-web", "team": "b", "tier": "2"}
    assert page["labels"] == rules[0]["labels"] | {"severity": "phone", "kind": "web"}
    assert page["annotations"]["summary"] == "It fails."
    assert page["annotations"]["runbook_url"] == "https://wiki/QuorateErrorBudgetBurn.md"
    assert "severity phone needs a route" in warnings_about([objective])[0]


def test_the_custom_resource_is_read_alike() -> None:
    spec = FILE.partition("\n")[2].replace("_query", "Query").replace("_alert", "Alert").replace("\n", "\n  ")
    resource = f"apiVersion: sloth.slok.dev/v1\nkind: PrometheusServiceLevel\nmetadata: {{name: x}}\nspec:\n  {spec}\n"
    assert read(resource) == read(FILE)
    assert [o.name for o in read(f"{resource}---\n{FILE.replace('shop', 'other')}")] == ["shop-web", "other-web"]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("objective:", "objektive:", "slos.yaml:6: slos[0].objektive: unknown field (did you mean objective?)"),
        ("page_alert", "pageAlert", "alerting.pageAlert: unknown field (did you mean page_alert?)"),
        ("    objective: 99.5\n", "", "slos[0].objective: is missing: write a number"),
        ("99.5", "'99.5 %'", "write a number, not '99.5 %'"),
        ("99.5", "100", "leaves no error budget"),
        ("99.5", "0.995", "in percent: write 99.5"),
        ("99.5", "93", "page at 14.4x can never fire: write 93.1 % or more, or set alerting.page_alert.disable: true"),
        ("disable: true", "disable: never", "write true or false"),
        ("prometheus/v1", "prometheus/v2", "version: write prometheus/v1"),
        ("      events:", "      plugin: {id: x}\n      events:", "sli.plugin: SLI plugins are Go code"),
        ("      events:", "      raw: {}\n      events:", "sli: write only one of events, raw"),
        ("slos:", "slo_plugins: {chain: [{id: x}]}\nslos:", "slo_plugins: plugins are Go code"),
        ("{{ .window }}", "5m", "error_query: has no {{.window}}"),
        ("errors[", "errors{job={{.job}}}[", "the only placeholder is {{.window}}"),
        ("sum(rate(errors", "sum((rate(errors", "is not valid PromQL: unclosed left parenthesis"),
        ("errors[", 'errors{a="b}[', "is not valid PromQL: unterminated quoted string"),
        ("errors[", "errors{a=}[", "error_query: is not valid PromQL"),
        ("errors[", "requests[", "both queries are the same"),
        (
            "sum(rate(errors",
            "sum by (code) (rate(errors",
            "summed by (code) and their total by (), so they never match",
        ),
        ("team: b", "a-b: c", "labels.a-b: write a name of letters"),
        ("team: b", "slo: c", "set the label slo to shop-web, not c"),
        ("service: shop", "service: shop\nservice: shop", "slos.yaml:3: service is written twice"),
        ("service: shop", "service: [", "not YAML"),
        (FILE, f"{FILE}---\n{FILE}", "slos.yaml:5 also has an SLO shop-web"),
        (FILE, "# nothing\n", "the file is empty"),
        (FILE, "apiVersion: v1\nkind: Pod\n", "is neither Sloth's prometheus/v1 nor OpenSLO"),
        (FILE, "text\n", "is neither"),
    ],
    ids=lambda value: value[:20],
)
def test_what_is_refused(old: str, new: str, message: str) -> None:
    assert old in FILE
    with pytest.raises(ConfigError) as raised:
        read(FILE.replace(old, new))
    assert message in str(raised.value) and "\n" not in str(raised.value)


@pytest.mark.parametrize(
    ("days", "pages", "lowest"), [(30, True, 93.1), (7, True, 92.6), (90, True, 97.7), (30, False, 66.7)]
)
def test_the_target_that_a_refusal_names_is_the_lowest(days: int, pages: bool, lowest: float) -> None:
    assert not target_problem(Objective("a", lowest, days * DAY, pages=pages), "", "")
    assert f"write {lowest} % or more" in target_problem(Objective("a", lowest - 0.1, days * DAY, pages=pages), "", "")


def test_a_page_for_one_sample_gets_a_warning() -> None:
    assert not warnings_about([DEFAULT, Objective("low", 99), Objective("quiet", 99.99, pages=False)], 30 * SECOND)
    (strict,) = warnings_about([Objective("a", 99.95), Objective("b", 99.95)])
    assert strict.startswith("a and 1 more: at 99.95 % an outage of 25.9 s pages, which is a single sample")
    (coarse,) = warnings_about([DEFAULT, Objective("low", 99)], MINUTE)
    assert coarse.startswith("the default SLO: at 99.9 % an outage of 51.8 s pages, which is a single sample")


@pytest.mark.parametrize(
    ("query", "needs"),
    [
        ('avg_over_time(quorate:without_quorum:bool{namespace="a",statefulset="b"}[{{.window}}])', "majority"),
        (
            "(avg_over_time ( # why\n quorate:without_member:bool {statefulset = 'b', namespace=`a`,} [{{.window}}]\n))",
            "one",
        ),
        ('avg_over_time(quorate:without_quorum:bool{namespace="a",statefulset=~"b"}[{{.window}}])', None),
        ('avg_over_time(quorate:without_quorum:bool{namespace="a",statefulset="b",cluster="c"}[{{.window}}])', None),
        ('avg_over_time(quorate:without_quorum:bool{namespace="a",statefulset="b"}[{{.window}}] offset 1h)', None),
        ('max_over_time(quorate:without_quorum:bool{namespace="a",statefulset="b"}[{{.window}}])', None),
        ('1 - avg_over_time(quorate:without_quorum:bool{namespace="a",statefulset="b"}[{{.window}}])', None),
        ('avg_over_time(down{namespace="a",statefulset="b"}[{{.window}}])', None),
    ],
)
def test_availability_is_recognised_by_its_shape(query: str, needs: str | None) -> None:
    found = availability_of(query)
    assert (found and found.needs) == needs
    assert found is None or found == Availability("a", "b", found.needs)
