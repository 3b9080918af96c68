package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.rpc.offline.DirectorySummary.LogRange;
import io.github.raftns.rpc.offline.OfflineDirectory.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Lists the entries of a log for {@code ns inspect}. Unlike a recovery, it goes on after an unreadable entry. */
final class OfflineLog {
    private final StoredLog log;
    private final LogRange range;
    private final Consumer<String> problems;

    /** @param reachedIndex counts as the last index if damage hides the end of the log */
    OfflineLog(StoredLog log, long reachedIndex, Consumer<String> problems) {
        this.log = log;
        this.problems = problems;
        long lastIndex = reachedIndex;
        try {
            lastIndex = log.lastIndex();
        } catch (Damage damage) {
            problems.accept(damage.getMessage());
        }
        this.range = new LogRange(log.firstIndex(), lastIndex);
    }

    LogRange range() {
        return range;
    }

    void forEach(long from, long to, Predicate<Entry> visitor) {
        long last = Math.min(to, range.lastIndex());
        long expected = Math.max(from, range.firstIndex());
        for (long index = expected; index <= last; index++) {
            Optional<LogEntry> entry = read(index);
            if (entry.isPresent()) {
                reportUnreadable(expected, index - 1);
                expected = index + 1;
                if (!visitor.test(describe(entry.get()))) {
                    return;
                }
            }
        }
        reportUnreadable(expected, last);
    }

    private Optional<LogEntry> read(long index) {
        try {
            return log.entryAt(index);
        } catch (Damage reportedWithItsNeighbours) {
            return Optional.empty();
        }
    }

    private void reportUnreadable(long first, long last) {
        if (first <= last) {
            problems.accept(
                    (first == last ? "entry " + first : "entries " + first + " to " + last) + " cannot be read");
        }
    }

    private Entry describe(LogEntry entry) {
        long index = entry.getId().getIndex();
        long term = entry.getId().getTerm();
        return switch (entry.getType()) {
            case ENTRY_TYPE_DATA ->
                describeCommand(
                        index,
                        term,
                        ByteString.copyFrom(entry.getData().duplicate()).toByteArray());
            case ENTRY_TYPE_CONFIGURATION -> new Entry(index, term, "configuration", peersOf(entry));
            default -> new Entry(index, term, "noOp", Map.of());
        };
    }

    private Entry describeCommand(long index, long term, byte[] command) {
        try {
            return StoredFields.entry(index, term, command);
        } catch (CommandFormatException | InvalidProtocolBufferException undecodable) {
            problems.accept("entry " + index + " cannot be decoded: " + undecodable.getMessage());
            return new Entry(index, term, "undecodable", StoredFields.undecoded(command));
        }
    }

    private static Map<String, Object> peersOf(LogEntry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        putPeers(fields, "voters", entry.getPeers());
        putPeers(fields, "learners", entry.getLearners());
        putPeers(fields, "oldVoters", entry.getOldPeers());
        putPeers(fields, "oldLearners", entry.getOldLearners());
        return fields;
    }

    private static void putPeers(Map<String, Object> fields, String name, List<PeerId> peers) {
        if (peers != null) {
            fields.put(name, peers.stream().map(PeerId::toString).toList());
        }
    }
}
