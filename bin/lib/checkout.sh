# Finds the jars of a checkout, and builds them when they are missing or older than their sources. Building needs a JDK
# and flock. launch.sh sources either this file or release.sh, which defines raftns_version, ns_jars and node_jars
# for an unpacked release.
#
# shellcheck shell=bash

# The modules whose jars a build replaces. A script that runs further modules adds them.
built_modules=(client cli namesrv-raft)

# Prints the installed Maven, or else the wrapper, which downloads one.
raftns_mvn() {
  if [[ -n ${MAVEN_HOME:-} && -x $MAVEN_HOME/bin/mvn ]]; then
    printf '%s' "$MAVEN_HOME/bin/mvn"
  else
    command -v mvn || printf '%s' "$RAFTNS_HOME/mvnw"
  fi
}

# Prints the first version in pom.xml, which is the project's own.
raftns_version() {
  local pom
  pom=$(< "$RAFTNS_HOME/pom.xml")
  [[ $pom =~ \<version\>([^\<]+) ]] || die "$RAFTNS_HOME/pom.xml names no version"
  printf '%s' "${BASH_REMATCH[1]}"
}

# raftns_jar MODULE: prints the jar of a module, and fails when there is none. The name is exact, because
# jars of tests, shaded jars and jars of a former version lie beside it.
raftns_jar() {
  local jar
  jar=$RAFTNS_HOME/$1/target/raftns-${1%-raft}-$(raftns_version).jar
  [[ -f $jar ]] && printf '%s' "$jar"
}

# raftns_stale MODULE...: whether the first module is not built, or was built before a source of any of them changed.
# Every build fills target/lib anew, whereas it keeps a jar that a change (of a pom, say) does not affect.
raftns_stale() {
  local built=$RAFTNS_HOME/$1/target/lib module source
  raftns_jar "$1" > /dev/null && [[ -d $built ]] || return 0
  for module in "$@"; do
    for source in "$RAFTNS_HOME"/{,"$module/"}pom.xml "$RAFTNS_HOME/$module"/src/main/**; do
      [[ ! $source -nt $built ]] || return 0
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
    rm -rf "$target"/raftns-*.jar "${target:?}/lib"
    mv "${there[@]}" "$target"
  fi
}

# raftns_build MODULE...: builds once, however many calls find the same thing stale at the same time.
raftns_build() {
  local lock mvn module failed='' projects
  projects=$(IFS=, && echo "${built_modules[*]}")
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
    for module in "${built_modules[@]}"; do
      set_aside "$module"
    done
    (cd "$RAFTNS_HOME" && drop_server_flags && exec "$mvn" -B -q -DskipTests -Dtests.uncompiled=true \
      -pl "$projects" -am package) > "$RAFTNS_HOME/target/bin-build.log" 2>&1 {lock}>&- || failed=yes
    if [[ -n $failed ]]; then
      for module in "${built_modules[@]}"; do
        bring_back "$module"
      done
      tail -n 30 "$RAFTNS_HOME/target/bin-build.log" >&2
      die "the build failed; its full output is in $RAFTNS_HOME/target/bin-build.log"
    fi
    for module in "${built_modules[@]}"; do
      rm -rf "$RAFTNS_HOME/$module/target/former"
    done
  fi
  exec {lock}>&-
}

# ns_jars: sets classpath to the jars of ns.
ns_jars() {
  raftns_build cli client rpc
  classpath="$(raftns_jar cli):$RAFTNS_HOME/cli/target/lib/*"
}

# node_jars: sets classpath to the jars of a node.
node_jars() {
  raftns_build namesrv-raft rpc store
  # shellcheck disable=SC2034 # the caller's variable
  classpath="$(raftns_jar namesrv-raft):$RAFTNS_HOME/namesrv-raft/target/lib/*"
}
