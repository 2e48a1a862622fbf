"""Public Helm charts with unchanged templates, from `helm install` through our changes to two upgrades, while a client writes.

QUORATE_PUBLIC_CHARTS names a folder with the unpacked charts; the values in public_charts/ say which. Missing ones are skipped.
It needs a lab with four nodes. The charts run side by side, once for all tests. Use -s to see the output and the figures.
"""

import json
import os
import signal
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import dataclass, replace
from functools import reduce
from itertools import pairwise
from operator import getitem
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.cluster.cluster import WORKLOADS, Cluster, eventually
from tests.cluster.systems import System
from tests.cluster.writes import Writes, client, writes_so_far

from quorate.kube.pod import is_ready

VALUES = Path(__file__).with_name("public_charts")
QUORATE = (sys.executable, "-m", "quorate")
ON_DELETE = '{"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}}'
NEW_SIZE = "20Gi"
OUR_STEPS = ("status", "rollout restart", "resize", "drain")
UPGRADES = {"helm upgrade 1": "-r1", "helm upgrade 2": "-r2"}
"""Step -> the suffix of its image tag."""


@dataclass(frozen=True)
class Chart:
    """A chart, with the names of its objects in the release `db`, and the keys of its values."""

    folder: str
    statefulset: str
    client: str
    service: str
    size_key: str
    tag_key: str = "image.tag"
    secret: str | None = None
    password_key: str = "password"
    on_delete: bool = False
    """Whether its strategy is patched to OnDelete after the installation, and `quorate rollout` follows each upgrade."""
    known_loss: str | None = None
    """Why Kubernetes' own rolling update of it can lose writes."""


VALKEY = Chart("valkey", "db-valkey", "redis", "db-valkey-sentinel", "persistence.size", secret="db-valkey")
CHARTS = {
    "redis-ha": Chart("redis-ha", "db-redis-ha-server", "redis", "db-redis-ha", "persistentVolume.size"),
    "on-delete": replace(VALKEY, on_delete=True),
    "groundhog2k-redis": Chart("groundhog2k-redis", "db-redis", "redis", "db-redis", "storage.requestedSize"),
    "galera": Chart(
        "mariadb",
        "db-mariadb",
        "mariadb",
        "db-mariadb",
        "persistence.size",
        secret="db-mariadb",
        password_key="mariadb-root-password",
        on_delete=True,  # It has no readiness probe, so a rolling update stops all members within seconds.
    ),
    "nats": Chart(
        "nats", "db-nats", "nats", "db-nats", "config.jetstream.fileStore.pvc.size", tag_key="container.image.tag"
    ),
    "etcd": Chart("etcd", "db-etcd", "etcd", "db-etcd", "storage.requestedSize"),
    "cloudpirates-etcd": Chart("cloudpirates-etcd", "db-etcd", "etcd", "db-etcd", "persistence.size"),
    "valkey": replace(VALKEY, known_loss="its pods can be Ready before the Sentinels resolve their names"),
}
"""The slowest come first."""
AT_ONCE = 3
"""With more, members on two cores answer too late."""
pytestmark = [pytest.mark.lab, pytest.mark.parametrize("name", CHARTS)]


@dataclass(frozen=True)
class Exit:
    code: int
    seconds: float


@dataclass(frozen=True)
class Step:
    """The commands of a step, what the client noticed since the step before, and the objects afterwards."""

    exits: list[Exit]
    acknowledged: int
    lost: int
    """Also writes of earlier steps that were there until this one."""
    without_writes: float
    can_lose: int | None
    objects: list[dict[str, Any]]

    def of_kind(self, kind: str) -> list[dict[str, Any]]:
        return [obj for obj in self.objects if obj["kind"] == kind]

    @property
    def statefulset(self) -> dict[str, Any]:
        return self.of_kind("StatefulSet")[0]

    @property
    def members(self) -> list[dict[str, Any]]:
        return [pod for pod in self.of_kind("Pod") if pod["metadata"]["name"].startswith("db-")]

    @property
    def managers(self) -> set[tuple[str, str]]:
        return {(entry["manager"], entry["operation"]) for entry in self.statefulset["metadata"]["managedFields"]}

    @property
    def our_events(self) -> list[dict[str, Any]]:
        return [event for event in self.of_kind("Event") if "quorate" in event["reportingComponent"]]

    def __str__(self) -> str:
        codes = ", ".join(str(one.code) for one in self.exits)
        seconds = sum(one.seconds for one in self.exits)
        return f"{codes} | {seconds:.0f} s | {self.acknowledged} | {self.lost} | {self.without_writes:.1f} s"


def run(label: str, *command: str | Path) -> Exit:
    """Run a command, and print its lines behind a label as they come."""
    began = time.monotonic()
    pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(command, text=True, **pipes) as process:
        for line in process.stdout:
            print(f"{time.strftime('%X')} [{label}] {line}", end="", flush=True)
    return Exit(process.returncode, time.monotonic() - began)


def writer_manifest(chart: Chart) -> str:
    """Return the client's pod as a DaemonSet for one node, so that it stays through every drain."""
    spec = yaml.safe_load((WORKLOADS / "writer.yaml").read_text())["spec"]
    spec["nodeSelector"] = {"kubernetes.io/hostname": "node4"}
    env = spec["containers"][0]["env"] = [{"name": "SERVICE", "value": chart.service}]
    if chart.secret:
        key = {"name": chart.secret, "key": chart.password_key}
        env.append({"name": "PASSWORD", "valueFrom": {"secretKeyRef": key}})
    labels = {"app": "writer"}
    daemonset = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}
    return json.dumps({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "writer"}, "spec": daemonset})


class Release:
    """A chart in a namespace of its own, and its steps so far. A failed step is recorded, and the next one runs."""

    def __init__(self, cluster: Cluster, name: str, root: Path, stack: ExitStack) -> None:
        self.name = name
        self.chart = CHARTS[self.name]
        self.cluster = cluster
        self.stack = stack
        self.namespace = stack.enter_context(cluster.namespace(self.name))
        self.system = System(cluster, self.namespace, self.name, self.chart.statefulset)
        self.values = VALUES / f"{self.chart.folder}.yaml"
        self.helm_arguments = ("db", root / self.chart.folder, "-n", self.namespace, "-f", self.values)
        self.steps: dict[str, Step] = {}
        self.writes = Writes()

    def helm(self, *words: str) -> Exit:
        return run(self.name, "helm", *words, *self.helm_arguments, "--wait", "--timeout=10m", "--hide-notes")

    def quorate(self, *words: str) -> Exit:
        return run(self.name, *QUORATE, *words, f"sts/{self.chart.statefulset}", "-n", self.namespace)

    def leader_nodes(self) -> list[str]:
        """Where all members are equal, the first one stands for the leader."""
        status = self.system.status()
        leaders = status.leaders if status.application.rules.has_leader else status.members[:1]
        return [member.pod["spec"]["nodeName"] for member in leaders]

    def record(self, title: str, *exits: Exit) -> None:
        # A primary that is about to be demoted still has the writes that it will lose.
        with suppress(TimeoutError):
            eventually(lambda: len(self.leader_nodes()) == 1, 60)
        before = self.writes
        self.writes = writes_so_far(self.writer)
        listing = self.system.kubectl("get", "sts,pods,pvc,events", "-o", "json", "--show-managed-fields")
        of_nodes = self.cluster.kubectl("get", "events", "--field-selector=involvedObject.kind=Node", "-o", "json")
        drain_events = [event for event in json.loads(of_nodes)["items"] if self.namespace in event.get("message", "")]
        self.steps[title] = Step(
            exits=list(exits),
            acknowledged=len(self.writes.acknowledged) - len(before.acknowledged),
            lost=len(set(self.writes.lost) - set(before.lost)),
            without_writes=self.writes.without_writes - sum(step.without_writes for step in self.steps.values()),
            can_lose=self.system.status().can_lose,
            objects=json.loads(listing)["items"] + drain_events,
        )
        print(f"[{self.name}] {title}: {self.steps[title]}; so far {self.writes}", flush=True)

    def install(self) -> None:
        rendered = subprocess.check_output(["helm", "template", *self.helm_arguments, "--skip-tests"], text=True)
        self.cluster.need_images(rendered)
        installed = self.helm("install")
        if self.chart.on_delete:
            self.system.kubectl("patch", "statefulset", self.chart.statefulset, "-p", ON_DELETE)
        # Without a readiness probe, Helm does not wait until the members have joined.
        eventually(lambda: all(member.in_sync for member in self.system.status().members), 600)
        self.cluster.apply(self.namespace, writer_manifest(self.chart))
        self.cluster.wait_for_rollout(self.namespace, "ds/writer")
        self.writer = self.stack.enter_context(client(self.cluster, self.namespace, "ds/writer", self.chart.client))
        self.record("helm install", installed)

    def restart_and_resize(self) -> None:
        self.record("rollout restart", self.quorate("rollout", "restart", "--yes"))
        self.record("resize", self.quorate("resize", "--storage", NEW_SIZE, "--yes"))

    def upgrade_twice(self) -> None:
        tag = reduce(getitem, self.chart.tag_key.split("."), yaml.safe_load(self.values.read_text()))
        for title, suffix in UPGRADES.items():
            values = f"{self.chart.tag_key}={tag}{suffix},{self.chart.size_key}={NEW_SIZE}"
            exits = [self.helm("upgrade", "--set", values)]
            if self.chart.on_delete:
                exits.append(self.quorate("rollout", "--yes"))
            self.record(title, *exits)


def side_by_side(action: Callable[[Release], None], releases: Iterable[Release]) -> None:
    with ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(action, releases))


def drain_leaders(cluster: Cluster, releases: list[Release]) -> list[Exit]:
    """Drain and uncordon nodes until each release has had its leader on one of them."""
    exits = []
    while releases:
        nodes = {release: eventually(release.leader_nodes)[0] for release in releases}
        [(node, _)] = Counter(nodes.values()).most_common(1)
        try:
            exits.append(run("drain", *QUORATE, "drain", node, "--ignore-daemonsets", "--yes"))
            left = cluster.kubectl("get", "pods", "-A", f"--field-selector=spec.nodeName={node}", "-o", "name")
            if exits[-1].code:
                run("drain", *QUORATE, "drain", "abort", node, "--yes")
            else:
                assert "pod/db-" not in left
        finally:
            cluster.kubectl("uncordon", node)
        releases = [release for release in releases if nodes[release] != node]
    return exits


@pytest.fixture(scope="module")
def results(cluster: Cluster, request: pytest.FixtureRequest) -> Iterator[dict[str, dict[str, Step]]]:
    """Chart -> title -> step, for the charts that are there and that -k has left."""
    root = os.environ.get("QUORATE_PUBLIC_CHARTS")
    if not root:
        pytest.skip("QUORATE_PUBLIC_CHARTS does not name a folder with the charts")
    signal.alarm(3600)  # in place of the time limit of one test (tests/conftest.py)
    selected = {item.callspec.params["name"] for item in request.session.items if item.path == request.path}
    names = [name for name, chart in CHARTS.items() if name in selected and Path(root, chart.folder).is_dir()]
    with ExitStack() as stack:
        releases = [Release(cluster, name, Path(root), stack) for name in names]
        side_by_side(Release.install, releases)
        for release in releases:
            release.record("status", release.quorate("status"))
        side_by_side(Release.restart_and_resize, releases)
        exits = drain_leaders(cluster, releases)
        side_by_side(lambda release: release.record("drain", *exits), releases)
        side_by_side(Release.upgrade_twice, releases)
        print("\n| Chart | Step | Exit codes | Took | Acknowledged | Lost | Without writes |")
        for release in releases:
            for title, step in release.steps.items():
                print(f"| {release.name} | {title} | {step} |")
        yield {release.name: release.steps for release in releases}


@pytest.fixture
def steps(results: dict[str, dict[str, Step]], name: str) -> dict[str, Step]:
    if name not in results:
        pytest.skip(f"QUORATE_PUBLIC_CHARTS has no folder {CHARTS[name].folder}")
    return results[name]


def uids(objects: list[dict[str, Any]]) -> set[str]:
    return {obj["metadata"]["uid"] for obj in objects}


def test_no_command_fails_or_refuses(steps: dict[str, Step]) -> None:
    assert [title for title, step in steps.items() if any(one.code for one in step.exits)] == []


def test_our_steps_lose_no_write(steps: dict[str, Step]) -> None:
    assert {title: steps[title].lost for title in OUR_STEPS} == dict.fromkeys(OUR_STEPS, 0)
    assert all(steps[title].acknowledged for title in OUR_STEPS)


def test_our_steps_leave_the_group_able_to_lose_a_member(steps: dict[str, Step]) -> None:
    assert {title: steps[title].can_lose for title in OUR_STEPS} == dict.fromkeys(OUR_STEPS, 1)


def test_the_restart_replaces_every_pod(steps: dict[str, Step]) -> None:
    assert len(uids(steps["rollout restart"].members) - uids(steps["status"].members)) == 3


def test_the_resize_expands_every_pvc_and_replaces_no_pod(steps: dict[str, Step]) -> None:
    sizes = [pvc["status"]["capacity"]["storage"] for pvc in steps["resize"].of_kind("PersistentVolumeClaim")]
    assert sizes == [NEW_SIZE] * 3
    assert uids(steps["resize"].members) == uids(steps["rollout restart"].members)


def test_our_steps_leave_strategy_and_field_managers_as_they_were(steps: dict[str, Step]) -> None:
    installed = steps["helm install"]
    for title in OUR_STEPS:
        statefulset = steps[title].statefulset
        assert statefulset["spec"]["updateStrategy"] == installed.statefulset["spec"]["updateStrategy"], title
        assert statefulset["metadata"]["annotations"] == installed.statefulset["metadata"]["annotations"], title
        assert steps[title].managers == installed.managers, title


def test_each_change_leaves_events(steps: dict[str, Step]) -> None:
    assert not steps["status"].our_events
    for before, title in pairwise(OUR_STEPS):
        assert uids(steps[title].our_events) - uids(steps[before].our_events), title


def test_both_upgrades_reach_every_pod(steps: dict[str, Step]) -> None:
    for title, suffix in UPGRADES.items():
        updated = [pod for pod in steps[title].members if pod["spec"]["containers"][0]["image"].endswith(suffix)]
        assert [is_ready(pod) for pod in updated] == [True] * 3, title


def test_the_upgrades_lose_no_write(steps: dict[str, Step], name: str) -> None:
    lost = sum(steps[title].lost for title in UPGRADES)
    if lost and CHARTS[name].known_loss:
        pytest.xfail(f"the chart's own rolling update lost {lost} writes: {CHARTS[name].known_loss}")
    assert not lost
