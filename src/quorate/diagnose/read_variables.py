"""Variables that a program was reading when it ended: the source lines in its stack trace name them, the error itself often does not."""

from quorate.diagnose.case import Case
from quorate.diagnose.logged_problems import LoggedProblem
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.logs.messages import LogMessage, log_of
from quorate.software.log_phrases import GENERAL, Phrase

READ = lazy_regex(
    r"(?:\benviron(?:\.get\(|\[)|\bgetenv\(|\bprocess\.env(?:\.|\[)|\bENV(?:\.fetch\(|\[))[\"']?(?P<variable>[A-Z][A-Z0-9_]{2,})\b"
)
"""As Python, PHP, JavaScript and Ruby read a variable."""
SOURCE_LINE = Phrase("missing-setting", "", GENERAL)


def read_without_value(case: Case) -> LoggedProblem | None:
    """Return the last variable that a crashing program read by its stack trace, and that its container is not given."""
    for pod in case.in_stage("crashing"):
        spec: Obj = next((c for c in pod.pod["spec"].get("containers") or () if c["name"] == pod.container), {})
        for line in reversed(log_of(case.evidence, pod.pod, pod.container)):
            read = READ.search(line.text)
            if read is not None and not _is_given(case.evidence, case.namespace, spec, read["variable"]):
                message = LogMessage("missing-setting", line.text, SOURCE_LINE, read.groupdict(), at=line.at)
                return LoggedProblem([pod], pod.container, message, True)
    return None


def _is_given(evidence: Evidence, namespace: str, container: Obj, name: str) -> bool:
    if any(v["name"] == name for v in container.get("env") or ()):
        return True
    sources = [
        evidence.get(resource, namespace, str((whole.get(field) or {}).get("name")))
        for whole in container.get("envFrom") or ()
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets"))
        if whole.get(field)
    ]
    # What a Secret has is mostly not read.
    return any(s is None or name in (s.get("data") or {}) for s in sources)
