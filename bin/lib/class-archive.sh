# Finds the class data sharing archives, which shorten the start of a node and of ns. recording.sh writes them. Sourced by
# launch.sh. Every function needs find_java first. CLASSPATH is "JAR:DIRECTORY/*".
#
# An archive fits one set of jars and one JVM, and the file ARCHIVE.of beside it says which. ARCHIVE.path lists the jars
# in the order that the JVM insists on; a wildcard gives another order on another file system. An archive lies beside the
# program's jar, or, if this user cannot write there, in the user's cache. It never lies in a shared directory such as
# /tmp, because the JVM runs what it holds.
#
# Java 17 gains little from an archive if the path of the jars has a space.
#
# shellcheck shell=bash

# shellcheck disable=SC2034 # for launch.sh and recording.sh
NODE_ARCHIVE=classes.jsa NS_ARCHIVE=ns-classes.jsa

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

# describe_archive ARCHIVE INPUTS: prints the content of ARCHIVE.of. The sizes reveal an interrupted copy.
describe_archive() {
  printf '%s\n' "$2"
  stat -Lc %s "$1" "$1.path"
}

# was_recorded ARCHIVE INPUTS: whether the archive is whole, and was recorded from these inputs.
was_recorded() {
  [[ -r $1 && -r $1.path && -r $1.of && $(< "$1.of") == "$(describe_archive "$1" "$2")" ]]
}

# find_class_archive NAME CLASSPATH: prints the archive that fits, and fails when there is none.
find_class_archive() {
  local inputs place places
  inputs=$(archive_inputs "$2" 2> /dev/null) || return 1 # no archive fits if a jar is missing, which the JVM reports
  archive_places "$2"
  for place in "${places[@]}"; do
    if was_recorded "$place/$1" "$inputs"; then
      printf '%s' "$place/$1"
      return 0
    fi
  done
  return 1
}

# use_class_archive ARCHIVE: sets archive_flags, and classpath to the one that the archive was recorded with.
use_class_archive() {
  # shellcheck disable=SC2034 # the caller's variables
  classpath=@$1.path archive_flags=(
    "-XX:SharedArchiveFile=$1"
    # The JVM ignores an archive that does not fit its other flags, and need not say so.
    '-Xlog:cds*=off'
    # At a random address, the JVM would rewrite the whole archive, which takes time and 25 MiB of private memory.
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
  )
  if [[ -d $1.native ]]; then
    # RocksDB and Netty look here first, and would otherwise unpack their libraries at each start.
    archive_flags+=("-Djava.library.path=$1.native${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}")
  fi
}
