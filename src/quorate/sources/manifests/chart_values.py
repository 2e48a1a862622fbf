"""Read which values a chart has, also those of its subcharts, from its folder or archive."""

import re
import tarfile
from io import BytesIO
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.manifests import Chart
from quorate.sources.manifests.rendering import show_values

VALUE = lazy_regex(r"\.Values\.([\w.]*\w)")
"""A value to which a template refers."""
Files = dict[str, bytes]
"""The files of a chart by their paths in its folder."""


def values_of(chart: Chart, subcharts: tuple[str, ...] = ()) -> Obj:
    """Return the chart's own values.yaml, or that of a subchart by the names under which each has the next.

    Keys that only the templates name are {}. Of a chart that helm fetches only values.yaml is known.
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
    with tarfile.open(fileobj=BytesIO(archive)) as tar:
        return {m.name.partition("/")[2]: file.read() for m in tar if (file := tar.extractfile(m)) is not None}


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
