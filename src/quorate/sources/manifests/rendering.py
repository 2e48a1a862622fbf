"""Build manifests with the user's own tools: kustomizations with kubectl or kustomize, charts with helm."""

import json
import re
from pathlib import Path

from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources
from quorate.model.command import Command
from quorate.model.manifests import Chart

KUBERNETES_VERSION = "1.36.0"
"""What charts see as .Capabilities.KubeVersion: the version that the rehearsal simulates."""


class RenderError(Exception):
    """A tool is missing, or it failed. The message says what to do."""


def helm_arguments(chart: Chart) -> list[str]:
    """Return the arguments that helm install and helm template share."""
    folder = re.sub(r"[-:]v?\d[^/]*$|\.tgz$", "", Path(chart.path).resolve().name)
    name = re.sub(r"[^a-z0-9.]+", "-", folder.lower()).strip("-.")  # a folder may have a name that helm refuses
    arguments = [chart.release or name, chart.path]
    for option, values in (("-f", chart.values), ("--set", chart.settings)):
        arguments += [argument for value in values for argument in (option, value)]
    return arguments + (["--namespace", chart.namespace] if chart.namespace else [])


def build_kustomization(folder: str) -> str:
    """Return what `kubectl apply -k` would apply. Raises RenderError."""
    import shutil

    tools = (["kubectl", "kustomize"], ["kustomize", "build"])
    command = next((c for c in tools if shutil.which(c[0]) is not None), None)
    if command is None:
        raise RenderError(
            f"{folder}: a kustomization, and neither kubectl nor kustomize is in PATH. Install one of them, or build it "
            f"elsewhere: {_piped('kubectl', 'kustomize', folder)}"
        )
    text, error = _run([*command, "--", folder])
    if "enable-helm" in error:
        error = f"it has Helm charts: {_piped(*command, '--enable-helm', folder)}"
    if error:
        raise RenderError(f"{folder}: {' '.join(command)}: {error}")
    return text


def render_chart(chart: Chart, values: Obj | None = None) -> str:
    """Return what `helm install` would create, with hooks, tests and the chart's CRDs. Raises RenderError.

    values   merged into those of the chart's files, as a further file
    """
    import shutil
    from tempfile import NamedTemporaryFile

    if shutil.which("helm") is None:
        raise RenderError(
            f"{chart.path}: a Helm chart, and helm is not in PATH. Install it (https://helm.sh/docs/intro/install), or "
            f"render the chart elsewhere: {_piped('helm', 'template', *helm_arguments(chart))}"
        )
    served = ",".join(f"{r.api_version}/{r.kind}" for r in built_in_resources())
    options = ["--include-crds", "--kube-version", KUBERNETES_VERSION, "--api-versions", served]
    with NamedTemporaryFile("w", suffix=".json") as file:
        if values:
            json.dump(values, file)
            file.flush()
            options += ["-f", file.name]
        text, error = _run(["helm", "template", *helm_arguments(chart), *options], chart.stdin)
    if "missing in charts/" in error:
        missing = error.rpartition("directory: ")[2]
        build = Command(("helm", "dependency", "build", chart.path))
        raise RenderError(f"{chart.path}: charts that it needs are missing ({missing}): {build}")
    if error:
        raise RenderError(f"{chart.path}: helm template: {error}")
    return text


def show_values(chart: Chart) -> str:
    """Return the chart's own values.yaml; "" if helm does not find it."""
    return _run(["helm", "show", "values", chart.path])[0]


def _run(command: list[str], stdin: bytes | None = None) -> tuple[str, str]:
    """Return (output, ""), or ("", the error on one line). Without `stdin` the program reads our standard input."""
    import subprocess

    done = subprocess.run(command, capture_output=True, check=False, input=stdin)
    if done.returncode == 0:
        return done.stdout.decode("utf-8", "replace"), ""
    lines = done.stderr.decode("utf-8", "replace").strip().splitlines()
    start = next((i for i, line in enumerate(lines) if line.lower().startswith("error:")), 0)
    error = " ".join(" ".join(lines[start:]).split())
    return "", error.removeprefix("error: ").removeprefix("Error: ") or f"exit code {done.returncode}"


def _piped(*words: str) -> Command:
    """Return the command that rehearses what this one prints."""
    return Command(words) | Command(("quorate", "rehearse", "-"))
