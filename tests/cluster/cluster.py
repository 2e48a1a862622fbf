"""The real cluster of the tests in this folder: a lab (tools/lab), or a disposable one that the user has named."""

import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any, TypeVar
from uuid import uuid4

import yaml

from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connect import connect

T = TypeVar("T")
LAB_SH = Path(__file__).parents[2] / "tools" / "lab" / "lab.sh"
WORKLOADS = Path(__file__).parent / "workloads"


class CommandError(Exception):
    """A program has failed. The message has what it printed."""


def _output(*command: str | Path, stdin: str | None = None) -> str:
    done = subprocess.run(command, input=stdin or "", capture_output=True, text=True)
    if done.returncode:
        raise CommandError(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def eventually(probe: Callable[[], T], seconds: float = 240) -> T:
    """Return the first true result of `probe`. A failed command counts as false. Raises TimeoutError."""
    end = time.monotonic() + seconds
    while True:
        try:
            if result := probe():
                return result
            last = repr(result)
        except CommandError as error:
            last = str(error)
        if time.monotonic() > end:
            raise TimeoutError(f"not within {seconds} s; the last result: {last}")
        time.sleep(2)


def _text(manifest: str | Path) -> str:
    return manifest.read_text() if isinstance(manifest, Path) else manifest


def _pod_specs(value: Any) -> Iterator[dict[str, Any]]:
    if isinstance(value, dict) and isinstance(value.get("containers"), list):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _pod_specs(item)


@dataclass(frozen=True)
class Cluster:
    """KUBECONFIG has this cluster and no other, so programs that a test starts need no --context."""

    context: str
    lab: str
    """The name of the lab; "" on another cluster."""

    @property
    def is_lab(self) -> bool:
        return bool(self.lab)

    @cached_property
    def client(self) -> ClusterClient:
        return connect(context=self.context)

    def kubectl(self, *args: str, stdin: str | None = None) -> str:
        """Return what kubectl prints on stdout. Raises CommandError."""
        return _output("kubectl", "--context", self.context, *args, stdin=stdin)

    def need_images(self, manifest: str | Path) -> None:
        """Build and load the lab's images for the references in a manifest, given as text or as a Path.

        A pod that is bound to one node gets its images only there. Another cluster pulls its images by itself.
        """
        if not self.is_lab:
            return
        for spec in _pod_specs(list(yaml.safe_load_all(_text(manifest)))):
            images = {container["image"] for container in spec["containers"] + spec.get("initContainers", [])}
            node = spec.get("nodeName") or spec.get("nodeSelector", {}).get("kubernetes.io/hostname")
            only = ["--nodes", node.removeprefix("node")] if node else []
            _output(LAB_SH, "image", "load", self.lab, *sorted(images), *only)

    def apply(self, namespace: str, manifest: str | Path) -> None:
        """Load the images of a manifest and apply it. Does not wait."""
        self.need_images(manifest)
        self.kubectl("-n", namespace, "apply", "-f", "-", stdin=_text(manifest))

    def wait_for_rollout(self, namespace: str, workload: str = "statefulset") -> None:
        """Wait until all pods of a workload, or of all StatefulSets, are updated and ready. Raises CommandError."""
        self.kubectl("-n", namespace, "rollout", "status", workload, "--timeout=10m")

    def node(self, name: str, *action: str) -> str:
        """Do to a node of the lab what `lab.sh node` can, such as ("node2", "poweroff"). Raises CommandError."""
        return _output(LAB_SH, "node", self.lab, name.removeprefix("node"), *action)

    @contextmanager
    def namespace(self, prefix: str = "test") -> Iterator[str]:
        """Yield the name of a new namespace, and delete it afterwards."""
        name = f"{prefix}-{uuid4().hex[:6]}"
        self.kubectl("create", "namespace", name)
        try:
            eventually(lambda: self.kubectl("-n", name, "get", "serviceaccount", "default"))
            yield name
        finally:
            self.kubectl("delete", "namespace", name, "--wait=false")
            # Nothing here has to end in good order, and a member that waits for its peers would slow the next test.
            self.kubectl("-n", name, "delete", "pods", "--all", "--grace-period=1", "--wait=false")
