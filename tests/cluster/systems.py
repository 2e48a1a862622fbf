"""A database in a real cluster, and the status that Quorate must find in each state that a test brings about."""

import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

import msgspec
import yaml
from tests.cluster.cluster import WORKLOADS, Cluster, eventually
from tests.recorded_members import RECORDINGS, Replies, query_name, summary

from quorate.engine.switchover import LiveGroup, switch_over
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_ready
from quorate.model.discovery import namespace_in
from quorate.model.evidence import ListRequest
from quorate.model.status.answers import Reply
from quorate.model.status.group import GroupStatus
from quorate.sources.cluster.reader import read
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members

RESOURCES = ("statefulsets.apps", "pods", "services", "configmaps")


@dataclass(frozen=True)
class _Recording(Members):
    replies: Replies = field(default_factory=dict)

    def run(self, software: Any, query: Any, pod: Any, variables: Any = None) -> Reply | None:
        reply = super().run(software, query, pod, variables)
        if reply is not None:
            own = self.replies.setdefault(name_of(pod), {})
            own.setdefault(query_name(software, query), []).append(msgspec.to_builtins(reply))
        return reply


class _Dumper(yaml.SafeDumper):
    def represent_scalar(self, tag: str, value: str, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


@dataclass
class System:
    """The application of a manifest in tests/cluster/workloads. `name` is that of its first StatefulSet, if there are several."""

    cluster: Cluster
    namespace: str
    manifest: str
    name: str = ""
    version: str = ""
    """That of its image, if it is not the manifest's. Its recordings have a folder of their own."""
    replies: Replies = field(default_factory=dict)
    """Those of the last `status`."""
    limit: float | None = None
    """Seconds for each query, if its entry's are too few for a busy machine."""

    def kubectl(self, *args: str, stdin: str | None = None) -> str:
        return self.cluster.kubectl("-n", self.namespace, *args, stdin=stdin)

    def exec(self, pod: str, *command: str, container: str = "") -> str:
        """Run a program in a pod and return its output. Raises CommandError."""
        return self.kubectl("exec", pod, *(("-c", container) if container else ()), "--", *command)

    def address(self, pod: str) -> str:
        """Return the IP address of a pod. Only in the lab can a test connect to it."""
        return self.kubectl("get", "pod", pod, "-o", "jsonpath={.status.podIP}")

    def reconfigure(self, config_map: str, edits: dict[str, str]) -> None:
        """Replace texts in a ConfigMap, and then all pods."""
        obj = json.loads(self.kubectl("get", "configmap", config_map, "-o", "json"))
        for old, new in edits.items():
            assert any(old in text for text in obj["data"].values()), old
            obj["data"] = {key: text.replace(old, new) for key, text in obj["data"].items()}
        self.kubectl("replace", "-f", "-", stdin=json.dumps(obj))
        self.kubectl("delete", "pods", "--all")

    def status(self, limit: float | None = None) -> GroupStatus:
        evidence = read(self.cluster.client, map(ListRequest, RESOURCES), self.namespace)
        found = next(a for a in namespace_in(evidence, self.namespace).applications if self.name in ("", a.name))
        self.replies = {}
        return GroupStatus(
            found,
            _Recording(Members.of(self.cluster.client).send, limit or self.limit, replies=self.replies).ask([found]),
        )

    def wait(self, seconds: float = 240, **wanted: Any) -> GroupStatus:
        """Return the first status whose `summary` has these values. A function in place of a value has to accept it."""
        end, unreadable = time.monotonic() + seconds, 0
        while True:
            found = summary(group := self.status())
            if all(value(found[key]) if callable(value) else value == found[key] for key, value in wanted.items()):
                return group
            unreadable = unreadable + 1 if "unreadable" in found["outcomes"].values() else 0
            if time.monotonic() > end or unreadable > 10:  # waiting does not fix a parser
                print(
                    yaml.dump(self.replies, Dumper=_Dumper),
                    *(m.answer for m in group.members),
                    sep="\n",
                    file=sys.stderr,
                )
                raise AssertionError(f"wanted {wanted}, found {found}")
            time.sleep(2)

    def expect(self, state: str, seconds: float = 240, **wanted: Any) -> GroupStatus:
        """Like `wait`. With QUORATE_RECORD=1 the replies are saved as MANIFEST/STATE.yaml, which `make test-all` replays."""
        assert {"writable", "problems"} <= set(wanted)
        group = self.wait(seconds, **wanted)
        if os.environ.get("QUORATE_RECORD"):
            self._record(state, group, {key: value for key, value in summary(group).items() if key in wanted})
        return group

    def assert_steady(self, times: int = 20) -> None:
        """Demand no problem and no member out of sync, so many times. It is asked again if the machine was too busy to answer."""
        for _ in range(times):
            found = summary(self.wait(outcomes={}, gaps=[]))
            assert (found["problems"], found["in_sync"]) == ({}, sorted(found["roles"]))

    def switch_over(self, target: str = "") -> tuple[str, str]:
        """Let a replica take over, by default the first. Return the old leader and the new one."""
        group, client = self.wait(problems={}, can_lose=bool), self.cluster.client
        replica = next(m for m in group.members if m.leader and m.state.holds_data and target in ("", m.name))
        live = LiveGroup(Members.of(client, 20), group.application)
        result = switch_over(live, live_writer(client), replica.leader.name, replica.name)
        assert not result.failure
        return replica.leader.name, result.leader

    def _record(self, state: str, group: GroupStatus, wanted: dict[str, Any]) -> None:
        application, pods = group.application, [member.pod for member in group.members if member.pod]
        sets = self._list("statefulsets.apps")
        recording = {
            "manifest": f"{self.manifest}.yaml",
            "images": sorted({c["image"] for pod in pods for c in pod["spec"]["containers"]}),
            "namespace": self.namespace,
            "application": application.name,
            "replicas": {name_of(one): one["spec"]["replicas"] for one in sets},
            "pods": {name_of(p): {"ip": status_of(p).get("podIP", ""), "ready": is_ready(p)} for p in pods},
            "status": wanted,
            "replies": {pod: dict(sorted(own.items())) for pod, own in sorted(self.replies.items())},
        }
        file = RECORDINGS / "-".join(filter(None, (self.manifest, self.version))) / f"{state}.yaml"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(yaml.dump(recording, Dumper=_Dumper, sort_keys=False, width=1000))

    @contextmanager
    def frozen(self, *pods: str, container: str = "", program: str = "") -> Iterator[None]:
        """Stop the processes of a container meanwhile, as a hang would; programs can still be started in it. It needs the lab.

        `program`: only the processes of this name.
        """
        stopped = [self._processes(pod, container) for pod in pods]
        stop = f'for pid; do grep -q "^{program}" /proc/$pid/comm && kill -STOP $pid; done; true'
        for node, pids in stopped:
            self.cluster.node(node, "run", "sh", "-c", stop, "-", *pids)
        try:
            yield
        finally:
            for node, pids in stopped:
                self.cluster.node(node, "run", "sh", "-c", 'kill -CONT "$@" || true', "-", *pids)

    @contextmanager
    def isolated(self, *pods: str, port: int = 0, size: int = 0) -> Iterator[None]:
        """Drop the packets that reach these pods: all, those to a TCP `port`, or those of at least `size` bytes.

        The kubelet can still query them. It needs the lab.
        """
        networks = [(node, pids[0]) for node, pids in (self._processes(pod, "") for pod in pods)]
        drop = ("INPUT", "-i", "eth0", *(("-p", "tcp", "--dport", str(port)) if port else ()))
        drop += (*(("-m", "length", "--length", f"{size}:") if size else ()), "-j", "DROP")

        def rule(action: str) -> None:
            for node, pid in networks:
                self.cluster.node(node, "run", "nsenter", "-n", "-t", pid, "iptables", action, *drop)

        rule("-A")
        try:
            yield
        finally:
            rule("-D")

    @contextmanager
    def leaving_no_process(self, pod: str, container: str = "") -> Iterator[None]:
        """Fail if the container has a process afterwards that it did not have before. Zombies count."""

        def processes() -> set[str]:
            listing = (
                'for p in /proc/[0-9]*; do [ $p = /proc/$$ ] || { read -r name <$p/comm && echo "$p $name"; }; done'
            )
            return set(self.exec(pod, "sh", "-c", f"{listing}; true", container=container).splitlines())

        before = processes()
        yield
        try:
            eventually(lambda: processes() <= before, 20)
        except TimeoutError:
            raise AssertionError(f"left in {pod}: {processes() - before}") from None

    def create_certificate(self, secret: str, host: str = "elsewhere") -> None:
        """Create a Secret with a self-signed certificate for this host: tls.crt, tls.key, and both in tls.pem."""
        request = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={host} -addext subjectAltName=DNS:{host} -keyout - -out -"
        both = subprocess.run(request.split(), capture_output=True, text=True, check=True).stdout
        start = both.index("-----BEGIN CERTIFICATE")
        files = {"tls.key": both[:start], "tls.crt": both[start:], "tls.pem": both}
        obj = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": secret}, "stringData": files}
        self.kubectl("create", "-f", "-", stdin=yaml.safe_dump(obj))

    @contextmanager
    def stopped(self, *pods: str, container: str = "") -> Iterator[None]:
        """Keep a container from running meanwhile, by an image that does not exist. The pod keeps its address."""
        own = json.loads(self.kubectl("get", "pod", pods[0], "-o", "jsonpath={.spec.containers}"))
        name, image = next((c["name"], c["image"]) for c in own if container in ("", c["name"]))
        self.kubectl("set", "image", "pod", *pods, f"{name}=missing.invalid/image:1")
        yield
        self.kubectl("set", "image", "pod", *pods, f"{name}={image}")

    def kill(self, pod: str, container: str = "") -> None:
        """End the processes of a container with SIGKILL. The kubelet starts it again. It needs the lab."""
        node, pids = self._processes(pod, container)
        self.cluster.node(node, "run", "sh", "-c", 'kill -KILL "$@" || true', "-", *pids)

    def _list(self, resource: str) -> list[Any]:
        self.cluster.client.begin()
        return self.cluster.client.list(resource, self.namespace)

    def _processes(self, pod: str, container: str) -> tuple[str, list[str]]:
        obj = next(one for one in self._list("pods") if name_of(one) == pod)
        name, node = container or obj["spec"]["containers"][0]["name"], obj["spec"]["nodeName"]
        id = next(c["containerID"] for c in obj["status"]["containerStatuses"] if c["name"] == name).partition("://")[2]
        rows = self.cluster.node(node, "run", "ctr", "-n", "k8s.io", "tasks", "ps", id).splitlines()[1:]
        return node, [row.split()[0] for row in rows]


@contextmanager
def running(cluster: Cluster, manifest: str, name: str = "", image: str = "") -> Iterator[System]:
    """Apply tests/cluster/workloads/MANIFEST.yaml in a new namespace, which is deleted afterwards. It does not wait.

    `image` takes the place of the other versions of that image.
    """
    text = (WORKLOADS / f"{manifest}.yaml").read_text()
    version = "" if image in text else image.rpartition(":")[2]
    if image:
        text = re.sub(rf"(?<=image: ){re.escape(image.rpartition(':')[0])}:\S+", image, text)
    with cluster.namespace(manifest.replace(".", "-")) as namespace:
        cluster.apply(namespace, text)
        yield System(cluster, namespace, manifest, name, version)
