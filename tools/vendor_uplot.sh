#!/usr/bin/env bash
# Renew the copy of uPlot that the page of `quorate watch` draws its charts with: tools/vendor_uplot.sh [VERSION]. Needs npm.
set -euo pipefail
vendor=$(cd "$(dirname "$0")/.." && pwd)/src/quorate/watch/page/vendor
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

archive=$(cd "$work" && npm pack --silent "uplot@${1:-latest}") # npm checks the registry's checksum, and runs no scripts
tar -xzf "$work/$archive" -C "$work"
mkdir -p "$vendor"
cp "$work/package/dist/uPlot.iife.min.js" "$work/package/dist/uPlot.min.css" "$vendor"
{
  echo "uPlot.iife.min.js and uPlot.min.css are unchanged files of $archive from npm"
  echo "(sha256 $(sha256sum "$work/$archive" | cut -d' ' -f1)). tools/vendor_uplot.sh renews them."
  echo
  cat "$work/package/LICENSE"
} > "$vendor/uPlot.LICENSE.txt"
echo "$archive is in $vendor"
