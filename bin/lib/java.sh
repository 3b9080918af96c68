# Finds Java, checks its version and chooses its flags. Sourced by launch.sh.
#
# shellcheck shell=bash

JAVA_VERSION_MIN=25
# Every JVM reads these variables itself: the first two before its command line, and the last one after it.
JVM_VARIABLES=(JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS)
COLLECTOR_FLAG='-XX:\+Use(G1|Z|Serial|Parallel|Shenandoah)GC'
# These flags read or write a class archive. In the JVM's own variables they are meant for another program, whose
# archive fits no JVM of raftns and must not be overwritten by one.
ARCHIVE_FLAG='-Xshare:(auto|on)|-XX:[-+]?(AOT|AutoCreateShared|SharedArchiveFile|[A-Za-z]+ClassList|ArchiveClasses).*'
# The libraries need these flags in every raftns JVM, and the further ones in a node.
LIBRARY_FLAGS=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
# shellcheck disable=SC2034 # for launch.sh and recording.sh
NODE_FLAGS=(
  "${LIBRARY_FLAGS[@]}"
  -Dcom.google.protobuf.use_unsafe_pre22_gencode=true
  --add-opens=java.base/java.lang=ALL-UNNAMED
)

# java_version JAVA: prints its version, such as 25.0.3 or 1.8.0_452. Reading the "release" file saves starting a JVM,
# but a wrapper script has none.
java_version() {
  local release text
  release=$(readlink -f "$1")
  release=${release%/bin/java}/release
  if [[ -r $release && $(< "$release") =~ JAVA_VERSION=\"([0-9][^\"]*)\" ]]; then
    printf '%s' "${BASH_REMATCH[1]}"
  elif text=$("$1" -version 2>&1) && [[ $text =~ version\ \"([0-9][^\"]*)\" ]]; then
    printf '%s' "${BASH_REMATCH[1]}"
  else
    die "'$1 -version' names no version (${text%%$'\n'*}); set JAVA_HOME to Java $JAVA_VERSION_MIN or newer"
  fi
}

# find_java: sets JAVA to the program.
find_java() {
  local version
  if [[ -n ${JAVA_HOME:-} && -x $JAVA_HOME/bin/java ]]; then
    JAVA=$JAVA_HOME/bin/java
  else
    JAVA=$(command -v java) || die "java is neither in JAVA_HOME nor on PATH; install Java $JAVA_VERSION_MIN or newer"
  fi
  [[ $JAVA == /* ]] || JAVA=$PWD/$JAVA # bin/cluster starts nodes in their own directories
  version=$(java_version "$JAVA") || exit
  if ((${version%%[!0-9]*} < JAVA_VERSION_MIN)); then
    die "$JAVA is Java $version, but raftns needs Java $JAVA_VERSION_MIN or newer; install one and set JAVA_HOME to it"
  fi
}

# is_obsolete_flag FLAG: whether this JVM does not know it. The made-up flag behind it ends the JVM while that still
# reads its options, which takes milliseconds and has no side effect.
is_obsolete_flag() {
  local said
  case $1 in
    -Djava.ext.dirs=* | -Djava.endorsed.dirs=*) return 0 ;;
    -Xlog* | -Xm[nsx]*) return 1 ;;
    -X* | -d32 | -d64) said=$("$JAVA" "$1" -XX:+RaftnsLastFlag -version 2>&1) || true ;;
    *) return 1 ;;
  esac
  [[ $said == *Unrecognized* && $said != *RaftnsLastFlag* ]]
}

# take_flags PATTERN VARIABLE...: removes such flags from the variables, and sets taken to them. As in the JVM, quotes
# keep a value with spaces together. A variable that becomes empty is unset, because the JVM would still announce it.
take_flags() {
  local name rest kept word
  taken=()
  for name in "${@:2}"; do
    rest=${!name:-} kept=''
    while [[ $rest =~ ^[[:space:]]*(([^[:space:]\"\']|\"[^\"]*\"|\'[^\']*\')+) ]]; do
      rest=${rest:${#BASH_REMATCH[0]}} word=${BASH_REMATCH[1]}
      if [[ ${word//[\"\']/} =~ ^($1)$ ]]; then taken+=("${BASH_REMATCH[0]}"); else kept+=" $word"; fi
    done
    if [[ $kept$rest == *[![:space:]]* ]]; then printf -v "$name" %s "${kept# }$rest"; else unset "$name"; fi
  done
}

# inherits PATTERN: whether the JVM's own variables hold such a flag. Sets taken to all of them, and BASH_REMATCH[1] to
# the last one.
inherits() {
  # shellcheck disable=SC2034 # take_flags reads it by its name
  local inherited="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  take_flags "$1" inherited
  ((${#taken[@]} > 0)) && [[ ${taken[-1]} =~ ^($1)$ ]]
}

# drop_server_flags: removes the collector, the initial sizes of the heap and the class archive from the JVM's own
# variables. They are meant for a server, and a tool's JVM refuses them beside its own.
drop_server_flags() {
  take_flags "$ARCHIVE_FLAG" "${JVM_VARIABLES[@]}"
  take_flags "$COLLECTOR_FLAG|(-Xm[ns]|-XX:((Initial|Min|SoftMax)Heap|(Max)?New)Size=)[[:alnum:]]+" "${JVM_VARIABLES[@]}"
}

# user_flags: sets users to the JVM flags in the environment, with one collector. Stock's variables often hold flags of
# Java 8. As in stock's script, the heap in JAVA_OPT yields to the script's own setting.
user_flags() {
  local name flag collector=-XX:+UseG1GC # on a single core the JVM would take one with long pauses
  local -a flags taken
  users=()
  take_flags "$ARCHIVE_FLAG" "${JVM_VARIABLES[@]}"
  take_flags "$COLLECTOR_FLAG" "${JVM_VARIABLES[@]}"
  ((${#taken[@]} == 0)) || collector=${taken[-1]}
  for name in JAVA_OPT JAVA_OPT_EXT RAFTNS_JAVA_OPTS; do
    read -r -d '' -a flags <<< "${!name:-}" || true # it wants a NUL at the end, and goes over lines so
    for flag in "${flags[@]}"; do
      if [[ $name == JAVA_OPT* ]] && is_obsolete_flag "$flag"; then
        printf '%s: warning: %s in %s is skipped, because this JVM does not know it\n' "${0##*/}" "$flag" "$name" >&2
      elif [[ $flag =~ ^$COLLECTOR_FLAG$ ]]; then
        collector=$flag # the JVM refuses two
      elif [[ $name != JAVA_OPT || $flag != -Xm[nsx]* || -z ${RAFTNS_HEAP:-} ]]; then
        users+=("$flag")
      fi
    done
  done
  take_flags '(-Xm[sx]|-XX:MaxHeapSize=)[[:alnum:]]+' _JAVA_OPTIONS # there, heap_flags could not make the sizes agree
  users=("$collector" "${users[@]}" "${taken[@]}")
}
