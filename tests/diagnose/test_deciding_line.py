"""Of a log that no phrase explains, the line that says why the program has ended is quoted."""

import pytest

from quorate.diagnose.logs.messages import deciding_line
from quorate.model.logs.lines import parse_lines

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
