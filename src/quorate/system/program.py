"""The name by which the user has called the program, for help and hints: `quorate`, or as a plugin `kubectl quorate`."""

import os
import re
import sys

PLUGIN = "kubectl quorate"
_CALL = re.compile(
    r"(-\w[\w-]* |kubectl |[\w/.=:-])?quorate (?=(audit|rehearse|status|diagnose|watch|rollout|resize|claims|alerts|sim|mcp"
    r"|--help|--version|--schema|--completion)\b)"
)
"""The first group matches where "quorate" is not the program, as in `kubectl --context quorate rollout restart`."""


def program_name() -> str:
    return PLUGIN if sys.argv and os.path.basename(sys.argv[0]).startswith("kubectl-quorate") else "quorate"


def as_called(text: str) -> str:
    """Return the text with our commands as the user has to type them."""
    if "quorate " not in text or program_name() != PLUGIN:
        return text
    return _CALL.sub(lambda found: found[0] if found[1] else f"{PLUGIN} ", text)
