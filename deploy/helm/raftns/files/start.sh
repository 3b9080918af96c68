#!/usr/bin/env bash
# Starts the node of a pod. It may found a cluster only before BOOTSTRAP_UNTIL, and does so from RESTORE_FILE if that
# exists.
set -euo pipefail

now=$(date -u +%FT%TZ)
if [[ $now < $BOOTSTRAP_UNTIL ]]; then
  export RAFTNS_RAFT_BOOTSTRAP=all
else
  export RAFTNS_RAFT_BOOTSTRAP=never
fi
echo "raft.bootstrap=$RAFTNS_RAFT_BOOTSTRAP, as it is $now and the chart's bootstrapUntil is $BOOTSTRAP_UNTIL"

if [[ -e $RESTORE_FILE ]]; then
  export RAFTNS_RAFT_RESTORE_FROM=$RESTORE_FILE
else
  # A node refuses this setting without a backup, and all pods share one environment.
  unset RAFTNS_RAFT_RESTORE_BROKERS
fi

exec mqnamesrv
