# Chooses a node's heap and its number of processors. Sourced by launch.sh.
#
# shellcheck shell=bash

# What a node needs outside its heap, and the least heap that it starts with.
OUTSIDE_HEAP_MIB=320
HEAP_MIB_MIN=64
# A small cluster needs no more, and the heap grows with the load.
INITIAL_HEAP_MIB=32
# The JVM, Netty, JRaft and the node take threads, files and memory for each processor that the JVM reports.
PROCESSORS_MAX=8

# mebibytes SIZE: prints a JVM size such as 2g in MiB, and fails if it is none.
mebibytes() {
  local -A shifts=([b]=0 [k]=10 [m]=20 [g]=30 [t]=40)
  [[ ${1,,} =~ ^([0-9]{1,15})([kmgt]?)$ ]] || return 1
  printf '%d' "$((10#${BASH_REMATCH[1]} << ${shifts[${BASH_REMATCH[2]:-b}]} >> 20))"
}

# group_limits CGROUP_LIST CGROUP_ROOT CONTROLLER FILE...: prints the content of these files, in one line for a process's
# control group and in one for each group above it. A container often sees its own group as the root. The JVM is not
# asked, as some releases miss limits on new kernels.
group_limits() {
  local controllers group root file
  [[ -r $1 ]] || return 0
  while IFS=: read -r _ controllers group; do
    [[ -z $controllers || ,$controllers, == *,$3,* ]] || continue
    root=$2${controllers:+/$3} group+=/
    while [[ $group == */* ]]; do
      group=${group%/*}
      for file in "${@:4}"; do
        [[ ! -r $root$group/$file ]] || printf '%s ' "$(< "$root$group/$file")"
      done
      printf '\n'
    done
  done < "$1"
}

# least_memory CGROUP_LIST CGROUP_ROOT MIB: prints that size, or a lower limit of the control groups, in MiB.
least_memory() {
  local least=$3 limit
  for limit in $(group_limits "$1" "$2" memory memory.max memory.limit_in_bytes); do
    limit=$(mebibytes "$limit") && least=$((limit < least ? limit : least))
  done
  printf '%d' "$least"
}

# processor_flag CGROUP_LIST CGROUP_ROOT: prints the flag that limits a node's processors, if the host has too many.
processor_flag() {
  local count=$PROCESSORS_MAX quota period
  (($(OMP_NUM_THREADS='' OMP_THREAD_LIMIT='' nproc) > count)) && ! inherits '-XX:ActiveProcessorCount=[-0-9]+' || return 0
  while read -r quota period; do
    if [[ $quota == [1-9]* ]] && ((quota < count * period)); then
      count=$(((quota + period - 1) / period))
    fi
  done <<< "$(group_limits "$1" "$2" cpu cpu.max cpu.cfs_quota_us cpu.cfs_period_us)"
  printf -- '-XX:ActiveProcessorCount=%d' "$count"
}

# fitted_heap DEFAULT LIMIT_MIB: prints the default, or less if the memory limit is too low for it.
fitted_heap() {
  local room=$(($2 / 2 < OUTSIDE_HEAP_MIB ? $2 - OUTSIDE_HEAP_MIB : $2 / 2))
  if ((room < $(mebibytes "$1"))); then
    printf '%dm' "$((room < HEAP_MIB_MIN ? HEAP_MIB_MIN : room))"
  else
    printf '%s' "$1"
  fi
}

# inherited_heap: prints, in MiB, the heap that the JVM's own variables ask for, if they do.
inherited_heap() {
  local host_kib
  if inherits '(-Xmx|-XX:MaxHeapSize=)([0-9]{1,15}[kKmMgGtT]?)'; then
    mebibytes "${BASH_REMATCH[3]}"
  elif inherits '-XX:MaxRAMPercentage=([0-9]{1,3})[.0-9]*' && read -r _ host_kib _ < /proc/meminfo; then
    printf '%d' "$(($(least_memory /proc/self/cgroup /sys/fs/cgroup $((host_kib >> 10))) * 10#${BASH_REMATCH[2]} / 100))"
  fi
}

# heap_flags DEFAULT USER_FLAG...: sets heap_size_flags. They go behind the user's flags, whose initial size may be left
# over from a larger heap.
heap_flags() {
  local wanted=$1 heap='' source='' initial=0 by_share='' initial_by_user='' pretouch='' size name flag
  heap_size_flags=()
  if inherits '-Xms[[:alnum:]]*'; then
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
    size=$(inherited_heap)
    ((size <= $(mebibytes "$wanted"))) || wanted=${size}m
    heap=$(fitted_heap "$wanted" "$(least_memory /proc/self/cgroup /sys/fs/cgroup $((1 << 30)))")
    if ((initial > $(mebibytes "$heap"))); then
      heap=${initial}m
    elif [[ $heap != "$wanted" ]]; then
      source='the memory limit'
    fi
  fi
  size=$(mebibytes "$heap") || die "$source has '$heap', which is no heap size; write it as 512m or 2g"
  if [[ $source == MAX_* || $source == *limit ]]; then
    printf '%s: the heap is %s MiB because of %s; RAFTNS_HEAP sets another\n' "${0##*/}" "$size" "$source" >&2
  fi
  heap_size_flags+=("-Xmx$heap")
  if ((initial > size || INITIAL_HEAP_MIB > size)) || [[ -n $pretouch && -z $initial_by_user ]]; then
    heap_size_flags+=("-Xms$heap")
  fi
}
