#!/usr/bin/env bash
# flux 2.8.8 (conda-forge, installed with micromamba): `flux build kustomization --dry-run` and a variable in the data of a Secret.
#
# A dry run skips substituteFrom, as its help says, and leaves ${NAME} as it is written. In a Secret's `data` that ends the whole
# build, with an error about SOPS, although nothing is encrypted. The same variable under `stringData` is printed.
#
# Seen: "failed to mask secret db sops data: illegal base64 data at input byte 0", exit code 1
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install flux from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge flux=2.8.8 >/dev/null 2>&1
mkdir app
cat >kustomization.flux <<'Y'
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: app, namespace: flux-system}
spec:
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
Y
build() {
  printf 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n%s: {password: "${ENCODED}"}\n' "$1" >app/secret.yaml
  env/bin/flux build kustomization app --path app --kustomization-file kustomization.flux --dry-run 2>&1
}
build stringData | grep -F 'password: ${ENCODED}'
if output=$(build data); then exit 1; fi
grep 'failed to mask secret db sops data' <<<"$output"
