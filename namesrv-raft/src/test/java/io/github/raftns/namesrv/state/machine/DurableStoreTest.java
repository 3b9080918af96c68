package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.store.memory.MemoryStore;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine over the store that nodes use. */
class DurableStoreTest {
    @TempDir
    private Path directory;

    @Test
    void aLogEndsInTheSameBytesOnDiskAsInMemoryAndAfterReopening() {
        Node inMemory = new Node(new MemoryStore());
        try (RocksStore store = RocksStore.open(directory, RocksSettings.defaults())) {
            Node onDisk = new Node(store);
            JqwikSession.run(() -> SmallWorld.moves().generator(1_000).stream(new Random(7))
                    .limit(400)
                    .forEach(move -> {
                        Command command = move.value().against(inMemory);
                        assertThat(onDisk.append(command)).isEqualTo(inMemory.append(command));
                    }));
            assertThat(onDisk.bytes()).isEqualTo(inMemory.bytes());
        }
        try (RocksStore store = RocksStore.open(directory, RocksSettings.defaults())) {
            assertThat(Node.bytes(store)).isEqualTo(inMemory.bytes());
            assertThat(new StateMachine(store).applied())
                    .isEqualTo(inMemory.machine().applied());
        }
    }

    @Test
    void aCheckpointGoesOnWithTheLogToTheSameBytes() throws IOException {
        Path state = Files.createDirectory(directory.resolve("state"));
        Path checkpoint = directory.resolve("checkpoint");
        AppliedPoint taken;
        List<Node.Logged> log;
        SortedMap<String, String> end;
        try (RocksStore store = RocksStore.open(state, RocksSettings.defaults())) {
            Node source = new Node(store);
            play(source, new Random(8));
            store.checkpoint(checkpoint);
            taken = source.machine().applied();
            play(source, new Random(9));
            log = source.log();
            end = source.bytes();
        }
        try (RocksStore store = RocksStore.open(checkpoint, RocksSettings.defaults())) {
            Node restored = new Node(store);
            assertThat(restored.machine().applied()).isEqualTo(taken);
            assertThat(StateRows.recount(store)).isEqualTo(taken.digest());
            for (Node.Logged entry : log) {
                if (entry.index().compareTo(taken.index()) > 0) {
                    assertThat(restored.append(entry.command())).isEqualTo(entry.outcome());
                }
            }
            assertThat(restored.bytes()).isEqualTo(end);
        }
    }

    private static void play(Node node, Random random) {
        JqwikSession.run(() -> SmallWorld.moves().generator(1_000).stream(random)
                .limit(200)
                .forEach(move -> node.append(move.value().against(node))));
    }
}
