#!/usr/bin/env bash
# Put the programs that render manifests from conda-forge into .tools/charts/bin, for the tests. Needs micromamba.
set -euo pipefail
cd "$(dirname "$0")/.."
[ "$(cd .tools/charts/bin 2> /dev/null && ls helm kustomize flux helmfile 2> /dev/null | wc -l)" = 4 ] && exit 0
command -v micromamba > /dev/null || { echo "tools/helm.sh: needs micromamba" >&2; exit 1; }
micromamba create --yes --quiet --prefix "$PWD/.tools/charts" --channel conda-forge \
  kubernetes-helm=4.1.1 kustomize=5.7.1 flux=2.8.8 helmfile=1.5.2 > /dev/null
