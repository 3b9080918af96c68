package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.node.config.NodeConfig.HealthConfig;
import io.github.raftns.namesrv.node.config.NodeConfig.LifecycleConfig;
import io.github.raftns.namesrv.replication.disk.DirectoryOwner;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Reads a node's file, the environment and {@code -D} into a {@link NodeConfig}, or says in one line what is wrong and
 * where. It derives the values that follow from other keys, and checks the keys against each other.
 */
public final class ConfigReader {
    private static final Duration PROBING_LEAST = Duration.ofSeconds(2);

    /** By default, the Raft and HTTP ports are the remoting port plus these offsets. */
    private static final int RAFT_PORT_OFFSET = 10_000;

    private static final int HTTP_PORT_OFFSET = 20_000;

    /**
     * The default quota is the heap divided by this. Rows with short names take several times their counted size in
     * memory, a second route table exists while a snapshot is loaded, and reply bodies are encoded from it.
     */
    private static final int TABLE_HEAP_SHARE = 16;

    private static final long TABLE_BYTES_LEAST = 8L << 20;

    /** RocketMQ's {@code NettyDecoder} reads this system property, on both sides of a connection. */
    private static final Setting<Integer> STOCK_FRAME_LIMIT = Setting.of(
            "com.rocketmq.remoting.frameMaxLength",
            "",
            "a number of bytes, at least 65536, as it stands in for raft.frameBytesMax",
            text -> Values.between(65_536, Integer.MAX_VALUE, text));

    /** The part of a member of {@code raft.peers} that follows its id. */
    private static final Pattern MEMBER_ADDRESS = Pattern.compile("[^=]+:\\d+:\\d+([,;\\s].*)?");

    private final ProcessInputs inputs;
    private final ConfigValues values;
    private final Path stockHome;
    private final List<Assignment> misplacedTls = new ArrayList<>();

    private ConfigReader(ProcessInputs inputs) {
        Set<String> keys = new TreeSet<>(Settings.all().keySet());
        keys.addAll(TlsProperties.all().keySet());
        keys.add(STOCK_FRAME_LIMIT.key());
        this.inputs = inputs;
        this.values = new ConfigValues(new Overrides(inputs, keys), new ValueText(inputs));
        this.stockHome = inputs.home().resolve("namesrv");
    }

    /**
     * Reads the configuration. If nothing is set anywhere, it is that of a cluster of one on the stock port.
     *
     * @throws ConfigFault when a file cannot be read or a value is wrong
     */
    public static NodeConfig read(Optional<Path> file, ProcessInputs inputs) throws ConfigFault {
        ConfigReader reader = new ConfigReader(inputs);
        try {
            return reader.config(file);
        } catch (ConfigFault fault) {
            List<String> unknown = reader.values.unknown(); // a mistyped name is often why a value is missing
            throw unknown.isEmpty()
                    ? fault
                    : new ConfigFault(fault.getMessage() + " (also: " + unknown.get(0) + ")", fault);
        }
    }

    private NodeConfig config(Optional<Path> file) throws ConfigFault {
        if (file.isPresent()) {
            addFile(file.get());
        }
        checkEveryKey();
        String bindAddress = values.value(Settings.BIND_ADDRESS);
        int listenPort = values.value(Settings.LISTEN_PORT);
        NodeId nodeId = nodeId();
        Optional<List<Member>> peers = values.optional(Settings.PEERS);
        List<Member> members = peers.isPresent() ? peers.get() : alone(nodeId, bindAddress, listenPort);
        Member self = self(members, nodeId, listenPort);
        Optional<UUID> clusterId = clusterId(members);
        ChosenDirectory chosen = dataDirectory(nodeId, file);
        Path dataDirectory = chosen.path().toAbsolutePath().normalize();
        requireUtf8For(dataDirectory);
        deriveStockPaths(file);
        int httpPort = httpPort(self);
        Duration electionTimeout = electionTimeout();
        int frameBytesMax = frameBytesMax();
        long tableBytesMax = tableBytesMax();
        LifecycleConfig lifecycle = lifecycle(self);
        SocketConfig sockets = sockets();
        TlsSettings tls = TlsProperties.read(values, inputs.defaultTlsFile(), misplacedTls);
        SecurityConfig security = SecurityConfig.read(values, tls, file);
        List<HostPort> takeOverFrom = takeOverFrom();
        FailoverConfig failover = FailoverConfig.read(values, self, httpPort);
        OuterPortConfig outer = OuterPortConfig.read(
                values, bindAddress, List.of(listenPort, self.raft().port(), httpPort, failover.port()));
        if (outer.isOn() && !takeOverFrom.isEmpty() && Files.notExists(NodeConfig.takeoverRecord(dataDirectory))) {
            throw values.fault(
                    "the outer port would serve incomplete routes during a takeover; remove raft.outerPort until that"
                            + " has ended, or remove raft.takeOverFrom if the takeover is over",
                    Settings.TAKE_OVER_FROM,
                    Settings.OUTER_PORT);
        }
        EffectiveValues effective = values.effective();
        return new NodeConfig(
                clusterId,
                self,
                members,
                bindAddress,
                dataDirectory,
                chosen.owner(),
                httpPort,
                values.value(Settings.IDLE_CLOSE),
                electionTimeout,
                values.value(Settings.SNAPSHOT_INTERVAL),
                values.value(Settings.MAX_STALENESS),
                values.value(Settings.SERVE_STALE_FOR),
                frameBytesMax,
                values.value(Settings.INFLATED_BYTES_MAX),
                tableBytesMax,
                lifecycle,
                sockets,
                new HealthConfig(
                        values.value(Settings.STUCK_AFTER),
                        values.value(Settings.MIN_FREE_BYTES),
                        values.optional(Settings.BACKUP_MAX_AGE)),
                liveness(),
                failover,
                outer,
                takeOverFrom,
                tls,
                security,
                log(dataDirectory),
                clusterSettings(),
                new ChangeRules(values.value(Settings.CONFIG_BLACK_LIST), effective),
                effective,
                values.warnings(),
                values.errors());
    }

    /** Adds the node's file to the sources. */
    private void addFile(Path path) throws ConfigFault {
        PropertiesFile file = PropertiesFile.read(path, Settings.all());
        List<Assignment> lines = new ArrayList<>();
        String previousKey = "";
        for (Assignment line : file.assignments()) {
            // A list may end with a separator, so its first line alone would pass for a smaller cluster.
            if (previousKey.equals(Settings.PEERS.key())
                    && !Settings.all().containsKey(line.key())
                    && MEMBER_ADDRESS.matcher(line.text()).matches()) {
                throw new ConfigFault(line.origin() + ": this line seems to continue raft.peers;"
                        + " end the line before it with a backslash, or write the list on one line");
            }
            previousKey = line.key();
            if (TlsProperties.all().containsKey(line.key())) {
                misplacedTls.add(line);
            } else {
                lines.add(line);
            }
        }
        values.addFile(lines, Settings.all());
    }

    /** Parses every key. The keys without effect share one warning, so that they do not drown out the others. */
    private void checkEveryKey() throws ConfigFault {
        List<Setting<?>> withoutEffect = new ArrayList<>();
        for (Setting<?> setting : Settings.all().values()) {
            values.optional(setting);
            if (setting.scope() == Scope.NONE && values.explicit(setting).isPresent()) {
                withoutEffect.add(setting);
            }
        }
        if (withoutEffect.size() == 1) {
            Setting<?> only = withoutEffect.get(0);
            values.warn(values.located(
                    only.key() + " is a key of the stock server that has no effect here: " + only.why(), only));
        } else if (!withoutEffect.isEmpty()) {
            values.warn("these keys of the stock server have no effect here, and the configuration reference says why: "
                    + String.join(", ", withoutEffect.stream().map(Setting::key).toList()));
        }
    }

    /** If both an id and {@code raft.nodeIdFromHostName} are set, the stronger source decides. */
    private NodeId nodeId() throws ConfigFault {
        NodeId given = values.value(Settings.NODE_ID);
        ValueSource ofId = values.origin(Settings.NODE_ID);
        ValueSource ofFlag = values.origin(Settings.NODE_ID_FROM_HOST_NAME);
        if (!values.value(Settings.NODE_ID_FROM_HOST_NAME) || ofId.overrides(ofFlag)) {
            return given;
        }
        String host;
        try {
            host = inputs.hostName().read();
        } catch (IOException unknown) {
            throw new ConfigFault(
                    ofFlag + ": the host name cannot be read: " + unknown.getMessage() + "; set raft.nodeId instead",
                    unknown);
        }
        String label = host.split("\\.", 2)[0];
        if (!ofFlag.overrides(ofId) && !label.equals(given.value())) {
            throw values.fault(
                    "raft.nodeId is " + given + ", but raft.nodeIdFromHostName=true makes it "
                            + Printable.excerpt(label) + "; remove one of the keys",
                    Settings.NODE_ID,
                    Settings.NODE_ID_FROM_HOST_NAME);
        }
        ValueSource origin = ValueSource.derivedFrom("the host name " + Printable.excerpt(host));
        return values.use(Settings.NODE_ID, new Assignment(Settings.NODE_ID.key(), label, origin));
    }

    private Optional<UUID> clusterId(List<Member> members) throws ConfigFault {
        Optional<UUID> clusterId = values.optional(Settings.CLUSTER_ID);
        if (members.size() > 1 && clusterId.isEmpty()) {
            throw values.fault(
                    "raft.peers has several nodes, but raft.clusterId is missing; expected "
                            + Settings.CLUSTER_ID.form(),
                    Settings.PEERS);
        }
        if (members.size() % 2 == 0) {
            values.warn(values.located(
                    members.size() + " nodes survive no more failures than " + (members.size() - 1)
                            + " would; use an odd number",
                    Settings.PEERS));
        }
        return clusterId;
    }

    private record ChosenDirectory(Path path, Optional<DirectoryOwner> owner) {}

    private ChosenDirectory dataDirectory(NodeId nodeId, Optional<Path> file) throws ConfigFault {
        Optional<Path> explicit = values.optional(Settings.DATA_DIR);
        if (explicit.isPresent()) {
            return new ChosenDirectory(explicit.get(), Optional.empty());
        }
        String given = inputs.environment().getOrDefault(Overrides.DEFAULT_DATA_DIR, "");
        if (!given.isBlank()) {
            ValueSource variable = ValueSource.variable(Overrides.DEFAULT_DATA_DIR);
            Assignment assignment =
                    new Assignment(Settings.DATA_DIR.key(), given.strip(), ValueSource.derivedFrom(variable.text()));
            return new ChosenDirectory(values.use(Settings.DATA_DIR, assignment), Optional.empty());
        }
        return chooseDefaultDirectory(nodeId, file);
    }

    private ChosenDirectory chooseDefaultDirectory(NodeId nodeId, Optional<Path> file) throws ConfigFault {
        DirectoryOwner owner = DirectoryOwner.of(values.value(Settings.LISTEN_PORT), file);
        DefaultDataDirectory defaults = new DefaultDataDirectory(defaultDataDirectory(nodeId.value()), nodeId, owner);
        Path path = defaults.choose(values.optional(Settings.PEERS).isPresent());
        if (HomeDirectory.dependsOnWorkingDirectory(path)) {
            values.warn("this user has no home directory, so the data is in " + path.toAbsolutePath()
                    + ", and a start in another directory would not find it; set raft.dataDir to that path");
        }
        List<Path> withData = defaults.withData();
        if (!withData.isEmpty() && !withData.contains(path)) {
            values.warn("this node starts empty in " + path + ", because " + withData.get(0)
                    + " belongs to a node with another listenPort; if that was this node, set raft.dataDir to it");
        }
        return new ChosenDirectory(values.derived(Settings.DATA_DIR, path, "raft.nodeId"), Optional.of(owner));
    }

    /** Java writes the names of files in the locale's encoding, and RocksDB always in UTF-8. */
    private void requireUtf8For(Path dataDirectory) throws ConfigFault {
        String encoding = inputs.system().getProperty("sun.jnu.encoding", "UTF-8");
        if (!encoding.equals("UTF-8") && !StandardCharsets.US_ASCII.newEncoder().canEncode(dataDirectory.toString())) {
            throw new ConfigFault("the data directory " + dataDirectory + " has characters outside ASCII, which RocksDB"
                    + " cannot open in this locale (" + encoding + "); start the node with LC_ALL=C.UTF-8, or set"
                    + " raft.dataDir to a path in ASCII");
        }
    }

    private Path defaultDataDirectory(String nodeId) {
        return HomeDirectory.ofNameServer(inputs).resolve(HomeDirectory.DATA_PREFIX + nodeId);
    }

    /** Sets the defaults of two stock keys, for which scripts also look in the output. */
    private void deriveStockPaths(Optional<Path> file) throws ConfigFault {
        if (values.optional(Settings.KV_CONFIG_PATH).isEmpty()) {
            values.derived(Settings.KV_CONFIG_PATH, stockHome.resolve("kvConfig.json"), "the home directory");
        }
        if (values.optional(Settings.CONFIG_STORE_PATH).isEmpty()) {
            values.derived(
                    Settings.CONFIG_STORE_PATH,
                    file.orElse(stockHome.resolve("namesrv.properties")),
                    file.isPresent() ? "option -c" : "the home directory");
        }
    }

    private int httpPort(Member self) throws ConfigFault {
        int listenPort = self.remoting().port();
        Optional<Integer> explicit = values.optional(Settings.HTTP_PORT);
        int port = explicit.isPresent()
                ? explicit.get()
                : values.derived(Settings.HTTP_PORT, derivedPort(listenPort, HTTP_PORT_OFFSET), "listenPort");
        if (port == listenPort || port == self.raft().port()) {
            throw values.fault(
                    "raft.httpPort is " + port + ", which is another port of this node already",
                    Settings.HTTP_PORT,
                    port == listenPort ? Settings.LISTEN_PORT : Settings.PEERS);
        }
        return port;
    }

    private Optional<LogConfig> log(Path dataDirectory) throws ConfigFault {
        Optional<Path> directory = values.optional(Settings.LOG_DIR);
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        if (directory.get().startsWith(dataDirectory)) {
            throw values.fault(
                    "raft.logDir " + directory.get() + " is inside the data directory " + dataDirectory
                            + ", which must hold nothing else; choose a directory outside it",
                    Settings.LOG_DIR,
                    Settings.DATA_DIR);
        }
        return Optional.of(new LogConfig(
                directory.get(), values.value(Settings.LOG_FILE_BYTES_MAX), values.value(Settings.LOG_FILES_MAX)));
    }

    private LifecycleConfig lifecycle(Member self) throws ConfigFault {
        String raftBindAddress = values.optional(Settings.RAFT_BIND_ADDRESS)
                .orElseGet(() ->
                        values.derived(Settings.RAFT_BIND_ADDRESS, self.raft().host(), "this node's address"));
        Optional<Path> restoreFrom = values.optional(Settings.RESTORE_FROM).map(Path::toAbsolutePath);
        boolean restoreBrokers = values.value(Settings.RESTORE_BROKERS);
        if (!restoreBrokers && restoreFrom.isEmpty()) {
            throw values.fault(
                    "raft.restoreBrokers=false has no effect without raft.restoreFrom;"
                            + " set both on the same node, or remove both",
                    Settings.RESTORE_BROKERS);
        }
        return new LifecycleConfig(
                raftBindAddress,
                values.value(Settings.BOOTSTRAP),
                restoreFrom,
                restoreBrokers,
                values.value(Settings.WITHOUT_QUORUM));
    }

    /** Brokers still list the stock controllers, so a node at one of their ports would elect masters beside them. */
    private List<HostPort> takeOverFrom() throws ConfigFault {
        Optional<List<HostPort>> stock = values.optional(Settings.TAKE_OVER_FROM);
        if (stock.isPresent() && values.value(Settings.ENABLE_CONTROLLER)) {
            throw values.fault(
                    "a node with raft.takeOverFrom must not be a controller, since brokers would reach both kinds;"
                            + " remove enableControllerInNamesrv and run the stock controller on its own, as"
                            + " described in docs/operations/migration.md, or remove raft.takeOverFrom if the"
                            + " takeover is over",
                    Settings.TAKE_OVER_FROM,
                    Settings.ENABLE_CONTROLLER);
        }
        return stock.orElse(List.of());
    }

    private Duration electionTimeout() throws ConfigFault {
        Duration ofProfile = values.value(Settings.PROFILE).electionTimeout();
        Optional<Duration> explicit = values.optional(Settings.ELECTION_TIMEOUT);
        if (explicit.isEmpty()) {
            values.derived(Settings.ELECTION_TIMEOUT, ofProfile.toMillis() + "ms", "raft.profile");
        }
        return explicit.orElse(ofProfile);
    }

    private long tableBytesMax() throws ConfigFault {
        long share = Math.max(TABLE_BYTES_LEAST, Runtime.getRuntime().maxMemory() / TABLE_HEAP_SHARE);
        return values.optional(Settings.TABLE_BYTES_MAX)
                .map(Integer::longValue)
                .orElseGet(() -> values.derived(Settings.TABLE_BYTES_MAX, share, "the heap size"));
    }

    /**
     * Operators raise the stock server's frame limit with a system property, which applies unless our own key is set. A
     * frame above our upper bound could not be told from a TLS handshake. Such a high value only means "no limit", so
     * it is lowered with a warning.
     */
    private int frameBytesMax() throws ConfigFault {
        Setting<Integer> setting = Settings.FRAME_BYTES_MAX;
        Optional<Assignment> stock = values.explicit(STOCK_FRAME_LIMIT);
        if (stock.isEmpty() || values.explicit(setting).isPresent()) {
            return values.value(setting);
        }
        ValueSource origin = stock.get().origin();
        int bytes;
        try {
            bytes = STOCK_FRAME_LIMIT.parse(stock.get().text());
        } catch (ConfigFault wrong) {
            throw wrong.at(origin);
        }
        int taken = Math.min(bytes, Values.FRAME_BYTES_MAX);
        if (taken < bytes) {
            values.warn(origin + ": " + bytes + " is lowered to " + taken
                    + ": a frame of 352 MiB begins as a TLS handshake does");
        }
        return values.derived(setting, taken, origin.text());
    }

    private LivenessConfig liveness() throws ConfigFault {
        Duration probeAfter = values.value(Settings.PROBE_AFTER);
        Duration fenceAfter = values.value(Settings.FENCE_AFTER);
        Duration least = probeAfter.plus(PROBING_LEAST);
        if (!fenceAfter.isZero() && fenceAfter.compareTo(least) <= 0) {
            throw values.fault(
                    Settings.FENCE_AFTER.key() + " is " + fenceAfter.toMillis()
                            + "ms; expected more than " + least.toMillis() + "ms, which is "
                            + Settings.PROBE_AFTER.key()
                            + " and two seconds for an answer, or 0s, for never",
                    Settings.FENCE_AFTER,
                    Settings.PROBE_AFTER);
        }
        return new LivenessConfig(
                values.value(Settings.REPORT_INTERVAL),
                probeAfter,
                fenceAfter,
                values.value(Settings.DISCONNECT_GRACE),
                values.explicit(Settings.DISCONNECT_GRACE).isPresent());
    }

    private SocketConfig sockets() throws ConfigFault {
        int low = values.value(Settings.WRITE_BUFFER_LOW);
        int high = values.value(Settings.WRITE_BUFFER_HIGH);
        if (high != 0 && low > high) {
            throw values.fault(
                    Settings.WRITE_BUFFER_LOW.key() + "=" + low + " is wrong; expected at most "
                            + Settings.WRITE_BUFFER_HIGH.key() + ", which is " + high,
                    Settings.WRITE_BUFFER_LOW,
                    Settings.WRITE_BUFFER_HIGH);
        }
        int processors = Math.max(2, Runtime.getRuntime().availableProcessors());
        int selectorThreads = values.optional(Settings.SELECTOR_THREADS)
                .orElseGet(() -> values.derived(Settings.SELECTOR_THREADS, processors, "the number of processors"));
        return new SocketConfig(values.value(Settings.BACKLOG), selectorThreads, low, high);
    }

    private SortedMap<ClusterSetting, Boolean> clusterSettings() throws ConfigFault {
        SortedMap<ClusterSetting, Boolean> clusterSettings = new TreeMap<>();
        for (ClusterSetting setting : ClusterSetting.values()) {
            if (values.explicit(Setting.of(setting)).isPresent()) {
                clusterSettings.put(setting, values.value(Setting.of(setting)));
            }
        }
        return clusterSettings;
    }

    private List<Member> alone(NodeId nodeId, String bindAddress, int listenPort) throws ConfigFault {
        // A wildcard address cannot be dialled, so a cluster of one announces the loopback address instead.
        String host = switch (bindAddress) {
            case "0.0.0.0" -> "127.0.0.1";
            case "::" -> "::1";
            default -> bindAddress;
        };
        int raftPort = derivedPort(listenPort, RAFT_PORT_OFFSET);
        return List.of(new Member(nodeId, new HostPort(host, listenPort), new HostPort(host, raftPort)));
    }

    private int derivedPort(int listenPort, int offset) throws ConfigFault {
        if (listenPort + offset > 65_535) {
            throw values.fault(
                    "listenPort " + listenPort + " + " + offset
                            + " is above 65535; set raft.peers and raft.httpPort, or use a listenPort of at most "
                            + (65_535 - HTTP_PORT_OFFSET),
                    Settings.LISTEN_PORT);
        }
        return listenPort + offset;
    }

    private Member self(List<Member> members, NodeId nodeId, int listenPort) throws ConfigFault {
        for (Member member : members) {
            if (member.id().equals(nodeId)) {
                if (member.remoting().port() != listenPort) {
                    throw values.fault(
                            "listenPort is " + listenPort + " but " + Settings.PEERS.key() + " gives node " + nodeId
                                    + " port " + member.remoting().port(),
                            Settings.LISTEN_PORT,
                            Settings.PEERS);
                }
                return member;
            }
        }
        throw values.fault(
                "raft.nodeId " + nodeId + " is not among raft.peers, which has "
                        + members.stream().map(Member::id).toList(),
                values.origin(Settings.NODE_ID).kind() == ValueSource.Kind.DEFAULT
                        ? Settings.NODE_ID_FROM_HOST_NAME
                        : Settings.NODE_ID,
                Settings.PEERS);
    }
}
