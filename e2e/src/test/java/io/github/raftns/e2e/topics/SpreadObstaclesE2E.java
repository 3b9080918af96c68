package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Runs {@code spread} towards a broker that differs from the source, refuses something, or has parts of it already. */
@Tag(Group.COMPAT)
@Timeout(600)
final class SpreadObstaclesE2E {
    private static final String NOW = "--apply --wait 0s";

    @AutoClose
    private final Lab lab = Lab.open("spread-obstacles");

    private SpreadLab servers;
    private BrokerAdmin a;
    private BrokerAdmin b;

    @Test
    void aWorseSettingOrAMissingOuterAddressStopsTheRunBeforeItsFirstWrite() throws Exception {
        start(RocketmqVersion.V4_9_7, OtherRelease.V5_5_1, "orders");
        a.putGroup("billing", "");
        a.configure("enablePropertyFilter", "true");
        servers.ns(0, "address set broker-a " + a.broker().address() + " 127.0.0.1:30911");
        List<JsonNode> before = b.everything();

        assertThat(servers.ns(0, "topics check --exclude orders"))
                .containsPattern("enablePropertyFilter +true +broker-a")
                .doesNotContain("timerWheelEnable");
        assertThat(servers.spread(1, NOW))
                .contains("enablePropertyFilter is 'true' on broker-a, but 'false' on broker-b")
                .contains("ns address set broker-b " + b.broker().address());
        servers.spread(1, NOW + " --ignore-setting enablePropertyFilter");
        servers.spread(1, NOW + " --ignore-outer-addresses");
        assertThat(b.everything()).isEqualTo(before);

        servers.spread(0, NOW + " --ignore-setting enablePropertyFilter --ignore-outer-addresses");
        assertThat(b.permission("orders")).isEqualTo(6);
    }

    @Test
    void aRefusedGroupOrTopicHoldsBackOnlyWhatDependsOnIt() throws Exception {
        start(RocketmqVersion.V4_9_7, OtherRelease.V5_5_1, "orders", "audit", "with.dots");
        for (String group : List.of("com.example.audit", "com.example.cache", "com.example.unused", "billing")) {
            a.putGroup(group, "");
        }
        a.putOffset("audit", "com.example.audit", 0);
        a.visitAsBroadcasting("orders", "com.example.cache");

        assertThat(servers.spread(1, NOW + " --ignore-stopped-groups"))
                .contains("may read any topic", "--exclude-group com.example.cache");
        assertThat(b.topics()).doesNotContainKeys("orders", "audit");

        assertThat(servers.spread(1, NOW + " --exclude-group com.example.cache"))
                .contains("held back: audit.", "cannot write the topic with.dots", "Copied 1 topic")
                .doesNotContain("again");
        assertThat(b.permission("orders")).isEqualTo(6);
        assertThat(b.topics()).doesNotContainKey("audit");

        servers.spread(
                0, NOW + " --exclude with.dots --exclude-group com.example.cache,com.example.audit,com.example.unused");
        assertThat(b.permission("audit")).isEqualTo(6);
    }

    @Test
    void groupsGetSettingsAndOffsetsInATopicThatTheTargetHasAndNoOffsetMoves() throws Exception {
        start(OtherRelease.V5_5_1, OtherRelease.V5_5_1, "orders");
        b.putTopic("orders", 4, 6, "");
        b.send("orders", 9);
        for (String group : List.of("late", "paused", "active")) {
            a.putGroup(group, ",'consumeEnable':false,'retryQueueNums':3");
            a.putOffset("orders", group, 7);
        }
        a.putPopMode("orders", "late");
        b.putGroup("paused", "");
        b.putTopic("%RETRY%paused", 1, 6, "");
        b.putGroup("active", "");
        b.putOffset("orders", "active", 5);
        assertThat(servers.ns(1, "drain broker-b --wait-max 0s")).containsPattern("no-offset +9 +orders +late");
        servers.ns(0, "undrain broker-b");

        assertThat(servers.spread(0, NOW))
                .contains("give group late an offset in 4 queues; it will read 9 stored messages")
                .contains("give group active an offset in 3 queues; it will read 0 stored messages")
                .contains("group active keeps its own settings on broker-b: consumeEnable is true there and false");

        assertThat(b.offsets("orders", "late")).containsExactly(0, 0, 0, 0);
        assertThat(b.offsets("orders", "active")).containsExactly(5, 0, 0, 0);
        assertThat(b.popModes()).isEqualTo(a.popModes());
        assertThat(b.group("paused")).isEqualTo(a.group("paused"));
        assertThat(b.topics().get("%RETRY%paused").path("readQueueNums").asInt())
                .isEqualTo(3);
        assertThat(b.group("active").path("consumeEnable").asBoolean()).isTrue();
        assertThat(servers.spread(0, NOW)).contains("There is nothing to copy");
    }

    @Test
    void aMarkedTopicThatHasMessagesIsOpenedOnlyByItsName() throws Exception {
        start(RocketmqVersion.V4_9_7, RocketmqVersion.V4_9_7, "orders");
        servers.beginUntil(SpreadLab.WAITING, "--wait 600s").kill();
        b.send("orders", 1);

        assertThat(servers.spread(1, NOW)).contains("stay read-only on broker-b: orders", "--topic");
        assertThat(b.permission("orders")).isEqualTo(4);

        servers.spread(0, NOW + " --topic orders");
        assertThat(b.permission("orders")).isEqualTo(6);
    }

    @Test
    void twoNewBrokersShareTheAdvisedCommandAndOneThatDiesDoesNotStopTheOther() throws Exception {
        start(RocketmqVersion.V4_9_7, RocketmqVersion.V4_9_7, "orders", "fresh");
        BrokerAdmin c = new BrokerAdmin(
                StockBroker.startWithTopics(lab, servers.master(RocketmqVersion.V4_9_7, "broker-c"), List.of("fresh")));
        servers.awaitRegistered(c.broker());
        b.putTopic("fresh", 4, 6, "");
        await().atMost(SpreadLab.TIMEOUT)
                .untilAsserted(() -> assertThat(servers.ns(1, "topics check"))
                        .endsWith("ns topics spread --from broker-a --to broker-b --to broker-c"));
        assertThat(servers.spread(0, "")).contains("broker-c lacks it too", "add that one to --to");

        ChildProcess run = servers.beginUntil(
                SpreadLab.WAITING + " to take the new queues (broker-c)", "--to broker-c --wait 15s");
        c.broker().process().kill();

        assertThat(SpreadLab.finish(run, 1))
                .contains("Copied 1 topic and 0 groups to broker-b.")
                .endsWith("read-only on broker-c; to finish, run this command again");
        assertThat(b.permission("orders")).isEqualTo(6);
    }

    private void start(StockRelease source, StockRelease target, String... topics)
            throws IOException, InterruptedException {
        servers = SpreadLab.withNode(lab);
        a = new BrokerAdmin(StockBroker.startWithTopics(lab, servers.master(source, "broker-a"), List.of(topics)));
        b = new BrokerAdmin(StockBroker.start(lab, servers.master(target, "broker-b")));
        servers.awaitRegistered(a.broker(), b.broker());
    }
}
