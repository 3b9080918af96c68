# Holds the paths and functions that the scripts of the sandbox share.
# shellcheck shell=bash disable=SC2034

shopt -s globstar
PATH+=:/usr/sbin:/sbin

SCRIPTS=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
SANDBOX=$(readlink -m "${RAFTNS_SANDBOX:-$SCRIPTS/../../target/sandbox}")
DOWNLOADS=$SANDBOX/downloads
LOGS=$SANDBOX/logs
STATE=$SANDBOX/state

CONTROLLERS=(blkio cpu cpuacct cpuset devices freezer memory pids systemd)
PROMETHEUS=2.34.0
ROCKETMQ=5.5.0

die() {
  printf 'sandbox: %s\n' "$1" >&2
  exit 2
}

# await WHAT COMMAND...: repeats the command until it succeeds.
await() {
  local deadline=$((SECONDS + 180)) output
  until output=$("${@:2}" 2>&1); do
    ((SECONDS < deadline)) || die "waited three minutes for $1 ($output); see $LOGS"
    sleep 0.5
  done
}
