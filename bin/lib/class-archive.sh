# Records and finds the class data sharing archive, which shortens a node's start. A start never records one.
# Sourced by launch.sh. Every function needs find_java first, and takes a node's class path: "JAR:DIRECTORY/*".
#
# An archive fits one set of jars and one JVM, and the file classes.jsa.of beside it says which. It lies beside the
# node's jar, or, if this user cannot write there, in the user's cache. It never lies in a shared directory such as /tmp,
# because the JVM runs what it holds.
#
# shellcheck shell=bash

RECORDING_SECONDS_MAX=180

# archive_inputs CLASSPATH: prints a checksum of the JVM and the jars.
archive_inputs() {
  local libraries=${1#*:}
  stat -Lc '%n %s %Y' "$(readlink -f "$JAVA")" "${1%%:*}" "${libraries%\*}"*.jar | LC_ALL=C sort | cksum
}

# archive_places CLASSPATH: sets places to the directories that may hold the archive, the preferred one first.
archive_places() {
  local jar=${1%%:*} installation cache
  places=("${jar%/*}")
  installation=$(cksum <<< "$RAFTNS_HOME")
  if cache=$(user_directory "${XDG_CACHE_HOME:-}" .cache "${installation%% *}"); then
    places+=("$cache")
  fi
}

# was_recorded DIRECTORY INPUTS: whether the archive there was recorded from these inputs.
was_recorded() {
  [[ -r $1/classes.jsa.of && $(< "$1/classes.jsa.of") == "$2" ]]
}

# find_class_archive CLASSPATH: prints the archive that fits, and fails when there is none.
find_class_archive() {
  local inputs place places
  inputs=$(archive_inputs "$1")
  archive_places "$1"
  for place in "${places[@]}"; do
    if was_recorded "$place" "$inputs" && [[ -r $place/classes.jsa ]]; then
      printf '%s' "$place/classes.jsa"
      return 0
    fi
  done
  return 1
}

# record_class_archive CLASSPATH DIRECTORY: records the classes of a short training run of two nodes on loopback. The
# archive is moved into place only when complete, because a JVM crashes on a partial one.
record_class_archive() (
  local archive=$2/classes.jsa inputs home lock training='' port node peers code=0 why
  mkdir -p "$2" && exec {lock}< "$2" && flock "$lock" || exit
  inputs=$(archive_inputs "$1")
  if was_recorded "$2" "$inputs" && [[ -f $archive ]]; then
    exit 0
  fi
  home=$(mktemp -d "$archive.XXXXXX") || exit
  trap '[[ -z $training ]] || { kill "$training"; wait "$training"; } 2> /dev/null; rm -rf "$home"' EXIT
  printf 'recording the class archive that speeds up node starts ...\n' >&2
  port=$((30000 + RANDOM % 2700)) # below those that outgoing connections get, above those of clusters and tests
  peers=1=127.0.0.1:$port:$((port + 1)),2=127.0.0.1:$((port + 3)):$((port + 4))
  for node in 1 2; do
    cat > "$home/$node.properties" << END || exit
listenPort=$((port + 3 * node - 3))
bindAddress=127.0.0.1
raft.clusterId=00000000-0000-0000-0000-000000000001
raft.nodeId=$node
raft.peers=$peers
raft.profile=fast
raft.dataDir=$(as_property "$home/data-$node")
raft.httpPort=$((port + 3 * node - 1))
END
  done
  (
    unset "${!RAFTNS_@}" # they configure the caller's node, and name its data, its peers and its log
    exec timeout -k 10 "$RECORDING_SECONDS_MAX" "$JAVA" "${NODE_FLAGS[@]}" -XX:+UseG1GC -Xmx256m \
      "-XX:ArchiveClassesAtExit=$home/classes" '-Xlog:cds*=off' \
      -cp "$1" io.github.raftns.namesrv.node.CdsTrainingRun "$home"/{1,2}.properties
  ) > "$home/log" 2>&1 &
  training=$!
  wait "$training" || code=$?
  training=''
  if ((code != 0)) || [[ ! -s $home/classes ]]; then
    case $code in
      124) why="the training run took more than $RECORDING_SECONDS_MAX s" ;;
      137) why='the training run was killed, for lack of memory or time' ;;
      *) why=$(tail -n 1 "$home/log") ;;
    esac
    die "no class archive was recorded, so nodes start more slowly: $why"
  fi
  mv -f "$home/classes" "$archive" && printf '%s\n' "$inputs" > "$archive.of"
)
