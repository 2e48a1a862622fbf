#!/usr/bin/env bash
# helmfile 1.5.2 (conda-forge), with two lists of releases: once in two parts of a file (separated by ---), once in a base and the file.
#
# The lists of bases are joined. That of a later part replaces the earlier one, without a warning and with exit code 0.
#
# Seen: "bases: a b; parts: b"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge helmfile=1.5.2 kubernetes-helm=4.1.1 >/dev/null 2>&1
export PATH="$folder/env/bin:$PATH" HOME="$folder"
echo 'releases: [{name: a, chart: x/a}]' >base.yaml
printf 'bases: [base.yaml]\nreleases: [{name: b, chart: x/b}]\n' >bases.yaml
printf 'releases: [{name: a, chart: x/a}]\n---\nreleases: [{name: b, chart: x/b}]\n' >parts.yaml
names() { helmfile --file "$1" list --skip-charts | awk 'NR > 1 && NF {print $1}' | xargs; }
seen="bases: $(names bases.yaml); parts: $(names parts.yaml)"
echo "$seen"
[ "$seen" = "bases: a b; parts: b" ]
