package io.github.raftns.bench.cluster;

import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts the servers of either side with their shipped JVM flags and default settings, and waits until they are ready.
 * The name that each method takes is that of the directory with the servers' output. Main thread.
 *
 * @param size how many servers each side has
 * @param withSecurity whether nodes run as {@link SecuredNodes}
 */
public record Launcher(Installation installation, RocketmqVersion stockVersion, int size, boolean withSecurity) {
    private static final Duration LIFETIME_MAX = Duration.ofHours(2);

    /** The flags of RocketMQ's {@code runserver.sh}, without the size of the heap and the log of the collector. */
    private static final List<String> STOCK_FLAGS = List.of(
            "-XX:MetaspaceSize=128m",
            "-XX:MaxMetaspaceSize=320m",
            "-XX:+UseG1GC",
            "-XX:G1HeapRegionSize=16m",
            "-XX:G1ReservePercent=25",
            "-XX:InitiatingHeapOccupancyPercent=30",
            "-XX:SoftRefLRUPolicyMSPerMB=0",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:-UseLargePages");

    public Launcher(Installation installation, RocketmqVersion stockVersion, int size) {
        this(installation, stockVersion, size, false);
    }

    public Launcher secured() {
        return new Launcher(installation, stockVersion, size, true);
    }

    public Server stock(String name, String heap) throws InterruptedException {
        return stock(name, heap, false);
    }

    /** @param withControllers whether each server embeds a controller */
    public Server stock(String name, String heap, boolean withControllers) throws InterruptedException {
        String classPath = installation.readable(stockVersion.classPath());
        List<String> flags = flags(heap, STOCK_FLAGS);
        return start(name + "-stock", lab -> {
            List<HostPort> controllers = Stream.generate(() -> new HostPort("127.0.0.1", lab.freePort()))
                    .limit(withControllers ? size : 0)
                    .toList();
            List<StockNameServer> servers = IntStream.range(0, size)
                    .mapToObj(index -> StockNameServer.start(
                            lab,
                            stockVersion,
                            flags,
                            classPath,
                            installation.wrapper(),
                            withControllers ? controllerKeys(controllers, index) : Map.of()))
                    .toList();
            for (StockNameServer server : servers) {
                server.awaitReady();
            }
            return new StockServer(lab, servers, controllers);
        });
    }

    private static Map<String, String> controllerKeys(List<HostPort> controllers, int own) {
        String peers = IntStream.range(0, controllers.size())
                .mapToObj(index -> "n" + index + "-" + controllers.get(index))
                .collect(Collectors.joining(";"));
        return Map.of(
                "enableControllerInNamesrv",
                "true",
                "controllerDLegerGroup",
                "controllers",
                "controllerDLegerPeers",
                peers,
                "controllerDLegerSelfId",
                "n" + own,
                "controllerStorePath",
                "controller",
                "mappedFileSize",
                "16777216");
    }

    public Server raftns(String name, String heap) throws InterruptedException {
        return raftns(name, heap, Map.of());
    }

    /** @param settings those that differ from the defaults */
    public RaftnsServer raftns(String name, String heap, Map<String, String> settings) throws InterruptedException {
        return raftns(name, heap, size, settings);
    }

    /**
     * Starts three nodes, whatever the size.
     *
     * @param profile a value of {@code raft.profile}
     */
    public ProfiledCluster profiled(String name, String heap, String profile) throws InterruptedException {
        return new ProfiledCluster(raftns(name, heap, 3, Map.of("raft.profile", profile)));
    }

    private RaftnsServer raftns(String name, String heap, int nodes, Map<String, String> given)
            throws InterruptedException {
        NodePlace place = new NodePlace(
                NodePlace.LOOPBACK.host(), NodePlace.LOOPBACK.name(), installation.wrapper(), Optional.empty());
        List<String> flags = new ArrayList<>(flags(heap, installation.nodeFlags()));
        Map<String, String> settings = new TreeMap<>(given);
        if (withSecurity) {
            SecuredNodes secured = SecuredNodes.in(installation.directory());
            flags.addAll(secured.flags());
            settings.putAll(secured.settings());
        }
        boolean recording = flags.stream().anyMatch(flag -> flag.startsWith("-XX:StartFlightRecording"));
        return start(name, lab -> {
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab,
                    Collections.nCopies(nodes, place),
                    new ReadyzLeaderLookup(),
                    settings,
                    flags,
                    installation.nodeClassPath());
            cluster.awaitReady(Server.READY_TIMEOUT);
            return new RaftnsServer(lab, cluster, recording);
        });
    }

    /** The first four restore the JVM's defaults, which the lab changes for its small test processes. */
    private static List<String> flags(String heap, List<String> shipped) {
        Stream<String> common = Stream.of(
                "-XX:TieredStopAtLevel=4",
                "-XX:+BytecodeVerificationRemote",
                "-XX:-UseSerialGC",
                "-XX:MaxDirectMemorySize=" + heap,
                "-Xms" + heap,
                "-Xmx" + heap);
        return Stream.concat(common, shipped.stream()).toList();
    }

    private interface Start<S> {
        S in(Lab lab) throws InterruptedException;
    }

    /** Closes the lab if the start fails. Otherwise the server closes it. */
    private <S> S start(String name, Start<S> start) throws InterruptedException {
        Lab lab = Lab.openIn(installation.directory(), name, LIFETIME_MAX);
        S server = null;
        try {
            server = start.in(lab);
            return server;
        } finally {
            if (server == null) {
                Server.close(lab);
            }
        }
    }
}
