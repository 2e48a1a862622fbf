"""A recorded cluster that answers as a live one does, with the same limit of requests."""

import copy
import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorate.diagnose.diagnosing import diagnose_cluster
from quorate.diagnose.kind_names import custom_resource
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.kube.api_resources import APIResource, by_resource
from quorate.kube.times import parse_time
from quorate.model.evidence import NOT_SERVED, Evidence
from quorate.sources.cluster.client import LOG_LINES, MAX_REQUESTS
from quorate.sources.cluster.connection import RequestError
from quorate.sources.dump.reader import Dump
from scenarios.targets import parse_target

CASES = Path(__file__).parents[1] / "tests" / "diagnose" / "cases"
DISCOVERY = "which kinds there are"


class RecordedCluster:
    """Has the methods of ClusterClient. What was not recorded is forbidden."""

    source, namespace = "a recording", "default"

    def __init__(self, evidence: Evidence, max_requests: int = MAX_REQUESTS) -> None:
        self._evidence, self.now, self.max_requests = evidence, evidence.now, max_requests
        self.requested: list[str] = []

    @property
    def requests(self) -> int:
        return len(self.requested)

    @property
    def requests_left(self) -> int:
        return self.max_requests - self.requests

    def begin(self) -> None:
        self.requested.clear()

    def list(self, resource: str, namespace: str = "") -> list[Any]:
        if by_resource(resource) is None:
            kind = self.custom_resource(resource)
            if kind is None:
                raise RequestError(NOT_SERVED)
            resource = kind.group_resource
        self._count(f"{resource} in {namespace or 'all'}")
        found = self._evidence.list(resource, namespace or None)
        if not found and not self._evidence.was_read(resource):
            raise RequestError("forbidden")
        return copy.deepcopy([*found])

    def log(self, namespace: str, pod: str, container: str, previous: bool) -> Any:
        self._count(f"log of {pod}")
        logs = self._evidence.logs
        # A kubelet gives the last log of a container that has ended.
        lines = logs.get((namespace, pod, container, previous), ()) or logs.get((namespace, pod, container, True), ())
        return [*lines][-LOG_LINES:]

    def custom_resource(self, name: str) -> APIResource | None:
        if DISCOVERY not in self.requested:
            self._count(DISCOVERY)
        found = custom_resource(self._evidence, name)
        if not found:
            return None
        plural, _, group = found[1].partition(".")
        return APIResource(group, "v1", found[0], plural, "", True, "", ())

    def _count(self, request: str) -> None:
        if not self.requests_left:
            raise RequestError("skipped")
        self.requested.append(request)


@dataclass(frozen=True)
class Question:
    """A request about a recorded cluster. `asked_as`: "as recorded", or "about one workload" of several with a problem."""

    evidence: Evidence
    request: DiagnosisRequest
    asked_as: str

    def from_dump(self) -> str:
        return _first_cause(diagnose_evidence(self.evidence, self.request))

    def live(self, limit: int = MAX_REQUESTS) -> str:
        cluster: Any = RecordedCluster(self.evidence, limit)
        return _first_cause(diagnose_cluster(cluster, self.request))


def _first_cause(result: DiagnosisResult) -> str:
    causes = (
        f.cause for d in result.diagnoses if d.verdict == "problem" for f in d.findings if f.severity == "problem"
    )
    return next(causes, "")


def questions_about(path: Path) -> Iterator[Question]:
    """Yield the questions about a case of CASES; none if it has alerts or no pods, or was pasted."""
    case = json.loads(path.read_text())
    evidence = Dump([path.with_suffix(".tar.xz")], parse_time(case["now"])).evidence()
    if "alerts" in case or evidence.text or not evidence.list("pods"):
        return
    before, _, namespace = case["target"].partition("-n ")
    words = [w for w in before.split() if w != "-A"]
    target = parse_target(words, namespace or None) if words else None
    request = DiagnosisRequest(
        ((target, None),) if target else (), namespace or None, everywhere="-A" in before.split()
    )
    yield Question(evidence, request, "as recorded")
    diagnoses = () if target else diagnose_evidence(evidence, request).diagnoses
    for last in [d for d in diagnoses if d.kind in ("Deployment", "StatefulSet") and d.verdict == "problem"][-1:]:
        one = parse_target([last.label], last.namespace)
        assert one is not None
        yield Question(evidence, DiagnosisRequest(((one, None),), last.namespace), "about one workload")
