package io.github.raftns.bench.interfaces;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.rocketmq.MqAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Times the commands of {@code ns}, and those of {@code mqadmin} that do the same. Each starts a JVM. */
final class Commands {
    private static final List<String> NS = List.of(
            "status",
            "brokers",
            "clients",
            "topics",
            "topics -c C0",
            "route all-1",
            "explain all-1",
            "events",
            "events -t all-1",
            "kv get N key-5",
            "kv put N key-1 x",
            "kv list N",
            "drain broker-1",
            "undrain broker-1",
            "config",
            "member list",
            "upgrade status",
            "verify",
            "verify --deep");
    private static final Map<String, String> MQADMIN = Map.of(
            "topics", "topicList",
            "route all-1", "topicRoute -t all-1",
            "kv put N key-1 x", "updateKvConfig -s N -k key-1 -v x",
            "undrain broker-1", "addWritePerm -b broker-1");

    private final Timings timings;
    private final Launcher launcher;
    private final Server server;

    Commands(Timings timings, Launcher launcher, Server server) {
        this.timings = timings;
        this.launcher = launcher;
        this.server = server;
    }

    /** Writes the items as a stock server keeps them. */
    static Path writeItems(Deployment deployment, Path file) throws IOException {
        return Files.writeString(
                file,
                IntStream.range(0, deployment.items())
                        .mapToObj(number -> "\"key-" + number + "\":\"broker-0:8\"")
                        .collect(Collectors.joining(
                                ",", "{\"configTable\":{\"" + Deployment.NAMESPACE + "\":{", "}}}")));
    }

    void timeNs() throws InterruptedException {
        for (String line : NS) {
            timings.repeatAfter("ns " + line, () -> {}, () -> ns(line.split(" ", -1)));
        }
    }

    void timeMqAdmin() throws InterruptedException {
        MqAdmin admin = new MqAdmin(server.servers().lab(), launcher.stockVersion());
        for (Map.Entry<String, String> same : MQADMIN.entrySet()) {
            String[] words = (same.getValue() + " -n " + server.addresses().getLast()).split(" ", -1);
            timings.repeatAfter("ns " + same.getKey(), () -> {}, () -> admin.run(words));
        }
    }

    void ns(String... arguments) throws InterruptedException {
        List<String> words = new ArrayList<>(launcher.installation().wrapper());
        words.addAll(launcher.installation().nsCommand());
        words.addAll(List.of(arguments));
        words.addAll(List.of("-n", server.addresses().getLast().toString(), "--timeout", "60s"));
        Command.run(words);
    }
}
