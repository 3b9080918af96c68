package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.LogIndex;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Holds the stored row that records unregistrations, so that an earlier registration cannot undo them. A registration
 * may be delayed for any time, in a socket, on its way to the leader or in the leader's queue.
 *
 * <p>Brokers share {@link #SLOTS} rows by the hash of their name and address, which bounds the number of rows. A
 * registration that is refused because another broker of its slot has unregistered is simply sent again.
 *
 * @param last the index of the slot's last unregistration
 * @param closed the indexes at which the latest native registrations were unregistered, by the timestamp of their data
 *     versions; unmodifiable
 */
public record UnregisterRecord(int slot, LogIndex last, SortedMap<Long, LogIndex> closed) {
    /** Part of the state's format, as are {@link #CLOSED_MAX} and the hash. */
    public static final int SLOTS = 1_024;

    public static final int CLOSED_MAX = 16;

    public UnregisterRecord {
        Objects.requireNonNull(last, "last");
        if (slot < 0 || slot >= SLOTS) {
            throw new IllegalArgumentException("slot " + slot + ", expected 0 to " + (SLOTS - 1));
        }
        if (closed.size() > CLOSED_MAX) {
            throw new IllegalArgumentException(closed.size() + " closed registrations, expected at most " + CLOSED_MAX);
        }
        closed = Collections.unmodifiableSortedMap(new TreeMap<>(closed));
    }

    /** Returns the record of a slot in which no broker has unregistered. */
    public static UnregisterRecord empty(int slot) {
        return new UnregisterRecord(slot, LogIndex.NONE, Collections.emptySortedMap());
    }

    public static int slotOf(BrokerIdentity broker) {
        CRC32 crc = new CRC32();
        crc.update((broker.name().value() + "@" + broker.address().value()).getBytes(StandardCharsets.UTF_8));
        return (int) (crc.getValue() % SLOTS);
    }

    /**
     * Returns the record after one more unregistration.
     *
     * @param timestamp the data version's timestamp of the native registration that it ends, or null
     */
    public UnregisterRecord with(LogIndex index, Long timestamp) {
        SortedMap<Long, LogIndex> next = new TreeMap<>(closed);
        if (timestamp != null) {
            next.put(timestamp, index);
        }
        if (next.size() > CLOSED_MAX) {
            next.values().remove(Collections.min(next.values()));
        }
        return new UnregisterRecord(slot, index, next);
    }

    /** Returns whether a recorded unregistration may have overtaken a registration with this data version. */
    public boolean hasOvertaken(SentAfter sent, DataVersion version) {
        return last.compareTo(sent.node()) > 0
                || closed.getOrDefault(version.timestamp(), LogIndex.NONE).compareTo(sent.broker()) > 0;
    }
}
