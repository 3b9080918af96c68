package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * Checks the rules of {@code ns can-restart}. Host n is 127.0.2.n. The hosts 1 to 3 each have a node. The master of a
 * is on host 4 and its slave on host 5, and b is a lone master on host 6. Both names have the topic {@code orders}.
 */
class NsCanRestartIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    private final RegisteredBrokers.Builder table = RegisteredBrokers.newBuilder();
    private final Map<FakeBroker, BrokerRow.Builder> rows = new LinkedHashMap<>();
    private final Map<String, List<FakeBroker>> holders = new LinkedHashMap<>();
    private String orderConfiguration = "";
    private FakeBroker a;
    private FakeBroker slave;
    private FakeBroker b;

    @BeforeEach
    void start() throws IOException {
        for (FakeNode node : cluster.all()) {
            NodeStatus.Builder status = node.status.toBuilder().setReady(true);
            status.getMembersBuilderList()
                    .forEach(member -> member.setRemotingAddress(
                            member.getRemotingAddress().replace("127.0.0.1", "127.0.2." + member.getNodeId())));
            node.status = status.build();
        }
        a = broker("a", 0, 4);
        slave = broker("a", 1, 5);
        b = broker("b", 0, 6);
        holders.put("orders", List.of(a, b));
    }

    @AfterEach
    void stop() throws IOException {
        for (FakeBroker broker : rows.keySet()) {
            broker.close();
        }
    }

    @Test
    void aNodeMayRestartWhileAMajorityIsElsewhere() {
        assertThat(ask(0, "127.0.2.1").out())
                .startsWith("yes: 127.0.2.1 may restart")
                .contains("node 1", "(leader)");
        assertThat(ask(1, "127.0.2.1", "127.0.2.2").out())
                .contains("A majority needs 2 of 3 voters, and 1 would be left.", "Add nodes");
    }

    @Test
    void onlyAVoterThatIsReadyAndHasCaughtUpCounts() {
        NodeStatus healthy = cluster.node(3).status;
        List<UnaryOperator<NodeStatus.Builder>> faults = List.of(
                node -> node.setReady(false),
                node -> node.setLeaderAgeMillis(-1),
                node -> node.setLeaderAgeMillis(9_000),
                node -> node.setLeaderId(""),
                node -> node.setRole("LEARNER"));
        for (UnaryOperator<NodeStatus.Builder> fault : faults) {
            cluster.node(3).status = fault.apply(healthy.toBuilder()).build();
            assertThat(ask(1, "127.0.2.2").out()).contains("majority", "node 3", "status --nodes-only --wait");
        }
        cluster.node(3).broken = true;
        assertThat(causes(1, "127.0.2.2")).containsExactly("majority");
        ask(0, "127.0.2.3");
        ask(0, "127.0.2.5");
    }

    @Test
    void withoutAConfirmedLeaderOrAnyAnswerItCannotTell() {
        NodeStatus leader = cluster.node(1).status;
        cluster.node(1).status = leader.toBuilder().setLeaderAgeMillis(9_000).build();
        assertThat(causes(4, "127.0.2.5")).containsExactly("no-leader");

        cluster.node(1).status = leader.toBuilder().setRole("FOLLOWER").build();
        assertThat(causes(4, "127.0.2.5")).containsExactly("no-leader");

        assertThat(Ns.run("can-restart", "127.0.2.5").code()).isEqualTo(4);
    }

    @Test
    void anUnknownHostIsNeverAYesAndAnEmptyOneIsWrongUsage() {
        assertThat(ask(4, "127.0.2.9").out()).contains("No node or broker is known at '127.0.2.9'", "127.0.2.1");
        assertThat(ask(2, " ").err()).contains("HOST is empty");

        rows.get(b).setAddress("b.example:10911");
        assertThat(ask(4, "127.0.2.1").out()).contains("cannot be resolved here", "b.example");
    }

    @Test
    void aMasterNeedsASlaveInSyncOnAnotherHost() {
        assertThat(ask(0, "127.0.2.4").out()).contains("a takes no sends until its master is back");
        assertThat(causes(1, "127.0.2.4", "127.0.2.5")).containsExactly("no-slave");
        assertThat(causes(1, "127.0.2.6")).containsExactly("no-slave");

        slave.statistics.put("commitLogMaxOffset", "400");
        assertThat(ask(1, "127.0.2.4").out()).contains("is 600 bytes behind");
        slave.statistics.put("commitLogMaxOffset", "1400");
        assertThat(ask(1, "127.0.2.4").out()).contains("a longer commit log");
    }

    @Test
    void aDrainLetsALoneMasterRestartAndAWipeDoesNot() {
        table.addMasksBuilder().setBrokerName("b");
        ask(1, "127.0.2.6");

        table.getMasksBuilder(0).setDrained(true);
        assertThat(ask(0, "127.0.2.6").out()).contains(" undrain b");
    }

    @Test
    void aTopicNeedsAWritableBrokerThatStaysAndAnswers() throws IOException {
        holders.put("audit", List.of(a));
        assertThat(report(1, "127.0.2.4").at("/reasons/0/topics").toString()).isEqualTo("[\"audit\"]");
        assertThat(ask(1, "127.0.2.4").out()).contains("topics spread --from a --to b\n");
        assertThat(ask(1, "127.0.2.4", "127.0.2.6").out())
                .contains("no writable broker: audit, orders.", "no writable broker: orders.");

        rows.get(b).setFenced(true);
        assertThat(ask(1, "127.0.2.4").out()).contains("audit, orders.", "b is fenced");
        rows.get(b).setFenced(false);
        b.settings.put("brokerRole", "SLAVE");
        assertThat(ask(1, "127.0.2.4").out()).contains("audit, orders.").doesNotContain("--to b");
    }

    @Test
    void aStaticTopicCountsAlthoughItCannotBeCopied() {
        holders.put("static", List.of(a));

        assertThat(ask(1, "127.0.2.4").out())
                .contains("no writable broker: static.")
                .doesNotContain("spread");
    }

    @Test
    void aDrainThatLeavesATopicOpenIsNoYes() {
        table.addMasksBuilder().setBrokerName("b").setDrained(true);
        orderConfiguration = "a:2;b:2";

        assertThat(ask(1, "127.0.2.6").out())
                .contains("no-slave", "would still send to orders")
                .doesNotContain(" drain --wait");
        orderConfiguration = "a:2";
        ask(0, "127.0.2.6");
    }

    @Test
    void onlyTheMastersOfAnOrderConfigurationCount() {
        orderConfiguration = "a:2";

        assertThat(ask(1, "127.0.2.4").out()).contains("no writable broker: orders.");
    }

    @Test
    void aMasterThatLacksTheSlaveForItsSendsDoesNotCount() {
        b.settings.put("brokerRole", "SYNC_MASTER");

        assertThat(ask(1, "127.0.2.4").out()).contains("no writable broker: orders.", "a send to b needs 2 replicas");
    }

    @Test
    void anUnknownAnswerSaysItsKind() {
        assertThat(report(4, "127.0.2.9").at("/error/kind").asString()).isEqualTo("not-found");
        rows.get(a).setFenced(true);
        assertThat(report(4, "127.0.2.4").at("/error/kind").asString()).isEqualTo("unavailable");
        cluster.node(1).refusedCode = RequestCode.BROKER_TABLE;
        assertThat(report(4, "127.0.2.5").at("/error/kind").asString()).isEqualTo("denied");
    }

    @Test
    void aSlaveMayRestartUnlessItsMasterNeedsItOrIsGone() {
        ask(0, "127.0.2.5");

        a.settings.put("brokerRole", "SYNC_MASTER");
        assertThat(causes(1, "127.0.2.5")).containsExactly("too-few-replicas");

        rows.get(a).setName("other");
        assertThat(causes(1, "127.0.2.5")).containsExactly("no-master");
    }

    @Test
    void aBrokerThatCannotBeAskedIsNeverAYes() {
        slave.settings.put("brokerName", "another");
        assertThat(causes(4, "127.0.2.5")).containsExactly("not-asked");
        assertThat(causes(1, "127.0.2.4")).containsExactly("no-slave");

        slave.settings.put("brokerName", "a");
        rows.get(a).setFenced(true);
        assertThat(causes(4, "127.0.2.4")).containsExactly("not-asked");

        rows.get(a).setFenced(false).setAddress(a.address().replace("127.0.2.4", "127.0.2.7"));
        assertThat(causes(4, "127.0.2.7")).containsExactly("not-asked");
        assertThat(causes(4, "127.0.2.5")).containsExactly("not-asked");
    }

    @Test
    void aFailoverGroupKeepsItsTopicsOnlyIfASlaveCanBeElected() {
        holders.put("audit", List.of(a));
        FailoverStatus.Builder group = table.addGroupsBuilder().setName("a").setMasterId(1);
        group.addReplicasBuilder()
                .setId(1)
                .setAddress(a.address())
                .setAlive(true)
                .setInSync(true);
        group.addReplicasBuilder()
                .setId(2)
                .setAddress(slave.address())
                .setAlive(true)
                .setInSync(true);
        assertThat(ask(0, "127.0.2.4").out()).contains("The nodes will elect a slave of a.");

        group.setHeld(true);
        assertThat(causes(1, "127.0.2.4")).containsExactly("last-writable");

        group.setHeld(false).getReplicasBuilder(1).setInSync(false);
        assertThat(causes(1, "127.0.2.4")).containsExactly("last-writable", "no-slave");

        group.setLacksMaster(true);
        assertThat(causes(1, "127.0.2.5")).containsExactly("no-master");
    }

    @Test
    void aReaderGetsAnAnswerForAHostWithoutBrokers() {
        cluster.node(1).refusedCode = RequestCode.BROKER_TABLE;

        ask(0, "127.0.2.2");
        assertThat(ask(4, "127.0.2.5").out()).contains("--credentials");
    }

    @Test
    void everyAdvisedCommandParsesAndHasTheGivenOptions() {
        holders.put("audit", List.of(a));
        slave.settings.put("brokerName", "another");

        List<String> commands = report(1, "127.0.2.4").findValuesAsString("command");

        assertThat(commands).hasSize(4).allSatisfy(command -> {
            assertThat(command).contains("-n " + cluster.node(1).address()).doesNotContain("--json");
            Ns.parser().parseArgs(command.substring("ns ".length()).split(" ", -1));
        });
    }

    private FakeBroker broker(String name, int id, int host) throws IOException {
        FakeBroker broker = new FakeBroker(name, InetAddress.ofLiteral("127.0.2." + host));
        rows.put(
                broker,
                BrokerRow.newBuilder()
                        .setCluster("ledger")
                        .setName(name)
                        .setId(id)
                        .setAddress(broker.address()));
        return broker;
    }

    private List<String> causes(int code, String... hosts) {
        return report(code, hosts).findValuesAsString("cause");
    }

    private JsonNode report(int code, String... hosts) {
        JsonNode report = JsonRecords.MAPPER.readTree(
                ask(code, Stream.concat(Stream.of(hosts), Stream.of("--json")).toArray(String[]::new))
                        .out());
        assertThat(report.path("answer").asString()).isEqualTo(code == 1 ? "no" : "unknown");
        return report;
    }

    private Ns ask(int code, String... arguments) {
        publish(cluster.node(1));
        List<String> words = new ArrayList<>(List.of("can-restart"));
        words.addAll(List.of(arguments));
        Ns result = Ns.ask(cluster.all(), words.toArray(String[]::new));
        assertThat(result.code()).as(result.out() + result.err()).isEqualTo(code);
        return result;
    }

    private void publish(FakeNode leader) {
        leader.brokers = table.build().toBuilder()
                .addAllBrokers(
                        rows.values().stream().map(BrokerRow.Builder::build).toList())
                .build();
        String pair = a.brokerData().replace("}}", ",1:'" + slave.address() + "'}}");
        leader.clusterInfo = json("{'brokerAddrTable':{'a':%s,'b':%s},'clusterAddrTable':{'ledger':['a','b']}}"
                .formatted(pair, b.brokerData()));
        leader.topics = json("{'topicList':['" + String.join("','", holders.keySet()) + "']}");
        holders.forEach((topic, masters) -> leader.routes.put(
                topic,
                json("{'orderTopicConf':'%s',%s'brokerDatas':[%s],'queueDatas':[%s]}"
                        .formatted(
                                orderConfiguration,
                                topic.equals("static")
                                        ? "'topicQueueMappingByBroker':{'a':{'topic':'static','bname':'a'}},"
                                        : "",
                                masters.stream().map(FakeBroker::brokerData).collect(Collectors.joining(",")),
                                masters.stream()
                                        .map(master -> "{'brokerName':'" + master.name
                                                + "','perm':6,'readQueueNums':2,'writeQueueNums':2}")
                                        .collect(Collectors.joining(","))))));
    }

    private static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }
}
