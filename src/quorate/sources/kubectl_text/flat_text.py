"""Descriptions without their indentation, as the text of a screenshot has them."""

from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.sections import TOP_KEYS

_CONTAINER = lazy_regex(
    r"(?:Container ID|Image|Image ID|Ports?|Host Ports?|Command|Args|State|Last State|Ready|Restart Count|Limits|Requests"
    r"|Liveness|Readiness|Startup|Environment|Mounts):"
)
_HEADS = lazy_regex(r"(?:Init |Ephemeral )?Containers:$")
_NAME = lazy_regex(r"[a-z0-9][a-z0-9-]*:$")


def indented(lines: list[str]) -> list[str]:
    """Return the lines of a description with the indentation that kubectl gives them. Text that has one is left as it is."""
    if any(line.startswith(" ") for line in lines) or not any(_HEADS.match(line) for line in lines):
        return lines
    out: list[str] = []
    inside, depth = False, 0
    for line in lines:
        key = line.partition(":")[0]
        if _HEADS.match(line):
            inside, depth = True, 0
        elif inside and _NAME.match(line):
            depth = 2
        elif inside and _CONTAINER.match(line):
            depth = 4
        elif inside and key in TOP_KEYS and key not in ("Reason", "Message"):
            inside, depth = False, 0
        else:
            depth = 6 if inside else 0 if key in TOP_KEYS else 2
        out.append(" " * depth + line)
    return out
