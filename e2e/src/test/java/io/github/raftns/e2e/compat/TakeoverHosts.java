package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Runs the lines of the takeover in {@code docs/operations/migration.md} as they are written. The three hosts are
 * ports on loopback, the two units of systemd are the lab's processes, and a line that it does not know fails.
 */
final class TakeoverHosts {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(6);
    private static final String COPY_OF_ITEMS = "/etc/raftns/kvConfig.json";
    private static final String CLUSTER_KEY = "/etc/raftns/cluster.pem";

    /** Says from when until when an address was down, by the wall clock. */
    record Outage(long fromMillis, long untilMillis) {}

    private final Lab lab;
    private final List<StockNameServer> stock;
    private final List<RaftnsNode.Ports> ports = new ArrayList<>();
    private final Map<Integer, RaftnsNode> nodes = new TreeMap<>();
    private final Map<String, String> nodeFile = new TreeMap<>();
    private final UUID clusterId = UUID.randomUUID();
    private final List<Outage> outages = new ArrayList<>();
    private String nameServers = "";
    private long downSinceMillis;

    /** @param stock two or three; with two, ns3 is another host, which no list has */
    TakeoverHosts(Lab lab, List<StockNameServer> stock) throws IOException, InterruptedException {
        this.lab = lab;
        this.stock = stock;
        for (int id = 1; id <= 3; id++) {
            int port = id <= stock.size() ? stock.get(id - 1).address().port() : lab.freePort();
            ports.add(new RaftnsNode.Ports(id, port, lab.freePort(), lab.freePort()));
        }
        follow("Prepare the hosts", 1);
    }

    String nameServers() {
        return nameServers;
    }

    List<HostPort> addresses() {
        return stock.stream().map(StockNameServer::address).toList();
    }

    List<Outage> outages() {
        return outages;
    }

    RaftnsNode node(int host) {
        return nodes.get(host);
    }

    void takeOver() throws IOException, InterruptedException {
        follow("The first host", 1);
        for (int host = 2; host <= stock.size(); host++) {
            follow("Each further host", host);
        }
    }

    /** Adds ns3 to a cluster on two hosts of stock servers. */
    void addThirdNode() throws IOException, InterruptedException {
        run("raft.nodeId=3", 3);
        nodeFile.merge("raft.peers", "," + ports.get(2).peer(), String::concat);
        assertThat(ns("member", "add", ports.get(2).peer()).code()).isZero();
        startNode(3);
    }

    void goBack() throws IOException, InterruptedException {
        for (int host = stock.size(); host >= 1; host--) {
            follow("The way back", host);
        }
    }

    private void follow(String heading, int host) throws IOException, InterruptedException {
        for (String written : Page.MIGRATION.indentedLines(heading)) {
            if (written.matches("(bin/ns|install|systemctl) .*") && !written.endsWith("check-takeover --wait 5m")) {
                assertThat(written)
                        .as("a command whose failure must end its block")
                        .contains(" &&");
            }
            boolean isSkipped = (written.endsWith("# not for the last node") && host == 1)
                    || (written.matches("(install|bin/ns import-kv) .*") && Files.notExists(items(host)));
            if (!isSkipped) {
                run(
                        written.replaceFirst(" +# .*", "")
                                .replaceFirst(" &&$", "")
                                .replace("nodeId=2", "nodeId=" + host)
                                .replace("add 2=ns2", "add " + host + "=ns" + host)
                                .replace("remove 3", "remove " + host),
                        host);
            }
        }
    }

    private void run(String line, int host) throws IOException, InterruptedException {
        switch (line) {
            case "KV=/home/rocketmq/namesrv/kvConfig.json" -> {}
            case "install -o raftns -m 400 \"$KV\" " + COPY_OF_ITEMS -> Files.copy(items(host), copyOfItems(host));
            case "bin/mqnamesrv -c /etc/raftns/node.properties -p > /dev/null" -> checkFile(host);
            case "systemctl disable --now rocketmq-namesrv" -> {
                downSinceMillis = System.currentTimeMillis();
                stock.get(host - 1).process().terminate(START_TIMEOUT);
            }
            case "systemctl enable --now raftns" -> {
                startNode(host);
                outages.add(new Outage(downSinceMillis, System.currentTimeMillis()));
            }
            case "systemctl disable --now raftns" -> node(host).process().terminate(START_TIMEOUT);
            case "systemctl enable --now rocketmq-namesrv" ->
                stock.get(host - 1).process().restart();
            default -> runWithOwnAddresses(withOwnAddresses(line), host);
        }
    }

    private void runWithOwnAddresses(String line, int host) throws InterruptedException {
        if (line.startsWith("export NAMESRV_ADDR='")) {
            nameServers = line.substring(line.indexOf('\'') + 1, line.lastIndexOf('\''));
        } else if (line.startsWith("bin/ns ")) {
            ChildExit exit = ns(Stream.of(line.split(" ", -1))
                    .skip(1)
                    .map(word -> word.replace("\"$KV\"", items(host).toString()))
                    .map(word -> word.equals(CLUSTER_KEY) ? clusterKey().toString() : word)
                    .toArray(String[]::new));
            assertThat(exit.code())
                    .as("%s on ns%s: %s", line, host, exit.output())
                    .isZero();
        } else {
            assertThat(line).as("a setting").matches("[\\w.]+=\\S+");
            nodeFile.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
    }

    private String withOwnAddresses(String line) {
        String own = stock.size() == 2 ? line.replaceAll("[;,](3=)?ns3[:\\d]+", "") : line;
        for (RaftnsNode.Ports host : ports) {
            String written = "ns" + host.id() + ":9876";
            String address = host.host() + ":" + host.remotingPort();
            own = own.replace(written + ":19876", address + ":" + host.raftPort())
                    .replace(written, address);
        }
        return own.replace("PUT-A-NEW-UUID-HERE", clusterId.toString());
    }

    /** Returns the keys of the host's stock file, if it has one, with those of the page. */
    private Map<String, String> settings(int host) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        if (host <= stock.size()) {
            Files.readAllLines(stock.get(host - 1).home().resolve("namesrv.properties")).stream()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.split("=", 2))
                    .forEach(setting -> settings.put(setting[0], setting[1]));
        }
        Path data = lab.directory("ns" + host).resolve("data");
        nodeFile.forEach((key, value) -> settings.put(
                key,
                value.replace("/var/lib/raftns", data.toString())
                        .replace(COPY_OF_ITEMS, copyOfItems(host).toString())));
        return settings;
    }

    private void checkFile(int host) throws IOException, InterruptedException {
        Map<String, String> settings = settings(host);
        // The default is 20000 above the lab's port, which may be no port at all.
        settings.put("raft.httpPort", Integer.toString(ports.get(host - 1).httpPort()));
        Path file = PropertiesFile.write(lab.directory("ns" + host).resolve("node.properties"), settings);
        if (host > 1) {
            Files.copy(clusterKey(), file.resolveSibling("cluster.pem"));
        }
        ChildExit exit =
                runToEnd("check-file", "io.github.raftns.namesrv.node.NodeMain", List.of("-c", file.toString(), "-p"));
        assertThat(exit.code()).as(exit.output()).isZero();
        assertThat(exit.output()).doesNotContain("mqnamesrv: error");
    }

    /** All hosts have the same key. */
    private Path clusterKey() {
        return node(1).home().resolve("cluster.pem");
    }

    private void startNode(int host) throws IOException, InterruptedException {
        nodes.put(host, RaftnsNode.start(lab, clusterId, ports.get(host - 1), ports, settings(host), List.of()));
        node(host)
                .process()
                .current()
                .awaitLine("an open port", line -> line.contains("The Name Server boot success"), START_TIMEOUT);
    }

    private Path items(int host) {
        return stock.get(host - 1).kvConfig();
    }

    private Path copyOfItems(int host) {
        return lab.directory("ns" + host).resolve("kvConfig.json");
    }

    /** Runs {@code ns} with the page's variable, and a timeout that suits a loaded machine. */
    ChildExit ns(String... words) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--timeout", "10s"));
        return runToEnd("ns-" + words[0], "io.github.raftns.cli.NsMain", arguments);
    }

    private ChildExit runToEnd(String name, String mainClass, List<String> arguments) throws InterruptedException {
        Path home = lab.directory("operator");
        List<String> flags = new ArrayList<>(TestJvm.productFlags());
        flags.addAll(List.of("-Xmx128m", "-Duser.home=" + home));
        ChildProcess child = lab.start(
                name,
                home,
                new JavaProgram(TestJvm.classPath(), flags, mainClass, arguments),
                Map.of("NAMESRV_ADDR", nameServers));
        int code = child.awaitExit(COMMAND_TIMEOUT);
        return new ChildExit(code, String.join("\n", child.output().lines()));
    }
}
