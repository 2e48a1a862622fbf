"""The language of the Kubernetes API: pure data and functions."""

from typing import Any

Obj = dict[str, Any]
"""An API object, or a part of one, as its JSON has it."""
