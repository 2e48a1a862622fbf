#!/usr/bin/env bash
# grafana-foundation-sdk 0.0.21 (PyPI) and a dashboard in schema v2 that is read, as a tool does that changes one panel.
#
# from_json() turns the group and the version of each panel's visualization from strings into sets. So the SDK's own encoder
# cannot write what the SDK has built and read. The classic schema survives the same round trip.
#
# Seen: built: 'stat'
#       read: {'stat'}
#       written: Object of type set is not JSON serializable
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3 -m venv env
env/bin/pip install --quiet --disable-pip-version-check grafana-foundation-sdk==0.0.21

seen=$(env/bin/python -W ignore - <<'P'
import json

from grafana_foundation_sdk.builders import dashboardv2, stat
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.models.dashboardv2 import Dashboard

built = dashboardv2.Dashboard("one").element("a", dashboardv2.Panel().visualization(stat.VisualizationV2())).build()
read = Dashboard.from_json(json.loads(JSONEncoder().encode(built)))
print("built:", repr(built.elements["a"].spec.viz_config.group))
print("read:", repr(read.elements["a"].spec.viz_config.group))
try:
    JSONEncoder().encode(read)
except TypeError as error:
    print("written:", error)
P
)
echo "$seen"
[ "$seen" = "built: 'stat'
read: {'stat'}
written: Object of type set is not JSON serializable" ]
