package io.github.raftns.namesrv.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Alters the state of a stopped node in a way that no checksum of RocksDB detects. */
public final class StateOnDisk {
    private final Path directory;

    public StateOnDisk(Path dataDirectory) {
        directory = dataDirectory.resolve("state");
    }

    /** Gives a topic other queue counts, which are as valid as the right ones. */
    void queues(String broker, String topic, int queues) {
        TopicName name = new TopicName(topic);
        try (StateDirectory state = StateDirectory.open(directory, RocksStore.opener(RocksSettings.defaults()))) {
            KeyValueStore store = state.current();
            byte[] key = find(store, candidate -> StateRows.keyText(candidate).equals(rowOf(broker, topic)));
            PackedBucket stored = PackedBucket.parse(store.get(key));
            TopicConfig config = stored.get(name).config();
            TopicSet altered = TopicSet.of(
                    ReportedTopic.of(new TopicConfig(name, queues, queues, config.permission(), config.systemFlags())));
            store.write(new WriteBatch()
                    .put(key, altered.packed(stored.bucket()).over(stored).toByteArray()));
        }
    }

    /** Replaces a text in the value of a row with another of the same length. */
    public void replaceText(String row, String text, String replacement) {
        try (StateDirectory state = StateDirectory.open(directory, RocksStore.opener(RocksSettings.defaults()))) {
            KeyValueStore store = state.current();
            byte[] key = find(store, candidate -> StateRows.keyText(candidate).equals(row));
            String value = new String(store.get(key), ISO_8859_1).replace(text, replacement);
            store.write(new WriteBatch().put(key, value.getBytes(ISO_8859_1)));
        }
    }

    /** Returns the key, as text, of the row that holds a broker's topic. */
    static String rowOf(String broker, String topic) {
        return "topics/" + broker + "/" + PackedBucket.bucketOf(new TopicName(topic));
    }

    /** Stores the digest of the rows as they are now, so that only a comparison with other nodes shows a change. */
    public void recountDigest() throws InvalidProtocolBufferException {
        try (StateDirectory state = StateDirectory.open(directory, RocksStore.opener(RocksSettings.defaults()))) {
            KeyValueStore store = state.current();
            byte[] key = find(store, StateRows::isAppliedKey);
            StateDigest digest = StateRows.recount(store);
            RowWire.AppliedRow applied = RowWire.AppliedRow.parseFrom(store.get(key)).toBuilder()
                    .setDigestHigh(digest.high())
                    .setDigestLow(digest.low())
                    .build();
            store.write(new WriteBatch().put(key, applied.toByteArray()));
        }
    }

    private static byte[] find(KeyValueStore store, Predicate<byte[]> wanted) {
        AtomicReference<byte[]> found = new AtomicReference<>();
        store.scan(new byte[0], (key, value) -> {
            if (wanted.test(key)) {
                found.set(key);
            }
            return found.get() == null;
        });
        return Objects.requireNonNull(found.get(), "there is no such row");
    }
}
