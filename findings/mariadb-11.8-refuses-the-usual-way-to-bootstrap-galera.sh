#!/usr/bin/env bash
# MariaDB 11.8 with Galera 26.4 (Debian 13), with the default settings, and the statement that restores a lost quorum.
#
# Runbooks for Galera say SET GLOBAL wsrep_provider_options='pc.bootstrap=YES', which works with MariaDB 10.11. Here the plugin
# wsrep-provider is loaded by default, and the statement fails. The option has a variable of its own instead.
#
# Seen: ERROR 1210 (HY000) at line 1: wsrep_provider_options cannot be changed while the wsrep-provider plugin is loaded
#       wsrep_provider_pc_bootstrap: accepted
set -euo pipefail
folder=$(mktemp -d)
trap 'kill -KILL "${server:-}" 2>/dev/null || true; rm -rf "$folder"' EXIT
cd "$folder"
mkdir -p lists/partial debs/partial root data data/mysql
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
apt() {
  apt-get -qq -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$PWD/lists" -o Dir::State::status=/dev/null \
    -o Dir::Cache="$PWD" -o Dir::Cache::archives="$PWD/debs" -o Debug::NoLocking=1 -o APT::Sandbox::User="$(id -un)" -o Acquire::Languages=none "$@"
}
apt update
apt install --download-only --no-install-recommends 'mariadb-server-core=1:11.8.*' mariadb-client-core 'galera-4=26.4.*'
for deb in debs/*.deb; do dpkg-deb -x "$deb" root; done
libraries=$(echo "$PWD"/root/usr/lib/*-linux-gnu)
run=("$libraries"/ld-linux*.so.? --library-path "$libraries")

"${run[@]}" root/usr/sbin/mariadbd --no-defaults --user="$(id -un)" --datadir="$PWD/data" --socket="$PWD/socket" --skip-grant-tables --skip-networking \
  --binlog-format=row --wsrep-on --wsrep-provider="$(find "$PWD/root" -type f -name libgalera_smm.so)" --wsrep-cluster-address=gcomm:// \
  --wsrep-node-address=127.0.0.1 --wsrep-provider-options='gmcast.listen_addr=tcp://127.0.0.1:14567;gcache.size=8M' \
  >log 2>&1 &
server=$!
disown
sql() { "${run[@]}" root/usr/bin/mariadb --no-defaults --socket=socket --skip-ssl -e "$1" 2>&1; }
for _ in $(seq 120); do sql 'SELECT 1' >/dev/null && break || { kill -0 "$server" || { tail log; exit 1; }; sleep 1; }; done

seen=$(
  sql "SET GLOBAL wsrep_provider_options='pc.bootstrap=YES'" | tail -n 1
  sql "SET GLOBAL wsrep_provider_pc_bootstrap=1" && echo "wsrep_provider_pc_bootstrap: accepted"
) || true
echo "$seen"
[ "$seen" = "ERROR 1210 (HY000) at line 1: wsrep_provider_options cannot be changed while the wsrep-provider plugin is loaded
wsrep_provider_pc_bootstrap: accepted" ]
