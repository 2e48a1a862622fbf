"""Fetch a referenced chart: from --charts-dir, from the cache, or with `helm pull`."""

import json
import os
import re
import threading
from collections import defaultdict
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, command
from quorate.model.fix import Fix
from quorate.model.manifests import ChartReference, RenderOptions
from quorate.sources.manifests.chart_files import Package, mapping_in, read_file, read_package, unpacked, write_files
from quorate.sources.manifests.programs import RenderError, TimeLimitError, run
from quorate.system.cache import cache_key, load, store

VERSION = lazy_regex(r"v?(\d+)\.(\d+)\.(\d+)(-[\w.-]+)?(\+[\w.-]+)?")
ARCHIVE = lazy_regex(r"(.+?)[-@](v?\d+\.\d+\.\d+.*|sha256-\w+)\.tgz")
"""The file name that `helm pull` uses: the chart's name, and its version or digest."""
WELL_FORMED = {
    "name": r"\w[\w.-]*(/\w[\w.-]*)*",
    "repository": r"(@|alias:)\w[\w.-]*|[a-z][\w+]*://([^\s/@\[\]]+@)?([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?(/[!-~]*)?",
    "version": r"[\w .,*^~<>=!|+-]*",
    "digest": r"(sha256:[0-9a-f]{64})?",
}
CONNECT_SECONDS, PULL_SECONDS = 8, 90
NO_PLUGINS = {"HELM_PLUGINS": os.path.join(os.devnull, "none")}
SATISFYING = b"""{{ range .Values.versions }}{{ if semverCompare $.Values.range . }}
# {{ . }}{{ end }}{{ end }}
kind: List"""


@dataclass(frozen=True, slots=True)
class FetchedChart:
    """A chart and its version. `note` says which version was chosen if the reference allows several; else it is ""."""

    package: Package
    version: str
    note: str = ""


_locks: dict[object, threading.Lock] = defaultdict(threading.Lock)
_dead_hosts: dict[str, str] = {}
"""Why each host cannot be reached; "" if it can."""


def fetch_chart(reference: ChartReference, options: RenderOptions) -> FetchedChart:
    """Return the chart. An exact version that is available locally needs no network. Raises RenderError."""
    for field, pattern in WELL_FORMED.items():
        if not re.fullmatch(pattern, value := getattr(reference, field)):
            raise RenderError(f"the {field} of a chart cannot be {_without_password(value)!r}")
    with _locks[reference]:  # many releases have the same chart
        found = _in_folders(reference, options.chart_folders)
        chosen = _choose(reference, list(found))
        if chosen:
            return _fetched(reference, _one_of(found[chosen], reference), chosen, "in the folder of charts")
        cached = (load(_key(reference, "versions")) or b"").decode().split()
        if _is_pinned(reference) and (kept := _from_cache(reference, cached)):
            return kept
        pulled: FetchedChart | str = f"is not in {' or '.join(('the cache', *options.chart_folders))}"
        if not options.offline and isinstance(pulled := _pull_once(reference, options.allow_exec), FetchedChart):
            return pulled
        if kept := _from_cache(reference, cached):
            return kept
    others = f" (available: {', '.join(sorted({*found, *cached})[-5:])})" if found or cached else ""
    raise RenderError(f"the chart {reference} {pulled}{others}", _next_step(reference, options, str(pulled)))


def reference_in(text: str, version: str = "") -> ChartReference:
    """Read what helm takes as a chart: oci://HOST/PATH/NAME[:TAG][@DIGEST], REPOSITORY/NAME, or the URL of an archive.

    Raises RenderError.
    """
    repository, _, name = text.rpartition("/")
    if text.startswith(("http://", "https://")) and (archive := ARCHIVE.fullmatch(name)):
        return ChartReference(text, archive[1], archive[2])
    if not re.fullmatch(r"oci://.+|\w[\w-]*", repository) or name.endswith(".tgz") or os.path.isdir(repository):
        raise RenderError("no such file or folder")
    name, _, digest = name.partition("@")
    name, _, tag = name.partition(":")
    return ChartReference(repository if "://" in repository else f"@{repository}", name, tag or version, digest)


def _is_pinned(reference: ChartReference) -> bool:
    return bool(reference.digest or VERSION.fullmatch(reference.version))


def _fetched(reference: ChartReference, package: Package, version: str, where: str) -> FetchedChart:
    note = ""
    if not _is_pinned(reference):
        note = f"the chart {reference} has no exact version: took {version}, the newest {where}"
    elif reference.digest and not version.startswith("sha256"):
        note = f"the chart {reference} was taken by its version: its digest was not checked"
    return FetchedChart(package, version, note)


def _choose(reference: ChartReference, versions: list[str]) -> str:
    """Return the version that helm would choose among these; "" if none fits."""
    wanted = reference.version.removeprefix("v")
    for version in sorted(versions, key=lambda version: version != reference.digest.replace(":", "-")):
        if version == reference.digest.replace(":", "-") or wanted in (v := version.removeprefix("v"), v.split("+")[0]):
            return version
    ranked = sorted(filter(None, map(VERSION.fullmatch, versions)), key=_precedence, reverse=True)
    if _is_pinned(reference) or not ranked or re.match("[a-uwyz]", wanted):  # a tag, such as "latest"
        return ""
    return _first_in_range(wanted or "*", tuple(match[0] for match in ranked))


def _precedence(version: re.Match[str]) -> tuple[object, ...]:
    """semver.org, 11."""
    identifiers = [(0, int(part)) if part.isdecimal() else (1, part) for part in (version[4] or "")[1:].split(".")]
    return (*map(int, version.groups()[:3]), not version[4], identifiers)


@lru_cache(maxsize=1024)
def _first_in_range(constraint: str, versions: tuple[str, ...]) -> str:
    """Helm decides: its ranges differ from those of npm and of Python."""
    files = {"Chart.yaml": b"{name: a, version: 1.0.0, apiVersion: v2}", "templates/a.yaml": SATISFYING}
    with TemporaryDirectory() as folder:
        write_files(files, Path(folder))
        values = json.dumps({"range": constraint, "versions": versions}).encode()
        printed = run(["helm", "template", folder, "-f", "-"], stdin=values, environment=NO_PLUGINS)
    return next((version for version in versions if version in printed.split()), "")


# The user's folders of charts


@lru_cache(maxsize=8)
def _listing(folder: str, changed: float) -> dict[str, list[tuple[str, Path]]]:
    """Return (version, path in the folder) of the archives and unpacked charts, by name."""
    charts = defaultdict(list)
    for parent, folders, names in os.walk(folder):
        here = Path(parent).relative_to(folder)
        if "Chart.yaml" in names:
            described = mapping_in(read_file(Path(parent, "Chart.yaml")))
            charts[str(described.get("name"))].append((str(described.get("version")), here))
            folders.clear()
        for match in filter(None, map(ARCHIVE.fullmatch, sorted(names))):
            charts[match[1]].append((match[2].replace("_", "+"), here / match[0]))
    return charts


def _in_folders(reference: ChartReference, folders: tuple[str, ...]) -> dict[str, list[Path]]:
    """Return the paths of each version of a chart. An archive does not say where it is from, but its subfolder may.

    Those under the repository's host or name take precedence. Those under another host are ignored.
    """
    words = set(re.split(r"[/:@]", reference.repository))
    by_score: dict[int, dict[str, list[Path]]] = defaultdict(lambda: defaultdict(list))
    for folder in filter(os.path.isdir, folders):
        for version, path in _listing(folder, os.path.getmtime(folder)).get(reference.name.rpartition("/")[2], ()):
            parts = path.parent.parts
            if not (parts and re.fullmatch(r"[\w.-]+\.[a-z]+", parts[0]) and parts[0] not in words):
                by_score[len(words.intersection(parts))][version].append(Path(folder, path))
    return {version: paths for _, found in sorted(by_score.items()) for version, paths in found.items()}


def _one_of(paths: list[Path], reference: ChartReference) -> Package:
    first, *others = (read_package(path, path.resolve()) for path in paths)
    if any(other != first and _origin(other) != _origin(first) for other in others):
        folder = _without_password(reference.repository).rpartition("://")[2]
        raise RenderError(
            f"the chart {reference} may be any of {', '.join(map(str, paths))}",
            Fix(f"Move the right one into the subfolder {folder} of the folder of charts"),
        )
    return first


def _origin(package: Package) -> Obj:
    return mapping_in(unpacked(package).get("Chart.yaml", b""))


# The cache


def _key(reference: ChartReference, version: str) -> str:
    return cache_key("chart", reference.repository.rstrip("/"), reference.name, version, versioned=False)


def _from_cache(reference: ChartReference, versions: list[str]) -> FetchedChart | None:
    chosen = reference.digest.replace(":", "-") or _choose(reference, versions)
    package = load(_key(reference, chosen)) if chosen else None
    return None if package is None else _fetched(reference, package, chosen, "in the cache")


# helm pull


@lru_cache(maxsize=128)
def _pull_once(reference: ChartReference, allow_exec: bool) -> FetchedChart | str:
    """Return the chart, or why it cannot be pulled."""
    try:
        file, package = _pull(reference, allow_exec)
    except RenderError as error:
        return f"cannot be pulled: {_without_password(error.reason)}"
    named = ARCHIVE.fullmatch(file)
    version = reference.digest.replace(":", "-") or (named[2] if named else str(_origin(package).get("version")))
    store(_key(reference, version := version.replace("_", "+")), package)
    with _locks[key := _key(reference, "versions")]:
        store(key, b" ".join({*(load(key) or b"").split(), version.encode()}))
    return _fetched(reference, package, version, "of its repository")


def _pull(reference: ChartReference, allow_exec: bool) -> tuple[str, bytes]:
    """Return the name and content of the archive. Raises RenderError.

    Helm sends a registry only that host's credentials. Those of a chart repository it uses only under the repository's
    name, so that name is taken if the user has added exactly this URL.
    """
    added = _added_repository(reference.repository)
    url = urlsplit(str(added.get("url", reference.repository)))
    is_native = url.scheme in ("http", "https", "oci")
    if not (added or is_native or (allow_exec and url.scheme)):
        raise RenderError("its repository was not added with helm repo add")
    host = url.netloc.rpartition("@")[2]
    is_loopback = bool(re.fullmatch(r"localhost|127(\.\d+){3}|::1", url.hostname or ""))
    if is_native:
        _check_reachable("http" if url.scheme == "http" or reference.plain_http else "https", host)
    with TemporaryDirectory() as folder:
        variables = {"HELM_REPOSITORY_CACHE": folder, "HELM_CONTENT_CACHE": folder} | (NO_PLUGINS if is_native else {})
        if not added:
            variables["HELM_REPOSITORY_CONFIG"] = os.path.join(folder, "none")
        if reference.plain_http and not (is_loopback or allow_exec):
            # Never send credentials in clear text. Without an entry, helm would query the keychain.
            write_files({"config.json": b'{"auths": {"none": {}}}'}, Path(folder))
            variables |= {"HELM_REGISTRY_CONFIG": os.path.join(folder, "config.json"), "DOCKER_CONFIG": folder}

        def helm(*words: str) -> None:
            run(["helm", *words], cwd=folder, seconds=PULL_SECONDS, environment=variables, network=True)

        os.mkdir(target := os.path.join(folder, "pulled"))
        pull = (*_pull_command(reference, str(added.get("name", ""))).words[1:], "-d", target)
        try:
            if added:
                helm("repo", "update", "--", str(added["name"]))
            helm(*pull)
        except RenderError as error:
            if isinstance(error, TimeLimitError):
                _dead_hosts[host] = f"{host} does not answer"
            if not (is_loopback and url.scheme == "oci" and "HTTP response to HTTPS client" in error.reason):
                raise
            helm(*pull, "--plain-http")  # as docker does
        for file in Path(target).iterdir():
            return file.name, read_file(file)
    raise RenderError("helm pull wrote no file")


def _added_repository(repository: str) -> Obj:
    """Return the user's entry from `helm repo add` for a URL or an alias; {} if there is none."""
    if repository.startswith("oci://"):
        return {}
    file = Path(
        os.environ.get("HELM_REPOSITORY_CONFIG") or run(["helm", "env", "HELM_REPOSITORY_CONFIG"], network=True).strip()
    )
    for entry in (mapping_in(read_file(file)).get("repositories") or ()) if file.is_file() else ():
        if repository.rstrip("/") in (
            str(entry.get("url")).rstrip("/"),
            f"@{entry.get('name')}",
            f"alias:{entry.get('name')}",
        ):
            return dict(entry)
    return {}


def _check_reachable(scheme: str, host: str) -> None:
    """Probe each host once, through the user's proxy: helm would wait for minutes, for each chart. Raises RenderError."""
    from http.client import HTTPException
    from ssl import SSLError
    from urllib import request

    with _locks[host]:
        if host not in _dead_hosts:
            opener, reason = request.OpenerDirector(), ""
            for handler in (
                request.ProxyHandler(),
                request.HTTPHandler(),
                request.HTTPSHandler(),
                request.UnknownHandler(),
            ):
                opener.add_handler(handler)
            try:
                opener.open(request.Request(f"{scheme}://{host}/", method="HEAD"), timeout=CONNECT_SECONDS).close()
            except (OSError, HTTPException, ValueError) as error:
                cause = getattr(error, "reason", None) or error
                is_down = isinstance(cause, TimeoutError) or getattr(cause, "errno", None)
                if is_down and not isinstance(cause, SSLError | ConnectionResetError):  # helm may have a certificate
                    reason = f"{host} cannot be reached ({getattr(cause, 'strerror', None) or cause})"
            _dead_hosts[host] = reason
    if _dead_hosts[host]:
        raise RenderError(_dead_hosts[host])


def _pull_command(reference: ChartReference, added: str = "") -> Command:
    repository, version = reference.repository.rstrip("/"), reference.version
    if repository.startswith("oci://"):
        suffix = f"@{reference.digest}" if reference.digest else f":{version}" if re.match("[a-uwyz]", version) else ""
        chart = f"{repository}/{reference.name}{suffix}"
        return command("helm", "pull", chart, version=None if suffix else version, plain_http=reference.plain_http)
    if repository.endswith(".tgz"):
        return command("helm", "pull", repository)
    if added or "://" not in repository:
        return command(
            "helm", "pull", f"{added or re.sub('^(@|alias:)', '', repository)}/{reference.name}", version=version
        )
    return command("helm", "pull", reference.name, repo=repository, version=version)


def _next_step(reference: ChartReference, options: RenderOptions, reason: str) -> Fix:
    folder = options.chart_folders[0] if options.chart_folders else "chart-archives"
    pull = Command(("mkdir", "-p", folder)) & _pull_command(reference).map(_without_password).followed_by("-d", folder)
    if reason.endswith("helm is not in PATH"):
        return Fix("Install helm (https://helm.sh/docs/intro/install)")
    if re.search(r"\b40[13]\b|nauthorized|denied|credential|helm repo add", reason):
        login = "helm registry login" if reference.repository.startswith("oci://") else "helm repo add"
        return Fix(
            f"Give helm access with {login}, or pull the chart elsewhere and pass --charts-dir {folder}", (pull,)
        )
    first = "Run once without --offline, or pull" if options.offline else "Check its name and version, or pull"
    return Fix(f"{first} the chart where the network allows it and pass --charts-dir {folder}", (pull,))


def _without_password(text: str) -> str:
    return re.sub(r"(?<=://)[^\s/@]+@", "", text)
