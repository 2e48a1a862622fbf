"""Build manifests with the user's own tools: kustomizations with kubectl or kustomize, charts with helm."""

import gzip
import json
import re
import tarfile
from io import BytesIO
from pathlib import Path
from typing import Any

from quorate.errors import QuorateError
from quorate.kube import Obj, go_yaml
from quorate.kube.api_resources import built_in_resources
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command
from quorate.model.manifests import Chart

KUBERNETES_VERSION = "1.36.0"
"""What charts see as .Capabilities.KubeVersion: the version that the rehearsal simulates."""


class RenderError(QuorateError):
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


# Read which values a chart has, also those of its subcharts, from its folder or archive.

VALUE = lazy_regex(r"\.Values\.([\w.]*\w)")
"""A value to which a template refers."""
Files = dict[str, bytes]
"""The files of a chart by their paths in its folder."""
MAX_CHART = 100 << 20
"""Bytes to which the archive of a chart may expand: the limit of helm itself."""


def values_of(chart: Chart, subcharts: tuple[str, ...] = ()) -> Obj:
    """Return the chart's own values.yaml, or that of a subchart by the names under which each has the next.

    Keys that only the templates name are {}. Of a chart that helm fetches only values.yaml is known. Raises RenderError.
    """
    path = Path(chart.path)
    if not path.exists():
        return _mapping(show_values(chart)) if not subcharts else {}
    files = _folder(path) if path.is_dir() else _unpacked(path.read_bytes())
    for name in subcharts:
        files = _subchart(files, name)
    values = _mapping(files.get("values.yaml", b""))
    for template in (content for file, content in sorted(files.items()) if file.startswith("templates/")):
        for keys in VALUE.findall(template.decode("utf-8", "replace")):
            section: Any = values
            for key in keys.split("."):
                section = section.setdefault(key, {}) if isinstance(section, dict) else None
    return values


def _mapping(text: str | bytes) -> Obj:
    value = go_yaml.load(text)
    return dict(value) if isinstance(value, dict) else {}


def _folder(folder: Path) -> Files:
    return {f.relative_to(folder).as_posix(): f.read_bytes() for f in folder.rglob("*") if f.is_file()}


def _unpacked(archive: bytes) -> Files:
    """Raises RenderError: a small archive can expand to any size, also by links to one file and by sparse files."""
    with gzip.open(BytesIO(archive)) as stream:
        content = stream.read(MAX_CHART + 1)
    if len(content) <= MAX_CHART:
        with tarfile.open(fileobj=BytesIO(content), mode="r:") as tar:
            members = [member for member in tar if member.isfile()]
            if sum(member.size for member in members) <= MAX_CHART:
                return {m.name.partition("/")[2]: file.read() for m in members if (file := tar.extractfile(m))}
    raise RenderError(f"the archive of a chart expands to more than {MAX_CHART >> 20} MB")


def _subchart(files: Files, name: str) -> Files:
    """Return the files of the subchart with this name or alias; {} if there is none."""
    described = [_mapping(files.get(file, b"")) for file in ("Chart.yaml", "requirements.yaml")]
    aliases = {
        d["alias"]: d["name"] for d in (d for c in described for d in c.get("dependencies") or ()) if d.get("alias")
    }
    folder = f"charts/{aliases.get(name, name)}"
    own = {file.removeprefix(f"{folder}/"): content for file, content in files.items() if file.startswith(f"{folder}/")}
    archives = [f for f in sorted(files) if re.fullmatch(re.escape(folder) + r"-v?\d.*\.tgz", f)]
    return own or (_unpacked(files[archives[0]]) if archives else {})
