package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.call.Calls;
import io.github.raftns.client.cluster.ClusterLimits;
import io.github.raftns.client.cluster.Dialer;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.client.registration.Farewell;
import io.github.raftns.client.registration.RegistrationStatus;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a broker registered through the native client stays registered while nodes are killed and cut off. */
@Timeout(300)
class KeptRegistrationIT {
    /** A lease: the broker that is unheard for so long is gone, and comes back under another epoch. */
    private static final Duration SILENCE = Duration.ofSeconds(12);

    private final EventLoops loops = EventLoops.start("kept-test", 1);
    private final SystemTime time = new SystemTime("kept-test-timers");
    private final RpcClient rpc = new RpcClient(loops, time, ClientLimits.defaults());
    private final Ice ice = new Ice(Dialer.over(rpc));

    @AfterEach
    void close() {
        rpc.close();
        loops.close();
        time.close();
    }

    @Test
    @Tag(Group.SLOW)
    void aNativeRegistrationKeepsItsEpochWhileNodesFail(@TempDir Path directory) {
        try (Cluster cluster = Cluster.start(directory, Map.of());
                Calls calls = calls(cluster);
                BrokerRegistration registration = begin(calls, "First", "Second")) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> registration.status().phase() == RegistrationStatus.Phase.REGISTERED);
            Epoch epoch = registration.status().epoch();
            cluster.stabilise();

            int killed = cluster.leader();
            cluster.kill(killed);
            outliveALease(cluster, registration, epoch);
            cluster.start(killed);
            cluster.stabilise();

            // as a stopped process: neither the other nodes nor clients hear of it, and its connections stay
            int frozen = cluster.leader();
            ice.freeze(cluster.member(frozen).remoting());
            cluster.isolate(frozen);
            outliveALease(cluster, registration, epoch);
            ice.thaw();
            cluster.heal();
            cluster.stabilise();

            registration
                    .update(List.of(topic("First"), topic("Second"), topic("Third")))
                    .join();
            cluster.stabilise();
            cluster.route("First");
            cluster.route("Third");
            assertThat(rows(cluster)).extracting(BrokerRow::getEpoch).containsExactly(epoch.index());

            assertThat(registration.leave(Cluster.WAIT_LIMIT).join()).isEqualTo(Farewell.HEARD);
            assertThat(rows(cluster)).isEmpty();
            cluster.healAndVerify();
        }
    }

    private void outliveALease(Cluster cluster, BrokerRegistration registration, Epoch epoch) {
        long begin = time.nanoTime();
        Cluster.await(Cluster.WAIT_LIMIT.multipliedBy(2)).until(() -> {
            assertThat(registration.status().epoch()).isEqualTo(epoch);
            return time.nanoTime() - begin > SILENCE.toNanos()
                    && registration.status().acknowledgedAgo().orElseThrow().compareTo(SILENCE.dividedBy(2)) < 0;
        });
        assertThat(rows(cluster))
                .extracting(BrokerRow::getEpoch, BrokerRow::getFenced)
                .containsExactly(tuple(epoch.index(), false));
    }

    private static List<BrokerRow> rows(Cluster cluster) {
        return cluster.ask(cluster.leader(), NodeConnection::brokers).getBrokersList();
    }

    private Calls calls(Cluster cluster) {
        List<HostPort> addresses = cluster.numbers().stream()
                .map(node -> cluster.member(node).remoting())
                .toList();
        io.github.raftns.client.cluster.Cluster nodes = new io.github.raftns.client.cluster.Cluster(
                ice,
                AddressSource.fixed(addresses),
                ClusterLimits.of(Duration.ofSeconds(3), Duration.ofSeconds(10)),
                time,
                time,
                new ClusterListener() {});
        Calls calls = new Calls(nodes, time, time, 100);
        nodes.start(calls::wakeWaiting);
        return calls;
    }

    /** Nobody listens at its address, so only its beats speak for it. */
    private BrokerRegistration begin(Calls calls, String... topics) {
        BrokerIdentity identity = new BrokerIdentity(
                new ClusterName("NativeCluster"),
                new BrokerName("kept"),
                BrokerId.MASTER,
                new BrokerAddress("127.0.0.1:1"));
        return BrokerRegistration.begin(
                new BrokerRegistration.Ports(calls, time, time, time, Runnable::run, Runnable::run),
                BrokerProfile.of(identity).withSilenceMax(SILENCE),
                Arrays.stream(topics).map(KeptRegistrationIT::topic).toList(),
                status -> {});
    }

    private static ReportedTopic topic(String name) {
        return ReportedTopic.of(new TopicConfig(new TopicName(name), 4, 4, new Permission(6), 0));
    }

    /** Connections to some nodes stay up and carry nothing any more. */
    private final class Ice implements Dialer {
        private final Dialer dialer;
        private final Set<HostPort> frozen = ConcurrentHashMap.newKeySet();

        Ice(Dialer dialer) {
            this.dialer = dialer;
        }

        void freeze(HostPort node) {
            frozen.add(node);
        }

        void thaw() {
            frozen.clear();
        }

        @Override
        public CompletableFuture<Transport> dial(HostPort address, Duration timeout) {
            return dialer.dial(address, timeout).thenApply(transport -> new IcyWire(address, transport));
        }

        private final class IcyWire implements Transport {
            private final HostPort node;
            private final Transport transport;

            IcyWire(HostPort node, Transport transport) {
                this.node = node;
                this.transport = transport;
            }

            @Override
            public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
                return frozen.contains(node) ? unanswered(timeout) : transport.send(request, timeout);
            }

            private CompletableFuture<IncomingResponse> unanswered(Duration timeout) {
                CompletableFuture<IncomingResponse> never = new CompletableFuture<>();
                time.after(
                        timeout,
                        () -> never.completeExceptionally(new RpcException(RpcException.Kind.TIMED_OUT, "frozen")));
                return never;
            }

            @Override
            public boolean isOpen() {
                return transport.isOpen();
            }

            @Override
            public void answerBy(int code, RequestAnswerer answerer) {
                transport.answerBy(code, answerer);
            }

            @Override
            public CompletableFuture<Void> onClose() {
                return transport.onClose();
            }

            @Override
            public void close() {
                transport.close();
            }
        }
    }
}
