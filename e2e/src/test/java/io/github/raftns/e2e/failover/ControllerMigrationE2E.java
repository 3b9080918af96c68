package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.Page;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockController;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes the steps of docs/operations/failover.md with a running pair, and then operates it with {@code mqadmin}. */
@Tag(Group.COMPAT)
@Timeout(900)
final class ControllerMigrationE2E {
    @Test
    void aPairMovesFromAStockControllerWithoutAFailedSendAndOutlivesANewFounding() throws Exception {
        try (Lab lab = Lab.open("controller-migration", Duration.ofMinutes(15))) {
            StockController stock = StockController.start(lab, false);
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 3);
            stock.awaitReady();
            GroupTraffic traffic =
                    GroupTraffic.start(lab, cluster, RocketmqVersion.V5_5_0, 2, List.of(stock.address()));
            MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
            FailoverStatus before = traffic.group().awaitInSync();
            long begun = System.currentTimeMillis();

            assertThat(Lifecycle.ns(
                            lab,
                            cluster,
                            "failover",
                            "import",
                            "--stock",
                            stock.address().toString()))
                    .contains("held");
            stock.kill();
            for (StockBroker broker : traffic.group().brokers()) {
                assertThat(admin.run(
                                        "updateBrokerConfig",
                                        "-n",
                                        cluster.nameServers(),
                                        "-b",
                                        broker.address().toString(),
                                        "-k",
                                        "controllerAddr",
                                        "-v",
                                        ControlledGroup.joined(cluster.controllers()))
                                .output())
                        .contains("success");
            }
            ControlledGroup group = traffic.group().under(cluster.controllers());
            group.awaitStatus("the adoption", now -> now.getSyncStateSetEpoch() > before.getSyncStateSetEpoch());
            assertThat(group.awaitInSync().getMasterEpoch()).isEqualTo(before.getMasterEpoch());
            assertThat(AgentScenario.sendsSince(traffic.producer(), group.name(), begun))
                    .isNotEmpty()
                    .noneMatch(Send::failed);

            foundAnewAndAdopt(lab, cluster, group);
            assertThat(group.awaitInSync().getMasterAddress()).isEqualTo(before.getMasterAddress());
            operate(admin, cluster, group, before);
            traffic.awaitSends();
            traffic.assertNothingLost();
        }
    }

    @Test
    void aPairReturnsToAStockControllerWhichThenReplacesItsMaster() throws Exception {
        try (Lab lab = Lab.open("controller-return", Duration.ofMinutes(15))) {
            StockController stock = StockController.start(lab, false);
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 1);
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, RocketmqVersion.V5_5_0, 2, cluster.controllers());
            // After an election the brokers have an epoch above the first one of a stock controller.
            long successor = 3 - traffic.group().awaitInSync().getMasterId();
            Lifecycle.ns(lab, cluster, "failover", "elect", "orders", Long.toString(successor));
            traffic.awaitSends();
            StockBroker master = traffic.group().masterIn(traffic.group().awaitInSync());
            StockBroker slave =
                    traffic.group().brokers().get(1 - traffic.group().brokers().indexOf(master));
            stock.awaitReady();

            followTheStepsOfTheReturn(traffic, stock, master, slave);

            ControlledGroup group = traffic.group().under(List.of(stock.address()));
            traffic.awaitSends();
            assertThat(Lifecycle.ns(lab, cluster, "status")).doesNotContain("orders");
            master.process().kill();
            group.awaitStatus("a new master", now -> now.getMasterAddress().equals(slave.registeredAddress()));
            traffic.awaitSends();

            replaceTheStore(master, slave);
            group.awaitInSync();
            traffic.awaitSends();
            traffic.assertNothingLost();
        }
    }

    private static void followTheStepsOfTheReturn(
            GroupTraffic traffic, StockController stock, StockBroker master, StockBroker slave) throws Exception {
        Queue<String> commands = Page.FAILOVER.indentedLines("Return to a stock controller").stream()
                .map(command -> command.replace("broker-a", "orders")
                        .replace("DefaultCluster", "LabCluster")
                        .replace(
                                "node1:9878",
                                ControlledGroup.joined(traffic.cluster().controllers()))
                        .replace("stock1:9878", stock.address().toString()))
                .map(command -> command.startsWith("mqadmin ")
                        ? command + " -n " + traffic.cluster().nameServers()
                        : command)
                .collect(Collectors.toCollection(ArrayDeque::new));
        repeatUntil("orders", traffic, commands.remove());
        long drained = System.currentTimeMillis();
        await("the producer to leave")
                .atMost(WAIT_LIMIT)
                .until(() -> AgentScenario.sendsSince(traffic.producer(), "orders", drained).stream()
                        .anyMatch(Send::failed));
        repeatUntil(" slave +yes +yes +0 B", traffic, commands.remove());

        slave.process().terminate(WAIT_LIMIT);
        master.process().terminate(WAIT_LIMIT);
        repeatUntil("success", traffic, commands.remove());

        String deletion = commands.remove();
        for (StockBroker broker : List.of(master, slave)) {
            broker.configure("controllerAddr", stock.address().toString());
            Command.run("env", "--chdir=" + broker.storeDirectory(), "bash", "-c", deletion);
        }

        String status = commands.remove();
        master.process().restart();
        master.awaitReady();
        repeatUntil("#MasterAddr\\s+" + master.registeredAddress(), traffic, status);
        slave.process().restart();
        slave.awaitReady();
        repeatUntil("#SyncStateSetNums\\s+2", traffic, status);

        repeatUntil("orders", traffic, commands.remove());
        assertThat(commands).isEmpty();
    }

    /** Repeats a command of the page until its output contains the pattern. {@code ns} must succeed each time. */
    private static void repeatUntil(String pattern, GroupTraffic traffic, String command) {
        String[] words = command.substring(command.indexOf(' ') + 1).split(" ");
        await(command)
                .atMost(WAIT_LIMIT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(
                                command.startsWith("bin/ns ")
                                        ? Lifecycle.ns(traffic.lab(), traffic.cluster(), words)
                                        : new MqAdmin(traffic.lab(), RocketmqVersion.V5_5_0)
                                                .run(words)
                                                .output())
                        .containsPattern(pattern));
    }

    /** Gives a stopped replica that has lost its messages a copy of another's store, as the page advises. */
    private static void replaceTheStore(StockBroker emptied, StockBroker inSync) throws Exception {
        emptied.wipeMessages();
        inSync.process().terminate(WAIT_LIMIT);
        Command.run(
                "bash",
                "-ec",
                "tar -cS -C \"$0\" --exclude=brokerIdentity . | tar -x -C \"$1\"",
                inSync.storeDirectory().toString(),
                emptied.storeDirectory().toString());
        inSync.process().restart();
        emptied.process().restart();
    }

    private static void foundAnewAndAdopt(Lab lab, RaftnsCluster cluster, ControlledGroup group)
            throws InterruptedException {
        cluster.killAll();
        for (RaftnsNode node : cluster.nodes()) {
            Lifecycle.wipe(node);
        }
        cluster.restartAll();
        group.awaitStatus("a group without a master", now -> now.getMasterId() == 0);
        assertThat(Ns.run(lab, cluster, "status").output()).contains("orders is held");
        await("the adoption")
                .atMost(WAIT_LIMIT)
                .until(() -> Ns.run(lab, cluster, "failover", "adopt", "--all").code() == 0);
    }

    private static void operate(MqAdmin admin, RaftnsCluster cluster, ControlledGroup group, FailoverStatus before)
            throws InterruptedException {
        String prefix =
                " -n " + cluster.nameServers() + " -a " + group.controllers().get(1) + " ";
        long slave = 3 - before.getMasterId();
        Map<String, String> outputs = new LinkedHashMap<>();
        outputs.put(
                "getControllerMetaData" + prefix,
                "#ControllerLeaderAddress\t" + group.controllers().get(1));
        outputs.put("getSyncStateSet" + prefix + "-b orders", before.getMasterAddress());
        outputs.put("updateControllerConfig" + prefix + "-k notifyBrokerRoleChanged -v true", "success");
        outputs.put("getControllerConfig" + prefix, "enableElectUncleanMaster");
        outputs.put("cleanBrokerMetadata" + prefix + "-c LabCluster -bn orders -b " + slave, "are alive");
        outputs.put(
                "electMaster" + prefix + "-c LabCluster -bn orders -b " + slave,
                "#MasterEpoch\t" + (before.getMasterEpoch() + 1));
        for (Map.Entry<String, String> command : outputs.entrySet()) {
            assertThat(admin.run(command.getKey().split(" ")).output()).contains(command.getValue());
        }
        assertThat(group.awaitInSync().getMasterId()).isEqualTo(slave);
    }
}
