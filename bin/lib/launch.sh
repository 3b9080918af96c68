# Composes the command lines of ns and of a node. Every script in bin/ sources this file, in a checkout or in an unpacked
# release. Needs bash 4.4, coreutils and util-linux (flock, setsid).
#
# Environment
#   JAVA_HOME, MAVEN_HOME   used when set, otherwise java and mvn from PATH, or the Maven wrapper
#   JAVA_OPT, JAVA_OPT_EXT  more flags for a node's JVM, as in the stock scripts
#   RAFTNS_JAVA_OPTS        the same, after those
#   RAFTNS_HEAP             heap of a node, default 1g (512m under bin/cluster), or less under a memory limit
#   RAFTNS_BUILD=never      runs the jars that are there, and builds none
# For tests: run from these class paths instead of the built jars; nothing is built then.
#   RAFTNS_NS_CLASSPATH, RAFTNS_NODE_CLASSPATH, RAFTNS_NODE_MAIN
#
# shellcheck shell=bash

shopt -s globstar nullglob

RAFTNS_HOME=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.." && pwd)

# die MESSAGE [EXIT_CODE]: one line on stderr.
die() {
  printf '%s: %s\n' "${0##*/}" "$1" >&2
  exit "${2:-1}"
}

[[ $RAFTNS_HOME != *:* ]] || die "Java cannot load classes from a path with a colon; move or rename $RAFTNS_HOME"

# In the C locale, which services and containers often have, Java cannot open a path with characters outside ASCII.
if [[ $RAFTNS_HOME${HOME:-}${XDG_STATE_HOME:-}${XDG_CACHE_HOME:-}$PWD$* == *[![:ascii:]]* &&
  ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} =~ ^(C|POSIX)$ ]]; then
  export LC_ALL=C.UTF-8
fi

source "$RAFTNS_HOME/bin/lib/java.sh"
source "$RAFTNS_HOME/bin/lib/sizing.sh"
source "$RAFTNS_HOME/bin/lib/directories.sh"
source "$RAFTNS_HOME/bin/lib/class-archive.sh"
source "$RAFTNS_HOME/bin/lib/recording.sh"
if [[ -f $RAFTNS_HOME/pom.xml ]]; then
  source "$RAFTNS_HOME/bin/lib/checkout.sh"
else
  source "$RAFTNS_HOME/bin/lib/release.sh"
fi

NS_MAIN=io.github.raftns.cli.NsMain
NODE_MAIN=io.github.raftns.namesrv.node.NodeMain
# A JVM accepts a node's class archive only if it has these flags, as the one that recorded it had.
COMPILER_FLAGS=@$RAFTNS_HOME/bin/lib/compilers.jvm

# ns_command: sets NS to the command line that runs ns. Call drop_server_flags before running it.
ns_command() {
  local classpath=${RAFTNS_NS_CLASSPATH:-}
  local -a archive_flags=()
  find_java
  if [[ -z $classpath ]]; then
    ns_jars
    use_class_archive "$NS_ARCHIVE" || true
  fi
  # shellcheck disable=SC2034 # for the caller
  NS=(
    "$JAVA" "${LIBRARY_FLAGS[@]}" "${archive_flags[@]}"
    -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m -XX:+ExitOnOutOfMemoryError
    -cp "$classpath" "$NS_MAIN"
  )
}

# node_command DEFAULT_HEAP: sets NODE to the command line that runs one node, without its arguments.
node_command() {
  local classpath=${RAFTNS_NODE_CLASSPATH:-}
  local -a users processor_flags heap_size_flags archive_flags=()
  find_java
  user_flags
  sizing_flags "$1" "${users[@]}"
  if [[ -z $classpath ]]; then
    node_jars
    use_class_archive "$NODE_ARCHIVE" "${users[@]}" ||
      archive_flags=(-Draftns.lacksClassArchive=true) # the node logs it
  fi
  # HotSpot suspends threads by SIGUSR2, which JRaft takes for its dumps: a flight recording would see no Java code,
  # and have JRaft write a dump for each sample
  export _JAVA_SR_SIGNUM=${_JAVA_SR_SIGNUM:-40}
  # glibc would keep freed memory in eight arenas for each core.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  # shellcheck disable=SC2034 # for the caller
  NODE=(
    "$JAVA"
    "${NODE_FLAGS[@]}"
    -XX:+ExitOnOutOfMemoryError
    "@$RAFTNS_HOME/bin/lib/collector.jvm"
    "$COMPILER_FLAGS"
    "${processor_flags[@]}"
    "${archive_flags[@]}"
    "${users[@]}"
    "${heap_size_flags[@]}"
    -cp "$classpath"
    "${RAFTNS_NODE_MAIN:-$NODE_MAIN}"
  )
}
