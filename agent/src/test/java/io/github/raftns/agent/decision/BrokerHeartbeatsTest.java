package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.HeartbeatSender;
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
    private static final Set<String> GROUPS = Collections.singleton("payments");

    private final AtomicLong nanos = new AtomicLong();
    private final Map<String, Set<String>> routed = new TreeMap<>();
    private final Map<String, Connection> connections = new HashMap<>();
    private final Set<String> failing = new HashSet<>();
    private final Set<String> unreachable = new HashSet<>();
    private final List<String> attempts = new ArrayList<>();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final BrokerHeartbeats heartbeats =
            new BrokerHeartbeats(new Sender(), () -> new BackgroundTask(work::add, nanos::get), nanos::get);
    private boolean isProxy;

    @Test
    void eachNewMasterGetsOneHeartbeat() {
        addKnown("a");
        routed.put("b", GROUPS);
        routed.put("c", GROUPS);

        assertThat(attemptsAfter(0)).containsExactly("b", "c");
        assertThat(attemptsAfter(60)).isEmpty();
    }

    @Test
    void aNewProducerGroupCausesAnother() {
        addKnown("a");
        routed.put("a", Collections.singleton("refunds"));

        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aNewProducerGroupDialsNoKnownMasterButIsAnnouncedOnItsNextConnection() {
        addKnown("a");
        connections.clear();
        routed.put("a", Set.of("payments", "refunds"));
        assertThat(attemptsAfter(1)).isEmpty();
        assertThat(attemptsAfter(60)).isEmpty();

        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aNewProducerGroupOfAProxyDialsAKnownMaster() {
        isProxy = true;
        addKnown("a");
        connections.clear();
        routed.put("a", Set.of("payments", "refunds"));

        assertThat(attemptsAfter(1)).containsExactly("a");
    }

    @Test
    void aRetiredMasterIsNotDialledWhenTheOnlyProducerRestarts() {
        addKnown("retired");
        addKnown("a");
        connections.remove("retired");
        routed.replaceAll((address, groups) -> Set.of());
        assertThat(attemptsAfter(1)).isEmpty();

        routed.replaceAll((address, groups) -> Set.of("refunds"));
        assertThat(attemptsAfter(1)).containsExactly("a");
    }

    @Test
    void aFailedHeartbeatForANewGroupIsRepeatedOnTheSameConnection() {
        addKnown("a");
        failing.add("a");
        routed.put("a", Set.of("payments", "refunds"));
        assertThat(attemptsAfter(0)).containsExactly("a");
        assertThat(attemptsAfter(0)).isEmpty();

        failing.clear();
        assertThat(attemptsAfter(1)).containsExactly("a");
        assertThat(attemptsAfter(60)).isEmpty();
    }

    @Test
    void changingGroupsStartNoFurtherHeartbeatWhileOneWaits() {
        for (int number = 0; number < 10; number++) {
            routed.put("a", Set.of("group-" + number));
            poll();
        }

        assertThat(work).hasSize(1);
    }

    @Test
    void aMasterThatNeverAcceptsAConnectionIsLeftToTheClientAfterAMinute() {
        routed.put("a", GROUPS);
        unreachable.add("a");
        for (int seconds : new int[] {0, 1, 2, 4, 8, 16}) {
            assertThat(attemptsAfter(seconds)).containsExactly("a");
        }
        assertThat(attemptsAfter(30)).isEmpty();
        assertThat(attemptsAfter(3_600)).isEmpty();

        unreachable.clear();
        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aBrokerThatLeftGetsAnotherWhenItReturns() {
        addKnown("a");
        routed.clear();
        assertThat(attemptsAfter(1)).isEmpty();

        routed.put("a", GROUPS);
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aBrokerGetsAnotherOnceTheClientHasConnectedAgain() {
        addKnown("a");
        connections.clear();
        assertThat(attemptsAfter(1)).isEmpty();

        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
    }

    @Test
    void aHeartbeatToAKnownBrokerIsRepeatedOnlyWhileTheClientIsConnected() {
        addKnown("a");
        failing.add("a");
        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
        assertThat(attemptsAfter(1)).containsExactly("a");

        connections.clear();
        assertThat(attemptsAfter(1)).isEmpty();
    }

    @Test
    void aFailedHeartbeatIsRepeatedWithABackoffThatANewConnectionSkipsOnce() {
        routed.put("a", GROUPS);
        failing.add("a");
        assertThat(attemptsAfter(0)).containsExactly("a");
        for (int seconds : new int[] {1, 2, 4, 8, 16, 30, 30}) {
            assertThat(attemptsAfter(seconds - 1)).isEmpty();
            assertThat(attemptsAfter(1)).containsExactly("a");
        }

        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
        assertThat(attemptsAfter(29)).isEmpty();

        failing.clear();
        assertThat(attemptsAfter(1)).containsExactly("a");
        failing.add("a");
        connections.put("a", new FakeConnection("a"));
        assertThat(attemptsAfter(0)).containsExactly("a");
        assertThat(attemptsAfter(1)).as("after an accepted heartbeat").containsExactly("a");
    }

    /** From 5.2.0 on, each new connection to a hung broker holds the client's heartbeat lock for 3 s. */
    @Test
    void theBackoffGrowsAlthoughTheClientClosesEachConnection() {
        routed.put("a", GROUPS);
        failing.add("a");
        assertThat(attemptsAfter(0)).containsExactly("a");
        for (int seconds : new int[] {1, 2, 4}) {
            connections.clear();
            assertThat(attemptsAfter(seconds - 1)).isEmpty();
            assertThat(attemptsAfter(1)).containsExactly("a");
        }
    }

    @Test
    void aHungBrokerDelaysNoOtherAndGetsNoSecondHeartbeat() {
        routed.put("a", GROUPS);
        poll();
        work.remove();
        routed.put("b", GROUPS);

        assertThat(attemptsAfter(2)).containsExactly("b");
    }

    @Test
    void manyFailingBrokersTakeTurnsWithAHealthyOne() {
        for (int number = 0; number < BrokerHeartbeats.IN_FLIGHT_MAX; number++) {
            routed.put("failing-" + number, GROUPS);
        }
        failing.addAll(routed.keySet());
        routed.put("healthy", GROUPS);

        assertThat(attemptsAfter(0)).hasSameElementsAs(failing);
        assertThat(attemptsAfter(1)).startsWith("healthy");
    }

    private void addKnown(String address) {
        routed.put(address, GROUPS);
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
        public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
            return routed;
        }

        @Override
        public boolean connectsForNewGroups() {
            return !isProxy;
        }

        @Override
        public Optional<Connection> connection(String address) {
            return Optional.ofNullable(connections.get(address));
        }

        @Override
        public Optional<Connection> send(String address, Set<String> groups) {
            attempts.add(address);
            if (unreachable.contains(address)) {
                return Optional.empty();
            }
            connections.putIfAbsent(address, new FakeConnection(address));
            return failing.contains(address) ? Optional.empty() : connection(address);
        }
    }
}
