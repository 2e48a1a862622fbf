"""Why a file cannot be read as manifests, and whether it may hide a stateful workload."""

import re
from pathlib import Path

from quorate.kube.go_yaml import load
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, quorate
from quorate.model.fix import Fix
from quorate.model.not_judged import NotJudged, Stateful
from quorate.software.operator_entry import operators
from quorate.sources.manifests.programs import RenderError
from quorate.sources.repository.tree import KIND
from quorate.sources.repository.units import PARENT_KINDS

SOPS = lazy_regex(r"ENC\[AES256_GCM,")
TEMPLATE = lazy_regex(r"\{\{|\{%|<%|^ *\$\{|^%\{", re.MULTILINE)
HARMLESS_NAME = lazy_regex(r"secret|credential|password|token|crds?\b|dashboard|\.env\b|talos", re.IGNORECASE)
"""Names of harmless files whose content is unknown."""
DATA = {"Secret", "ConfigMap", "PersistentVolumeClaim", "PersistentVolume", "StorageClass", "CustomResourceDefinition"}
STORAGE = lazy_regex(r"\b(claimName|instances|storage|volumeClaimTemplates?)\b")

OTHER_TOOLS = load(Path(__file__).with_suffix(".yaml").read_bytes())


def render_elsewhere() -> Fix:
    return Fix("Render it, and pipe the output to quorate audit -", (quorate("audit").followed_by("-"),))


def stateful_in(*texts: str) -> Stateful:
    """Return whether texts of manifests that cannot be parsed have a stateful workload."""
    found: Stateful = "no"
    for text in texts:
        kinds = set(re.findall(KIND, text)) if "kustomize.config.k8s.io/v1" not in text else set()
        if "StatefulSet" in kinds and ("scaleTargetRef" not in text or "\nkind: StatefulSet" in text):
            return "yes"
        telling = {*PARENT_KINDS, "HelmRelease", "HelmChart", "PodDisruptionBudget", *(kind for _, kind in operators())}
        if kinds & telling or (kinds - DATA and STORAGE.search(text)):
            found = "maybe"
    return found


def stateful_by_name(name: str) -> Stateful:
    """Return whether a file or URL of which only the name is known may have a stateful workload."""
    return "no" if HARMLESS_NAME.search(name.rstrip("/").rpartition("/")[2]) else "maybe"


def absent(name: str, place: str, reason: str, next_step: Fix | None) -> NotJudged:
    """Return a file or URL whose content is unknown."""
    return RenderError(reason, next_step, stateful_by_name(name)).not_judged(name, place)


def template(name: str, place: str, text: str, detail: str = "") -> NotJudged:
    return NotJudged(name, place, f"it is a template {detail}".strip(), render_elsewhere(), stateful_in(text))


def opaque(name: str, text: str) -> NotJudged | None:
    """Return a file that is encrypted as a whole, or only a pointer to its content; else None."""
    if text.startswith("\0GITCRYPT"):
        unlock = Fix("Unlock the repository", (Command(("git-crypt", "unlock")),))
        return absent(name, name, "it is encrypted with git-crypt", unlock)
    if text.startswith("version https://git-lfs"):
        return absent(name, name, "it is a Git LFS pointer", Fix("Fetch it", (Command(("git", "lfs", "pull")),)))
    if "ENC[" in text and re.search(r"""^\s{0,4}"?kind"?: "?ENC\[""", text, re.MULTILINE):
        return absent(name, name, "it is encrypted with SOPS", decrypt())
    return None


def decrypt() -> Fix:
    return Fix("Decrypt it with sops, if it has more than secrets")


def of_another_tool(name: str, text: str) -> NotJudged | None:
    """Return a file from which a tool that we do not run creates a workload; else None."""
    for other in OTHER_TOOLS:
        may_be = name.endswith(tuple(other["suffixes"])) and other.get("has", "") in text
        if may_be and re.search(other["pattern"], text, re.MULTILINE):
            reason = f"it is written for {other['tool']}, which is not run"
            return NotJudged(name, name, reason, render_elsewhere(), other["stateful"])
    return None
