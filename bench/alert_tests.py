"""Alerts tested: all of Quorate's rules in all drills, and promtool on the unit tests that come out of it."""

import os
import shutil
import subprocess
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from quorate.alerts.rule_tests.deploying import deploy_sample
from quorate.alerts.rule_tests.report import summary
from quorate.alerts.rule_tests.suite import Selection, read_suite, run_suite, write_unit_tests
from quorate.monitoring.promtool import FOLDERS


def main() -> None:
    promtool = shutil.which("promtool", path=os.pathsep.join([os.environ["PATH"], *map(str, FOLDERS)]))
    if promtool is None:
        print("no promtool here: tools/prometheus.sh fetches it")
        return
    start, used = time.perf_counter(), sum(os.times()[:4])
    result = run_suite(read_suite(Selection(is_strict=True)), deploy_sample())
    print(summary(result))
    print(f"{time.perf_counter() - start:.1f} s, {sum(os.times()[:4]) - used:.1f} s of processor time")
    assert result.exit_code == 0, [(v.rule.title, v.failures) for v in result.verdicts if v.failures]
    with TemporaryDirectory() as folder:
        number, start = write_unit_tests(result, Path(folder)), time.perf_counter()
        tests = sorted(Path(folder).glob("*.test.yaml"))
        done = subprocess.run([promtool, "test", "rules", *tests], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    print(f"{number} unit tests pass in {time.perf_counter() - start:.1f} s")
