package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.cli.NsMain;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Asks {@code ns can-restart} about real brokers, and {@code ns lookups} about real clients. Host n is the loopback
 * address 127.0.2.n, and the first hosts have a node each.
 */
@Tag(Group.COMPAT)
@Timeout(900)
final class OnCallQuestionsE2E {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @AutoClose
    private final Lab lab = Lab.open("on-call-questions", Duration.ofMinutes(15));

    private RaftnsCluster cluster;

    @Test
    void underFixedRolesTheAdvisedCommandsTurnANoIntoAYes() throws Exception {
        startNodes(3);
        BrokerSpec pair = BrokerSpec.master(RocketmqVersion.V4_9_7, "broker-a", cluster.nameServers());
        StockBroker master = start(pair.with("brokerRole", "SYNC_MASTER"), 1, "orders", "audit");
        StockBroker slave = start(pair.asSlave(1), 4, "orders", "audit");
        StockBroker lone =
                start(BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-b", cluster.nameServers()), 5, "orders");
        for (StockBroker broker : List.of(master, slave, lone)) {
            broker.awaitRegistered(cluster.addresses());
        }
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> master.store("orders", 0, "for the slave"));

        assertThat(awaitAnswer(0, host(2))).contains("node 2");
        assertThat(awaitAnswer(1, host(4))).contains("A send to broker-a needs 2 replicas in sync");
        String lastWritable = awaitAnswer(1, host(1));
        assertThat(lastWritable).contains("node 1", "broker-a at", "no writable broker: audit.");
        assertThat(run(0, advised(lastWritable, "topics spread"))).containsPattern("audit +copy");
        run(0, advised(lastWritable, "topics spread") + " --apply --wait 1s");
        awaitAnswer(0, host(1));

        run(0, advised(awaitAnswer(1, host(5)), "drain") + " --quiet-time 0s");
        run(0, advised(awaitAnswer(0, host(5)), "undrain"));

        slave.process().pause();
        assertThat(awaitAnswer(1, host(1))).contains("no-slave: broker-a");
        assertThat(awaitAnswer(1, host(4))).contains("not-asked: broker-a");

        cluster.nodes().get(1).process().terminate(TIMEOUT);
        assertThat(awaitAnswer(1, host(3))).contains("majority", "node 2");
        cluster.nodes().get(2).process().kill();
        assertThat(awaitAnswer(4, host(5))).contains("no-leader");
    }

    @Test
    void ofAFailoverPairOnlyOneHostMayBeDown() throws Exception {
        startNodes(1);
        BrokerSpec spec = ControlledGroup.replicaOf(
                BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-c", cluster.nameServers()), cluster.controllers());
        ControlledGroup group = new ControlledGroup(
                "broker-c", List.of(start(spec, 4, "orders"), start(spec, 5, "orders")), cluster.controllers());
        StockBroker master = group.masterIn(group.awaitInSync());
        String other = master.address().host().equals(host(4)) ? host(5) : host(4);
        awaitAnswer(0, other);
        assertThat(awaitAnswer(0, master.address().host())).contains("The nodes will elect a slave of broker-c.");

        master.process().kill();
        group.awaitStatus(
                "the slave is elected", status -> status.getMasterAddress().startsWith(other));

        assertThat(awaitAnswer(1, other))
                .contains("no writable broker: orders.", "no-slave: broker-c", "Start replica");
    }

    @ParameterizedTest
    @EnumSource
    void ofAllThatAClientAsksForOnlyItsMistakeIsListed(RocketmqVersion version) throws Exception {
        startNodes(1);
        start(BrokerSpec.master(version, "broker-a", cluster.nameServers()), 4, "orders", "prod%billing")
                .awaitRegistered(cluster.addresses());
        StockApplication.start(
                        lab,
                        ApplicationSpec.of(version.number(), cluster.nameServers())
                                .inNamespace("prod")
                                .consuming(ConsumeMode.PUSH, "billing", "accounts")
                                .sending(SendMode.SYNC, "orders", 5))
                .awaitReady();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(run(0, ns("lookups")).lines().filter(line -> line.contains(" ago ")))
                        .singleElement()
                        .asString()
                        .matches("prod%orders +orders +\\d\\d+ .* 127\\.0\\.\\d\\.\\d"));
    }

    private static String host(int number) {
        return "127.0.2." + number;
    }

    private void startNodes(int count) throws InterruptedException {
        List<NodePlace> places = IntStream.rangeClosed(1, count)
                .mapToObj(number -> new NodePlace(host(number), host(number), List.of(), Optional.empty()))
                .toList();
        cluster = RaftnsCluster.start(lab, places, new ReadyzLeaderLookup(), RaftnsNode.WITH_CONTROLLER, List.of());
        cluster.awaitReady(TIMEOUT);
    }

    private StockBroker start(BrokerSpec spec, int host, String... topics) throws InterruptedException {
        return StockBroker.startWithTopics(lab, spec, List.of(topics), host(host), List.of());
    }

    private String ns(String command) {
        return "ns -n " + cluster.nameServers().replace(';', ',') + " " + command;
    }

    private String awaitAnswer(int exitCode, String host) {
        return await().atMost(TIMEOUT)
                .until(() -> Run.of(ns("can-restart " + host)), answer -> answer.exitCode() == exitCode)
                .output();
    }

    private static String advised(String output, String command) {
        String line = output.lines()
                .filter(each -> each.contains("ns -n ") && each.contains(" " + command + " "))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + command + " is advised in " + output));
        return line.substring(line.indexOf("ns -n "));
    }

    private static String run(int exitCode, String command) {
        Run run = Run.of(command);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run.output();
    }

    private record Run(int exitCode, String output) {
        static Run of(String command) {
            StringWriter text = new StringWriter();
            PrintWriter writer = new PrintWriter(text, true);
            int exitCode =
                    NsMain.run(writer, writer, command.substring("ns ".length()).split(" ", -1));
            return new Run(exitCode, text.toString());
        }
    }
}
