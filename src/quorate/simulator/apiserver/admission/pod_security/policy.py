"""The Pod Security Standards in a namespace's labels (pod-security-admission/api, PolicyToEvaluate)."""

import re
from dataclasses import dataclass
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation.errors import FieldError, invalid

PREFIX = "pod-security.kubernetes.io/"
MODES = ("enforce", "audit", "warn")
LEVELS = ("privileged", "baseline", "restricted")
LATEST = 1_000_000
"""The minor version that stands for "latest"."""
_VERSION = lazy_regex(r"v1\.(0|[1-9][0-9]*)", re.ASCII)


class Standard(NamedTuple):
    """A level and the minor version of Kubernetes that defines it."""

    level: str = "privileged"
    version: int = LATEST

    def __str__(self) -> str:
        return f"{self.level}:{'latest' if self.version == LATEST else f'v1.{self.version}'}"


@dataclass(frozen=True, slots=True)
class Policy:
    """The enforced standard and the one for warnings. There is no audit log, so the audit mode has no effect."""

    enforce: Standard
    warn: Standard


def policy_of(labels: Obj) -> tuple[Policy, list[FieldError]]:
    """Return the policy and the errors in the labels.

    With an invalid level, "restricted" is enforced and there are no warnings.
    """
    errors: list[FieldError] = []
    standards: dict[str, Standard] = {}
    for mode in MODES:
        level, version = labels.get(f"{PREFIX}{mode}"), labels.get(f"{PREFIX}{mode}-version")
        standard = Standard()
        if level is not None:
            if level not in LEVELS:
                message = f"must be one of {', '.join(LEVELS)}"
                errors.append(invalid(f"metadata.labels[{PREFIX}{mode}]", level, message))
                level = "restricted" if mode == "enforce" else "privileged"
            standard = standard._replace(level=level)
        if version is not None and version != "latest":
            match = _VERSION.fullmatch(version)
            if match is None:
                errors.append(
                    invalid(f"metadata.labels[{PREFIX}{mode}-version]", version, 'must be "latest" or "v1.x"')
                )
            else:
                standard = standard._replace(version=int(match[1]))
        standards[mode] = standard
    return Policy(standards["enforce"], _warn_standard(labels, standards)), errors


def _warn_standard(labels: Obj, standards: dict[str, Standard]) -> Standard:
    """Return the standard for warnings. By default it is the enforced one."""
    enforce, warn = standards["enforce"], standards["warn"]
    if f"{PREFIX}warn" in labels or labels.get(f"{PREFIX}enforce") not in ("baseline", "restricted"):
        return warn
    return warn._replace(
        level=enforce.level, version=warn.version if f"{PREFIX}warn-version" in labels else enforce.version
    )
