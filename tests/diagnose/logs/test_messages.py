"""Which line of a log decides."""

import pytest

from quorate.diagnose.logs.messages import deciding_line, last_error
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import ObjectRef
from quorate.model.logs.lines import parse_lines

# Of a log that no phrase explains, the line that says why the program has ended is quoted.

PYTHON = """\
Traceback (most recent call last):
  File "/app/plan.py", line 7, in load
    raise ValueError("horizon 90 does not fit the calendar")
ValueError: horizon 90 does not fit the calendar

The above exception was the direct cause of the following exception:

Traceback (most recent call last):
  File "/app/main.py", line 3, in <module>
    run()
RuntimeError: Engine failed to start. See the root cause above.
"""
RUBY = """\
rake aborted!
StandardError: An error has occurred, all later steps canceled:

Expected ledger 7 to be balanced, but it is open

Balance it by running the following command:

  sudo ledger balance 7

For more information, check the documentation

  https://ledger.example.org/balance
Tasks: TOP => ledger:close
(See full trace by running task with --trace)
"""
JAVA = """\
2026-03-02 10:00:00.123 ERROR 1 --- [main] o.s.boot.SpringApplication : Application run failed
org.example.StartException: Failed to start bean 'tariffs'
\tat org.example.Main.main(Main.java:7)
Caused by: java.lang.IllegalStateException: tariff table T9 has no rows
\tat org.example.Tariffs.load(Tariffs.java:40)
\t... 12 more
"""
NODE = """\
/app/src/rates.js:14
    throw new Error(`rate ${name} has no currency`)
    ^

Error: rate basic has no currency
    at load (/app/src/rates.js:14:11)
    at Object.<anonymous> (/app/src/main.js:3:1)

Node.js v22.4.0
npm error command failed
npm error A complete log of this run can be found in: /root/.npm/_logs/1.log
"""
RUST = """\
thread 'main' panicked at src/tariffs.rs:40:9:
tariff table T9 has no rows
note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
"""
GO = """\
time=2026-03-02 level=info msg="loading tariffs"
panic: tariff table T9 has no rows

goroutine 1 [running]:
main.load(...)
\t/app/main.go:12
exit status 2
"""
PHP = """\
PHP Fatal error:  Uncaught DomainException: tariff table T9 has no rows in /app/load.php:12
Stack trace:
#0 /app/index.php(3): load()
#1 {main}
  thrown in /app/load.php on line 12
"""


@pytest.mark.parametrize(
    ("log", "words"),
    [
        (PYTHON, "horizon 90 does not fit the calendar"),
        (RUBY, "Expected ledger 7 to be balanced, but it is open"),
        (JAVA, "tariff table T9 has no rows"),
        (NODE, "rate basic has no currency"),
        (RUST, "tariff table T9 has no rows"),
        (GO, "tariff table T9 has no rows"),
        (PHP, "tariff table T9 has no rows"),
        ("loading\nready to serve\n", ""),
        ("https://docs.example.org/errors/7\nsee above\n", ""),
    ],
    ids=["python", "ruby", "java", "node", "rust", "go", "php", "no error", "pointers"],
)
def test_the_line_that_decides(log: str, words: str) -> None:
    found = deciding_line(parse_lines(log.splitlines()))
    assert words in found if words else not found, found


# The last error in the log of a component, if it has not been overcome.

FAILED = "E0610 11:55:00.000000 1 controller.go:245] cannot attach vol-1: not authorized"
OTHER = "E0610 11:56:00.000000 1 controller.go:245] cannot attach vol-2: no such volume"
FINE = "I0610 11:58:00.000000 1 controller.go:100] attached vol-1"


@pytest.mark.parametrize(
    ("lines", "about", "expected"),
    [
        ([FAILED, OTHER], (), "vol-2"),
        ([FAILED, OTHER], ("vol-1",), "vol-1"),
        ([FAILED, *[FINE] * 20], (), None),
        ([], (), None),
    ],
)
def test_last_error(lines: list[str], about: tuple[str, ...], expected: str | None) -> None:
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "csi", "namespace": "s"},
        "spec": {"containers": [{"name": "main"}]},
    }
    evidence = Evidence(collect([pod]), 0, logs={("s", "csi", "main", False): lines})
    found = last_error(evidence, ObjectRef("Pod", "s", "csi"), about)
    assert (found is None) == (expected is None)
    assert found is None or str(expected) in found.text
