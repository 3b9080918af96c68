package io.github.raftns.namesrv.state.cluster;

/** Names the last entry of a Raft log. The greater of two positions belongs to the log that Raft would prefer. */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
    public static final LogPosition NONE = new LogPosition(0, 0);

    @Override
    public int compareTo(LogPosition other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }
}
