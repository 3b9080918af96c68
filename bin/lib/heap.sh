# Chooses a node's heap. Sourced by launch.sh.
#
# shellcheck shell=bash

# What a node needs outside its heap, and the least heap that it starts with.
OUTSIDE_HEAP_MIB=320
HEAP_MIB_MIN=64
# A small cluster needs no more, and the heap grows with the load.
INITIAL_HEAP_MIB=32

# mebibytes SIZE: prints a JVM size such as 2g in MiB, and fails if it is none.
mebibytes() {
  local -A shifts=([b]=0 [k]=10 [m]=20 [g]=30 [t]=40)
  [[ ${1,,} =~ ^([0-9]{1,15})([kmgt]?)$ ]] || return 1
  printf '%d' "$((10#${BASH_REMATCH[1]} << ${shifts[${BASH_REMATCH[2]:-b}]} >> 20))"
}

# memory_limits CGROUP_LIST CGROUP_ROOT: prints, in MiB, the limits of a process's control group and of those above it.
# A container often sees its own group as the root. The JVM is not asked, as some releases miss limits on new kernels.
memory_limits() {
  local controllers group root file
  [[ -r $1 ]] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) root=$2 file=memory.max ;;
      *,memory,*) root=$2/memory file=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    group+=/
    while [[ $group == */* ]]; do
      group=${group%/*}
      if [[ -r $root$group/$file ]] && mebibytes "$(< "$root$group/$file")"; then
        printf '\n'
      fi
    done
  done < "$1"
}

# fitted_heap DEFAULT LIMIT_MIB...: prints the default, or less if a memory limit leaves no room for it.
fitted_heap() {
  local heap=$1 limit room
  for limit in "${@:2}"; do
    room=$((limit / 2 < OUTSIDE_HEAP_MIB ? limit - OUTSIDE_HEAP_MIB : limit / 2))
    if ((room < $(mebibytes "$heap"))); then
      heap=$((room < HEAP_MIB_MIN ? HEAP_MIB_MIN : room))m
    fi
  done
  printf '%s' "$heap"
}

# heap_flags DEFAULT USER_FLAG...: sets heap_size and heap_size_flags. They go behind the user's flags, whose initial size
# may be left over from a larger heap.
heap_flags() {
  local heap='' source='' initial=0 by_share='' initial_by_user='' pretouch='' size name flag
  local -a limits
  heap_size_flags=()
  if [[ " ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" =~ .*[[:space:]](-Xms[^[:space:]]*) ]]; then
    set -- "$1" "${BASH_REMATCH[1]}" "${@:2}" # the JVM reads these variables before its command line
  fi
  for name in MAX_HEAP_SIZE MAX_POSSIBLE_HEAP RAFTNS_HEAP; do # the first two are those of RocketMQ's images
    if [[ -n ${!name:-} ]]; then
      heap=${!name} source=$name
    fi
  done
  for flag in "${@:2}"; do
    case $flag in
      -Xmx*) heap=${flag#-Xmx} source=-Xmx ;;
      -XX:MaxHeapSize=*) heap=${flag#*=} source=${flag%=*} ;;
      -Xms*) initial=$(mebibytes "${flag#-Xms}") || die "the JVM flag $flag has no size; write it as -Xms512m" ;;
      -XX:MaxRAM*) by_share=yes ;;
    esac
    case $flag in
      -Xm[ns]* | -XX:InitialRAM* | -XX:InitialHeapSize=* | -XX:MinHeapSize=* | -XX:NewSize=*) initial_by_user=yes ;;
      -XX:+AlwaysPreTouch) pretouch=yes ;; # it touches only the initial heap
    esac
  done
  if [[ -z $initial_by_user$pretouch ]]; then
    heap_size_flags=("-Xms${INITIAL_HEAP_MIB}m")
  fi
  if [[ -z $heap ]]; then
    [[ -z $by_share ]] || return 0
    mapfile -t limits <<< "$(memory_limits /proc/self/cgroup /sys/fs/cgroup)"
    heap=$(fitted_heap "$1" ${limits[0]:+"${limits[@]}"})
    if ((initial > $(mebibytes "$heap"))); then
      heap=${initial}m
    elif [[ $heap != "$1" ]]; then
      source='the memory limit'
    fi
  fi
  size=$(mebibytes "$heap") || die "$source has '$heap', which is no heap size; write it as 512m or 2g"
  if [[ $source == MAX_* || $source == *limit ]]; then
    printf '%s: the heap is %s MiB because of %s; RAFTNS_HEAP sets another\n' "${0##*/}" "$size" "$source" >&2
  fi
  # shellcheck disable=SC2034 # for the caller
  heap_size=$heap
  heap_size_flags+=("-Xmx$heap")
  if ((initial > size || INITIAL_HEAP_MIB > size)) || [[ -n $pretouch && -z $initial_by_user ]]; then
    heap_size_flags+=("-Xms$heap")
  fi
}
