#!/usr/bin/env bash
# kubernetes.sh [FOLDER]: put the programs of Kubernetes and etcd into FOLDER/bin, by default .tools/kubernetes/bin, for the lab and for
# the tests that compare with a real control plane. It takes conda-forge's builds, by micromamba or conda. Without either, those tests skip.
set -euo pipefail
target=${1:-$(cd "$(dirname "$0")/.." && pwd)/.tools/kubernetes}
[ -x "$target/bin/kube-apiserver" ] && exit 0
installer=$(command -v micromamba || command -v mamba || command -v conda) || { echo "no micromamba, mamba or conda"; exit 1; }
"$installer" create -y -q -p "$target" --override-channels -c conda-forge kubernetes-{server,node,client}=1.34.3 etcd > /dev/null
"$target/bin/kube-apiserver" --version
