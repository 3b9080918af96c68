# Finds the jars of an unpacked release, which are all in lib/. launch.sh sources either this file or checkout.sh.
#
# shellcheck shell=bash

raftns_version() {
  local jars=("$RAFTNS_HOME"/lib/raftns-namesrv-*.jar) version
  if ((${#jars[@]} != 1)); then
    die "$RAFTNS_HOME/lib has ${#jars[@]} jars named raftns-namesrv-*.jar, not one; unpack the release into an empty directory"
  fi
  version=${jars[0]##*/raftns-namesrv-}
  printf '%s' "${version%.jar}"
}

# release_jars NAME: sets classpath to all jars, with that program's own first.
release_jars() {
  local version
  version=$(raftns_version) || exit
  # shellcheck disable=SC2034 # the caller's variable
  classpath="$RAFTNS_HOME/lib/raftns-$1-$version.jar:$RAFTNS_HOME/lib/*"
}

ns_jars() {
  release_jars cli
}

node_jars() {
  release_jars namesrv
}
