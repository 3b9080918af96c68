package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Builds a copy of {@code examples/spring-boot} with its own POM, and runs it with real brokers. */
@Tag(Group.COMPAT)
@Timeout(900)
final class SpringExampleE2E {
    @Test
    void theExampleSendsAndConsumesAndAvoidsAHungBroker() throws Exception {
        try (Lab lab = Lab.open("spring-example")) {
            Path jar = SpringExample.build(lab, lab.directory("example"));
            TwoBrokers servers = TwoBrokers.start(lab, 1);
            for (StockBroker broker : List.of(servers.a(), servers.b())) {
                createTopic(broker, "orders");
                servers.awaitWritable("orders", broker, true);
            }

            Path home = lab.directory("home");
            JavaProgram program = new JavaProgram(
                    jar.toString(),
                    StockHome.flags(RocketmqVersion.V5_5_0, home, "256m"),
                    "org.springframework.boot.loader.launch.JarLauncher",
                    List.of());
            ChildProcess example = lab.start(
                    "example",
                    home,
                    program,
                    Map.of("NAMESRV_ADDR", servers.cluster().nameServers()));
            awaitLines(example, "resendAfter=1s", "broker-a has stored", "broker-b has stored", "Received order-");

            servers.b().process().pause();
            awaitLines(example, "raftns-agent avoids broker-b");
        }
    }

    private static void awaitLines(ChildProcess example, String... texts) throws InterruptedException {
        for (String text : texts) {
            example.awaitLine(text, line -> line.contains(text), TIMEOUT);
        }
    }
}
