# Sourced by the scripts in bin/: where the project is, building what is missing or stale, composing java command lines.
# Needs bash 4.4, a JDK 17, Maven, coreutils and util-linux (flock, setsid).
#
# Environment
#   JAVA_HOME, MAVEN_HOME   used when set, otherwise java and mvn from PATH
#   JAVA_OPT_EXT            more flags for a node's JVM (the stock scripts' name for it)
#   RAFTNS_JAVA_OPTS        the same, after JAVA_OPT_EXT
#   RAFTNS_HEAP             heap of a node, default 1g (512m under bin/cluster)
#   RAFTNS_BUILD=never      runs the jars that are there, whatever has changed since; for services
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

raftns_java() {
  if [[ -n ${JAVA_HOME:-} && -x $JAVA_HOME/bin/java ]]; then
    printf '%s' "$JAVA_HOME/bin/java"
  else
    command -v java || die 'java is neither in JAVA_HOME nor on PATH; a JDK 17 is needed'
  fi
}

raftns_mvn() {
  if [[ -n ${MAVEN_HOME:-} && -x $MAVEN_HOME/bin/mvn ]]; then
    printf '%s' "$MAVEN_HOME/bin/mvn"
  else
    command -v mvn || die 'mvn is neither in MAVEN_HOME nor on PATH; Maven is needed to build what is missing'
  fi
}

# raftns_jar MODULE: the module's own jar; fails when there is none.
raftns_jar() {
  local jar
  for jar in "$RAFTNS_HOME/$1"/target/raftns-*.jar; do
    case $jar in
      *-tests.jar | *-sources.jar | *-javadoc.jar) ;;
      *)
        if [[ -f $jar ]]; then
          printf '%s' "$jar"
          return 0
        fi
        ;;
    esac
  done
  return 1
}

# raftns_stale MODULE...: whether the jar of the first module is missing or older than a source of any of them.
# The stamp is younger than the jars when a change (of a pom, say) left them as they were.
raftns_stale() {
  local newest module source
  newest=$(raftns_jar "$1") || return 0
  [[ -d $RAFTNS_HOME/$1/target/lib ]] || return 0
  if [[ $RAFTNS_HOME/target/bin-build.stamp -nt $newest ]]; then
    newest=$RAFTNS_HOME/target/bin-build.stamp
  fi
  if [[ $RAFTNS_HOME/pom.xml -nt $newest ]]; then
    return 0
  fi
  for module in "$@"; do
    for source in "$RAFTNS_HOME/$module/pom.xml" "$RAFTNS_HOME/$module"/src/main/**; do
      if [[ $source -nt $newest ]]; then
        return 0
      fi
    done
  done
  return 1
}

# set_aside MODULE: moves the built jars away before a build. Maven would overwrite files that running nodes have open,
# and leave the jars of a former version beside the new ones.
set_aside() {
  local target=$RAFTNS_HOME/$1/target there
  there=("$target"/raftns-*.jar)
  if [[ -d $target/lib ]]; then
    there+=("$target/lib")
  fi
  rm -rf "$target/former"
  mkdir -p "$target/former"
  if ((${#there[@]} > 0)); then
    mv "${there[@]}" "$target/former"
  fi
}

# bring_back MODULE: restores the jars after a failed build.
bring_back() {
  local target=$RAFTNS_HOME/$1/target there
  there=("$target"/former/*)
  if ((${#there[@]} > 0)); then
    rm -rf "$target"/raftns-*.jar "$target/lib"
    mv "${there[@]}" "$target"
  fi
}

# raftns_build MODULE...: builds once, however many calls find the same thing stale at the same time.
raftns_build() {
  local lock mvn module
  if [[ ${RAFTNS_BUILD:-} == never ]]; then
    raftns_jar "$1" > /dev/null || die "$1 is not built, and RAFTNS_BUILD=never forbids it; run 'mvn package' in $RAFTNS_HOME"
    return 0
  fi
  if ! raftns_stale "$@"; then
    return 0
  fi
  mvn=$(raftns_mvn)
  mkdir -p "$RAFTNS_HOME/target"
  exec {lock}> "$RAFTNS_HOME/target/bin-build.lock"
  if ! flock --nonblock "$lock"; then
    printf 'waiting for another build of raftns to end ...\n' >&2
    flock "$lock"
  fi
  if raftns_stale "$@"; then
    printf 'building raftns (the first time takes a few minutes, mostly downloads; log: %s) ...\n' \
      "$RAFTNS_HOME/target/bin-build.log" >&2
    : > "$RAFTNS_HOME/target/bin-build.stamp.new"
    for module in client namesrv-raft; do
      set_aside "$module"
    done
    if ! (cd "$RAFTNS_HOME" && exec "$mvn" -B -q -DskipTests -Dtests.uncompiled=true -Dcheckstyle.skip -Dspotless.check.skip \
      -Dmdep.analyze.skip -pl client,namesrv-raft -am package) \
      > "$RAFTNS_HOME/target/bin-build.log" 2>&1 {lock}>&-; then
      for module in client namesrv-raft; do
        bring_back "$module"
      done
      tail -n 30 "$RAFTNS_HOME/target/bin-build.log" >&2
      die "the build failed; its full output is in $RAFTNS_HOME/target/bin-build.log"
    fi
    rm -rf "$RAFTNS_HOME"/{client,namesrv-raft}/target/former
    mv "$RAFTNS_HOME/target/bin-build.stamp.new" "$RAFTNS_HOME/target/bin-build.stamp"
  fi
  exec {lock}>&-
}

# ns_command: sets NS to the command line that runs ns.
ns_command() {
  local classpath=${RAFTNS_NS_CLASSPATH:-} java
  java=$(raftns_java)
  if [[ -z $classpath ]]; then
    raftns_build client rpc
    classpath="$(raftns_jar client):$RAFTNS_HOME/client/target/lib/*"
  fi
  NS=("$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xmx512m -XX:+ExitOnOutOfMemoryError -cp "$classpath" io.github.raftns.client.cli.NsMain)
}

NODE_MAIN=io.github.raftns.namesrv.node.NodeMain
TRAINING_MAIN=io.github.raftns.namesrv.node.CdsTrainingRun

# JVM flags that a node's libraries need.
NODE_FLAGS=(
  -Dcom.google.protobuf.use_unsafe_pre22_gencode=true
  --add-opens=java.base/java.lang=ALL-UNNAMED
  --add-exports=java.base/sun.security.x509=ALL-UNNAMED
)

# archive_classes ARCHIVE CLASSPATH: records a class data sharing archive from a short training run of two nodes, once
# for each set of jars and each JVM. The archive is moved into place only when complete, because a JVM crashes on a
# partial one. Nodes also start without an archive.
archive_classes() (
  local archive=$1 classpath=$2 home java made_of training='' port node peers
  java=$(raftns_java)
  made_of=$(stat -Lc '%n %s %Y' "$java" "$(raftns_jar namesrv-raft)" "${archive%/*}"/lib/*.jar | cksum)
  if [[ -f $archive.of && $(< "$archive.of") == "$made_of" ]]; then
    exit 0
  fi
  home=$(mktemp -d "$archive.XXXXXX" 2> /dev/null) || exit 0
  trap '[[ -z $training ]] || { kill "$training"; wait "$training"; } 2> /dev/null; rm -rf "$home"' EXIT
  printf 'recording the class archive that speeds up node starts ...\n' >&2
  port=$((30000 + RANDOM % 2700)) # below those that outgoing connections get, above those of clusters and tests
  peers=1=127.0.0.1:$port:$((port + 1)),2=127.0.0.1:$((port + 3)):$((port + 4))
  for node in 1 2; do
    cat > "$home/$node.properties" << END || exit 0
listenPort=$((port + 3 * node - 3))
bindAddress=127.0.0.1
raft.clusterId=00000000-0000-0000-0000-000000000001
raft.nodeId=$node
raft.peers=$peers
raft.profile=fast
raft.dataDir=$home/data-$node
raft.httpPort=$((port + 3 * node - 1))
END
  done
  timeout 60 "$java" "${NODE_FLAGS[@]}" -Xmx256m "-XX:ArchiveClassesAtExit=$home/classes" \
    -cp "$classpath" "$TRAINING_MAIN" "$home"/{1,2}.properties > "$home/log" 2>&1 &
  training=$!
  if wait "$training" && [[ -s $home/classes ]]; then
    mv -f "$home/classes" "$archive"
  else
    printf 'no class archive was recorded, so nodes start more slowly: %s\n' "$(tail -n 1 "$home/log")" >&2
    rm -f "$archive"
  fi
  training=''
  printf '%s\n' "$made_of" > "$archive.of"
)

# Whether this user's threads may have nice -5: root's may, and others' if their limit (20 - nice) is at least 25.
may_be_urgent() {
  local limit
  limit=$(ulimit -e)
  ((EUID == 0)) || [[ $limit == unlimited ]] || ((limit >= 25))
}

# node_command DEFAULT_HEAP: sets NODE to the command line that runs one node, without its arguments.
node_command() {
  local classpath=${RAFTNS_NODE_CLASSPATH:-} heap=${RAFTNS_HEAP:-$1} archive collector java more word
  java=$(raftns_java)
  read -r -d '' -a more <<< "${JAVA_OPT_EXT:-} ${RAFTNS_JAVA_OPTS:-}" || true # it wants a NUL at the end, and goes over lines so
  if [[ -z $classpath ]]; then
    raftns_build namesrv-raft rpc store
    classpath="$(raftns_jar namesrv-raft):$RAFTNS_HOME/namesrv-raft/target/lib/*"
    archive=$RAFTNS_HOME/namesrv-raft/target/classes.jsa
    if [[ ${RAFTNS_BUILD:-} != never ]]; then
      archive_classes "$archive" "$classpath" || true
    fi
    if [[ -f $archive ]]; then
      # one that does not fit, after a change of the JVM, say, is silently ignored
      more=("-XX:SharedArchiveFile=$archive" -Xlog:cds=off -Xlog:cds+dynamic=off ${more[@]+"${more[@]}"})
    fi
  fi
  collector=-XX:+UseG1GC # on a single core the JVM would take another, for which collector.jvm is wrong
  for word in ${more[@]+"${more[@]}"}; do
    if [[ $word == -XX:+Use*GC ]]; then
      collector=''
    fi
  done
  more=(${collector:+"$collector"} ${more[@]+"${more[@]}"})
  # HotSpot suspends threads by SIGUSR2, which JRaft takes for its dumps: a flight recording would see no Java code,
  # and have JRaft write a dump for each sample
  export _JAVA_SR_SIGNUM=${_JAVA_SR_SIGNUM:-40}
  if may_be_urgent; then
    # threads that answer lookups come first, those that compile last
    more=(-XX:ThreadPriorityPolicy=1 -XX:CompilerThreadPriority=4 ${more[@]+"${more[@]}"})
  fi
  NODE=(
    "$java"
    "${NODE_FLAGS[@]}"
    -XX:+ExitOnOutOfMemoryError
    "@$RAFTNS_HOME/bin/lib/collector.jvm"
    "@$RAFTNS_HOME/bin/lib/compiler.jvm"
    "-Xms$heap" "-Xmx$heap"
    ${more[@]+"${more[@]}"}
    -cp "$classpath"
    "${RAFTNS_NODE_MAIN:-$NODE_MAIN}"
  )
}
