#!/usr/bin/env bash
# kustomize 5.7.1 (conda-forge) with one JSON patch, written as a YAML list in block style and in flow style.
#
# Both are the same YAML, and patches may be YAML. But a patch that starts with "[" is read as JSON only, so the second is refused.
# Programs that write short lists in flow style run into this, also with the post-renderers of Flux.
#
# Seen: "block: replicas: 3; flow: unable to parse SM or JSON patch"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge kustomize=5.7.1 >/dev/null 2>&1
echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1}}' >db.yaml
build() {
  echo "{resources: [db.yaml], patches: [{target: {kind: StatefulSet}, patch: '$1'}]}" >kustomization.yaml
  env/bin/kustomize build . 2>&1 | grep -oE 'replicas: 3|unable to parse SM or JSON patch' || true
}
operation='{op: replace, path: /spec/replicas, value: 3}'
seen="block: $(build "- $operation"); flow: $(build "[$operation]")"
echo "$seen"
[ "$seen" = "block: replicas: 3; flow: unable to parse SM or JSON patch" ]
