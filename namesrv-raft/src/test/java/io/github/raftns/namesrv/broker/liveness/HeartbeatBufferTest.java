package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HeartbeatBufferTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final BrokerKey A = new BrokerKey(new BrokerName("a"), BrokerId.MASTER);

    private final HeartbeatBuffer contacts = new HeartbeatBuffer(new BrokerChannels(), broker -> true);

    @Test
    void theLatestOfTheLatestEpochIsKept() {
        contacts.add(contact(2, 10));
        contacts.add(contact(2, 30));
        contacts.add(contact(2, 20));
        contacts.add(contact(1, 99));

        assertThat(contacts.drain()).containsExactly(contact(2, 30));
        assertThat(contacts.drain()).isEmpty();
        assertThat(contacts.latest(A, new Epoch(2))).contains(contact(2, 30));
    }

    @Test
    void anUndeliveredHeartbeatDoesNotReplaceANewerOne() {
        contacts.add(contact(2, 10));
        List<LastContact> undelivered = contacts.drain();
        contacts.add(contact(2, 50));
        undelivered.forEach(contacts::add);

        assertThat(contacts.drain()).containsExactly(contact(2, 50));
    }

    @Test
    void aSuspicionLastsFromItsLastReasonAndAnOlderEpochDoesNotReplaceIt() {
        long end = 50 + HeartbeatBuffer.SUSPECT_FOR.toNanos();
        contacts.suspect(A, new Epoch(2), 10);
        contacts.suspect(A, new Epoch(2), 50);
        contacts.suspect(A, new Epoch(1), 100);

        assertThat(contacts.isSuspect(A, new Epoch(2), end - 1)).isTrue();
        assertThat(contacts.isSuspect(A, new Epoch(2), end)).isFalse();
        contacts.suspect(A, new Epoch(3), 100);
        assertThat(contacts.isSuspect(A, new Epoch(3), end)).isTrue();
    }

    @Test
    void goneBrokersAreForgotten() {
        contacts.add(contact(2, 10));
        contacts.forget((broker, epoch) -> true);

        assertThat(contacts.drain()).isEmpty();
        assertThat(contacts.latest(A, new Epoch(2))).isEmpty();
    }

    @Test
    void noLastContactIsLostBetweenThreadsThatHearAndTheOneThatDrains() {
        int brokers = 50;
        int rounds = 2_000;
        ExecutorService threads = Executors.newFixedThreadPool(4);
        Map<BrokerKey, Long> drained = new HashMap<>();
        try {
            List<CompletableFuture<Void>> hearing = IntStream.range(0, 4)
                    .mapToObj(thread -> CompletableFuture.runAsync(() -> hear(brokers, rounds, thread), threads))
                    .toList();
            CompletableFuture<Void> all = CompletableFuture.allOf(hearing.toArray(CompletableFuture[]::new));
            while (!all.isDone()) {
                drainInto(drained);
            }
            all.join();
        } finally {
            threads.shutdownNow();
        }
        drainInto(drained);

        assertThat(drained).hasSize(brokers);
        assertThat(drained.values()).containsOnly((long) rounds * 4 - 1);
    }

    private void hear(int brokers, int rounds, int thread) {
        for (int round = 0; round < rounds; round++) {
            for (int broker = 0; broker < brokers; broker++) {
                BrokerKey key = new BrokerKey(new BrokerName("b" + broker), BrokerId.MASTER);
                contacts.add(new LastContact(key, new Epoch(1), round * 4L + thread, NODE));
            }
        }
    }

    private void drainInto(Map<BrokerKey, Long> drained) {
        for (LastContact contact : contacts.drain()) {
            drained.merge(contact.broker(), contact.atNanos(), Math::max);
        }
    }

    private static LastContact contact(long epoch, long atNanos) {
        return new LastContact(A, new Epoch(epoch), atNanos, NODE);
    }
}
