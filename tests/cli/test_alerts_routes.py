"""The options of quorate alerts routes. tests/monitoring/routing runs its output."""

import shlex
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from tests.e2e.prometheus import ALERTMANAGER
from tests.programs import OURS, program

from quorate.checks.alerts import Delivery, delivery
from quorate.cli.main import main
from quorate.monitoring.routing import time_intervals

Run = Callable[[str], tuple[int, str, str]]
BOTH = "--page https://example.com/page --ticket webhook:/etc/hook"
WATCH = "--watch-url http://quorate:9747 --watch-token-file /etc/token"
MAIL = "--ticket mailto:a@example.com,b@example.com --smtp mail:587 --smtp-from c@example.com"
TIMES = "--mute 'fri-mon 23:30-0:00 Europe/Berlin' --mute sat,sun --mute-tickets '22:00-07:00 UTC'"
VARIANTS = (
    "",
    BOTH,
    WATCH,
    MAIL,
    f"{MAIL} --smtp-user me --smtp-password-file /etc/password",
    f"{BOTH} {WATCH} {TIMES}",
    "--page pagerduty:/etc/key --page slack:/etc/hook --ticket slack:/etc/hook#ops --mute-tickets sun",
)


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    def run(words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(["alerts", "routes", *shlex.split(words)])
        return int(ended.value.code or 0), *capsys.readouterr()

    return run


@pytest.mark.skipif(not (OURS / "prometheus").exists(), reason="tools/prometheus.sh has not run here")
def test_the_tests_with_alertmanager_do_not_skip_where_prometheus_was_fetched() -> None:
    assert ALERTMANAGER and program("amtool")


@pytest.mark.skipif(program("amtool") is None, reason="no amtool here: tools/prometheus.sh fetches it")
def test_amtool_accepts_each_variant(run: Run, tmp_path: Path) -> None:
    files = [tmp_path / f"{number}.yaml" for number in range(len(VARIANTS))]
    for file, words in zip(files, VARIANTS, strict=True):
        file.write_text(run(words)[1])
    done = subprocess.run([str(program("amtool")), "check-config", *files], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout.count("SUCCESS")) == (0, len(files)), done.stdout + done.stderr


@pytest.mark.parametrize(
    ("words", "page", "ticket", "warning"),
    [
        (BOTH, Delivery("yes", ("page",)), Delivery("yes", ("ticket",)), ""),
        (f"{BOTH} {WATCH} {TIMES}", Delivery("yes", ("page", "watch")), Delivery("yes", ("ticket", "watch")), ""),
        ("", Delivery("no", ("page",)), Delivery("no", ("ticket",)), "NO ALERT IS DELIVERED"),
        (WATCH, Delivery("yes", ("watch",)), Delivery("yes", ("watch",)), "only quorate watch gets"),
        (MAIL, Delivery("yes", ("page",)), Delivery("yes", ("ticket",)), "go to the ticket receiver"),
        ("--page webhook:/a", Delivery("yes", ("page",)), Delivery("no", ("ticket",)), "non-critical alerts"),
    ],
)
def test_the_audit_agrees_on_who_is_notified(
    run: Run, words: str, page: Delivery, ticket: Delivery, warning: str
) -> None:
    code, out, err = run(words)
    assert (code, bool(err), out.startswith("# Warning")) == (0, bool(warning), bool(warning)) and warning in err
    configuration = yaml.safe_load(out)
    assert delivery(configuration, {"alertname": "QuorateQuorumLost", "severity": "critical"}) == page
    assert delivery(configuration, {"alertname": "QuorateQuorumAtRisk", "severity": "warning"}) == ticket


def test_the_copy_for_watch_has_its_path_and_token(run: Run) -> None:
    for words in (WATCH, WATCH.replace("9747", "9747/api/alerts")):
        [hook] = yaml.safe_load(run(words)[1])["receivers"][2]["webhook_configs"]
        assert hook["url"] == "http://quorate:9747/api/alerts"
        assert hook["http_config"] == {"authorization": {"credentials_file": "/etc/token"}}


def test_the_operator_gets_the_same_file_in_a_secret(run: Run) -> None:
    secret = yaml.safe_load(run(f"{BOTH} --format operator -n monitoring")[1])
    assert secret["metadata"] == {"name": "quorate-routes", "namespace": "monitoring"}
    assert secret["stringData"] == {"alertmanager.yaml": run(BOTH)[1]}


def test_hours_past_midnight_begin_on_the_named_days() -> None:
    assert [(i["weekdays"], *i["times"][0].values(), i["location"]) for i in time_intervals("Sat-sun 22:00-6:30")] == [
        (["saturday", "sunday"], "22:00", "24:00", "UTC"),
        (["monday", "sunday"], "00:00", "06:30", "UTC"),
    ]


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("--page pagerduty:s3cret", "put the integration key in a file"),
        ("--page slack:https://hooks.slack.com/s3cret", "put the URL in a file"),
        ("--page https://hooks.slack.com/services/s3cret", "use slack:/FILE"),
        ("--ticket https://me:s3cret@example.com/", "use webhook:/FILE"),
        ("--ticket https://example.com/?key=s3cret", "use webhook:/FILE"),
        ("--page s3cret", "--page: write a destination as"),
        ("--page http://[s3cret", "--page: write a destination as"),
        ("--page mailto:a@example.com", "needs --smtp HOST:PORT"),
        (f"{MAIL} --smtp-user me", "must be used together"),
        ("--watch-url http://quorate:9747", "add --watch-token-file"),
        ("--watch-url http://quorate:9747/?token=s3cret --watch-token-file /a", "without the token"),
        ("--mute 'sat 02:00-04:00 Europe/Bonn'", "unknown time zone Europe/Bonn"),
        ("--mute 'sat 02:00-04:00 CET'", "write it as [DAYS]"),
        ("--mute 'sat 02:00-24:30'", "write it as [DAYS]"),
        ("--mute ' '", "write it as [DAYS]"),
        ("--mute weekend", "'weekend' is not a day"),
        ("--mute-tickets 07:00-07:00", "start and end are equal"),
        ("-n monitoring", "need --format operator"),
    ],
)
def test_bad_input_is_one_line_without_the_secret(run: Run, words: str, message: str) -> None:
    code, out, err = run(words)
    assert (code, out, err.count("\n")) == (2, "", 1) and message in err and "s3cret" not in err
