#!/usr/bin/env bash
# MariaDB 11.8 (Debian 13): a Galera joiner that starts again after it was killed during a state snapshot transfer (SST).
#
# The SST script keeps its process id in wsrep_sst.pid in the data directory, and at its next start only asks whether some process
# has that id. A container counts ids from 1 again, and its volume keeps the file, so an unrelated process can have it.
# The script then waits 30 seconds, leaves the file, and fails, which ends the server.
#
# Seen: WSREP_SST: [ERROR] previous SST script still running...
#       exit code 114, and wsrep_sst.pid is still there
set -euo pipefail
folder=$(mktemp -d)
trap 'kill "${other:-}" 2>/dev/null || true; rm -rf "$folder"' EXIT
cd "$folder"
mkdir -p lists/partial root data
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
apt() {
  apt-get -qq -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$PWD/lists" -o Dir::State::status=/dev/null \
    -o Dir::Cache="$PWD" -o Dir::Cache::archives="$PWD/debs" -o Debug::NoLocking=1 -o APT::Sandbox::User="$(id -un)" -o Acquire::Languages=none "$@"
}
mkdir -p debs/partial
apt update
apt install --download-only --no-install-recommends 'mariadb-server=1:11.8.*'
for deb in debs/*.deb; do dpkg-deb -x "$deb" root; done
libraries=$(echo "$PWD"/root/usr/lib/*-linux-gnu)
mkdir bin
cp root/usr/bin/wsrep_sst_{common,rsync} bin
for program in my_print_defaults rsync; do
  echo "#!/bin/sh
exec $(echo "$libraries"/ld-linux*.so.?) --library-path $libraries $PWD/root/usr/bin/$program \"\$@\"" >bin/$program
  chmod +x bin/$program
done

sleep 300 &
other=$!
echo "$other" >data/wsrep_sst.pid
code=0
PATH=$PWD/bin:$PATH timeout 90 bin/wsrep_sst_rsync --role joiner --address 127.0.0.1:14444 --datadir "$PWD/data/" --parent $$ >log 2>&1 || code=$?
seen="$(grep -o 'WSREP_SST: \[ERROR\].*running\.\.\.' log || tail -n 3 log)
exit code $code, and $(ls data) is still there"
echo "$seen"
[ "$seen" = "WSREP_SST: [ERROR] previous SST script still running...
exit code 114, and wsrep_sst.pid is still there" ]
