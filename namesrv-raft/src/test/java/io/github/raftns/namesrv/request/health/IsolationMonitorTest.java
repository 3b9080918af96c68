package io.github.raftns.namesrv.request.health;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IsolationMonitorTest {
    private final TestNode node = new TestNode();
    private final TestPeer client = new TestPeer(1);
    private final TestPeer idle = new TestPeer(2);
    private final TestPeer ofBroker = new TestPeer(3);

    @BeforeEach
    void connect() {
        for (TestPeer peer : List.of(client, idle, ofBroker)) {
            node.router.opened(peer);
        }
        node.ask(new ClusterInfoRequest(), client);
        node.ask(TestNode.request(broker("b"), 0), ofBroker);
        node.time.every(IsolationMonitor.INTERVAL, node.isolation::check);
    }

    @Test
    void aNodeThatHearsNoLeaderForTooLongClosesItsClientsOnceAndSparesBrokers() {
        node.leaderAgeMillis = 10_001;
        node.time.advance(Duration.ofMinutes(10));

        assertThat(client.closings()).isEqualTo(1);
        assertThat(idle.closings()).isEqualTo(1);
        assertThat(ofBroker.closings()).isZero();
        assertThat(node.isolation.isIsolated()).isTrue();
        assertThat(node.registry.counter("raftns.isolations").count()).isEqualTo(1);
        assertThat(node.registry.counter("raftns.isolation.closed").count()).isEqualTo(2);
    }

    @Test
    void aClientThatConnectsDuringIsolationStaysConnected() {
        isolate();
        TestPeer back = new TestPeer(4);
        node.router.opened(back);
        node.time.advance(Duration.ofMinutes(1));

        assertThat(back.closings()).isZero();
    }

    @Test
    void isolationEndsAtALeaderContactAndTheNextOneClosesConnectionsAgain() {
        isolate();
        TestPeer back = new TestPeer(4);
        node.router.opened(back);
        node.leaderAgeMillis = 10_000;
        node.time.advance(IsolationMonitor.INTERVAL);
        assertThat(node.isolation.isIsolated()).isFalse();
        assertThat(back.closings()).isZero();

        isolate();
        assertThat(back.closings()).isEqualTo(1);
    }

    @Test
    void aClosedConnectionIsNotClosedAgain() {
        node.router.closed(client, new Ending(true));
        isolate();

        assertThat(client.closings()).isZero();
        assertThat(node.registry.counter("raftns.isolation.closed").count()).isEqualTo(1);
    }

    @Test
    void aNodeThatPausedIsNotIsolatedIfItsLeaderIsHeardAtOnce() {
        node.leaderAgeMillis = 60_000;
        node.time.freeze(Duration.ofMinutes(1)); // one check, late
        node.leaderAgeMillis = 40;
        node.time.advance(Duration.ofSeconds(5));

        assertThat(client.closings()).isZero();
    }

    @Test
    void aNodeThatNeverHeardALeaderIsIsolatedToo() {
        node.leaderAgeMillis = -1;
        node.time.advance(Duration.ofSeconds(1));

        assertThat(node.isolation.isIsolated()).isTrue();
    }

    @Test
    void aClientThatMissesARetryTopicIsClosedOnceAfterItsRoundOfLookups() {
        TestPeer back = connectDuringIsolation();
        lookUp("%RETRY%billing", back);
        for (int second = 0; second < 10; second++) {
            node.time.advance(Duration.ofSeconds(1));
            lookUp("orders", back);
        }
        node.time.advance(Duration.ofSeconds(2));
        assertThat(back.closings()).isZero();

        node.time.advance(IsolationMonitor.INTERVAL);
        assertThat(back.closings()).isEqualTo(1);
        node.time.advance(Duration.ofMinutes(1));
        assertThat(back.closings()).isEqualTo(1);
    }

    @Test
    void suchAClientIsClosedAfterThirtySecondsIfItIsNeverIdle() {
        TestPeer back = connectDuringIsolation();
        for (int second = 0; second < 30; second++) {
            assertThat(back.closings()).isZero();
            lookUp("%RETRY%billing", back);
            node.time.advance(Duration.ofSeconds(1));
        }

        assertThat(back.closings()).isEqualTo(1);
    }

    @Test
    void aLeaderContactEndsTheWaitForSuchAClose() {
        TestPeer back = connectDuringIsolation();
        lookUp("TBW102", back);
        node.leaderAgeMillis = 0;
        node.time.advance(Duration.ofMinutes(1));
        assertThat(back.closings()).isZero();

        isolate();
        node.time.advance(Duration.ofMinutes(1));
        assertThat(back.closings()).isEqualTo(1);
    }

    @Test
    void neitherABrokerNorAClientThatFindsItsTopicsIsClosedForItsLookups() {
        TestPeer back = connectDuringIsolation();
        lookUp("orders", back);
        lookUp("%RETRY%billing", ofBroker);
        node.time.advance(Duration.ofMinutes(1));

        assertThat(back.closings()).isZero();
        assertThat(ofBroker.closings()).isZero();
    }

    /** It would otherwise keep stale routes for as long as the node is cut off. */
    @Test
    void aClientOnAHostThatIsNewIsClosedOnceAndStaysIfItComesBack() {
        connectDuringIsolation();
        TestPeer first = new TestPeer(5, "127.0.0.2");
        lookUp("orders", first);
        node.time.advance(Duration.ofSeconds(3));
        assertThat(first.closings()).isEqualTo(1);

        TestPeer again = new TestPeer(6, "127.0.0.2");
        lookUp("orders", again);
        node.time.advance(Duration.ofMinutes(1));
        assertThat(again.closings()).isZero();
    }

    private TestPeer connectDuringIsolation() {
        node.register(broker("a").with("orders"));
        isolate();
        TestPeer back = new TestPeer(4);
        node.router.opened(back);
        return back;
    }

    private void lookUp(String topic, TestPeer from) {
        assertThat(node.ask(new LookupRouteRequest(new TopicName(topic), false, null), from)
                        .isAnswered())
                .isTrue();
    }

    private void isolate() {
        node.leaderAgeMillis = 10_001;
        node.time.advance(IsolationMonitor.INTERVAL.multipliedBy(2));
        assertThat(node.isolation.isIsolated()).isTrue();
    }

    @Test
    void aNodeThatFollowsTheBrokersKeepsItsClients() {
        IsolationMonitor following =
                new IsolationMonitor(() -> -1, Duration.ZERO, true, new NodeMetrics(node.registry));
        following.opened(client);

        following.check();
        following.check();

        assertThat(following.isIsolated()).isTrue();
        assertThat(client.closings()).isZero();
    }
}
