"""Containers that crash: exit codes, restarts, last log lines."""

from quorate.diagnose.case import Case
from quorate.diagnose.crashes import crashes, describe_exit
from quorate.diagnose.observation import Observation, Signal

ID = "crashes"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: containerStatuses, logs of the previous run",)
    lines, signals = [], []
    for crash in crashes(case):
        pod = crash.first
        words = f"; last log line: {crash.log_lines[-1]}" if crash.log_lines else ""
        lines.append(
            f"{pod.name} ({pod.container}): {describe_exit(crash.exit)}, restarted {pod.restarts} times{words}"
        )
        signals += [Signal(p.since, f"{p.name} crashes", case.now) for p in crash.pods if p.since is not None]
    return Observation(read, tuple(lines) or ("no container crashes",), tuple(signals))
