package io.github.raftns.namesrv.simulation.lifecycle;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.row.StateDigest;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stands for a Raft log by its last entry, which links to the ones before it and holds the state that applying them all
 * gives. It is immutable, so disks and messages share entries.
 */
final class LogEntry {
    private static final Comparator<Peer> PEER_ORDER =
            Comparator.comparing(Peer::id).thenComparing(Peer::incarnation);

    /** The log of a directory that has received nothing. */
    static final LogEntry NONE = snapshot(LogPosition.NONE, RaftConfiguration.NONE, Membership.NONE, new BitSet());

    private final LogEntry previous; // null in a snapshot
    private final LogPosition position;
    private final RaftConfiguration configuration;
    private final List<Peer> peers;
    private final Membership membership;
    private final BitSet writes;

    private LogEntry(
            LogEntry previous,
            LogPosition position,
            RaftConfiguration configuration,
            Membership membership,
            BitSet writes) {
        this.previous = previous;
        this.position = position;
        this.configuration = configuration;
        this.peers = previous != null && previous.configuration.equals(configuration)
                ? previous.peers
                : peersOf(configuration);
        this.membership = membership;
        this.writes = writes;
    }

    static LogEntry snapshot(
            LogPosition position, RaftConfiguration configuration, Membership membership, BitSet writes) {
        return new LogEntry(null, position, configuration, membership, writes);
    }

    /** Returns all peers of a configuration, in an order that is the same in every JVM. */
    static List<Peer> peersOf(RaftConfiguration configuration) {
        return Stream.of(configuration.voters(), configuration.learners(), configuration.formerVoters())
                .flatMap(Set::stream)
                .distinct()
                .sorted(PEER_ORDER)
                .toList();
    }

    LogEntry thenWrite(long term, int write) {
        BitSet more = writes();
        more.set(write);
        return new LogEntry(this, new LogPosition(term, index() + 1), configuration, membership, more);
    }

    LogEntry thenConfigure(long term, RaftConfiguration next) {
        return new LogEntry(this, new LogPosition(term, index() + 1), next, membership, writes);
    }

    /** Like the state machine, it ignores a membership that is not the next revision. */
    LogEntry thenChange(long term, Membership next) {
        Membership result = next.revision() == membership.revision() + 1 ? next : membership;
        return new LogEntry(this, new LogPosition(term, index() + 1), configuration, result, writes);
    }

    /** Returns this log cut after the index, but no shorter than its snapshot. */
    LogEntry upTo(long index) {
        LogEntry entry = this;
        while (entry.index() > index && entry.previous != null) {
            entry = entry.previous;
        }
        return entry;
    }

    boolean contains(LogEntry entry) {
        return upTo(entry.index()).position.equals(entry.position);
    }

    boolean isAtLeast(LogEntry other) {
        return position.compareTo(other.position) >= 0;
    }

    boolean holdsData() {
        return position.term() > 0;
    }

    LogPosition position() {
        return position;
    }

    long index() {
        return position.index();
    }

    RaftConfiguration configuration() {
        return configuration;
    }

    List<Peer> peers() {
        return peers;
    }

    Membership membership() {
        return membership;
    }

    /** Returns a copy of the numbers of the writes in this log. */
    BitSet writes() {
        return (BitSet) writes.clone();
    }

    StateDigest digest(long divergence) {
        return new StateDigest(membership.revision(), writes.hashCode() + divergence);
    }
}
