"""The data on a volume belongs to another cluster: the software was installed again, or a member founded a cluster of its own."""

from dataclasses import replace

from quorate.diagnose.called_server import runs
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import calls_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import advice_of, assess, log_command, logged, state_of_pods
from quorate.diagnose.volatile_data import volatile_place
from quorate.kube.pod import claim_names
from quorate.model.fix import Fix
from quorate.model.unseen import is_from_text
from quorate.software.servers import images_where

ID = "data-of-another-cluster"
TITLE = "The data belongs to another cluster"
NEEDS = ("pods", "persistentvolumeclaims", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "logged-error",
    "data-version",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "other-cluster")
    if problem is None:
        return None
    assessment, message, claims = assess(case, problem), problem.message, claim_names(problem.first.pod)
    given, stored = problem.named("name"), problem.named("holder")
    setting = next((s for s in settings_of(case.evidence, case.obj) if given and s.value.strip("\"' ") == given), None)
    risk = "keep the volumes: the data is whole, and deleting it or its file of ids would lose it"
    if setting is not None and stored:
        assessment.supports(0.5, f"{setting.place} of {setting.holder} says {given}", setting.holder)
        advice = correct_setting(case, setting, given, stored)
        advice = replace(advice, risk=risk)
    else:
        to = f": {stored}" if stored else ""
        advice = advice_of(problem, f"Give it the id that its data has{to}", log_command(case, problem), risk=risk)
    place = f"the data in claim {claims[0]}" if claims else "its data"
    ids = f" ({stored}, and its configuration says {given})" if given and stored else ""
    sentence = f"{state_of_pods(problem)}: {place} belongs to another cluster{ids}: {message.text}"
    objects = [*problem.labels, case.label, *(f"PersistentVolumeClaim/{c}" for c in claims[:1])]
    if setting is None and (keeper := _forgetful_keeper(case)) is not None:
        label, where = keeper
        assessment.supports(0.3, f"{label} keeps its data in {where}", label)
        sentence = f"{state_of_pods(problem)}: {label} has lost the id of the cluster, as it keeps its data in {where}: {message.text}"
        summary = f"Give {label} a volumeClaimTemplate for its data, and restore that from a backup: it also had the list of topics"
        advice = Fix(summary, (log_command(case, problem),), risk)
        objects.insert(0, label)
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _forgetful_keeper(case: Case) -> tuple[str, str] | None:
    """Return the server that keeps its cluster's id, such as ZooKeeper, if no volume keeps that one's data, and where that is."""
    services = [c.service for c in calls_of(case.evidence, case.obj) if c.service is not None]
    keepers = images_where(lambda entry: "cluster ids" in entry.server.keeps)
    for server in (s for service in services for s in servers_of(case.evidence, service) if runs(s, keepers)):
        keeper = Case(case.evidence, server)
        if keeper.pods and not is_from_text(keeper.pods[0].pod) and (where := volatile_place(keeper.pods[0])):
            return keeper.label, where
    return None
