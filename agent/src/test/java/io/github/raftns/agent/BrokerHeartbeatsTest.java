package io.github.raftns.agent;

import static io.github.raftns.agent.stock.BrokerRole.MASTER;
import static io.github.raftns.agent.stock.BrokerRole.SLAVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.stock.BrokerRole;
import io.github.raftns.agent.stock.HeartbeatSender;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class BrokerHeartbeatsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Map<String, BrokerRole> routed = new TreeMap<>();
    private final Map<String, Object> connections = new HashMap<>();
    private final Set<String> failing = new HashSet<>();
    private final List<String> attempts = new ArrayList<>();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final BrokerHeartbeats heartbeats =
            new BrokerHeartbeats(new Sender(), () -> new BackgroundTask(work::add, nanos::get), nanos::get);

    @Test
    void eachNewAddressGetsOneHeartbeat() {
        addKnown("a", MASTER);
        routed.put("b", MASTER);
        routed.put("c", SLAVE);

        assertThat(attemptsAfter(0)).containsExactly("b", "c");
        assertThat(attemptsAfter(60)).isEmpty();
    }

    @Test
    void anElectedSlaveGetsAnother() {
        addKnown("a", SLAVE);
        routed.put("a", MASTER);

        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aBrokerThatLeftGetsAnotherWhenItReturns() {
        addKnown("a", MASTER);
        routed.clear();
        assertThat(attemptsAfter(1)).isEmpty();

        routed.put("a", MASTER);
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aBrokerGetsAnotherOnceTheClientHasConnectedAgain() {
        addKnown("a", MASTER);
        connections.clear();
        assertThat(attemptsAfter(1)).isEmpty();

        connections.put("a", new Object());
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aKnownBrokerThatHangsIsNotDialledAgain() {
        addKnown("a", MASTER);
        failing.add("a");
        connections.put("a", new Object());
        assertThat(attemptsAfter(0)).containsExactly("a");
        assertThat(attemptsAfter(1)).containsExactly("a");

        connections.clear();
        assertThat(attemptsAfter(1)).isEmpty();
    }

    @Test
    void aFailedHeartbeatIsRepeatedSoonForAMasterAndLaterForASlave() {
        routed.put("a", MASTER);
        routed.put("b", SLAVE);
        failing.addAll(routed.keySet());
        assertThat(attemptsAfter(0)).containsExactly("a", "b");
        failing.clear();

        assertThat(attemptsAfter(0)).isEmpty();
        assertThat(attemptsAfter(1)).containsExactly("a");
        assertThat(attemptsAfter(29)).containsExactly("b");
    }

    @Test
    void aHungBrokerDelaysNoOtherAndGetsNoSecondHeartbeat() {
        routed.put("a", MASTER);
        poll();
        work.remove();
        routed.put("b", MASTER);

        assertThat(attemptsAfter(2)).containsExactly("b");
    }

    @Test
    void manyFailingBrokersTakeTurnsWithAHealthyOne() {
        for (int number = 0; number < BrokerHeartbeats.IN_FLIGHT_MAX; number++) {
            routed.put("failing-" + number, MASTER);
        }
        failing.addAll(routed.keySet());
        routed.put("healthy", MASTER);

        assertThat(attemptsAfter(0)).hasSameElementsAs(failing);
        assertThat(attemptsAfter(1)).startsWith("healthy");
    }

    private void addKnown(String address, BrokerRole role) {
        routed.put(address, role);
        assertThat(attemptsAfter(0)).containsExactly(address);
    }

    private List<String> attemptsAfter(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        attempts.clear();
        poll();
        while (!work.isEmpty()) {
            work.remove().run();
        }
        return attempts;
    }

    private void poll() {
        heartbeats.scan(Collections.singleton("orders"));
        heartbeats.poll();
    }

    private final class Sender implements HeartbeatSender {
        @Override
        public Map<String, BrokerRole> brokers(Set<String> topics) {
            return routed;
        }

        @Override
        public Optional<?> connection(String address) {
            return Optional.ofNullable(connections.get(address));
        }

        @Override
        public Optional<?> send(String address) {
            attempts.add(address);
            connections.putIfAbsent(address, new Object());
            return failing.contains(address) ? Optional.empty() : connection(address);
        }
    }
}
