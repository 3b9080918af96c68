package io.github.raftns.bench.scenario;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Every node of a cluster is asked for routes as fast as it answers, while a broker changes its topics. Main thread. */
final class FullLoad implements AutoCloseable {
    private static final int CONNECTIONS = 16;
    private static final int PIPELINED = 32;
    private static final int CHANGES_PER_SECOND = 20;
    /** The changes of the first three seconds, which on nodes that have just started may outlast their hold. */
    private static final int COLD_CHANGES = 3 * CHANGES_PER_SECOND;

    private static final String PREFIX = "full-load";
    private static final int TOPICS = 100;

    private final EveryNode lookups;
    private final Load changes;
    private final List<RequestSource> broker = List.of(new ChangingBroker(BrokerTable.of(0, PREFIX, TOPICS)));
    private final Frames topics = Frames.of(HeaderForm.JSON, List.of(BrokerTable.lookup(BrokerTable.topic(PREFIX, 0))));
    private int excused = COLD_CHANGES;
    private long failedChanges;

    /** Connects, and has the broker registered. */
    FullLoad(List<HostPort> nodes) throws InterruptedException {
        this.changes = Load.connect(nodes.get(0), 1);
        boolean connected = false;
        try {
            changes.untilAccepted(broker, LiveBrokers.AFTER_REFUSAL);
            this.lookups = new EveryNode(nodes, CONNECTIONS);
            connected = true;
        } finally {
            if (!connected) {
                changes.close();
            }
        }
    }

    /**
     * Returns when the time is over.
     *
     * @return lookups that were answered
     * @throws IllegalStateException when one failed, or most changes; some of those may, while there is no leader
     *     or all code is cold
     */
    long press(Duration time) throws InterruptedException {
        LongAdder answered = new LongAdder();
        CompletableFuture<Void> asked = lookups.say(node -> {
            LoadResult found = node.closed(topics.sources(CONNECTIONS), PIPELINED, time);
            if (found.failures() > 0) {
                throw new IllegalStateException(found.failures() + " lookups failed under full load");
            }
            answered.add(found.answers());
        });
        LoadResult changed = changes.open(broker, CHANGES_PER_SECOND, time);
        asked.join();
        if (changed.isFruitless() || changed.failures() > changed.answers() / 2 + excused) {
            throw new IllegalStateException(
                    changed.failures() + " of " + changed.answers() + " changes failed under full load");
        }
        excused = 0;
        failedChanges += changed.failures();
        return answered.sum();
    }

    /** Of all that were sent so far. */
    long failedChanges() {
        return failedChanges;
    }

    @Override
    public void close() {
        changes.close();
        lookups.close();
    }
}
