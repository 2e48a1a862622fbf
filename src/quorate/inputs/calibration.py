"""The timings that `quorate rehearse --live --calibrate` has observed, as they are kept in the project's .quorate.yaml."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, get_args

import msgspec

from quorate.errors import ConfigError, UsageError
from quorate.kube import Obj
from quorate.kube.clock import Duration
from quorate.kube.config import Field, document
from quorate.kube.go_yaml import YamlError, decode, dump
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.fix import ObjectRef
from quorate.model.not_judged import CONFIGURATION
from quorate.model.wording import short_duration
from quorate.model.workload import CALIBRATED, RESOURCES, Timings
from quorate.software.entry import Loss
from quorate.system.files import OutputFile
from quorate.system.repository import find_upwards, folders_up_to_root, refuse_links_out

CALIBRATION = "calibration"
"""The key in the file."""


@dataclass(frozen=True, slots=True)
class Calibration:
    """The timings of each workload, by "statefulset/NAME". The namespace does not count: staging calibrates production."""

    timings: Mapping[str, Timings] = field(default_factory=dict)
    file: str = ""

    def applied(self, obj: Obj) -> Obj:
        """Return an object as it is simulated: a calibrated workload has its timings in an annotation."""
        if (timings := self.timings.get(_key(obj))) is None:
            return obj
        return apply_merge_patch(
            obj, {"metadata": {"annotations": {CALIBRATED: msgspec.json.encode(timings).decode()}}}
        )

    def remarks(self, refs: Iterable[ObjectRef]) -> Iterator[str]:
        """Yield a sentence for each of these workloads that is calibrated."""
        for key in dict.fromkeys(ref.argument for ref in refs if ref.argument in self.timings):
            unless = ", unless its failover settings have changed" * bool(self.timings[key].failover)
            yield f"{key} is simulated with the timings in {self.file}: {timings_text(self.timings[key])}{unless}"


NO_CALIBRATION = Calibration()


def _key(obj: Obj) -> str:
    return ObjectRef.of(obj).argument if obj.get("kind") in RESOURCES else ""


def timings_text(timings: Timings) -> str:
    """Return "pod start 2.1s, DNS cache 30s, failover 2.3s (leader hung)"."""
    known = {"pod start": timings.pod_start, "DNS cache": timings.dns_cache}
    parts = [f"{name} {_text(duration)}" for name, duration in known.items() if duration is not None]
    parts += (f"failover {_text(observed)} (leader {loss})" for loss, (observed, _) in timings.failover.items())
    return ", ".join(parts) or "none"


def _text(duration: Duration) -> str:
    return short_duration(duration) if duration else "0s"


def read_calibration(file: Path | None, paths: Sequence[str] = ()) -> Calibration:
    """Read this file, else .quorate.yaml here, above, or in one of the paths. Raises UsageError, ConfigError."""
    refuse_links_out(file := file or find_upwards(CONFIGURATION, paths))
    return NO_CALIBRATION if file is None else parse_calibration(document(_content(file), str(file)))


def parse_calibration(file: Field) -> Calibration:
    """Raises ConfigError."""
    section = file[CALIBRATION]
    keys = section.read(dict[str, Any] | None) or {}
    for key in (key for key in keys if key.partition("/")[0] not in map(str.lower, RESOURCES) or "/" not in key):
        raise section[key].error("write statefulset/NAME or deployment/NAME")
    return Calibration({key: _timings(section[key]) for key in keys}, file.file) if keys else NO_CALIBRATION


def _timings(entry: Field) -> Timings:
    entry.only("measured", "pod-start", "dns-cache", "failover")
    failover = entry["failover"].only(*get_args(Loss))
    pod_start, dns_cache = (entry[key].duration(0) if entry[key].is_set else None for key in ("pod-start", "dns-cache"))
    return Timings(pod_start, dns_cache, {loss: _failover(failover[loss]) for loss in failover.value or ()})


def _failover(entry: Field) -> tuple[Duration, Duration]:
    entry.only("observed", "instead-of")
    if not (entry["observed"].is_set and entry["instead-of"].is_set):
        raise entry.error("write observed and instead-of, e.g. {observed: 2.3s, instead-of: 1.9s}")
    return entry["observed"].duration(0), entry["instead-of"].duration(0)


def _content(file: Path) -> str:
    try:
        return decode(file.read_bytes())
    except OSError as error:
        raise UsageError(f"{file}: {error.strerror}") from None


def calibration_file(file: Path | None) -> Path:
    """Return this file, else the nearest .quorate.yaml, else a new one at the root of the repository.

    Raises UsageError or ConfigError if it cannot be read or written, so that no drill is run in vain.
    """
    file = file or find_upwards(CONFIGURATION) or folders_up_to_root()[-1] / CONFIGURATION
    if file.exists():
        read_calibration(file)
    with OutputFile(file, "configuration"):
        return file


def store_timings(file: Path, workload: str, timings: Timings, measured: str) -> None:
    """Write the timings of "statefulset/NAME". Comments stay, and so do earlier timings that were not observed again.

    `measured` says when and where. Raises UsageError, ConfigError.
    """
    from quorate.sources.manifests.yaml_edits import EditError, edited_document, parse, style_of

    durations = {"pod-start": timings.pod_start, "dns-cache": timings.dns_cache}
    entry: dict[str, Any] = {"measured": measured} | {k: _text(d) for k, d in durations.items() if d is not None}
    for loss, (observed, modelled) in timings.failover.items():
        entry.setdefault("failover", {})[loss] = {"observed": _text(observed), "instead-of": _text(modelled)}
    text, change = _content(file) if file.exists() else "", {CALIBRATION: {workload: entry}}
    old, newline = document(text, str(file)).value, "\r\n" if "\r\n" in text else "\n"
    try:
        if old is None:
            text += newline * (text[-1:] not in ("", "\n")) + dump(change).replace("\n", newline)
        else:
            style = style_of(text, parse(text), newline, text.lstrip().startswith("{"))
            text = edited_document(text, apply_merge_patch(old, change), style)
    except (EditError, YamlError) as error:
        raise ConfigError(f"{file} cannot be edited ({error}); add this yourself:\n{dump(change)}") from None
    with OutputFile(file, "configuration") as output:
        output.write([text.encode()])
