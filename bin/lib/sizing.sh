# Chooses a node's heap and its number of processors. Sourced by launch.sh.
# The JVM finds the limits of a container and interprets the flags for a share of the memory. This file adds only the
# rules of docs/operations/install.md that no flag expresses.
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

# jvm_report FLAG...: prints what a JVM with these flags finds and chooses. It does not get the JVM's own variables,
# which may start an agent or open a port. Unless a flag asks for a heap, it chooses one below every default.
jvm_report() (
  unset "${JVM_VARIABLES[@]}"
  "$JAVA" -Xlog:gc+init -XX:+UseSerialGC -XX:-UsePerfData -XX:{Initial,Max}RAMPercentage=0 "$@" --version 2>&1
)

# ask_jvm FLAG...: sets host_processors, jvm_processors, jvm_memory_mib and jvm_heap_mib. They are 0 if the JVM refuses
# a flag.
ask_jvm() {
  local report
  report=$(jvm_report "$@") || true
  [[ $report =~ CPUs:\ ([0-9]+)\ total,\ ([0-9]+) ]] || true
  host_processors=${BASH_REMATCH[1]:-0} jvm_processors=${BASH_REMATCH[2]:-0}
  [[ $report =~ Memory:\ ([0-9]+[KMG]) ]] || true
  jvm_memory_mib=$(mebibytes "${BASH_REMATCH[1]:-0}")
  [[ $report =~ Heap\ Max\ Capacity:\ ([0-9]+[KMG]) ]] || true
  jvm_heap_mib=$(mebibytes "${BASH_REMATCH[1]:-0}")
}

# sizing_flags DEFAULT_HEAP USER_FLAG...: sets processor_flags and heap_size_flags.
sizing_flags() {
  local host_processors jvm_processors jvm_memory_mib jvm_heap_mib taken
  inherits '(-Xmx|-XX:Max(HeapSize|RAM|RAMPercentage)=)[[:alnum:].]+' || true
  ask_jvm "${taken[@]}"
  ((jvm_memory_mib > 0)) || ask_jvm # the node's own heap may override the flag that was refused
  if ((jvm_memory_mib == 0)); then
    printf '%s: warning: %s does not say how much memory it has, so no limit lowers the heap\n' "${0##*/}" "$JAVA" >&2
  fi
  processor_flags=()
  if ((host_processors > PROCESSORS_MAX)) && ! inherits '-XX:ActiveProcessorCount=[-0-9]+'; then
    # shellcheck disable=SC2034 # for the caller
    processor_flags=("-XX:ActiveProcessorCount=$((jvm_processors < PROCESSORS_MAX ? jvm_processors : PROCESSORS_MAX))")
  fi
  heap_flags "$@"
}

# fitted_heap SIZE: prints the size, or less if the memory that the JVM finds is too little for it.
fitted_heap() {
  local room=$((jvm_memory_mib / 2 < OUTSIDE_HEAP_MIB ? jvm_memory_mib - OUTSIDE_HEAP_MIB : jvm_memory_mib / 2))
  if ((jvm_memory_mib > 0 && room < $(mebibytes "$1"))); then
    printf '%dm' "$((room < HEAP_MIB_MIN ? HEAP_MIB_MIN : room))"
  else
    printf '%s' "$1"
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
    ((jvm_heap_mib <= $(mebibytes "$wanted"))) || wanted=${jvm_heap_mib}m
    heap=$(fitted_heap "$wanted")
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
