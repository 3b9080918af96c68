package io.github.raftns.bench.cluster;

import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Starts the servers of either side with their shipped JVM flags and default settings, and waits until they are ready.
 * The name that each method takes is that of the directory with the servers' output. Main thread.
 *
 * @param size how many servers each side has
 * @param withSecurity whether nodes run as {@link SecuredNodes}
 */
public record Launcher(Installation installation, RocketmqVersion stockVersion, int size, boolean withSecurity) {
    /** The heap that RocketMQ's {@code runserver.sh} gives a NameServer. */
    public static final String STOCK_HEAP = "4g";

    /** The heap that a node's start script allows by default. */
    public static final String NODE_HEAP = "1g";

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

    /** Returns a launcher whose nodes have no class archive, and unpack their native libraries at each start. */
    public Launcher withoutArchive() {
        return new Launcher(installation.withoutArchive(), stockVersion, size, withSecurity);
    }

    public Launcher withSize(int other) {
        return new Launcher(installation, stockVersion, other, withSecurity);
    }

    public Server stock(String name, String heap) throws InterruptedException {
        return stock(name, heap, false);
    }

    /** @param withControllers whether each server embeds a controller */
    public Server stock(String name, String heap, boolean withControllers) throws InterruptedException {
        return stock(name, heap, NameServerSpec.stock(stockVersion).withControllers(withControllers), List.of());
    }

    /** Starts servers that also accept TLS, which is stock's default. Each then makes a certificate at its start. */
    public Server stockWithTls(String name, String heap) throws InterruptedException {
        return stock(name + "-tls", heap, NameServerSpec.stock(stockVersion), List.of("-Dtls.server.mode=permissive"));
    }

    /** Starts servers with their own heap, and these settings. */
    public Server stock(String name, Map<String, String> settings) throws InterruptedException {
        return stock(name, STOCK_HEAP, NameServerSpec.stock(stockVersion).with(settings), List.of());
    }

    private Server stock(String name, String heap, NameServerSpec spec, List<String> moreFlags)
            throws InterruptedException {
        spec.from(installation.readable(stockVersion.classPath()));
        List<String> flags = new ArrayList<>(flags(heap, STOCK_FLAGS));
        flags.add("-Xms" + heap); // stock's script starts with the whole heap
        flags.addAll(moreFlags);
        return start(name + "-stock", spec, size, installation.wrapper(), flags);
    }

    public Server raftns(String name, String heap) throws InterruptedException {
        return raftns(name, heap, Map.of());
    }

    /** @param withControllers whether the nodes elect the masters of brokers */
    public Server raftns(String name, String heap, boolean withControllers) throws InterruptedException {
        return raftns(name, heap, size, NameServerSpec.raftns().withControllers(withControllers));
    }

    /** @param settings those that differ from the defaults */
    public Server raftns(String name, String heap, Map<String, String> settings) throws InterruptedException {
        return raftns(name, heap, size, NameServerSpec.raftns().with(settings));
    }

    /**
     * Starts three nodes, whatever the size.
     *
     * @param profile a value of {@code raft.profile}
     */
    public ProfiledCluster profiled(String name, String heap, String profile) throws InterruptedException {
        return new ProfiledCluster(
                raftns(name, heap, 3, NameServerSpec.raftns().with(Map.of("raft.profile", profile))));
    }

    private Server raftns(String name, String heap, int nodes, NameServerSpec spec) throws InterruptedException {
        List<String> flags = new ArrayList<>(flags(heap, installation.nodeFlags()));
        if (withSecurity) {
            SecuredNodes secured = SecuredNodes.in(installation.directory());
            flags.addAll(secured.flags());
            spec.with(secured.settings());
        }
        return start(name, spec.from(installation.nodeClassPath()), nodes, installation.nodeWrapper(), flags);
    }

    /** The first four restore the JVM's defaults, which the lab changes for its small test processes. */
    private static List<String> flags(String heap, List<String> shipped) {
        Stream<String> common = Stream.of(
                "-XX:TieredStopAtLevel=4",
                "-XX:+BytecodeVerificationRemote",
                "-XX:-UseSerialGC",
                "-XX:MaxDirectMemorySize=" + heap,
                "-Xmx" + heap);
        return Stream.concat(common, shipped.stream()).toList();
    }

    /** Closes the lab if the start fails. Otherwise the server closes it. */
    private Server start(String name, NameServerSpec spec, int count, List<String> wrapper, List<String> flags)
            throws InterruptedException {
        NodePlace place = NodePlace.LOOPBACK.within(wrapper.toArray(String[]::new));
        spec.at(Collections.nCopies(count, place)).withFlags(flags);
        boolean recording = flags.stream().anyMatch(flag -> flag.startsWith("-XX:StartFlightRecording"));
        Lab lab = Lab.openIn(installation.directory(), name, LIFETIME_MAX);
        Server server = null;
        try {
            server = new Server(spec.start(lab).awaitReady(), recording);
            return server;
        } finally {
            if (server == null) {
                Server.close(lab);
            }
        }
    }
}
