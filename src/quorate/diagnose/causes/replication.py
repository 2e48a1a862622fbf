"""Causes in replication, leader election and bootstrap. What the members answer outranks what logs say."""

import re
from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.causes.data import from_log
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.members import group_of, is_refuted, members_of, roles_of
from quorate.diagnose.network.calls import Call
from quorate.diagnose.network.servers import server_of
from quorate.diagnose.telemetry import alert_about
from quorate.kube.objects import labels_of, name_of
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.logs.messages import messages_of
from quorate.model.storage.copies import PRIMARY, REPLICA
from quorate.software.entry import catalogue
from quorate.software.servers import runs_one_of

READ_ONLY = lazy_regex(r"(?i)(^|[._-])(super[_-])?(default_transaction_)?read[_-]?only$")
OFF = {"1": "0", "on": "off", "true": "false", "yes": "no"}


@cause(
    "Bootstrap deadlock: the first pod waits for peers that OrderedReady has not created",
    "run",
    "mechanism",
    needs=("pods", "services"),
)
def bootstrap_deadlock(case: Case) -> Hypothesis | None:
    """The first pod waits for its peers, and the StatefulSet creates them only when the first pod is ready."""
    if not case.ordered or len(case.pods) != 1 or not case.missing or (first := case.pods[0]).ordinal != case.start:
        return None
    if first.stage != "crashing" and not (first.stage == "unready" and case.is_late(first)):
        return None
    peer = re.compile(rf"\b(?:{'|'.join(map(re.escape, case.missing))})\b")
    messages = [
        m.text
        for m in messages_of(case.evidence, first.pod, first.container)
        if (m.kind in ("no-leader", "refused", "unresolved") and peer.search(m.text))
        # After a stop of the whole group the first member knows the others from its data.
        or (m.kind == "no-leader" and not m.phrase.routine and runs_one_of(first.container_spec(), m.phrase.servers))
    ]
    is_configured = peer.search(str(case.pod_spec.get("containers")))
    if not (messages or is_configured) or (fix := misconfigurations.bootstrap_deadlock(case.scope, case.obj)) is None:
        return None
    sentence = f"{first.name} waits for {', '.join(case.missing[:2])}, which {case.label} creates only once {first.name} is ready"
    assessment = Assessment(first, case).suggests(
        "OrderedReady creates no later pod before the first is ready",
        f"{case.label} spec.podManagementPolicy",
        first.since,
    )
    if messages:
        assessment.proves(f"its log says: {messages[-1]}", f"log of {first.label}")
    risk = "podManagementPolicy is immutable, so the StatefulSet is deleted and created again; its pods and claims stay"
    advice = as_advice(fix, risk="; ".join(filter(None, (risk, fix.risk))))
    # That the names of its peers are not resolved follows from it.
    return assessment.finding(sentence, advice, depth="reason" if logged(case, "unresolved") else None)


@cause("The cluster needs a manual bootstrap", "run")
def group_needs_bootstrap(case: Case) -> Hypothesis | None:
    """All members of a group were stopped, and each refuses to start the group again: the one with the newest data has to be chosen."""
    if (problem := logged(case, "no-bootstrap") or _each_waits(case)) is None:
        return None
    if case.ready:
        do = "Let it reach the others on all ports of the group, by the names in its configuration. Found no new group"
        sentence = f"{problem.state}: it does not reach the other members, of which {case.ready} serve: {problem.text}"
        return problem.assess().finding(
            sentence, Fix(do, (problem.log_command,)), title="A member does not reach its group", depth="mechanism"
        )
    entries = (
        e for e in catalogue().values() if any(set(problem.phrase.servers) & set(sign.images) for sign in e.recognise)
    )
    bootstrap = next(filter(None, (entry.members.bootstrap for entry in entries)), None)
    positions = _positions(problem, bootstrap.position) if bootstrap else {}
    do = f"Start no member by force before the one with the newest data is known{f': {bootstrap.newest}' if bootstrap else ''}"
    if bootstrap and len(positions) == case.desired > 1:
        newest = max(positions, key=positions.__getitem__)
        do = f"{newest} has the newest data (transaction {positions[newest]}): start the group from it, and let the others join. {bootstrap.start}"
    logs = (case.show_logs(p.name, problem.container, tail=100) for p in case.pods[:3])
    advice = problem.advice(do, *logs, risk="from any other member the newest writes are lost; delete no claim")
    return problem.assess().finding(
        f"{problem.state}: each waits for another member to start the group: {problem.text}", advice
    )


def _each_waits(case: Case) -> LoggedProblem | None:
    """Find members that all give up because another one does not answer. If all ask the same one, the trouble is that one's."""
    members, problems = {pod.name for pod in case.pods}, [p for p in logged_problems(case) if p.decides]
    hosts = {p.named("host").partition(".")[0] if p.kind == "refused" else "" for p in problems}
    is_circle = len(hosts) > 1 and hosts <= members == {pod.name for p in problems for pod in p.pods}
    return replace(problems[0], pods=case.pods, decides=False) if is_circle and not case.ready else None


def _positions(problem: LoggedProblem, pattern: str) -> dict[str, int]:
    """Return the last transaction of each member whose log tells it."""
    found = {}
    for pod in problem.case.pods:
        lines = (line.text for container in pod.containers for line in problem.case.log_of(pod, container["name"]))
        stated = [m[1] or "" for text in lines for m in re.finditer(pattern, text, re.I)]
        if stated and stated[-1].isdecimal():  # An earlier position is outdated.
            found[pod.name] = int(stated[-1])
    return found


@cause("Frequent leader elections", "run", "symptom")
def leader_churn(case: Case) -> Hypothesis | None:
    """An alert says that the members elect a new leader again and again. They may all be ready meanwhile."""
    if (sign := alert_about(case, "leader-churn")) is None or not case.template:
        return None
    advice = Fix(
        "Find out why the leader misses its heartbeats: its log names a slow disk or slow peers; else look at its CPU limit",
        (case.show_logs(case.resource, all_pods=True, since="30m", tail=None),),
    )
    return (
        Assessment()
        .proves(sign.text, "metrics", sign.since)
        .finding(f"{case.label}: {sign.text}; writes stall at each election", advice)
    )


@cause("Replication has stopped", "run")
def replication_stopped(case: Case) -> Hypothesis | None:
    """A copy of a database no longer follows its primary: it runs and answers, but with old data."""
    if (problem := logged(case, "left-behind")) is None:
        return None
    # A primary logs the words of its replicas, and what it said before it was promoted.
    roles = roles_of(case)
    problem = replace(problem, pods=[pod for pod in problem.pods if problem.phrase.ahead or not roles.get(pod.name)])
    found = from_log(problem) if problem.pods and not is_refuted(problem) else None
    if found and problem.phrase.ahead:  # Other advice, followed first, could cost its writes.
        found = replace(found, depth="origin")
    return found and replace(
        found, sentence=found.sentence.replace("but requests fail", "but replication has stopped", 1)
    )


@cause("Writes go to a read-only database", "run", needs=CALLERS)
def read_only_endpoint(case: Case) -> Hypothesis | None:
    """Writes fail because the database takes none there: the workload calls a replica, or the database is set to read-only."""
    if (problem := logged(case, "read-only")) is None:
        return None
    calls = [
        (call, case.other(server)) for call in case.service_calls for server in case.servers_of(call.service or {})
    ]
    named = server_of(case, problem.message)
    calls = [(call, server) for call, server in calls if named is None or named is server.obj]
    servers = [case.other(named)] if named else [server for _, server in calls]
    found = (
        *(_calls_replica(problem, call, server) for call, server in calls),
        *(_set_read_only(problem, server) for server in servers),
        *(_calls_service_for_reads(problem, call) for call in case.service_calls),
        *(_without_primary(problem, server) for server in servers),
    )
    return next(filter(None, found), None)


def _calls_replica(problem: LoggedProblem, call: Call, server: Case) -> Hypothesis | None:
    """Find a call that leads to replicas while another member is the primary."""
    case, service, setting = problem.case, call.service or {}, call.address.setting
    behind, pinned = case.ready_behind(service), call.host.partition(".")[0]
    members = {name_of(pod): pod for pod in (*behind, *members_of(server))}
    roles = {name: leads for owner in case.servers_of(service) for name, leads in roles_of(case.other(owner)).items()}
    reached = [pinned] if pinned in roles else [name_of(pod) for pod in behind]
    replicas = [name for name in reached if roles.get(name) is False]
    if not replicas or not (primary := next((name for name in members if roles.get(name)), "")):
        return None
    fact = f"{call.host} leads to {', '.join(replicas)}{' as well as to' if primary in reached else ', not to'} the primary {primary}"
    sentence = f"{case.label} writes to a read-only replica: {'' if pinned in roles else 'Service '}{fact}"
    assessment = problem.assess().proves(fact, setting.holder)
    services = (s for s in server.listed("services") if [name_of(pod) for pod in case.ready_behind(s)] == [primary])
    right = min(services, key=lambda s: s["spec"].get("clusterIP") == "None", default=None)
    if right and primary not in reached and not (pinned in roles and right["spec"].get("clusterIP") == "None"):
        host = call.host.removeprefix(f"{pinned}." if pinned in roles else "").replace(call.name, name_of(right), 1)
        return assessment.finding(sentence, correct_setting(case, setting, call.host, host), [setting.holder, case])
    labels = labels_of(members[primary])
    role = {k: v for k, v in labels.items() if PRIMARY.search(str(v))} or (right and right["spec"].get("selector"))
    if pinned in roles or not role:
        risk = "the name of a pod is wrong again after the next failover; leave the replicas read-only"
        advice = problem.advice("Let it ask the group for the primary, or call a Service that follows it", risk=risk)
        return assessment.finding(f"{sentence} ({setting.where})", advice, [setting.holder, case])
    others = {key: None for key, value in service["spec"].get("selector", {}).items() if labels.get(key) != value}
    advice = Fix(
        f"If Service {call.name} is meant for writes, let it select only the primary. Leave the replicas read-only",
        (Patch(ObjectRef.of(service), {"spec": {"selector": others | role}}),),
        "all its clients then call the primary",
    )
    return assessment.finding(sentence, advice, [f"Service/{call.name}", case])


def _set_read_only(problem: LoggedProblem, server: Case) -> Hypothesis | None:
    """Find a setting that makes a server read-only. Members of a group often start so, until one is promoted."""
    setting = next((s for s in server.settings if READ_ONLY.search(s.key) and s.value.lower() in OFF), None)
    if setting is None or len(members_of(server)) > 1:
        return None
    fact = f"{setting.where} sets to read-only ({setting.key}={setting.value})"
    advice = correct_setting(server, setting, setting.value, OFF[setting.value.lower()])
    advice = replace(advice, title=f"Turn {setting.key} off, unless {server.label} is meant to be a replica")
    assessment = problem.assess().proves(fact, setting.holder)
    return assessment.finding(
        f"{problem.case.label} writes to {server.label}, which {fact}", advice, [server, setting.holder, problem.case]
    )


def _calls_service_for_reads(problem: LoggedProblem, call: Call) -> Hypothesis | None:
    """Find a call of a Service such as db-ro beside db-rw or db, as operators and charts name them."""
    case, (stem, _, role) = problem.case, call.name.rpartition("-")
    if not REPLICA.search(role.removesuffix("s")):
        return None
    names = map(name_of, case.evidence.list("services", call.namespace))
    writer = max((n for n in names if n == stem or PRIMARY.search(n.removeprefix(f"{stem}-"))), key=len, default="")
    if not writer:
        return None
    advice = correct_setting(case, call.address.setting, call.host, call.host.replace(call.name, writer, 1))
    assessment = problem.assess().suggests(f"{call.where} says {call.host}", call.address.setting.holder)
    sentence = f"{case.label} writes to Service {call.name}, a read-only copy; writes belong to {writer}"
    return assessment.finding(sentence, advice, [case, f"Service/{call.name}"])


def _without_primary(problem: LoggedProblem, server: Case) -> Hypothesis | None:
    """Find a server of which no member takes writes. Its own diagnosis may say why."""
    roles, group = roles_of(server), group_of(server)
    if not roles or any(roles.values()) or (group and group.writable):
        return None
    advice = Fix(
        f"Find out in its log why {server.label} has no primary", (server.show_logs(server.resource, all_pods=True),)
    )
    sentence = f"{problem.case.label} cannot write, as all members of {server.label} are read-only: {problem.text}"
    return problem.assess().finding(sentence, advice, [server, problem.case], suspect=server.ref, depth="mechanism")
