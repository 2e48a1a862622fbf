"""Runs Prometheus' rule engine: `promtool test rules` evaluates rules on samples of a file. It opens no port and leaves no file."""

import json
import os
import re
import shutil
import subprocess
from ast import literal_eval
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from tempfile import TemporaryDirectory

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promql import duration
from quorate.monitoring.rule_engine import EngineResult, EngineTask, FiringAlert
from quorate.system.parallel import cores
from quorate.system.program_log import log_start

CHECKOUT = Path(__file__).parents[3]
FOLDERS = (Path(".tools/bin"), CHECKOUT / ".tools" / "bin")
"""Where promtool is looked for besides $PATH; tools/prometheus.sh puts it there."""
HOW_TO_GET_IT = (
    "install it with `apt install promtool` (before Debian 13: prometheus) or `brew install prometheus`, "
    "or from https://prometheus.io/download"
)
BATCH_EVALUATIONS = 3000
"""So many evaluations of a rule take ten times as long as the start of promtool."""
_QUOTED = r'"(?:[^"\\]|\\.)*"'
_ANSWER = lazy_regex(rf"^ *expr: ({_QUOTED}), time: .*?(?:\n *exp: .*\n *got: (.*)$|, err: (.*)$)", re.M)
_SAMPLE = lazy_regex(rf"\{{((?:[^{{}}\"]|{_QUOTED})*)\}} (\S+?)(?:,|$)")
_LABEL = lazy_regex(rf"([^\s,=]+)=({_QUOTED})")
_ALERTS = lazy_regex(r"^ *alertname: (.*), time: (\w+), *\n *exp:\[\], *\n *got:\[\n((?:.*\n)*?) *\]$", re.M)
_ALERT = lazy_regex(r"^ *Labels:\{(.*)\}\n *Annotations:\{(.*)\},?$", re.M)
_RULE_ERROR = lazy_regex(r"^ *rule: (.*?), time: .*?, err: (.*)$", re.M)


class PromtoolError(Exception):
    """promtool is missing, or rejects the rules. The message has one line."""


class Promtool:
    """The rule engine. `on_progress` receives (tasks done, all tasks). Raises PromtoolError if promtool is not installed."""

    def __init__(self, on_progress: Callable[[int, int], None] = lambda done, total: None) -> None:
        self._on_progress = on_progress
        path = os.pathsep.join([os.environ.get("PATH", os.defpath), *map(str, FOLDERS)])
        found = shutil.which("promtool", path=path)
        if found is None:
            raise PromtoolError(f"promtool not found: {HOW_TO_GET_IT}")
        self._program = os.path.abspath(found)

    def check(self, files: Sequence[tuple[str, Sequence[Obj]]]) -> None:
        """Check rule files, each given as (source, groups). Raises PromtoolError if Prometheus would not load one."""
        with TemporaryDirectory(prefix="quorate-rules-") as folder:
            for number, (_, groups) in enumerate(files):
                Path(folder, f"{number}.json").write_text(_json({"groups": groups}), "utf-8")
            done = self._run("check", "rules", *(f"{n}.json" for n in range(len(files))), folder=folder)
        if done.returncode:
            text = " ".join((done.stdout.partition("FAILED:")[2] or done.stdout).split())
            # The temporary file has one line, so positions in it are useless.
            raise PromtoolError(
                re.sub(r"\b(\d+)\.json:( \d+:\d+:)?", lambda match: f"{files[int(match[1])][0]}:", text)
            )

    def __call__(self, tasks: Sequence[EngineTask], /) -> list[EngineResult]:
        """Evaluate the tasks, in a process for each core. Raises PromtoolError."""
        results: dict[int, EngineResult] = {}
        pool = ThreadPoolExecutor(cores())
        try:
            running = {pool.submit(self._evaluate, [tasks[n] for n in batch]): batch for batch in _batches(tasks)}
            for done in as_completed(running):
                results.update(zip(running[done], done.result(), strict=True))
                self._on_progress(len(results), len(tasks))
        finally:
            pool.shutdown(cancel_futures=True)
        return [results[number] for number in range(len(tasks))]

    def _evaluate(self, tasks: Sequence[EngineTask]) -> list[EngineResult]:
        with TemporaryDirectory(prefix="quorate-rules-") as folder:
            for number, task in enumerate(tasks):
                Path(folder, f"{number}.rules.json").write_text(_json({"groups": task.groups}), "utf-8")
                Path(folder, f"{number}.json").write_text(_json(_test_file(task, number)), "utf-8")
            output = self._run("test", "rules", *(f"{n}.json" for n in range(len(tasks))), folder=folder).stdout
        _, *parts = re.split(r"^  (?=SUCCESS$|FAILED:$)", output, flags=re.M)
        if len(parts) != len(tasks):
            raise PromtoolError(f"promtool cannot evaluate the rules: {' '.join(output.split())[-300:]}")
        return [_result(task, part) for task, part in zip(tasks, parts, strict=True)]

    def _run(self, *words: str, folder: str) -> subprocess.CompletedProcess[str]:
        # Its databases go with the folder, also after Ctrl-C. With less garbage collection it takes a third less time.
        env = {"GOGC": "400", "GOMAXPROCS": "1", **os.environ, "TMPDIR": folder}
        log_exit = log_start(self._program, *words)
        done = subprocess.run(
            [self._program, *words],
            cwd=folder,
            env=env,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            encoding="utf-8",
            check=False,
        )
        log_exit(done.returncode)
        return done


def _json(data: Obj) -> str:
    """promtool reads it as YAML, which has no escapes for the halves of a character such as an emoji."""
    return json.dumps(data, default=str, ensure_ascii=False)


def _batches(tasks: Sequence[EngineTask]) -> Iterator[list[int]]:
    """Yield the positions of the tasks for each process, the longest first. Short ones share the start of a process."""
    costs = [task.scrapes * (1 + sum(len(group["rules"]) for group in task.groups)) for task in tasks]
    batch: list[int] = []
    for number in sorted(range(len(tasks)), key=lambda n: -costs[n]):
        batch.append(number)
        if sum(costs[n] for n in batch) >= BATCH_EVALUATIONS:
            yield batch
            batch = []
    if batch:
        yield batch


def _test_file(task: EngineTask, number: int) -> Obj:
    """A unit test that expects no alert and no result of any query, so that promtool prints each one that there is."""
    end = (task.scrapes - 1) * task.interval
    return {
        "rule_files": [f"{number}.rules.json"],
        "group_eval_order": [group["name"] for group in task.groups],
        # Without rules all samples can be loaded at once.
        "evaluation_interval": f"{task.interval if task.groups else max(end, 1)}s",
        "tests": [
            {
                "interval": f"{task.interval}s",
                "input_series": [{"series": series, "values": values} for series, values in task.series.items()],
                "promql_expr_test": [{"expr": query, "eval_time": f"{end}s"} for query in task.queries],
                "alert_rule_test": [
                    {"alertname": name, "eval_time": f"{at * task.interval}s"} for name, at in task.alerts
                ],
            }
        ],
    }


def _result(task: EngineTask, output: str) -> EngineResult:
    """Read what promtool prints about one test file. Raises PromtoolError."""
    failed_rules = {match[1]: _without_series(match[2]) for match in _RULE_ERROR.finditer(output)}
    answers: dict[str, list[tuple[dict[str, str], float]] | str] = {}
    for match in _ANSWER.finditer(output):
        answers[literal_eval(match[1])] = _without_series(match[3]) if match[2] is None else _samples(match[2])
    alerts = {
        (name, duration(time) // SECOND // task.interval): tuple(
            FiringAlert(_labels(labels), _labels(annotations)) for labels, annotations in _ALERT.findall(text)
        )
        for name, time, text in _ALERTS.findall(output)
    }
    if "FAILED:" in output and not (failed_rules or answers or alerts):
        raise PromtoolError(f"promtool cannot evaluate the rules: {' '.join(output.partition('FAILED:')[2].split())}")
    return EngineResult(
        tuple(answers.get(query, []) for query in task.queries),
        failed_rules,
        tuple(alerts.get(a, ()) for a in task.alerts),
    )


def _without_series(error: str) -> str:
    """Leave out the series that some errors list in full."""
    return re.sub(r": \[\{.*\}\];", "; ", error)


def _samples(text: str) -> list[tuple[dict[str, str], float]]:
    return [(_labels(labels), float(number)) for labels, number in _SAMPLE.findall(text)]


def _labels(text: str) -> dict[str, str]:
    """Go quotes strings with escapes that Python has too, and JSON has not."""
    return {name.strip('"'): literal_eval(value) for name, value in _LABEL.findall(text)}
