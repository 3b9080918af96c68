# Records the archives that class-archive.sh finds, and unpacks the native libraries beside the node's. Sourced by
# launch.sh. Every function needs find_java first.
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

# write_training_configurations DIRECTORY PORT: writes 1.properties and 2.properties for a cluster on loopback.
write_training_configurations() {
  local node
  for node in 1 2; do
    cat > "$1/$node.properties" << END || return
listenPort=$(($2 + 3 * node - 3))
bindAddress=127.0.0.1
raft.clusterId=00000000-0000-0000-0000-000000000001
raft.nodeId=$node
raft.peers=1=127.0.0.1:$2:$(($2 + 1)),2=127.0.0.1:$(($2 + 3)):$(($2 + 4))
raft.profile=fast
raft.dataDir=$(as_property "$1/data-$node")
raft.httpPort=$(($2 + 3 * node - 1))
END
  done
}

# start_recording_jvm LOG ARGUMENT...: starts a JVM in the background.
start_recording_jvm() {
  timeout -k 10 "$RECORDING_SECONDS_MAX" "$JAVA" -XX:+UseG1GC -Xmx256m -XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=2 \
    "${@:2}" > "$1" 2>&1 &
}

# fail_recording EXIT_CODE LOG
fail_recording() {
  local why
  case $1 in
    124) why="it took more than $RECORDING_SECONDS_MAX s" ;;
    137) why='it was killed, for lack of memory or time' ;;
    *) why=$(tail -n 1 "$2") ;;
  esac
  [[ $why != *TimeoutException ]] || why='the machine was too busy; run bin/record-classes when it is idle'
  die "no class archive was recorded, so nodes start more slowly: $why"
}

# run_recording_jvm LOG ARGUMENT...: waits for the JVM in a way that a signal can interrupt.
run_recording_jvm() {
  start_recording_jvm "$@"
  wait $! || fail_recording $? "$1"
}

# list_classes DIRECTORY: lists in node.list the classes of a training run, which ends with a restart of its two nodes,
# and in ns.list those of "ns status" on these nodes. The run also unpacks the native libraries into "native".
list_classes() {
  local port=$((30000 + RANDOM % 2700)) training # below the ports of outgoing connections, above those of clusters
  write_training_configurations "$1" "$port" && : > "$1/log" && : > "$1/tls.properties" || exit
  run_recording_jvm "$1/ns.log" "${LIBRARY_FLAGS[@]}" -cp "@$1/ns.path" "$NS_MAIN" keygen "$1/cluster.pem"
  start_recording_jvm "$1/log" "${NODE_FLAGS[@]}" "-XX:DumpLoadedClassList=$1/node.list" -cp "@$1/node.path" \
    "-Dtls.config.file=$1/tls.properties" io.github.raftns.namesrv.node.CdsTrainingRun "$1/native" "$1"/{1,2}.properties
  training=$!
  until (($(grep -c 'boot success' "$1/log") == 2)); do
    if ! kill -0 "$training" 2> /dev/null; then
      wait "$training" || fail_recording $? "$1/log"
      fail_recording 0 "$1/log"
    fi
    sleep 0.2
  done
  run_recording_jvm "$1/ns.log" "${LIBRARY_FLAGS[@]}" "-XX:DumpLoadedClassList=$1/ns.list" -cp "@$1/ns.path" \
    "$NS_MAIN" brokers --address "127.0.0.1:$port" --timeout 40s
  kill "$training"
  wait "$training" || (($? == 143)) || fail_recording 1 "$1/log"
}

# dump_classes PREFIX JVM_FLAG...: makes PREFIX.jsa from PREFIX.list and PREFIX.path. The JVM may crash on a lambda
# (JDK-8356324), so a dump that fails is repeated without the lambdas.
dump_classes() {
  local -a dump=("$1.log" "${@:2}" -Xshare:dump "-XX:SharedClassListFile=$1.kept" "-XX:SharedArchiveFile=$1.jsa"
    "-XX:ErrorFile=$1.crash" -XX:-CreateCoredumpOnCrash -cp "@$1.path")
  # An @cp line makes the JVM link a class. Once linked, picocli's classes of Java 5 are left out of the archive.
  grep -v '^@cp picocli/' "$1.list" > "$1.kept" || exit
  start_recording_jvm "${dump[@]}"
  if ! wait $!; then
    printf 'the JVM could not archive the lambdas; trying without them ...\n' >&2
    grep -v -e '^@cp picocli/' -e '^@lambda-proxy ' "$1.list" > "$1.kept" || exit
    run_recording_jvm "${dump[@]}"
  fi
}

# install_archive PREFIX ARCHIVE INPUTS: renames the files, because a running JVM may have mapped the former ones.
install_archive() {
  rm -f "$2.of" && mv -f "$1.jsa" "$2" && mv -f "$1.path" "$2.path" && describe_archive "$2" "$3" > "$2.of"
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
# EXIT trap, and holds a lock until then.
record_class_archives() {
  local classpath node_jars node_place node_inputs ns_place ns_inputs lock
  node_jars
  node_jars=$classpath
  ns_jars
  if ! node_place=$(recording_place "$node_jars") || ! ns_place=$(recording_place "$classpath"); then
    die "no class archive was recorded: you can write neither a cache nor $RAFTNS_HOME; run this as that folder's owner"
  fi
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
    rm -rf "$home" && mkdir "$home" || exit
    write_class_path "$node_jars" "$home/node.path" && write_class_path "$classpath" "$home/ns.path" || exit
    list_classes "$home"
    dump_classes "$home/node" "${NODE_FLAGS[@]}"
    dump_classes "$home/ns" "${LIBRARY_FLAGS[@]}"
    rm -rf "$node_place/$NODE_ARCHIVE".{of,native} && mv "$home/native" "$node_place/$NODE_ARCHIVE.native" &&
      install_archive "$home/node" "$node_place/$NODE_ARCHIVE" "$node_inputs" &&
      install_archive "$home/ns" "$ns_place/$NS_ARCHIVE" "$ns_inputs" || exit
  fi
  printf '%s\n' "$node_place/$NODE_ARCHIVE"
}
