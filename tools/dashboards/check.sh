#!/usr/bin/env bash
# Check the shipped dashboards with Grafana's packages on npm: the types of @grafana/schema, and the code of @grafana/data that
# transforms tables and formats values. Needs node and the registry, so the tests do not run it. It leaves nothing behind.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cp "$here"/check.cjs "$here"/../../src/quorate/monitoring/dashboards/*.json .
echo '{}' > package.json
npm install --silent --ignore-scripts --legacy-peer-deps \
  @grafana/schema@13.2.3 @grafana/data@13.2.3 typescript@5 jsdom@24 react@19 react-dom@19
node check.cjs
