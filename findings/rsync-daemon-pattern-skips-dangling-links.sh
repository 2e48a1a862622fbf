#!/usr/bin/env bash
# rsync 3.4.4 (conda-forge), copying a folder with a file and a symbolic link whose target is not mounted, as pg_wal is in a copy Job.
#
# "folder/*" gives both when the shell expands it. When the daemon expands it, the link is left out, with exit code 0 and no message.
#
# Seen: "shell: file wal; daemon, folder: file wal; daemon, pattern: file"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge rsync=3.4.4 >/dev/null 2>&1
export PATH="$folder/env/bin:$PATH"
mkdir data
echo x >data/file
ln -s /elsewhere/wal data/wal
printf '%s\n' 'use chroot = no' 'munge symlinks = no' '[data]' "path = $folder/data" >conf
[ "$(id -u)" != 0 ] || printf '%s\n' 'uid = 0' 'gid = 0' >>conf
# The daemon runs behind a pipe, so nothing listens.
printf '#!/bin/sh\nexec rsync --config=%s/conf --server --daemon .\n' "$folder" >connect
chmod +x connect
rsync -a data/* shell/
rsync -a -e ./connect host::data/ whole/
rsync -a -e ./connect 'host::data/*' pattern/
names() { (cd "$1" && echo *); }
seen="shell: $(names shell); daemon, folder: $(names whole); daemon, pattern: $(names pattern)"
echo "$seen"
[ "$seen" = "shell: file wal; daemon, folder: file wal; daemon, pattern: file" ]
