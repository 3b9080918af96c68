package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.kubernetes.YamlNode;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a master and its slave in pods, with an application without the agent that sends and reads all the time. */
final class ReplicaPods {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaPods.class);
    private static final String NAMESPACE = "mq-brokers";
    private static final String TOPIC = "orders";
    private static final int SENDS_PER_SECOND = 10;
    private static final List<String> PODS = List.of("broker-0", "broker-1");

    private final Shell shell;
    private final Installation nodes;
    private final Namespace namespace;
    private ApplicationSpec client;
    private StockApplication application;

    ReplicaPods(Shell shell, Installation nodes) throws InterruptedException {
        this.shell = shell;
        this.nodes = nodes;
        this.namespace = new Namespace(shell, NAMESPACE);
    }

    /** Starts them with the addresses that the chart's notes give. */
    void start() throws InterruptedException {
        String nameServers = shell.run("helm get notes raftns -n mq | grep ':9876;'");
        String controllers = shell.run("helm get notes raftns -n mq | sed -n 's/controllerAddr=//p'");
        client = ApplicationSpec.of("5.5.1", nameServers).pollingEverySecond();
        Images.loadIntoCluster(shell, Images.application(shell, client));
        namespace.kubectl("create namespace " + NAMESPACE);
        namespace.kubectl("create configmap nodes --from-literal='NAMESRV_ADDR=%s' --from-literal='CONTROLLER_ADDR=%s'"
                .formatted(nameServers, controllers));
        namespace.kubectl("create secret generic key"
                + " --from-literal=SECRET=\"$(sed -n 's/^key.brokers.secret=//p' policy/access.properties)\"");
        eventually("the namespace's service account").untilAsserted(() -> namespace.kubectl("apply -f brokers.yaml"));
        awaitInSync();
        for (String pod : PODS) { // a slave would copy the topic only after a while
            eventually("the topic")
                    .untilAsserted(() -> assertThat(namespace.kubectl(
                                    "exec " + pod + " -- sh mqadmin updateTopic -b 127.0.0.1:10911 -t " + TOPIC))
                            .contains("success"));
        }
        application = start(
                client.sending(SendMode.SYNC, TOPIC, SENDS_PER_SECOND).consuming(ConsumeMode.PUSH, TOPIC, "steady"));
        assertNothingIsLost();
    }

    /** Deletes the master's pod, and waits until its replacement is in sync at another address. */
    void replaceMaster(int graceSeconds) throws InterruptedException {
        String address = awaitInSync().text("masterAddress").replace(":10911", "");
        String pod = namespace.kubectl("get pod -o name --field-selector=status.podIP=" + address);
        namespace.kubectl("delete " + pod + " --grace-period=" + graceSeconds);
        awaitInSync();
        assertThat(namespace.kubectl("get " + pod + " -o jsonpath={.status.podIP}"))
                .isNotEqualTo(address);
    }

    /** Waits until sends succeed, and the running consumer has every acknowledged message. */
    void assertNothingIsLost() {
        application.awaitMoreSends(SENDS_PER_SECOND);
        awaitNothingLost(application, application);
        LOG.info(
                "{} of {} sends have failed so far",
                application.failedSends().size(),
                application.sends().size());
    }

    /** Shows that the present master has every acknowledged message. */
    void assertNewGroupReadsEverything() throws InterruptedException {
        awaitNothingLost(application, start(client.consuming(ConsumeMode.PUSH, TOPIC, "late")));
    }

    /** Returns the group once it is not held, and both present pods are in its SyncStateSet. */
    private YamlNode awaitInSync() throws InterruptedException {
        namespace.kubectl("rollout status statefulset/broker --timeout=5m");
        String[] addresses = namespace
                .kubectl("get pod -l app=broker -o 'jsonpath={range .items[*]}{.status.podIP}:10911 {end}'")
                .split(" ");
        AtomicReference<YamlNode> group = new AtomicReference<>();
        eventually("two brokers in sync").untilAsserted(() -> {
            List<YamlNode> groups = YamlNode.parse(nodes.ns("failover status --json 2> /dev/null"))
                    .get(0)
                    .items("groups");
            assertThat(groups).hasSize(1);
            group.set(groups.get(0));
            assertThat(group.get().text("held")).isEqualTo("false");
            assertThat(group.get().items("replicas"))
                    .filteredOn(replica -> replica.text("inSync").equals("true"))
                    .extracting(replica -> replica.text("address"))
                    .hasSameSizeAs(PODS)
                    .containsOnly(addresses);
        });
        return group.get();
    }

    private StockApplication start(ApplicationSpec spec) throws InterruptedException {
        StockApplication started =
                Images.startApplication(shell, spec, "kubectl -n " + NAMESPACE + " exec -i applications --");
        started.awaitReady();
        return started;
    }
}
