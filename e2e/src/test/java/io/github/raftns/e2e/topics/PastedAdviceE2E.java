package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Pastes the advice of {@code ns explain} into a shell, and runs what comes out with a real broker's tools. */
@Tag(Group.COMPAT)
@Timeout(600)
final class PastedAdviceE2E {
    private static final String FIFO = "+message.type=FIFO";

    @AutoClose
    private final Lab lab = Lab.open("pasted-advice");

    @TempDir
    Path directory;

    private SpreadLab servers;

    @Test
    void aClosedAndThenDeletedTopicComesBackAsItWas() throws Exception {
        servers = SpreadLab.withNode(lab);
        // Without its timer, this release fails to delete a topic.
        StockBroker broker = StockBroker.start(
                lab, servers.master(RocketmqVersion.V5_5_0, "broker-a").with("timerWheelEnable", "true"));
        servers.awaitRegistered(broker);
        BrokerAdmin admin = new BrokerAdmin(broker);
        admin.putTopic("payments", 16, 6, FIFO);
        JsonNode original = admin.topics().get("payments");

        admin.putTopic("payments", 16, 4, "");
        run(paste(advisedAfter("read-only")));
        assertThat(admin.topics().get("payments")).isEqualTo(original);

        run(List.of("deleteTopic", "-c", broker.spec().cluster(), "-t", "payments"));
        String command = advisedAfter("deleted");
        assertThat(paste(command)).isEmpty();
        run(paste(command.replaceAll("<\\w+_QUEUES>", "16").replace("<ATTRIBUTES>", FIFO)));
        assertThat(admin.topics().get("payments")).isEqualTo(original);
    }

    private String advisedAfter(String cause) {
        return await(cause)
                .atMost(SpreadLab.TIMEOUT)
                .until(this::explain, lines -> lines.contains(cause + ": broker-a"))
                .stream()
                .filter(line -> line.contains(": mqadmin "))
                .map(line -> line.substring(line.indexOf("mqadmin ")))
                .findFirst()
                .orElseThrow();
    }

    private List<String> explain() throws InterruptedException {
        ChildProcess ns = servers.start("explain payments");
        ns.awaitExit(SpreadLab.TIMEOUT);
        return ns.output().lines();
    }

    /** Returns the arguments that a shell gives to {@code mqadmin}, which are none if it does not run that. */
    private List<String> paste(String command) throws IOException {
        Process shell = new ProcessBuilder("bash", "-c", "mqadmin() { printf '%s\\n' \"$@\"; }\n" + command)
                .directory(directory.toFile())
                .start();
        return shell.inputReader().readAllLines();
    }

    private void run(List<String> words) {
        String[] all = Stream.concat(
                        words.stream(), Stream.of("-n", servers.nameServer().toString()))
                .toArray(String[]::new);
        assertThat(new MqAdmin(lab, RocketmqVersion.V5_5_0).outputOnceAnswered(SpreadLab.TIMEOUT, all))
                .contains("success");
    }
}
