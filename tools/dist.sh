#!/usr/bin/env bash
# Build the sdist and from it the wheel into dist/, and use the wheel as a user would. Needs uv: `make dist` installs it.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
fail() { echo "tools/dist.sh: $*" >&2; exit 1; }

rm -f dist/quorate-*
uv build --quiet
uvx --quiet twine check --strict dist/quorate-*
wheel=$(echo "$root"/dist/quorate-*.whl)

# Data files and the page of `quorate watch` are read late, so no command below would miss all of them.
missing=$(comm -23 <(cd src && git ls-files quorate | sort) <(uv run --quiet --no-project python -m zipfile -l "$wheel" | cut -d' ' -f1 | sort))
[ -z "$missing" ] || fail "the wheel lacks $missing"

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp examples/spoiled/etcd-no-budget.yaml examples/broken-rollback.tar.xz "$folder"
cd "$folder"
export QUORATE_CACHE_DIR=$folder/cache

# expect EXIT_CODE TEXT COMMAND...
expect() {
  local code=0 output
  output=$(uvx --quiet --from "${from:-$wheel}" "${@:3}" 2>&1) || code=$?
  [[ $code = "$1" && $output = *"$2"* ]] || fail "${*:3}: expected exit code $1 and \"$2\", got $code and: $output"
  echo "ok: ${*:3}"
}
expect 1 budget-missing quorate audit etcd-no-budget.yaml --check budget-missing
expect 1 PodDisruptionBudget quorate rehearse etcd-no-budget.yaml --drill node-drain
expect 1 '"verdict": "problem"' quorate diagnose -A --dump broken-rollback.tar.xz -o json
expect 0 '"AuditReport"' quorate --schema
expect 0 'Usage: kubectl quorate audit' kubectl-quorate audit --help
expect 0 rehearse kubectl_complete-quorate re
expect 2 'quorate[mcp]' quorate mcp

cat > client.py <<'END'
import asyncio
from mcp import Client, StdioServerParameters

async def main():
    server = StdioServerParameters(command="quorate", args=["mcp", "--dump", "broken-rollback.tar.xz"])
    async with Client(server) as client:
        print((await client.call_tool("diagnose", {"target": "statefulset/db"})).content[0].text)

asyncio.run(main())
END
from="quorate[mcp] @ file://$wheel" expect 0 'A problem was found' python client.py
