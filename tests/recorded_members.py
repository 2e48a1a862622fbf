"""What real programs replied to the queries of the catalogue, in states that tests/cluster brought about.

Each file in tests/sources/recordings has the name of a manifest in tests/cluster/workloads, its pods, their replies, and the status
that its test demands. `QUORATE_RECORD=1 make test-cluster` writes them; they are never edited.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import msgspec
import yaml

from quorate.kube.api_resources import resource_of
from quorate.model.application import Application
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.status.answers import Reply
from quorate.model.status.calls import status_section
from quorate.model.status.group import GroupStatus
from quorate.sources.members import Members

RECORDINGS = Path(__file__).parent / "sources" / "recordings"
SCRAPES = RECORDINGS.with_name("scrapes")
"""The same with the `series` of a Prometheus in place of replies."""
WORKLOADS = Path(__file__).parent / "cluster" / "workloads"
LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
Replies = dict[str, dict[str, list[dict[str, Any]]]]
"""Pod -> query -> its replies in order."""


def summary(group: GroupStatus) -> dict[str, Any]:
    """Return a status in the form in which tests demand it."""
    problems: dict[str, list[str]] = {}
    for problem in group.problems:
        problems[problem.id] = sorted({*problems.get(problem.id, ()), *problem.pods})
    return {
        "software": group.application.software.id,
        "leaders": sorted(member.name for member in group.leaders),
        "writable": group.writable,
        "can_lose": group.can_lose,
        "problems": problems,
        "outcomes": {m.name: m.answer.outcome for m in group.members if m.answer.outcome != "answered"},
        "gaps": sorted(m.name for m in group.members if m.answer.gaps or (m.state and m.state.unknown)),
        "roles": {m.name: m.state.role for m in group.members if m.state},
        "in_sync": sorted(m.name for m in group.members if m.in_sync),
        "lagging": sorted(m.name for m in group.members if m.lag and not m.in_sync),
    }


def query_name(software: Any, query: Any) -> str:
    return next(name for name, own in status_section(software).queries.items() if own is query)


@dataclass(frozen=True)
class Replaying(Members):
    """Gives the recorded replies, and after them the last one again."""

    replies: Replies = field(default_factory=dict)

    def run(self, software: Any, query: Any, pod: Any, variables: Any = None) -> Reply | None:
        left = self.replies.get(pod["metadata"]["name"], {}).get(query_name(software, query))
        return msgspec.convert(left.pop(0) if len(left) > 1 else left[0], Reply) if left else None


def load(name: str) -> dict[str, Any]:
    """Return a recording, such as "etcd/healthy"."""
    return yaml.load((RECORDINGS / f"{name}.yaml").read_text(), LOADER)


def replay(recording: Mapping[str, Any]) -> tuple[Evidence, Application]:
    """Return the evidence of a recording, with the answers that the catalogue makes of its replies, and its application."""
    lists: dict[str, list[Any]] = {name: [] for name in ("pods", "configmaps", "services", "statefulsets.apps")}
    for obj in _objects(recording):
        obj["metadata"] |= {"namespace": recording["namespace"], "uid": obj["metadata"]["name"] + obj["kind"]}
        lists.setdefault(resource_of(obj), []).append(obj)
    evidence = Evidence.of_lists(lists, 0)
    applications = namespace_in(evidence, recording["namespace"]).applications
    application = next(one for one in applications if one.name == recording["application"])
    replies = {pod: {name: [*each] for name, each in own.items()} for pod, own in recording.get("replies", {}).items()}
    answers = Replaying(None, sleep=lambda _: None, replies=replies).ask([application])
    return replace(evidence, answers=answers), application


def _objects(recording: Mapping[str, Any]) -> Iterator[Any]:
    for obj in filter(None, yaml.load_all((WORKLOADS / recording["manifest"]).read_text(), LOADER)):
        yield obj
        if obj["kind"] != "StatefulSet":
            continue
        name, template = obj["metadata"]["name"], obj["spec"]["template"]
        obj["spec"]["replicas"] = recording["replicas"][name]
        owner = {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "name": name,
            "uid": f"{name}StatefulSet",
            "controller": True,
        }
        for pod, seen in recording["pods"].items():
            if pod.rpartition("-")[0] == name:
                ready = [{"type": "Ready", "status": str(seen["ready"])}]
                state = {"ready": seen["ready"], "state": {"running": {}}}
                running = [{"name": container["name"], **state} for container in template["spec"]["containers"]]
                yield {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {**template["metadata"], "name": pod, "ownerReferences": [owner]},
                    "spec": {**template["spec"], "nodeName": "node"},
                    "status": {
                        "phase": "Running",
                        "podIP": seen["ip"],
                        "conditions": ready,
                        "containerStatuses": running,
                    },
                }
