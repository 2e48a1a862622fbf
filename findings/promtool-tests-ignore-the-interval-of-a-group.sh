#!/usr/bin/env bash
# promtool 2.53.3 (Debian 13, fetched with apt and only unpacked): `promtool test rules`.
#
# A unit test evaluates every group at its own evaluation_interval, whatever `interval` the group has. Prometheus obeys the group.
# So a rule that counts recorded samples, as an outage in seconds is counted, gives another number in the test than in production.
#
# Seen: a group with "interval: 5m" has recorded 10 samples after 9 minutes, where Prometheus would have 2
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
cat >rules.yaml <<'Y'
groups:
- {name: slow, interval: 5m, rules: [{record: one, expr: vector(1)}]}
Y
cat >test.yaml <<'Y'
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- interval: 1m
  promql_expr_test:
  - {expr: "count_over_time(one[1h])", eval_time: 9m, exp_samples: [{labels: "{}", value: 10}]}
Y
usr/bin/promtool test rules test.yaml
