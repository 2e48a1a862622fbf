#!/bin/bash
# The --fault-command of `quorate rehearse --live` for a lab. Run Quorate through `lab.sh run NAME`, which names the lab.
set -eu
on_node() { "$(dirname "$0")/lab.sh" node "$QUORATE_LAB_NAME" "${node#node}" "$@"; }
# A container that has ended since needs no signal.
signal() { for id in "${@:2}"; do on_node run ctr -n k8s.io task kill --all -s "$1" "$id" || [[ $1 == CONT ]]; done; }
node=${2:-}
case $1 in
  list) echo power-off power-on cut heal kill freeze thaw ;;
  power-off) on_node poweroff ;;
  # A node that runs is left alone. The processes of one that boots must not keep the caller's pipes open.
  power-on) if on_node run true 2>/dev/null; then on_node heal; else on_node poweron >/dev/null 2>&1; fi ;;
  cut | heal) on_node "$1" ;;
  kill) signal KILL "${@:3}" ;;
  freeze) signal STOP "${@:3}" ;;
  thaw) signal CONT "${@:3}" ;;
  *) echo "no such action: $1" >&2; exit 2 ;;
esac
