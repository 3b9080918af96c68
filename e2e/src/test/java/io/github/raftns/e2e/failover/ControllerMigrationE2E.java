package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
                .atMost(PATIENCE)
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
