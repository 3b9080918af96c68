package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import io.github.raftns.e2e.kubernetes.YamlNode;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the chart's outer Services and {@code examples/kubernetes/broker-outside.yaml}, under an enforced policy. */
@NeedsContainers
final class OuterAddressRecipeE2E {
    private static final Logger LOG = LoggerFactory.getLogger(OuterAddressRecipeE2E.class);
    private static final String RECIPE = "Brokers whose pods change their address";
    private static final String MASTER = "broker-a-0";
    private static final String SLAVE = "broker-a-1";
    private static final String TOPIC = "orders";

    @AutoClose
    private Shell shell;

    private Installation nodes;
    private OutsideNetwork outside;

    @Test
    void aClientOutsideGoesOnSendingAndReadingAfterTheMastersPodIsDeleted() throws Exception {
        shell = new Shell("outer-address-recipe");
        nodes = new Installation(shell);
        outside = new OutsideNetwork(shell);
        nodes.prepare();
        SecretFiles.write(shell, "enforce");
        nodes.follow("Secure it", 2);
        nodes.follow(RECIPE, 1);
        nodes.follow("Secure it", 3);
        nodes.addValues("outer: {enabled: true}");

        startBrokersWhileRaftnsIsDown();
        nodes.install();
        awaitMappings();
        exchangeMappings();
        awaitMappings();
        nodes.ns("address remove broker-a " + registered(SLAVE));
        awaitMappings();

        eventually("the topic")
                .untilAsserted(() -> assertThat(nodes.kubectl("exec " + MASTER
                                + " -c broker -- sh mqadmin updateTopic -b 127.0.0.1:10911 -t " + TOPIC))
                        .contains("success"));
        // A client that still had its former route would succeed without the recipe, since the outer address stays.
        ApplicationSpec client = ApplicationSpec.of("5.5.1", outerServices()).pollingEverySecond();
        StockApplication application =
                outside.start(client.sending(SendMode.SYNC, TOPIC, 10).consuming(ConsumeMode.PUSH, TOPIC, "steady"));
        assertWorksThroughTheOuterAddress(application);

        replaceMaster(application, 30);
        replaceMaster(application, 1);

        awaitNothingLost(application, outside.start(client.consuming(ConsumeMode.PUSH, TOPIC, "late")));
    }

    private void startBrokersWhileRaftnsIsDown() throws Exception {
        shell.run("OUTER_HOST=$1\n" + Page.KUBERNETES.block(RECIPE, 2), outside.nodeAddress());
        restartAddressWriter(SLAVE);
    }

    /** Leaves the mappings as two pods find them that have exchanged their addresses. */
    private void exchangeMappings() throws InterruptedException {
        shell.run("""
        printf 'broker-a %s %s\\n' "$@" |
          kubectl -n mq exec -i raftns-0 -- sh -c 'cat > /tmp/lines && ns --timeout 30s address import /tmp/lines'
        """, registered(MASTER), outer(SLAVE), registered(SLAVE), outer(MASTER));
        restartAddressWriter(MASTER);
        restartAddressWriter(SLAVE);
    }

    /** Sends SIGTERM to the container beside the broker, which must end by itself. */
    private void restartAddressWriter(String pod) throws InterruptedException {
        String status =
                "get pod " + pod + " -o 'jsonpath={.status.containerStatuses[?(@.name==\"outer-address\")].%s}'";
        int restarts = Integer.parseInt(nodes.kubectl(status.formatted("restartCount")));
        // The end of the container may kill this command.
        nodes.kubectl("exec " + pod + " -c outer-address -- bash -c 'kill 1' || [ $? = 137 ]");
        eventually("a restart")
                .until(() -> Integer.parseInt(nodes.kubectl(status.formatted("restartCount"))) > restarts);
        assertThat(nodes.kubectl(status.formatted("lastState.terminated.exitCode")))
                .isEqualTo("0");
    }

    private void replaceMaster(StockApplication application, int graceSeconds) throws InterruptedException {
        String former = registered(MASTER);
        long deleted = System.currentTimeMillis();
        nodes.kubectl("delete pod " + MASTER + " --grace-period=" + graceSeconds);
        eventually("a ready pod")
                .untilAsserted(() -> nodes.kubectl("wait --for=condition=Ready --timeout=1m pod/" + MASTER));
        assertThat(registered(MASTER)).isNotEqualTo(former);

        awaitMappings();
        assertWorksThroughTheOuterAddress(application);

        Traffic traffic = Traffic.of(application);
        LOG.info(
                "With a grace period of {} s, sends paused for {} ms and reads for {} ms",
                graceSeconds,
                longestPause(deleted, traffic.acknowledged().stream().mapToLong(Send::endMillis)),
                longestPause(deleted, application.receipts().stream().mapToLong(Receipt::millis)));
        nodes.kubectl("logs --timestamps " + MASTER + " --all-containers");
    }

    private void assertWorksThroughTheOuterAddress(StockApplication application) throws InterruptedException {
        assertThat(outside.reaches(outer(MASTER))).as("the outer address").isTrue();
        assertThat(outside.reaches(registered(MASTER))).as("the pod's address").isFalse();
        awaitSendsTo(application, TOPIC, "broker-a");
        awaitNothingLost(application, application);
    }

    /** Waits until both present pods are routed with their own outer addresses, and no other mapping is left. */
    private void awaitMappings() throws InterruptedException {
        String master = "0 " + registered(MASTER) + " " + outer(MASTER);
        String slave = "1 " + registered(SLAVE) + " " + outer(SLAVE);
        eventually("the mappings").untilAsserted(() -> {
            List<YamlNode> brokers = YamlNode.parse(nodes.ns("address list --json 2> /dev/null"))
                    .get(0)
                    .items("brokers");
            assertThat(brokers)
                    .extracting(broker ->
                            String.join(" ", field(broker, "id"), field(broker, "registered"), field(broker, "outer")))
                    .containsExactlyInAnyOrder(master, slave);
        });
    }

    private static String field(YamlNode broker, String name) {
        return String.valueOf(((Map<?, ?>) broker.value()).get(name));
    }

    /** Returns the Services that the chart's notes name as a {@code namesrvAddr}, after checking that each one is open. */
    private String outerServices() throws InterruptedException {
        List<String> addresses = shell.run(
                        "$(helm get notes raftns -n mq | grep component=outer) -o 'jsonpath={..nodePort}' | xargs -n 1")
                .lines()
                .map(port -> outside.nodeAddress() + ":" + port)
                .toList();
        assertThat(addresses).hasSize(3);
        for (String address : addresses) {
            assertThat(outside.reaches(address)).as(address).isTrue();
        }
        return String.join(";", addresses);
    }

    private String registered(String pod) throws InterruptedException {
        return nodes.kubectl("get pod " + pod + " -o jsonpath={.status.podIP}") + ":10911";
    }

    private String outer(String pod) throws InterruptedException {
        return outside.nodeAddress() + ":"
                + nodes.kubectl("get service " + pod + "-outer -o 'jsonpath={.spec.ports[?(@.port==10911)].nodePort}'");
    }

    private static long longestPause(long sinceMillis, LongStream eventMillis) {
        long[] times = LongStream.concat(LongStream.of(sinceMillis), eventMillis.filter(time -> time > sinceMillis))
                .sorted()
                .toArray();
        return IntStream.range(1, times.length)
                .mapToLong(index -> times[index] - times[index - 1])
                .max()
                .orElseThrow();
    }
}
