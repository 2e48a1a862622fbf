"""An application uses the name of a database, bucket, topic or virtual host that its server does not have."""

import re

from quorate.diagnose.called_server import label_of, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, logged, state_of_pods
from quorate.software.configuration import says
from quorate.software.entry import catalogue

ID = "data-name-wrong"
TITLE = "It asks a server for a database that is not there"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "server-unavailable",
    "logged-error",
)

KEYS = frozenset(
    {
        "db",
        "database",
        "dbname",
        "schema",
        "bucket",
        "topic",
        "vhost",
        "queue",
        "index",
        "keyspace",
        "url",
        "uri",
        "dsn",
        "name",
    }
)
"""Words of settings that name data."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "missing-data")
    name = problem.named("name") if problem is not None else ""
    setting = _setting(case, name) if name else None
    if problem is None or setting is None:
        return None
    assessment = assess(case, problem)
    assessment.supports(0.5, f"{setting.place} of {setting.holder} says {name}", setting.holder)
    server = server_of(case, problem.message)
    settings = settings_of(case.evidence, server) if server is not None else ()
    own = next((s for s in settings for e in catalogue().values() if says(s.key, e.server.database_variable)), None)
    has = ""
    if own is not None and own.value != name and server is not None:
        has = f"; {label_of(server)} has {own.value}"
        assessment.supports(0.5, f"{own.place} of {own.holder} says {own.value}", own.holder)
    sentence = f"{state_of_pods(problem)}: {setting.place} of {setting.holder} names {name}, which does not exist{has}"
    advice = correct_setting(case, setting, name, own.value if has and own is not None else "")
    return assessment.finding(ID, TITLE, sentence, objects=[setting.holder, *problem.labels, case.label], advice=advice)


def _setting(case: Case, name: str) -> Setting | None:
    """Return where the application has this name from: at the end of a URL rather than as a user or host in it."""
    whole = re.compile(rf"(?<![\w.-]){re.escape(name)}(?![\w.:@-])")
    found = [s for s in settings_of(case.evidence, case.obj) if KEYS & {*words_of(s.key)} and whole.search(s.value)]
    return max(found, key=lambda s: (f"/{name}" in s.value, s.value == name), default=None)
