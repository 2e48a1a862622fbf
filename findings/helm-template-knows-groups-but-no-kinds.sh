#!/usr/bin/env bash
# helm 4.1.1 (conda-forge, installed with micromamba): .Capabilities.APIVersions.Has under `helm template`.
#
# Without a cluster helm knows the built-in groups and versions, but none of their kinds. A chart that asks for
# "policy/v1/PodDisruptionBudget" before it writes its budget so falls back to policy/v1beta1, which no cluster has served since 1.25,
# although the same run says that it has "policy/v1". --kube-version changes nothing; --api-versions with the kind does.
#
# Seen: "group: true, kind: false" by default and with --kube-version 1.34.0; "group: true, kind: true" with --api-versions
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install helm from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge kubernetes-helm=4.1.1 >/dev/null 2>&1
mkdir -p chart/templates
printf 'apiVersion: v2\nname: probe\nversion: 1.0.0\n' >chart/Chart.yaml
cat >chart/templates/answer.yaml <<'Y'
apiVersion: v1
kind: ConfigMap
metadata: {name: answer}
data:
  {{- $versions := .Capabilities.APIVersions }}
  answer: "group: {{ $versions.Has "policy/v1" }}, kind: {{ $versions.Has "policy/v1/PodDisruptionBudget" }}"
Y
answer() { env/bin/helm template probe chart "$@" | sed -n 's/^  answer: "\(.*\)"/\1/p'; }
plain=$(answer)
versioned=$(answer --kube-version 1.34.0)
named=$(answer --api-versions policy/v1/PodDisruptionBudget)
printf '%s\n' "$plain" "$versioned" "$named"
[ "$plain" = "group: true, kind: false" ] && [ "$versioned" = "$plain" ] && [ "$named" = "group: true, kind: true" ]
