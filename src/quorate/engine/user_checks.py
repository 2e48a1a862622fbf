"""The user's checks of an updated pod: PromQL conditions and a shell command."""

import os
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import orjson

from quorate.model.command import Command, placeholder
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.prometheus import Prometheus
from quorate.system.program_log import log_start

TIMEOUT = 60
"""Seconds for a command, by default."""


@dataclass(frozen=True)
class CheckOptions:
    """The user's checks as they were given. No record has them: a command must never come from a cluster."""

    check_command: str = ""
    check_query: Sequence[str] = ()
    prometheus: str | None = None

    @property
    def has_checks(self) -> bool:
        return bool(self.check_command or self.check_query)

    def add_checks_to(self, command: Command, *, required: bool = False) -> Command:
        """Return the command with these options. If checks are `required` and none was given, it gets a placeholder."""
        words = []
        if self.check_command:
            words += ["--check-command", self.check_command]
        for query in self.check_query:
            words += ["--check-query", query]
        if self.check_query and self.prometheus:
            words += ["--prometheus", self.prometheus]
        if required and not words:
            words += ["--check-command", placeholder("your check")]
        return command.followed_by(*words)


@dataclass
class UserChecks:
    """Call it with the name of a pod. `$POD` and `$NAMESPACE` stand for it in the conditions, and are set for the command."""

    cluster: ClusterClient
    namespace: str
    conditions: Sequence[str]
    prometheus: Prometheus | None
    command: str
    timeout: int = TIMEOUT

    def __call__(self, pod: str) -> str:
        """Return why the first check fails; "" if all pass. Raises InputError for an invalid condition."""
        for condition in self.conditions:
            assert self.prometheus is not None
            text = condition.replace("$POD", pod).replace("$NAMESPACE", self.namespace)
            if objection := self.prometheus.objection(text):
                return objection
        return self._run_command(pod) if self.command else ""

    def _run_command(self, pod: str) -> str:
        log_exit = log_start("sh", "-c", self.command)
        try:
            with _kubectl_variables(self.cluster, self.namespace) as variables:
                environment = {**os.environ, **variables, "POD": pod, "NAMESPACE": self.namespace}
                ended = subprocess.run(
                    self.command,
                    shell=True,
                    env=environment,
                    stdin=subprocess.DEVNULL,
                    capture_output=True,
                    text=True,
                    errors="replace",
                    timeout=self.timeout,
                    check=False,
                )
        except subprocess.TimeoutExpired:
            return f"{self.command} timed out after {self.timeout}s"
        log_exit(ended.returncode)
        if not ended.returncode:
            return ""
        messages = (ended.stderr or ended.stdout).strip().splitlines()
        return f"{self.command} exited with code {ended.returncode}{f': {messages[-1]}' if messages else ''}"


@contextmanager
def _kubectl_variables(cluster: ClusterClient, namespace: str) -> Iterator[dict[str, str]]:
    """Yield the variables that point kubectl at this cluster and namespace.

    In the user's current context a pod of the same name would answer: the original of a restored pod, or one of another cluster.
    """
    if not cluster.kubeconfigs:
        yield {"POD_NAMESPACE": namespace}  # In a pod, kubectl prefers it to the namespace of the service account.
        return
    context = {"name": cluster.context, "context": {**cluster.context_fields, "namespace": namespace}}
    config = {"apiVersion": "v1", "kind": "Config", "current-context": cluster.context, "contexts": [context]}
    with tempfile.TemporaryDirectory(prefix="quorate-") as folder:
        # The first file that names a context wins. The credentials stay in the others.
        first = Path(folder, "kubeconfig")
        first.write_bytes(orjson.dumps(config))
        yield {"KUBECONFIG": os.pathsep.join(map(str, (first, *cluster.kubeconfigs)))}
