"""Follow a known message to what is at fault: the server that it is about, the setting that decides it, and the last change.

The kind of the message (software/log_kinds/kinds.yaml) says which of these apply, and what to do.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.hypothesis import Assessment, Concerned, Depth, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged_problems
from quorate.diagnose.network.servers import possible_servers, runs, server_of
from quorate.diagnose.network.settings import Setting, setting_in
from quorate.diagnose.pods.configuration import changes_before
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, pods_of
from quorate.kube import Obj
from quorate.kube.objects import containers_in, uid_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Step, restart
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import has_ended, message_in, messages_of, phrases_for
from quorate.model.redaction import may_be_secret
from quorate.software.log_phrases import KIND_ENTRIES, PhraseKind
from quorate.software.servers import is_named_after

QUOTED = 300
"""So much of a line is quoted."""
_TLS = lazy_regex(r"(?i)ssl|tls|\bcerts?\b")
_ASSIGNMENT = lazy_regex(r"(?:^|[?&; ])-*([\w.-]+)=(\w+)(?=$|[&; ])")


@dataclass(frozen=True)
class Fault:
    """A logged problem with the server that it is about. `case` is the diagnosed one: who logs it, or that server."""

    case: Case
    problem: LoggedProblem
    server: Case | None = None

    @property
    def client(self) -> Case:
        return self.problem.case

    @property
    def kind(self) -> PhraseKind:
        return KIND_ENTRIES[self.problem.kind]

    @cached_property
    def setting(self) -> Setting | None:
        """The setting that decides it: in a file of the server that the message names, or one of those of its kind."""
        if self.server is not None and (file := named_file(self.server.settings, self.problem.text)):
            return file
        if self.kind.about == "server":  # The limit of a single user or database is not that of the server.
            is_of_all = not (self.problem.phrase.advice and self.problem.named("name"))
            return setting_named(self.server, self.kind.settings) if self.server and is_of_all else None
        return setting_named(self.client, self.kind.settings)

    @cached_property
    def echo(self) -> LoggedProblem | None:
        """What the server itself says of it. It often knows more than its client."""
        if self.server is None or self.server is self.client:
            return None
        kind, phrase = self.problem.kind, self.problem.phrase
        found = (p for k in (kind, "tls-mismatch") for p in repeated(self.server, k, times=1))  # See `_reread`.
        return next((p for p in found if p.kind == kind or phrase.names_in(p.text) is not None), None)

    def fill(self, text: str) -> str:
        """Return a text of its kind with the names of client, server and user."""
        problem, user = self.problem, self.problem.named("user")
        address = f"{problem.named('host')}:{problem.named('port')}".strip(":")
        software = problem.phrase.software if problem.phrase.servers else "its server"
        return text.format(
            client="a client" if self.server is self.client else self.client.label,
            server=self.server.label if self.server is not None else address or software,
            user=f"user {user}" if user else "its user",
        )

    @property
    def what(self) -> str:
        """What is wrong, as exactly as the phrase or its kind says, with the setting."""
        what = self.fill(self.kind.summary or self.kind.meaning)
        if self.problem.phrase.meaning:
            what = (f"at {self.server.label}, " if self.server is not None else "") + self.problem.message.meaning
        return f"{what} ({shown(self.setting)})" if self.setting is not None else what

    def fix(self, *steps: Step) -> Fix:
        """Return the advice of the phrase, or else of its kind."""
        steps = steps or (self.problem.log_command,)
        return self.problem.advice(self.fill(self.kind.fix), *steps, risk=self.kind.risk)

    @property
    def restart(self) -> tuple[Step, ...]:
        """The restart of the client, if it can be restarted."""
        return (restart(self.client.ref),) if self.client.kind in ROLLED_OUT else ()

    def assess(self) -> Assessment:
        """Return the evidence: the client's line, the server's own, the setting, and what changed just before."""
        problem = self.problem
        out = problem.assess()
        if self.client.obj is not self.case.obj:
            out = Assessment().add(out.strength, _quote(problem), problem.where, problem.message.since)
        if self.echo is not None:
            out.notes(_quote(self.echo), self.echo.where, self.echo.message.since)
        if self.setting is not None and self.setting.value:
            out.notes(shown(self.setting), self.setting.holder)
        for side in dict.fromkeys(filter(None, (self.client, self.server))):
            for change in changes_before(side, problem.message.first_at)[:1]:
                out.notes(change.text, change.holder)
        return out

    def finding(
        self,
        what: str = "",
        fix: Fix | None = None,
        blamed: Sequence[Concerned] = (),
        *,
        because: str = "",
        suspect: ObjectRef | None = None,
        depth: Depth | None = None,
    ) -> Hypothesis | None:
        """Return the finding. A cause that knows more than the kind says `what`, and `because` of which fact of the `blamed`."""
        problem, assessment = self.problem, self.assess()
        if because:
            assessment.suggests(because, next((b for b in blamed if isinstance(b, str)), self.case.label))
        is_at_server = self.server is not None and self.kind.about == "server"
        if is_at_server and self.server is not None and self.server is not self.case:
            suspect = self.server.ref
        sentence = f"{what or self.what}{f'; {because}' if because else ''}: {problem.text[:QUOTED]}"
        sides = (self.server, self.client) if is_at_server else (self.client, self.server)
        return assessment.finding(
            sentence if is_at_server else f"{problem.state}: {sentence}",
            fix or self.fix(),
            [*blamed, self.setting.holder if self.setting else None, *sides, *problem.pods],
            title=problem.title(),
            suspect=suspect,
            depth=depth,
        )


def _quote(problem: LoggedProblem) -> str:
    return f"{problem.first.name} says: {problem.text[:QUOTED]}"


def fault_of(case: Case, *kinds: str) -> Fault | None:
    """Return the first fault of these kinds: in its own log or, where the remedy begins at a server, in those of its clients."""
    own = next((f for f in faults_of(case) if f.problem.kind in kinds), None)
    at_server = [kind for kind in kinds if KIND_ENTRIES[kind].about == "server"]
    return own or next(iter(complaints_about(case, *at_server)), None)


def server_fault(server: Case, kind: str) -> Fault | None:
    """Return what a server keeps saying, if it or its clients are in trouble: they may only notice that requests fail."""
    problem = next(repeated(server, kind, times=3), None)
    suffers = problem and (server.in_stage("unready") or complaints_about(server, *KIND_ENTRIES))
    return Fault(server, problem, server if KIND_ENTRIES[kind].about else None) if problem and suffers else None


def faults_of(case: Case) -> list[Fault]:
    """Return what its own logs say."""
    return [Fault(case, p, case if server is p.case else server) for p, server in _with_servers(case)]


def complaints_about(server: Case, *kinds: str) -> list[Fault]:
    """Return what other workloads log about a server. Their settings need not name it."""
    found = _by_server(server.evidence).get(uid_of(server.obj), ()) if kinds and server.has_pods else ()
    return [Fault(server, problem, server) for problem in found if problem.kind in kinds]


@remembered
def _by_server(evidence: Evidence) -> dict[str, list[LoggedProblem]]:
    found: dict[str, list[LoggedProblem]] = {}
    for workload in (w for w in workloads(evidence) if _may_complain(evidence, w)):
        for problem, server in _with_servers(Case(evidence, workload)):
            if server is not None and server.obj is not workload:
                found.setdefault(uid_of(server.obj), []).append(problem)
    return found


def _may_complain(evidence: Evidence, workload: Obj) -> bool:
    """Most workloads of a large cluster are ready, and their logs were not read."""
    return any(
        not is_ready(pod) or any(evidence.timed_log(pod, c["name"]) for c in containers_in(pod["spec"]))
        for pod in pods_of(evidence, workload)
    )


@per_case
def _with_servers(case: Case) -> list[tuple[LoggedProblem, Case | None]]:
    found = ((problem, _server(problem)) for problem in logged_problems(case))
    return [(_reread(problem, server), server) for problem, server in found]


def _server(problem: LoggedProblem) -> Case | None:
    case, about, software = problem.case, KIND_ENTRIES[problem.kind].about, problem.phrase.servers
    is_only_named = problem.first.stage == "unseen" and is_named_after(case.name, software)
    # A Job with the image of a server runs its client programs.
    if about == "server" and case.kind not in ("Job", "CronJob") and (runs(case.obj, software) or is_only_named):
        return case
    server = server_of(case, problem.message) if about else None
    if server is None and about and not problem.named("host"):
        # Only one of the servers may run this software, or have such a limit.
        limit = KIND_ENTRIES[problem.kind].settings if about == "server" else ""
        limited = [s for s in case.called_servers() if setting_named(case.other(s), limit)]
        found = possible_servers(case, problem.message) or limited
        server = found[0] if len({*map(uid_of, found)}) == 1 else None
    return None if server is None or server is case.obj else case.other(server)


def _reread(problem: LoggedProblem, server: Case | None) -> LoggedProblem:
    """A server without TLS demands none: if the line has another meaning, too, that one holds."""
    if problem.kind != "tls-mismatch" or server is None:
        return problem
    file = named_file(server.settings, problem.text)
    lines = [f"{s.key} {s.value}" for s in server.settings if file is None or s.place == file.place]
    if _TLS.search(str(lines if file else (lines, server.pod_spec.get("volumes")))):
        return problem
    line = LogLine(problem.text)
    other = message_in(line, [p for p in phrases_for([line]) if p.kind != problem.kind and p.meaning])
    if other is None:
        return problem
    return replace(problem, message=replace(problem.message, kind=other.kind, phrase=other.phrase))


def repeated(server: Case, kind: str, times: int) -> Iterator[LoggedProblem]:
    """Yield what a server has said so often and not long ago, whether or not that counts as a problem of its own."""
    for pod in server.in_stage("ready", "unready")[:5]:
        for container in pod.containers:
            for message in messages_of(server.evidence, pod.pod, container["name"]):
                if message.kind == kind and message.count >= times and not has_ended(message, server.now):
                    yield LoggedProblem(server, [pod], container["name"], message, True)


# The setting that a message is about


def setting_named(case: Case, pattern: str) -> Setting | None:
    """Return the first setting whose name matches, also within a line or a URL: "maxmemory 1gb", "-c max_connections=20"."""
    return next((s for s in pairs(case.settings) if re.search(pattern, s.key, re.I)), None) if pattern else None


def pairs(settings: Sequence[Setting]) -> Iterator[Setting]:
    """Yield the settings with a key each, and the assignments in their values."""
    for setting in settings:
        key, _, value = setting.value.partition(" ")
        yield setting if setting.key else replace(setting, key=key, value=value.strip())
        for key, value in _ASSIGNMENT.findall(setting.value):
            yield replace(setting, key=key, value=value, container="")


def named_file(settings: Sequence[Setting], text: str) -> Setting | None:
    """Return a file of a ConfigMap that a message names, as a setting without key and value."""
    files = dict.fromkeys((s.holder, s.place) for s in settings if s.holder.startswith("ConfigMap/"))
    named = (f for f in files if not f[1].isalpha() or f[1].istitle())  # "config" is a word of any message
    return next((Setting("", "", *f) for f in named if re.search(rf"(?<![\w.-]){re.escape(f[1])}\b", text)), None)


def named_setting(settings: Sequence[Setting], problem: LoggedProblem) -> Setting | None:
    """Return the setting that a message names: by its key, its value or its whole line, or else its file."""
    variable, text = problem.named("variable") or problem.named("name"), problem.text
    by_key = (s for s in pairs(settings) if variable and s.key.rpartition(".")[2] == variable.lstrip("-"))
    by_line = (s for s in settings if not s.key and " " in s.value and s.value in text)
    return next(by_key, None) or setting_in(settings, text) or next(by_line, None) or named_file(settings, text)


def shown(setting: Setting) -> str:
    """Return a setting for a sentence, without a value that may be secret."""
    if not setting.value or "@" in setting.value or may_be_secret(setting.key, setting.value):
        return setting.where
    if setting.key and setting.place.endswith(setting.key):
        return f"{setting.where} is {setting.value[:80]}"
    return f"{setting.where} has {f'{setting.key} {setting.value[:80]}'.strip()}"
