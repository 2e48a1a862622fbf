"""The files that the package ships: each dashboard in the classic schema and in schema v2."""

import json

from grafana_foundation_sdk.cog.encoder import JSONEncoder
from tools.dashboards import debug, executive, on_call
from tools.dashboards.schema_v2 import to_v2


def files() -> dict[str, str]:
    """Return file name -> text."""
    out = {}
    for name, module in (("executive", executive), ("on-call", on_call), ("debug", debug)):
        classic = _text(module.build())
        out[f"{name}.classic.json"] = classic
        out[f"{name}.v2.json"] = _text(to_v2(json.loads(classic)))
    return out


def _text(model: object) -> str:
    return json.dumps(model, cls=JSONEncoder, indent=1, sort_keys=True) + "\n"
