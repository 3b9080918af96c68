# Records the archives that class-archive.sh finds, and unpacks the native libraries beside the node's. Sourced by
# launch.sh. Every function needs find_java first.
#
# The JVM records what one node and a few commands of ns use. It could also write an archive when a program ends
# (-XX:+AutoCreateSharedArchive), but that delays a node's stop by seconds, and ns starts a tenth later from it.
#
# shellcheck shell=bash

RECORDING_SECONDS_MAX=300

# recording_place CLASSPATH: prints the directory for the archive, and fails if this user can write none.
recording_place() {
  local place places
  archive_places "$1"
  for place in "${places[@]}"; do
    if may_write "$place"; then
      printf '%s' "$place"
      return 0
    fi
  done
  return 1
}

# ordered_class_path CLASSPATH: prints the jars in the order of a recording.
ordered_class_path() {
  local libraries=${1#*:} joined=${1%%:*} jar LC_ALL=C
  for jar in "${libraries%\*}"*.jar; do
    [[ $jar == "${1%%:*}" ]] || joined+=:$jar
  done
  printf '%s' "$joined"
}

# write_class_path CLASSPATH FILE: writes the jars as one argument for "java @FILE".
write_class_path() {
  local joined
  joined=$(ordered_class_path "$1")
  joined=${joined//\\/\\\\}
  printf '"%s"\n' "${joined//\"/\\\"}" > "$2"
}

# start_recording_jvm MODE PREFIX ARGUMENT...: starts a JVM in the background, on the jars in PREFIX.path. It records or
# reads PREFIX.conf, and prints to PREFIX.log. The archive gets no profiles, because compiling by them makes a start
# slower on two cores, and no machine code, because an image may run on another processor.
start_recording_jvm() {
  timeout -k "$RECORDING_SECONDS_MAX" "$RECORDING_SECONDS_MAX" "$JAVA" -XX:+UseG1GC -Xmx256m -XX:TieredStopAtLevel=1 \
    -XX:ActiveProcessorCount=2 -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:-AOTAdapterCaching \
    '-Xlog:aot*=error' "-XX:AOTMode=$1" "-XX:AOTConfiguration=$2.conf" -XX:-CreateCoredumpOnCrash \
    -cp "@$2.path" "${@:3}" > "$2.log" 2>&1 &
}

# fail_recording EXIT_CODE PREFIX
fail_recording() {
  local why
  case $1 in
    124) why="it took more than $RECORDING_SECONDS_MAX s" ;;
    137) why='it was killed, for lack of memory or time' ;;
    *) why=$(grep -v -e 'AOTConfiguration recorded' -e '^[[:space:]]' "$2.log" | tail -n 1) || true ;;
  esac
  die "no class archive was recorded, so nodes start more slowly: $why"
}

# run_recording_jvm MODE PREFIX ARGUMENT...: waits for the JVM in a way that a signal can interrupt.
run_recording_jvm() {
  start_recording_jvm "$@"
  wait $! || fail_recording $? "$2"
}

# train PORT: runs a node on loopback and NsTraining against it, which leaves node.conf and ns.conf in the working
# directory. The node has a cluster key, as one with peers does.
train() {
  local node
  "$JAVA" -XX:+UseG1GC -Xmx256m -cp @ns.path "$NS_MAIN" keygen > ns.log 2>&1 || fail_recording $? ns
  cat > node.properties << END || exit
listenPort=$1
bindAddress=127.0.0.1
raft.clusterId=00000000-0000-0000-0000-000000000001
raft.nodeId=1
raft.peers=1=127.0.0.1:$1:$(($1 + 1))
raft.httpPort=$(($1 + 2))
raft.dataDir=data
END
  : > tls.properties && : > node.log || exit
  start_recording_jvm record node "${NODE_FLAGS[@]}" "$COMPILER_FLAGS" -Dtls.config.file=tls.properties \
    "$NODE_MAIN" -c node.properties
  node=$!
  until grep -q 'boot success' node.log; do # before that, the port may be that of another server
    if ! kill -0 "$node" 2> /dev/null; then
      wait "$node" || fail_recording $? node
      fail_recording 0 node
    fi
    sleep 0.2
  done
  run_recording_jvm record ns "${LIBRARY_FLAGS[@]}" io.github.raftns.cli.NsTraining \
    "127.0.0.1:$1" "127.0.0.1:$(($1 + 2))"
  kill "$node"
  wait "$node" || (($? == 143)) || fail_recording 1 node
}

# install_archive PREFIX ARCHIVE INPUTS: renames the files, because a running JVM may have mapped the former ones.
install_archive() {
  rm -f "$2.of" && mv -f "$1.aot" "$2" && mv -f "$1.path" "$2.path" && describe_archive "$2" "$3" > "$2.of"
}

# remove_former_caches PLACE: if that is in the user's cache, links it to this installation, and removes the caches of
# installations that are gone.
remove_former_caches() {
  local link
  [[ $1 != "$RAFTNS_HOME"/lib && $1 != "$RAFTNS_HOME"/*/target ]] || return 0
  ln -sfn "$RAFTNS_HOME" "$1/installation"
  for link in "${1%/*}"/*/installation; do
    if [[ -L $link && ! -e $link ]]; then
      rm -rf "${link%/*}"
    fi
  done
}

# record_class_archives: records the archives unless they fit, and prints the path of the node's. It sets the shell's
# EXIT trap and working directory, and holds a lock until then.
record_class_archives() {
  local classpath node_jars node_place node_inputs ns_place ns_inputs lock
  node_jars
  node_jars=$classpath
  ns_jars
  if ! node_place=$(recording_place "$node_jars") || ! ns_place=$(recording_place "$classpath"); then
    die "no class archive was recorded: you can write neither $RAFTNS_HOME nor a cache that is closed to others; run this as that folder's owner"
  fi
  umask o-w # see is_trusted
  mkdir -p "$node_place" "$ns_place" && exec {lock}< "$node_place" && flock "$lock" || exit
  node_inputs=$(archive_inputs "$node_jars") ns_inputs=$(archive_inputs "$classpath")
  if ! was_recorded "$node_place/$NODE_ARCHIVE" "$node_inputs" || ! was_recorded "$ns_place/$NS_ARCHIVE" "$ns_inputs"; then
    printf 'recording the class archive that speeds up node starts ...\n' >&2
    home=$node_place/recording
    # shellcheck disable=SC2046 # one word a process
    trap '{ kill $(jobs -p) || true; wait; } 2> /dev/null; rm -rf "$home"' EXIT
    remove_former_caches "$node_place"
    # These configure the caller's node and ns, and name their data, peers, keys, log and supervisor.
    unset "${!RAFTNS_@}" "${!NS_TLS@}" NS_CREDENTIALS NS_TOKEN_FILE NOTIFY_SOCKET JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS
    drop_server_flags
    rm -rf "$home" && mkdir "$home" && cd "$home" || exit
    write_class_path "$node_jars" node.path && write_class_path "$classpath" ns.path || exit
    train $((30000 + RANDOM % 2700)) # below the ports of outgoing connections, above those of clusters
    run_recording_jvm create node "${NODE_FLAGS[@]}" "$COMPILER_FLAGS" -XX:AOTCache=node.aot
    run_recording_jvm create ns "${LIBRARY_FLAGS[@]}" -XX:AOTCache=ns.aot
    "$JAVA" -XX:+UseG1GC -Xmx256m -cp @node.path io.github.raftns.namesrv.replication.disk.NativeLibraries native \
      > node.log 2>&1 || fail_recording $? node
    rm -rf "$node_place/$NODE_ARCHIVE".{of,native} && mv native "$node_place/$NODE_ARCHIVE.native" &&
      install_archive node "$node_place/$NODE_ARCHIVE" "$node_inputs" &&
      install_archive ns "$ns_place/$NS_ARCHIVE" "$ns_inputs" || exit
  fi
  printf '%s\n' "$node_place/$NODE_ARCHIVE"
}
