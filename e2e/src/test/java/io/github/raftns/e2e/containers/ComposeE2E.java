package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;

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
    void messagesAreSentAndReadDirectlyAndByGrpcAndAPausedBrokerIsAvoided() throws Exception {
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

            assertThat(shell.run(IN_EXAMPLES + Page.EXAMPLES.block("Docker Compose", 2)))
                    .contains("raftns-agent avoids broker-b");
        }
    }

    /** The client is on the engine's host, and uses the published port. */
    private static void sendAndReadByGrpc(Shell shell) throws InterruptedException {
        ApplicationSpec spec = StockProxy.grpcApplicationAt("127.0.0.1:8081")
                .sending(SendMode.ASYNC, "orders", 2)
                .consuming(ConsumeMode.POP, "orders", "grpc");
        StockApplication client = Images.startApplication(
                shell, spec, "docker run --rm -i --network host " + Images.application(shell, spec));
        client.awaitReady();
        eventually("a message of its own")
                .untilAsserted(() -> assertThat(client.receipts())
                        .extracting(Receipt::id)
                        .isNotEmpty()
                        .containsAnyElementsOf(
                                client.sends().stream().map(Send::id).toList()));
    }
}
