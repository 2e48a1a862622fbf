"""A volume is mounted where the image has something of another sort: a directory on a file, or a file on a directory."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, largest_crash
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "mount-path-wrong"
TITLE = "A volume does not fit the path where it is mounted"
NEEDS = ("pods",)
EXPLAINS = ("crash-command", "config-error", "crash-application", "progress-deadline", "unhealthy-surge")

_MOUNT = lazy_regex(
    r'(?:error )?mounting "(?P<source>[^"]+)" to rootfs (?:"[^"]+" )?at "(?:[^"]*/merged(?=/))?(?P<path>[^"]+)"'
    r".*(?:not a directory|is a directory)",
    re.S,
)
_VOLUME = lazy_regex(r"/volumes/[^/]+/([^/\s\"]+)|/volume-subpaths/([^/\s\"]+)")


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: _refused_mount(c) is not None)
    match = _refused_mount(crash) if crash is not None else None
    if crash is None or match is None:
        return None
    path, volume = match["path"], _VOLUME.search(match["source"])
    name = f"volume {volume[1] or volume[2]}" if volume else "a volume"
    assessment = assess(case, crash, 0.9)
    assessment.supports(0.7, match[0][:300], crash.first.status_path)
    sentence = f"{names(crash.pods)} cannot start: {name} is mounted at {path}, and one of the two is a file, the other a directory"
    advice = Fix(
        f"To put a single file at {path}, name its key in subPath of the volumeMount. Otherwise mount the volume at a directory",
        (get(case.resource, n=case.namespace, o="yaml"),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)


def _refused_mount(crash: Crash) -> re.Match[str] | None:
    # Older runtimes quote each other, with a backslash more each time.
    text = f"{crash.first.message}\n{crash.exit.message if crash.exit else ''}".replace("\\", "")
    return _MOUNT.search(text)
