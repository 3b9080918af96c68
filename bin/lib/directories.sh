# Finds a place for the files that the scripts write when the installation is read-only. Sourced by launch.sh.
#
# shellcheck shell=bash

# may_write DIRECTORY: whether this user can write into the absolute path, or can create it.
may_write() {
  local path=$1
  while [[ ! -e $path ]]; do
    path=$(dirname "$path")
  done
  [[ -d $path && -w $path ]]
}

# user_directory XDG_VALUE DEFAULT NAME: prints raftns/NAME under the value of an XDG variable, or else under DEFAULT in
# the home directory. Fails without a home directory.
user_directory() {
  local base=$1
  if [[ $base != /* ]]; then
    [[ ${HOME:-} == /* ]] || return 1
    base=$HOME/$2
  fi
  printf '%s' "$base/raftns/$3"
}
