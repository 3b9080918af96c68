package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a new broker's queues stay empty until a consumer has them, that an interrupted run can be finished, and that a drain shows what is unread. */
@Timeout(600)
final class TopicSpreadIT {
    @AutoClose
    private final Lab lab = Lab.open("topic-spread");

    @Test
    void noConsumerLosesAMessageOfABrokerThatIsAddedAndThenDrained() throws Exception {
        SpreadLab servers = SpreadLab.withNode(lab);
        BrokerAdmin a = new BrokerAdmin(StockBroker.startWithTopics(
                lab, servers.master(RocketmqVersion.V5_5_0, "broker-a"), List.of("orders")));
        BrokerAdmin b = new BrokerAdmin(StockBroker.start(lab, servers.master(RocketmqVersion.V5_5_0, "broker-b")));
        servers.awaitRegistered(a.broker(), b.broker());
        a.putGroup("running", "");
        a.putGroup("retired", "");
        a.putGroup("stopped", "");
        a.putOffset("orders", "stopped", 7);
        StockApplication application = startReady(
                lab,
                servers.application("5.5.0")
                        .pollingEverySecond()
                        .withFlags("-Dlab.timerMillis=1000")
                        .consuming(ConsumeMode.BROADCASTING, "orders", "running")
                        .sending(SendMode.SYNC, "orders", 20));
        assertThat(servers.ns(1, "topics check"))
                .containsPattern("broker-b +1 +0 +orders")
                .endsWith("ns topics spread --from broker-a --to broker-b");

        a.visitAsBroadcasting("orders", "retired");
        assertThat(servers.spread(1, "--apply --wait 0s"))
                .contains("would skip the first messages of the new queues: retired;", "Nothing was changed");
        assertThat(b.topics()).doesNotContainKey("orders");

        ChildProcess first = servers.beginUntil(SpreadLab.WAITING, "--wait 600s --ignore-stopped-groups");
        awaitState(
                application,
                "the new queues",
                () -> application.assignedBrokers("running").contains("broker-b"));
        awaitSendsTo(application, "orders", "broker-a");
        first.terminate();
        first.awaitLine(
                "what it leaves", line -> line.contains("copies stay read-only on broker-b"), SpreadLab.TIMEOUT);
        first.awaitExit(SpreadLab.TIMEOUT);
        assertThat(servers.ns(1, "topics check --all")).containsPattern("broker-b +orders +unfinished");
        assertThat(b.offsets("orders", "stopped")).containsExactly(0, 0, 0, 0);

        assertThat(servers.spread(0, "--apply --wait 0s --ignore-stopped-groups"))
                .contains("finish 4 queues", "Copied 1 topic");
        awaitSendsTo(application, "orders", "broker-a", "broker-b");
        awaitState(
                application,
                "all messages of broker-b",
                () -> SpreadLab.unread(application, "orders", application) == 0);
        assertThat(b.topics().get("orders")).isEqualTo(a.topics().get("orders"));
        servers.ns(0, "topics check");

        assertThat(servers.ns(1, "drain broker-b --wait-max 0s --exclude-group stoped"))
                .contains("did you mean 'stopped'?")
                .containsPattern("unread +\\d+ +orders +stopped");
        assertThat(servers.ns(4, "drain broker-b --quiet-time 1s --exclude-group stopped"))
                .containsPattern("broadcasting +unknown +orders +running");
        assertThat(servers.ns(0, "drain broker-b --quiet-time 0s --exclude-group stopped --ignore broadcasting"))
                .contains("broker-b may stop");

        a.putTopic("ledger", 4, 6, "");
        application.child().kill();
        await().atMost(SpreadLab.TIMEOUT)
                .untilAsserted(() -> assertThat(servers.spread(1, "")).contains("queues: retired, running;"));
    }
}
