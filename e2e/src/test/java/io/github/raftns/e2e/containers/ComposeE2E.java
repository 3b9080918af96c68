package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import io.github.raftns.e2e.agent.SpringExample;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockProxy;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Runs the Compose example as its page says. */
@NeedsContainers
final class ComposeE2E {
    private static final String IN_EXAMPLES = "cd examples\n";

    @Test
    void messagesAreSentAndReadInsideAndFromTheHostAndAPausedBrokerIsAvoided() throws Exception {
        try (Shell shell = new Shell("compose")) {
            SpringExample.build(shell.lab(), Files.createDirectory(shell.file("examples/spring-boot")));
            Images.node(shell); // Compose would otherwise build it three times at once
            assertThat(shell.run(IN_EXAMPLES + "docker compose ps --all --quiet"))
                    .as("The example runs already; stop it for this test")
                    .isEmpty();
            shell.atClose(IN_EXAMPLES + "docker compose logs --tail 100; docker compose down --volumes --timeout 1");

            assertThat(shell.run(Page.EXAMPLES.block("Docker Compose", 1))).contains("LEADER");
            eventually("an order")
                    .until(() -> shell.run(IN_EXAMPLES + "docker compose logs --tail 20 orders")
                            .contains("Received order-"));

            sendAndReadByGrpc(shell);
            sendAndReadThroughTheOuterPorts(shell);

            assertThat(shell.run(IN_EXAMPLES + Page.EXAMPLES.block("Docker Compose", 2)))
                    .contains("raftns-agent avoids broker-b");

            failFirstAttempt(shell, "create-topic", "broker-a");
            assertThat(shell.run(IN_EXAMPLES + "docker wait $(docker compose ps --all --quiet create-topic)"))
                    .as("the exit code of create-topic")
                    .isEqualToIgnoringWhitespace("0");
            failFirstAttempt(shell, "proxy", "ns-1 ns-2 ns-3");
            shell.run(IN_EXAMPLES + "docker compose up --wait --no-deps proxy");
        }
    }

    /** Starts a service anew while those that it asks are paused, and resumes them when an attempt has failed. */
    private static void failFirstAttempt(Shell shell, String service, String paused) throws InterruptedException {
        shell.run(IN_EXAMPLES + "docker compose pause " + paused);
        try {
            shell.run(IN_EXAMPLES + "docker compose up --detach --no-deps --force-recreate --timeout 1 " + service);
            eventually("a failure of " + service)
                    .untilAsserted(() -> assertThat(shell.run(IN_EXAMPLES + "docker compose logs " + service))
                            .contains("Trying again"));
        } finally {
            shell.run(IN_EXAMPLES + "docker compose unpause " + paused);
        }
    }

    /** The engine's host cannot resolve the names that the brokers register. */
    private static void sendAndReadThroughTheOuterPorts(Shell shell) throws InterruptedException {
        StockApplication client = startOnHost(
                shell,
                ApplicationSpec.of("5.5.1", "127.0.0.1:9886;127.0.0.1:9887;127.0.0.1:9888")
                        .sending(SendMode.SYNC, "orders", 5)
                        .consuming(ConsumeMode.PUSH, "orders", "host"));
        awaitSendsTo(client, "orders", "broker-a", "broker-b");
        awaitNothingLost(client, client);
        assertThat(client.receipts())
                .as("messages from inside")
                .anyMatch(receipt -> receipt.id().startsWith("order-"));
    }

    /** The client is on the engine's host, and uses the published port. */
    private static void sendAndReadByGrpc(Shell shell) throws InterruptedException {
        ApplicationSpec spec = StockProxy.grpcApplicationAt("127.0.0.1:8081")
                .sending(SendMode.ASYNC, "orders", 2)
                .consuming(ConsumeMode.POP, "orders", "grpc");
        StockApplication client = startOnHost(shell, spec);
        eventually("a message of its own")
                .untilAsserted(() -> assertThat(client.receipts())
                        .extracting(Receipt::id)
                        .isNotEmpty()
                        .containsAnyElementsOf(
                                client.sends().stream().map(Send::id).toList()));
    }

    private static StockApplication startOnHost(Shell shell, ApplicationSpec spec) throws InterruptedException {
        StockApplication client = Images.startApplication(
                shell, spec, "docker run --rm -i --network host " + Images.application(shell, spec));
        client.awaitReady();
        return client;
    }
}
