#!/usr/bin/env bash
# yamltrip 0.6.0 (PyPI) and Document.sync on valid Kubernetes YAML. Each result is read back with ruamel.yaml as YAML 1.1,
# the version whose booleans kubectl knows.
#
# The string "y" is written without quotes, and becomes true (in YAML 1.2 it would stay a string). A mapping that loses its only
# key becomes null, not {}. A change of the value at an alias is written into its anchor, so the Service's own label changes, too.
#
# Seen: string: asked {'data': {'confirm': 'y'}}, got {'data': {'confirm': True}}
#       only key: asked {'selector': {}, 'maxUnavailable': 1}, got {'selector': None, 'maxUnavailable': 1}
#       alias: asked {'labels': {'app': 'db'}, 'selector': {'app': 'pg'}}, got {'labels': {'app': 'pg'}, 'selector': {'app': 'pg'}}
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3 -m venv venv
venv/bin/pip install -q yamltrip==0.6.0 ruamel.yaml==0.18.10

seen=$(venv/bin/python - <<'P'
import yamltrip
from ruamel.yaml import YAML

for name, text, asked in (
    ("string", "data:\n  confirm: ask\n", {"data": {"confirm": "y"}}),
    ("only key", "selector:\n  matchLabels: {app: db}\nmaxUnavailable: 1\n", {"selector": {}, "maxUnavailable": 1}),
    ("alias", "labels: &labels\n  app: db\nselector: *labels\n", {"labels": {"app": "db"}, "selector": {"app": "pg"}}),
):
    written = yamltrip.loads(text).sync(value=asked).dumps()
    got = YAML(typ="safe", pure=True).load("%YAML 1.1\n---\n" + written)
    print(f"{name}: asked {asked}, got {got}")
P
)
echo "$seen"
[ "$seen" = "string: asked {'data': {'confirm': 'y'}}, got {'data': {'confirm': True}}
only key: asked {'selector': {}, 'maxUnavailable': 1}, got {'selector': None, 'maxUnavailable': 1}
alias: asked {'labels': {'app': 'db'}, 'selector': {'app': 'pg'}}, got {'labels': {'app': 'pg'}, 'selector': {'app': 'pg'}}" ]
