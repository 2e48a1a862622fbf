#!/usr/bin/env bash
# helmfile 1.5.2 with helm 4.1.1 (conda-forge), on a release that sets storageClass to "" under `set`.
#
# helm's --set storageClass= gives the empty text, which for a PVC means "no class". helmfile leaves the entry out without a word, so the
# chart's default stays.
#
# Seen: 'helm: class: ""; helmfile: class: "standard"'
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge helmfile=1.5.2 kubernetes-helm=4.1.1 >/dev/null 2>&1
export PATH="$folder/env/bin:$PATH" HOME="$folder"
mkdir -p db/templates
echo '{apiVersion: v2, name: db, version: 1.0.0}' >db/Chart.yaml
echo 'storageClass: standard' >db/values.yaml
echo 'class: {{ quote .Values.storageClass }}' >db/templates/claim.yaml
echo 'releases: [{name: db, chart: ./db, set: [{name: storageClass, value: ""}]}]' >helmfile.yaml
seen="helm: $(helm template db ./db --set storageClass= | grep class:); helmfile: $(helmfile template --skip-deps 2>&1 | grep class:)"
echo "$seen"
[ "$seen" = 'helm: class: ""; helmfile: class: "standard"' ]
