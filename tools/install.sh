#!/bin/sh
# tools/install.sh             install uv into .tools/uv
# tools/install.sh OPTION...   install quorate into .venv, with the part of uv.lock that these options of `uv export` select
#
# PYTHON names the interpreter. The packages come from the index that uv or pip is configured for; their hashes are checked.
set -eu
cd "$(dirname "$0")/.."
python=${PYTHON:-python3}
uv=.tools/uv/bin/uv

fail() {
  echo "$*" >&2
  exit 1
}

install_uv() {
  rm -rf .tools/uv
  if "$python" -c 'import ensurepip' 2> /dev/null; then
    "$python" -m venv .tools/uv
    .tools/uv/bin/pip install --quiet --disable-pip-version-check uv
  elif "$python" -c 'import pip' 2> /dev/null; then
    "$python" -m pip install --quiet --disable-pip-version-check --target .tools/uv uv
  elif own=$(command -v uv); then
    mkdir -p .tools/uv/bin
    ln -s "$own" "$uv"
  else
    fail "$python has neither ensurepip nor pip. On Debian and Ubuntu: sudo apt install python3-venv"
  fi
}

# uv takes a fifth of the time of pip, but does not read pip's configuration, such as a mirror or its certificate.
install() {
  "$uv" pip install --quiet --python .venv/bin/python --no-deps "$@" && return
  echo "uv has failed; trying pip ..." >&2
  with_pip=$python
  [ ! -x .tools/uv/bin/pip ] || with_pip=.tools/uv/bin/python
  "$with_pip" -m pip --python .venv/bin/python install --quiet --disable-pip-version-check --no-deps "$@"
}

"$python" -c 'import sys; sys.exit(sys.version_info < (3, 11))' \
  || fail "Quorate needs Python 3.11 or later. Name one: make PYTHON=python3.12 ..."
[ -x "$uv" ] || install_uv
[ $# -gt 0 ] || exit 0

[ -x .venv/bin/python ] || "$python" -m venv --without-pip .venv
"$uv" export --quiet --frozen --python .venv/bin/python --no-emit-project "$@" > .venv/locked.txt
install --require-hashes --requirement .venv/locked.txt
install --editable .
.venv/bin/python -m compileall -q src # an editable install compiles nothing, and some environments keep no bytecode
