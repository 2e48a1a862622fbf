#!/bin/bash
# Run pytest with these arguments on a real cluster. `make test-cluster` calls it; see README.md.
#   LAB=NAME       in a lab that is up
#   CONTEXT=NAME   on a disposable cluster of your kubeconfig
#   neither        in a new lab, which is taken down afterwards
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
export PATH=$PWD/.venv/bin:$PATH

if [[ -n ${LAB:-} && -n ${CONTEXT:-} ]]; then
  echo "Give LAB or CONTEXT, not both." >&2
  exit 2
elif [[ -n ${CONTEXT:-} ]]; then
  # The tests, and all that they start, get a kubeconfig that has no other cluster.
  kubeconfig=$(mktemp)
  trap 'rm -f "$kubeconfig"' EXIT
  kubectl config view --minify --flatten --context "$CONTEXT" >"$kubeconfig"
  KUBECONFIG=$kubeconfig QUORATE_TEST_CONTEXT=$CONTEXT pytest "$@"
  exit
elif [[ -z ${LAB:-} ]]; then
  LAB=test-$$
  tools/lab/lab.sh install
  # A second Ctrl-C must not leave half a lab.
  trap 'trap "" INT TERM HUP; tools/lab/lab.sh down "$LAB"' EXIT
  trap 'exit 130' INT TERM HUP
  tools/lab/lab.sh up "$LAB"
fi
tools/lab/lab.sh run "$LAB" pytest "$@"
