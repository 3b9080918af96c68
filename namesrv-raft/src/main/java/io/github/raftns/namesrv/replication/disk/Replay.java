package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.wire.CommandWire.CommandEnvelope;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes how far the content of a directory can be rebuilt: a stored state, and the readable entries that follow it.
 *
 * @param rows empty for the state before the first entry
 * @param start the last entry that the rows include
 * @param end the last entry that can be applied to them
 */
record Replay(Optional<StoredState> rows, LogPosition start, LogPosition end) {
    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
    private static final int BATCH_BYTES_MAX = 256 << 10;

    static Replay of(Optional<StoredState> rows, LogPosition start) {
        return new Replay(rows, start, start);
    }

    /**
     * Returns this replay with every entry that continues it without a gap.
     *
     * @throws FileTooNew when one of them has a command, a field or a format of a newer release
     */
    Replay extendedBy(StoredLog log) {
        LogPosition[] reached = {start};
        try {
            if (log.termAt(start.index()).orElse(start.term()) != start.term()) {
                return this;
            }
            log.forEach(start.index() + 1, entry -> {
                // JRaft's own reset, which format 1 used, leaves an entry of an older term after the snapshot.
                boolean follows = entry.getId().getTerm() >= Math.max(1, reached[0].term()) && isDecodable(entry, log);
                if (follows) {
                    reached[0] = StoredLog.positionOf(entry);
                }
                return follows;
            });
        } catch (Damage damage) {
            LOG.debug("the entries after {} end at {}: {}", start, reached[0], damage.getMessage());
        }
        return new Replay(rows, start, reached[0]);
    }

    /** Writes the state at {@link #end} into an empty store. */
    void into(FirstState target, Path logDirectory) {
        if (rows.isPresent()) {
            try (RocksStore source = RocksStore.openReadOnly(rows.get().store())) {
                target.putAll(source);
            }
        }
        if (end.equals(start)) {
            return;
        }
        try (StoredLog log = StoredLog.open(logDirectory)) {
            Applier applier = new Applier(target.machine());
            log.forEach(start.index() + 1, entry -> {
                applier.apply(entry);
                return entry.getId().getIndex() < end.index();
            });
            applier.commit();
        } catch (Damage damage) {
            throw new StoreFault("the log was readable a moment ago, but now " + damage.getMessage(), damage);
        }
    }

    private static boolean isDecodable(LogEntry entry, StoredLog log) {
        try {
            if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                CommandCodec.decode(entry.getData());
            }
            return true;
        } catch (CommandFormatException unreadable) {
            if (isOfNewerRelease(entry)) {
                throw new FileTooNew(
                        log.directory().toString(),
                        "entry " + entry.getId().getIndex() + " cannot be decoded (" + unreadable.getMessage() + ")");
            }
            LOG.warn(
                    "entry {} cannot be decoded, so a recovery would end before it: {}",
                    entry.getId().getIndex(),
                    unreadable.getMessage());
            return false;
        }
    }

    /** The entry has passed its checksum, so no flipped bit has made up a field. A new command is a new field too. */
    private static boolean isOfNewerRelease(LogEntry entry) {
        try {
            CommandEnvelope envelope = CommandEnvelope.parseFrom(entry.getData().duplicate());
            return envelope.getFormat() > CommandCodec.FORMAT || hasUnknownFields(envelope);
        } catch (InvalidProtocolBufferException noCommand) {
            return false;
        }
    }

    private static boolean hasUnknownFields(Object value) {
        return switch (value) {
            case Message message ->
                !message.getUnknownFields().asMap().isEmpty()
                        || hasUnknownFields(message.getAllFields().values());
            case Collection<?> values -> values.stream().anyMatch(Replay::hasUnknownFields);
            default -> false;
        };
    }

    /** Applies commands in batches of a bounded size. */
    private static final class Applier {
        private final StateMachine machine;
        private Batch batch;
        private long batchBytes;

        Applier(StateMachine machine) {
            this.machine = machine;
            this.batch = machine.begin();
        }

        void apply(LogEntry entry) {
            if (entry.getType() != EntryType.ENTRY_TYPE_DATA) {
                return;
            }
            batchBytes += entry.getData().remaining();
            batch.apply(
                    new LogIndex(entry.getId().getIndex()),
                    new Term(entry.getId().getTerm()),
                    CommandCodec.decode(entry.getData()));
            if (batchBytes >= BATCH_BYTES_MAX || batch.isFull()) {
                commit();
            }
        }

        void commit() {
            batch.commit();
            batch = machine.begin();
            batchBytes = 0;
        }
    }
}
