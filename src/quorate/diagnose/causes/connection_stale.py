"""An application runs on, but has lost its connection for good: the server is back, and it does not connect again."""

from quorate.diagnose.called_server import label_of, possible_servers
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, log_command, logged
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration
from quorate.model.fix import Fix, restart

ID = "connection-stale"
TITLE = "It does not connect again to a server that is back"
NEEDS = ("pods", "services")
EXPLAINS = ("logged-error", "requests-fail", "service-degraded", "not-ready", "readiness-probe-wrong")


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "connection-gone", "gave-up")
    if problem is None or not problem.is_running:
        return None
    message, assessment = problem.message, assess(case, problem)
    servers = possible_servers(case, message)
    server = servers[0] if len(servers) == 1 else None
    name = label_of(server) if server is not None else "its server"
    if server is not None:
        at = Case(case.evidence, server)
        back = max((p.since for p in at.in_stage("ready") if p.since is not None), default=None)
        if at.unhealthy_pods or not at.ready:
            return None  # There is nothing to connect to.
        if back is not None and message.kind == "connection-gone":
            if message.at is not None and message.at < back + 30 * SECOND:
                return None  # It said so while the server was away.
            assessment.supports(0.6, f"{name} is ready for {human_duration(case.now - back)}", f"{name} status", back)
        else:
            assessment.supports(0.4, f"{name} is ready", f"{name} status")
    what = "has stopped trying to connect" if message.kind == "gave-up" else "still uses a connection that was closed"
    is_back = f", though {name} is ready" if server is not None else ""
    advice = Fix(
        f"Restart {case.name}, not {name}: it does not connect again by itself. Its developers should let it reconnect",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (log_command(case, problem),),
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{case.label} {what}{is_back}: {message.text[:300]}",
        objects=[case.label, *problem.labels],
        advice=advice,
    )
