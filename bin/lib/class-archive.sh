# Finds the class archives, which are the JVM's AOT caches for a node and for ns. recording.sh writes them. Sourced by
# launch.sh. Every function needs find_java first. CLASSPATH is "JAR:DIRECTORY/*".
#
# An archive fits one set of jars and one JVM, and the file ARCHIVE.of beside it says which. ARCHIVE.path lists the jars
# in the order that the JVM insists on; a wildcard gives another order on another file system. An archive lies beside the
# program's jar, or, if this user cannot write there, in the user's cache. It never lies in a shared directory such as
# /tmp, because the JVM runs what it holds.
#
# shellcheck shell=bash

# shellcheck disable=SC2034 # for launch.sh and recording.sh
NODE_ARCHIVE=node.aot NS_ARCHIVE=ns.aot

# archive_inputs CLASSPATH: prints a checksum of the JVM and the jars.
archive_inputs() {
  local libraries=${1#*:}
  stat -Lc '%n %s %Y' "$(readlink -f "$JAVA")" "${1%%:*}" "${libraries%\*}"*.jar | LC_ALL=C sort | cksum
}

# is_trusted PATH...: whether those that exist belong to this user or to root, and are closed to strangers' writes. HOME
# may be that of another user.
is_trusted() {
  [[ $(stat -L --printf '%u:%a,' "$@" 2> /dev/null) =~ ^((0|$EUID):[0-7]*[0145],)*$ ]]
}

# archive_places CLASSPATH: sets places to the directories that may hold the archive, the preferred one first.
archive_places() {
  local jar=${1%%:*} installation cache
  places=("${jar%/*}")
  installation=$(cksum <<< "$RAFTNS_HOME")
  if cache=$(user_directory "${XDG_CACHE_HOME:-}" .cache "${installation%% *}") && is_trusted "$cache"; then
    places+=("$cache")
  fi
}

# describe_archive ARCHIVE INPUTS: prints the content of ARCHIVE.of. The JVM's own checks do not replace the checksum:
# with some bytes changed it crashes, and with -XX:+VerifySharedSpaces it refuses to start. Nor does it tell a node that
# it has ignored an archive that is out of date.
describe_archive() {
  printf '%s\n' "$2"
  (cd "${1%/*}" && LC_ALL=C && cksum "${1##*/}"{,.path,.native/*})
}

# was_recorded ARCHIVE INPUTS: whether the archive is whole and was recorded from these inputs. Whoever may write beside
# the jars could also replace them, so the owner of the files counts only in the cache.
was_recorded() {
  [[ ${1%/*} == */lib || ${1%/*} == */target ]] || is_trusted "$1"* "$1".native/* || return 1
  [[ -r $1.of && $(< "$1.of") == "$(describe_archive "$1" "$2")" ]]
} 2> /dev/null

# forbids_archive USER_FLAG...: whether the JVM may get a flag beside which it refuses to start with an AOT cache. A
# file of flags may hold one.
forbids_archive() {
  local flag unknown='-Xshare:off|@.+|-XX:(VMOptionsFile|Flags)=.+'
  for flag in "$@"; do
    [[ ! $flag =~ ^($unknown|$ARCHIVE_FLAG)$ ]] || return 0
  done
  inherits "$unknown"
}

# use_class_archive NAME USER_FLAG...: finds the archive that fits classpath, and fails when there is none. Adds to
# archive_flags. Unless the user's flags forbid the archive, sets classpath to the one that it was recorded with.
use_class_archive() {
  local inputs place places taken archive=''
  inputs=$(archive_inputs "$classpath" 2> /dev/null) || return 1 # a jar is missing, which the JVM reports
  archive_places "$classpath"
  for place in "${places[@]}"; do
    was_recorded "$place/$1" "$inputs" && archive=$place/$1 && break
  done
  [[ -n $archive ]] || return 1
  if [[ -d $archive.native ]]; then
    # RocksDB and Netty look here first, and would otherwise unpack their libraries at each start.
    archive_flags+=("-Djava.library.path=$archive.native${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}")
  fi
  ! forbids_archive "${@:2}" || return 0
  # shellcheck disable=SC2034 # for the caller
  classpath=@$archive.path archive_flags+=(
    "-XX:AOTCache=$archive"
    # The JVM ignores an archive that does not fit its other flags, and need not say so.
    '-Xlog:aot*=off,cds*=off'
    # At a random address, the JVM would rewrite the whole archive, which takes time and 25 MiB of private memory.
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
  )
}
