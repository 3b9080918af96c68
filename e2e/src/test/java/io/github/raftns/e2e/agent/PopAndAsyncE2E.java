package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Restarts one of two brokers under asynchronous sends and pop consumers of the remoting client. The brokers register
 * with a stock NameServer and with a node, so the applications of both meet the same fault.
 */
@Tag(Group.FAULTS)
@Timeout(540)
final class PopAndAsyncE2E {
    /** Each names an application and its topic. */
    private static final List<String> SIDES = List.of("stock", "raftns", "agent");

    /** So many more sends than another application's may be under way when the broker ends. */
    private static final int IN_FLIGHT_MAX = 4;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noMoreSendsFailThanWithStockAndAllMessagesArrive(boolean killed, TestReporter report) throws Exception {
        try (Lab lab = Lab.open("pop-and-async")) {
            StockNameServer stock = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
            HostPort node = TwoBrokers.startCluster(lab, 1).nodes().get(0).address();
            stock.awaitReady();
            startBroker(lab, "broker-a", stock.address(), node);
            StockBroker b = startBroker(lab, "broker-b", stock.address(), node);
            Map<String, StockApplication> applications = new LinkedHashMap<>();
            for (String side : SIDES) {
                ApplicationSpec spec = ApplicationSpec.of(
                                "5.5.1", (side.equals("stock") ? stock.address() : node).toString())
                        .sending(SendMode.ASYNC, side, 10)
                        .consuming(ConsumeMode.POP, side, side);
                applications.put(side, startReady(lab, side.equals("agent") ? spec.withAgent() : spec));
            }
            awaitBothBrokersInUse(applications);

            long faultMillis = System.currentTimeMillis();
            if (killed) {
                b.process().kill();
            } else {
                b.process().terminate(TIMEOUT);
            }
            applications.forEach((side, application) -> awaitSendsTo(application, side, "broker-a"));
            b.process().restart();
            awaitBothBrokersInUse(applications);

            Map<String, Long> failed = new LinkedHashMap<>();
            applications.forEach((side, application) -> failed.put(
                    side,
                    sendsSince(application, side, faultMillis).stream()
                            .filter(Send::failed)
                            .count()));
            report.publishEntry("failed sends", failed.toString());
            assertThat(failed.values())
                    .as("%s", failed)
                    .allMatch(count -> count <= failed.get("stock") + IN_FLIGHT_MAX);
        }
    }

    private static StockBroker startBroker(Lab lab, String name, HostPort stock, HostPort node)
            throws InterruptedException {
        StockBroker broker = StockBroker.startWithTopics(
                lab,
                BrokerSpec.master(RocketmqVersion.V5_5_0, name, stock + ";" + node)
                        .forPopConsumers(),
                SIDES);
        broker.awaitReady();
        broker.awaitKnownTo(stock);
        broker.awaitKnownTo(node);
        return broker;
    }

    private static void awaitBothBrokersInUse(Map<String, StockApplication> applications) {
        applications.forEach((side, application) -> {
            awaitSendsTo(application, side, "broker-a", "broker-b");
            awaitNothingLost(application, application); // a pop that a broker's end cut off returns after 60 s
        });
    }
}
