# Composes the command lines of ns and of a node. Every script in bin/ sources this file, in a checkout or in an unpacked
# release. Needs bash 4.4, coreutils and util-linux (flock, setsid).
#
# Environment
#   JAVA_HOME, MAVEN_HOME   used when set, otherwise java and mvn from PATH
#   JAVA_OPT_EXT            more flags for a node's JVM (the stock scripts' name for it)
#   RAFTNS_JAVA_OPTS        the same, after JAVA_OPT_EXT
#   RAFTNS_HEAP             heap of a node, default 1g (512m under bin/cluster)
#   RAFTNS_BUILD=never      runs the jars and the class archive that are there, and makes neither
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
if [[ $RAFTNS_HOME${HOME:-}$PWD$* == *[![:ascii:]]* && ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} =~ ^(C|POSIX)$ ]]; then
  export LC_ALL=C.UTF-8
fi

# shellcheck source=bin/lib/java.sh
source "$RAFTNS_HOME/bin/lib/java.sh"
# shellcheck source=bin/lib/directories.sh
source "$RAFTNS_HOME/bin/lib/directories.sh"
# shellcheck source=bin/lib/class-archive.sh
source "$RAFTNS_HOME/bin/lib/class-archive.sh"
if [[ -f $RAFTNS_HOME/pom.xml ]]; then
  # shellcheck source=bin/lib/checkout.sh
  source "$RAFTNS_HOME/bin/lib/checkout.sh"
else
  # shellcheck source=bin/lib/release.sh
  source "$RAFTNS_HOME/bin/lib/release.sh"
fi

# ns_command: sets NS to the command line that runs ns.
ns_command() {
  local classpath=${RAFTNS_NS_CLASSPATH:-}
  find_java
  if [[ -z $classpath ]]; then
    ns_jars
  fi
  # shellcheck disable=SC2034 # for the caller
  NS=(
    "$JAVA" "${LIBRARY_FLAGS[@]}"
    -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xmx512m -XX:+ExitOnOutOfMemoryError
    -cp "$classpath" io.github.raftns.client.cli.NsMain
  )
}

has_huge_pages() {
  local modes=/sys/kernel/mm/transparent_hugepage/enabled
  [[ -r $modes && $(< "$modes") != *'[never]'* ]]
}

# node_command DEFAULT_HEAP [BUILD]: sets NODE to the command line that runs one node, without its arguments. A missing
# class archive is recorded first, unless BUILD, by default RAFTNS_BUILD, is "never".
node_command() {
  local classpath=${RAFTNS_NODE_CLASSPATH:-} heap=${RAFTNS_HEAP:-$1} archive word
  local -a users tuning=()
  find_java
  read -r -d '' -a users <<< "${JAVA_OPT_EXT:-} ${RAFTNS_JAVA_OPTS:-}" || true # it wants a NUL at the end, and goes over lines so
  if [[ -z $classpath ]]; then
    node_jars
    if [[ ${2:-${RAFTNS_BUILD:-}} != never ]]; then
      ensure_class_archive "$classpath"
    fi
    if archive=$(find_class_archive "$classpath"); then
      # The JVM ignores an archive that does not fit, and need not say so.
      tuning+=("-XX:SharedArchiveFile=$archive" '-Xlog:cds*=off')
    fi
  fi
  local collector=-XX:+UseG1GC # on a single core the JVM would take one with long pauses
  for word in "${users[@]}"; do
    if [[ $word == -XX:+Use*GC ]]; then
      collector=''
    elif [[ $word == -Xmx* ]]; then
      heap=${word#-Xmx} # or the JVM would not start with a maximum below the initial size
    fi
  done
  if ! has_huge_pages; then
    tuning+=(-XX:-UseTransparentHugePages) # collector.jvm asks for them, and newer JVMs warn if the kernel has none
  fi
  # HotSpot suspends threads by SIGUSR2, which JRaft takes for its dumps: a flight recording would see no Java code,
  # and have JRaft write a dump for each sample
  export _JAVA_SR_SIGNUM=${_JAVA_SR_SIGNUM:-40}
  # shellcheck disable=SC2034 # for the caller
  NODE=(
    "$JAVA"
    "${NODE_FLAGS[@]}"
    -XX:+ExitOnOutOfMemoryError
    "@$RAFTNS_HOME/bin/lib/collector.jvm"
    "-Xms$heap" "-Xmx$heap"
    ${collector:+"$collector"}
    "${tuning[@]}"
    "${users[@]}"
    -cp "$classpath"
    "${RAFTNS_NODE_MAIN:-io.github.raftns.namesrv.node.NodeMain}"
  )
}
