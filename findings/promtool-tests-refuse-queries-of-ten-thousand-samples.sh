#!/usr/bin/env bash
# promtool 2.53.3 (Debian 13, fetched with apt and only unpacked): `promtool test rules`.
#
# The engine of a unit test may hold 10,000 samples, that of Prometheus 50 million, and no option changes it. So a rule that
# Prometheus evaluates without effort, such as the average of one series over four days at 30 s, cannot be tested.
#
# Seen: 3 days (8,641 samples) pass; 4 days fail with "query processing would load too many samples into memory"
set -euo pipefail
mirror=$(apt-get indextargets --format '$(REPO_URI)' | awk '/\/debian\/$/ && !seen++') || true
[ -n "$mirror" ] || { echo "needs apt with a mirror of Debian, to fetch promtool"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
mkdir -p lists/partial cache/archives/partial
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
apt() {
  apt-get -qq -o Dir::Etc::SourceList="$folder/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$folder/lists" \
    -o Dir::Cache="$folder/cache" -o Acquire::Languages=none -o APT::Sandbox::User= "$@"
}
apt update
apt download 'promtool=2.53.3+ds1-2'
dpkg -x promtool_*.deb .
average_over() {
  cat >test.yaml <<Y
evaluation_interval: 4d
tests:
- interval: 30s
  input_series: [{series: one, values: 1x11520}]
  promql_expr_test:
  - {expr: "avg_over_time(one[$1])", eval_time: 4d, exp_samples: [{labels: "{}", value: 1}]}
Y
  usr/bin/promtool test rules test.yaml 2>&1
}
average_over 3d
seen=$(average_over 4d || true)
echo "$seen"
[[ $seen == *"would load too many samples"* ]]
