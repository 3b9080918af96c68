package io.github.raftns.namesrv.replication.backup;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.memory.MemoryStore;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Builds states to back up, through the real state machine. */
final class SampleState {
    static final UUID CLUSTER = UUID.fromString("11111111-2222-3333-4444-555555555555");
    static final UUID HISTORY = UUID.fromString("aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee");

    private SampleState() {}

    /** Returns a store with a membership and one item, at index 2 of term 3. */
    static MemoryStore small() {
        MemoryStore store = new MemoryStore();
        apply(store, new ChangeMembership(new Membership(1, 1, true, List.of())));
        put(store, "key", "value");
        return store;
    }

    static void put(MemoryStore store, String key, String value) {
        apply(store, new PutKv(new KvKey(new KvNamespace("space"), key), new KvValue(value)));
    }

    /** Adds items that gzip cannot shrink to less than about the given size. */
    static void fill(MemoryStore store, int bytes) {
        Random random = new Random(1);
        byte[] value = new byte[16 << 10];
        for (int i = 0; i * value.length < bytes; i++) {
            random.nextBytes(value);
            put(store, "random-" + i, Base64.getEncoder().encodeToString(value));
        }
    }

    private static void apply(MemoryStore store, Command command) {
        StateMachine machine = new StateMachine(store);
        Batch batch = machine.begin();
        batch.apply(new LogIndex(machine.applied().index().value() + 1), new Term(3), command);
        batch.commit();
    }
}
