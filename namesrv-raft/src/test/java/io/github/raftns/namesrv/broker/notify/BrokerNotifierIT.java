package io.github.raftns.namesrv.broker.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.broker.notify.BrokerNotifier.NoticeLimits;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.store.memory.MemoryStore;
import io.github.raftns.testkit.FreePorts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests notifications over real sockets, to brokers that listen, disconnect, or are not there. */
@Timeout(60)
class BrokerNotifierIT {
    /** Long enough that no notice expires on a busy machine. */
    private static final Duration AGE_MAX = Duration.ofSeconds(30);

    private final MemoryStore store = new MemoryStore();
    private final StateMachine machine = new StateMachine(store);
    private final RouteViewHolder views = new RouteViewHolder();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SystemTime time = new SystemTime("notify-test");
    private final EventLoops loops = EventLoops.start("notify-test", 1);
    private final RpcClient client = new RpcClient(loops, time, ClientLimits.defaults());
    private BrokerNotifier notifier;
    private final Set<String> unverified = new HashSet<>();
    private double told;

    @BeforeEach
    void lead() {
        notifier = notifier(
                new NoticeLimits(NoticeLimits.DEFAULT.unsentMax(), NoticeLimits.DEFAULT.addressesMax(), AGE_MAX));
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        apply(new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.NOTIFY_MIN_BROKER_ID_CHANGED, true)), false));
    }

    @AfterEach
    void close() {
        notifier.close();
        client.close();
        loops.close();
        time.close();
        store.close();
    }

    @Test
    void noticesToOneBrokerGoInOrderOverOneConnection() throws IOException {
        try (ListeningBroker broker = new ListeningBroker()) {
            come(100, broker.address());
            for (int id = 99; id >= 0; id--) {
                come(id, "127.0.0.1:1");
            }
            for (int id = 99; id >= 0; id--) {
                assertThat(broker.next()).contains("\"minBrokerId\":\"" + id + '"');
            }
            assertThat(broker.connections()).isEqualTo(1);
        }
    }

    @Test
    void anIpv6AddressNeedsNoBrackets() throws IOException {
        try (ListeningBroker broker = ListeningBroker.onIpv6()) {
            come(9, broker.address());
            come(8, "127.0.0.1:1");

            assertThat(broker.next()).contains("\"minBrokerId\":\"8\"");
        }
    }

    @Test
    void aBrokerThatDisconnectsIsDialledAnew() throws IOException {
        try (ListeningBroker broker = new ListeningBroker()) {
            come(9, broker.address());
            come(8, "127.0.0.1:1");
            assertThat(broker.next()).contains("\"minBrokerId\":\"8\"");
            broker.hangUp();
            // a notice that is written to a connection which the broker has closed is lost without an error
            for (int id = 7; broker.connections() < 2; id--) {
                come(id, "127.0.0.1:1");
                settled();
            }
            assertThat(broker.next()).contains("\"minBrokerAddr\":\"127.0.0.1:1\"");
        }
    }

    @Test
    void oneThatIsNotThereCostsTheOthersNothing() throws IOException {
        try (ListeningBroker broker = new ListeningBroker()) {
            come(9, "127.0.0.1:" + FreePorts.one());
            come(8, "no address");
            come(7, broker.address());
            come(6, "127.0.0.1:1");
            assertThat(broker.next()).contains("\"minBrokerId\":\"6\"");
            // Three notices to id 9, and two to id 8.
            await().untilAsserted(() -> assertThat(count("failed")).isEqualTo(5));
            assertThat(count("sent")).isEqualTo(1);
        }
    }

    @Test
    void noNoticeGoesToAnUnverifiedAddressOrNamesOne() throws IOException {
        try (ListeningBroker broker = new ListeningBroker()) {
            come(9, broker.address());
            unverified.add("127.0.0.1:1");
            come(8, "127.0.0.1:1");
            come(7, "127.0.0.1:2");

            assertThat(broker.next()).contains("\"minBrokerId\":\"7\"");
            assertThat(count("dropped")).isEqualTo(2);
        }
    }

    @Test
    void aFollowerSendsNoNotices() {
        come(9, "127.0.0.1:1");
        leadership.publish(Nodes.follows(Nodes.N2, 2));
        come(8, "127.0.0.1:2");
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        come(7, "127.0.0.1:3");
        await().untilAsserted(() -> assertThat(count("failed")).isEqualTo(2));
        assertThat(count("sent") + count("dropped")).isZero();
    }

    @Test
    void noticesBeyondTheQueueLimitAreDroppedAndCounted() {
        notifier.close();
        notifier = notifier(new NoticeLimits(1, 10, AGE_MAX));
        come(9, "127.0.0.1:1");
        come(8, "127.0.0.1:2");
        come(7, "127.0.0.1:3"); // two recipients, but the limit is one
        assertThat(count("dropped")).isEqualTo(2);
        settled();
    }

    @Test
    void addressesThatAreKeptHaveABound() throws IOException {
        notifier.close();
        notifier = notifier(new NoticeLimits(10, 1, AGE_MAX));
        try (ListeningBroker broker = new ListeningBroker()) {
            come(9, broker.address());
            come(8, "127.0.0.1:1");
            assertThat(broker.next()).contains("\"minBrokerId\":\"8\"");
            come(7, "127.0.0.1:2");
            assertThat(broker.next()).contains("\"minBrokerId\":\"7\"");
            await().untilAsserted(() -> assertThat(count("dropped")).isEqualTo(1));
        }
    }

    private BrokerNotifier notifier(NoticeLimits limits) {
        return new BrokerNotifier(leadership, this::verify, client, time, new NodeMetrics(registry), limits);
    }

    private CompletionStage<Set<BrokerAddress>> verify(BrokerName name, Collection<BrokerAddress> addresses) {
        return CompletableFuture.completedStage(addresses.stream()
                .filter(address -> !unverified.contains(address.value()))
                .collect(Collectors.toSet()));
    }

    private void settled() {
        await().untilAsserted(() ->
                assertThat(count("sent") + count("failed") + count("dropped")).isEqualTo(told));
    }

    private double count(String result) {
        return registry.get("raftns.notices").tag("result", result).counter().count();
    }

    private void come(long id, String address) {
        apply(new RegisterBroker(Brokers.broker("b", id).at(address).registration(), null, true, 0));
        told += views.view().brokerCount() - 1;
    }

    private void apply(Command command) {
        RouteView before = views.view();
        Batch batch = machine.begin();
        batch.apply(new LogIndex(before.at().index().value() + 1), new Term(1), command);
        AppliedBatch applied = batch.commit();
        views.publish(applied.applied(), applied.changes());
        notifier.applied(before, applied.changes());
    }
}
