package io.github.raftns.namesrv.config;

import io.github.raftns.namesrv.cluster.Member;
import io.github.raftns.namesrv.cluster.NodeId;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Reads a properties file (UTF-8) into a {@link NodeConfig}, or says in one line what is wrong with it. The file has no
 * TLS settings: the result has the stock server's defaults until {@link TlsProperties} is applied.
 */
public final class ConfigFile {
    private static final Duration PROBING_LEAST = Duration.ofSeconds(2);

    /** Raft and HTTP ports of a node that names neither: its remoting port and this much more. */
    private static final int RAFT_PORT_OFFSET = 10_000;

    private static final int HTTP_PORT_OFFSET = 20_000;

    /**
     * The default quota is the heap divided by this. Rows with short names take several times their counted size in
     * memory, a second table exists while a snapshot is loaded, and reply bodies are encoded from it.
     */
    private static final int TABLE_HEAP_SHARE = 16;

    private static final long TABLE_BYTES_LEAST = 8L << 20;

    /** Of the remoting module of RocketMQ: {@code NettyDecoder} reads it, on both sides of a connection. */
    private static final String STOCK_FRAME_LIMIT = "com.rocketmq.remoting.frameMaxLength";

    private final String source;
    private final Properties properties;
    private final Properties system;
    private final SortedMap<String, String> effective = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    private ConfigFile(String source, Properties properties, Properties system) {
        this.source = source;
        this.properties = properties;
        this.system = system;
    }

    /**
     * Reads a file.
     *
     * @param home where the data directory goes when the file names none
     * @param system properties of the process, for the stock settings that are made there
     * @throws ConfigFault when it cannot be read or holds a wrong value
     */
    public static NodeConfig read(Path file, Path home, Properties system) throws ConfigFault {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(reader);
        } catch (NoSuchFileException missing) {
            throw new ConfigFault("configuration file " + file + " does not exist", missing);
        } catch (CharacterCodingException notText) {
            throw new ConfigFault("configuration file " + file + " is not UTF-8 text", notText);
        } catch (IllegalArgumentException badEscape) {
            throw new ConfigFault(
                    "configuration file " + file + " is not a properties file: " + badEscape.getMessage(), badEscape);
        } catch (IOException unreadable) {
            throw new ConfigFault(
                    "configuration file " + file + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
        ConfigFile read = new ConfigFile(file.toString(), properties, system);
        read.effective.put(Settings.CONFIG_STORE_PATH.key(), file.toString());
        return read.config(home);
    }

    /** Returns the configuration that applies without a file: a cluster of one on the stock port. */
    public static NodeConfig defaults(Path home, Properties system) throws ConfigFault {
        return new ConfigFile("the defaults", new Properties(), system).config(home);
    }

    private NodeConfig config(Path home) throws ConfigFault {
        for (Setting<?> setting : Settings.all().values()) {
            optional(setting); // all are checked, also those without effect
        }
        String bindAddress = value(Settings.BIND_ADDRESS);
        int listenPort = value(Settings.LISTEN_PORT);
        NodeId nodeId = value(Settings.NODE_ID);
        Optional<UUID> clusterId = optional(Settings.CLUSTER_ID);
        Optional<List<Member>> peers = optional(Settings.PEERS);
        List<Member> members = peers.isPresent() ? peers.get() : alone(nodeId, bindAddress, listenPort);
        Member self = self(members, nodeId, listenPort);
        if (members.size() > 1 && clusterId.isEmpty()) {
            throw new ConfigFault(
                    source + ": " + Settings.CLUSTER_ID.key() + " is missing; expected " + Settings.CLUSTER_ID.form());
        }
        Path dataDirectory = optional(Settings.DATA_DIR).orElse(home.resolve("raftns-" + nodeId));
        effective.put(Settings.DATA_DIR.key(), dataDirectory.toString());
        Optional<Integer> httpPort = optional(Settings.HTTP_PORT);
        int http = httpPort.isPresent() ? httpPort.get() : derivedPort(listenPort, HTTP_PORT_OFFSET);
        effective.put(Settings.HTTP_PORT.key(), Integer.toString(http));
        if (http == listenPort || http == self.raft().port()) {
            throw new ConfigFault(source + ": " + Settings.HTTP_PORT.key() + " is " + http
                    + ", which is another port of this node already");
        }
        Duration idleClose = value(Settings.IDLE_CLOSE);
        Duration electionTimeout = electionTimeout();
        Duration snapshotInterval = value(Settings.SNAPSHOT_INTERVAL);
        Duration maxStaleness = value(Settings.MAX_STALENESS);
        Duration serveStaleFor = value(Settings.SERVE_STALE_FOR);
        int frameBytesMax = frameBytesMax();
        int inflatedBytesMax = value(Settings.INFLATED_BYTES_MAX);
        effective.putIfAbsent(
                Settings.KV_CONFIG_PATH.key(), home.resolve("kvConfig.json").toString());
        effective.putIfAbsent(
                Settings.CONFIG_STORE_PATH.key(),
                home.resolve("namesrv.properties").toString());
        return new NodeConfig(
                clusterId,
                self,
                members,
                bindAddress,
                dataDirectory.toAbsolutePath().normalize(),
                http,
                idleClose,
                electionTimeout,
                snapshotInterval,
                maxStaleness,
                serveStaleFor,
                frameBytesMax,
                inflatedBytesMax,
                tableBytesMax(),
                lifecycle(self),
                sockets(),
                new HealthConfig(value(Settings.STUCK_AFTER), value(Settings.MIN_FREE_BYTES)),
                liveness(),
                TlsSettings.selfSigned(TlsMode.PERMISSIVE),
                clusterSettings(),
                new ChangeRules(value(Settings.CONFIG_BLACK_LIST)),
                effective,
                warnings(members));
    }

    private LifecycleConfig lifecycle(Member self) throws ConfigFault {
        String raftBindAddress =
                optional(Settings.RAFT_BIND_ADDRESS).orElse(self.raft().host());
        effective.put(Settings.RAFT_BIND_ADDRESS.key(), raftBindAddress);
        Optional<Path> restoreFrom = optional(Settings.RESTORE_FROM).map(Path::toAbsolutePath);
        boolean restoreBrokers = value(Settings.RESTORE_BROKERS);
        if (!restoreBrokers && restoreFrom.isEmpty()) {
            throw new ConfigFault(source + ": raft.restoreBrokers=false has no effect without raft.restoreFrom;"
                    + " set both on the same node, or remove both");
        }
        return new LifecycleConfig(raftBindAddress, value(Settings.BOOTSTRAP), restoreFrom, restoreBrokers);
    }

    private Duration electionTimeout() throws ConfigFault {
        Duration ofProfile = value(Settings.PROFILE).electionTimeout();
        Optional<Duration> explicit = optional(Settings.ELECTION_TIMEOUT);
        if (explicit.isEmpty()) {
            effective.put(Settings.ELECTION_TIMEOUT.key(), ofProfile.toMillis() + "ms");
        }
        return explicit.orElse(ofProfile);
    }

    private long tableBytesMax() throws ConfigFault {
        long share = Math.max(TABLE_BYTES_LEAST, Runtime.getRuntime().maxMemory() / TABLE_HEAP_SHARE);
        Optional<Integer> explicit = optional(Settings.TABLE_BYTES_MAX);
        long bytes = explicit.isPresent() ? explicit.get() : share;
        effective.put(Settings.TABLE_BYTES_MAX.key(), Long.toString(bytes));
        return bytes;
    }

    /**
     * Operators raise the stock server's frame limit with a system property, which applies unless our own key is set. A
     * frame above our upper bound could not be told from a TLS handshake. Such a high value only means "no limit", so
     * it is lowered with a warning.
     */
    private int frameBytesMax() throws ConfigFault {
        Setting<Integer> setting = Settings.FRAME_BYTES_MAX;
        String stock = system.getProperty(STOCK_FRAME_LIMIT, "");
        if (stock.isBlank() || !rawValue(setting.key()).isEmpty()) {
            return value(setting);
        }
        try {
            int bytes = Integer.parseInt(stock.trim());
            int taken = setting.parse(Integer.toString(Math.min(bytes, Values.FRAME_BYTES_MAX)));
            if (taken < bytes) {
                warnings.add("system property " + STOCK_FRAME_LIMIT + "=" + bytes + " is lowered to " + taken
                        + ": a frame of 352 MiB begins as a TLS handshake does");
            }
            effective.put(setting.key(), Integer.toString(taken));
            return taken;
        } catch (NumberFormatException | ConfigFault wrong) {
            throw new ConfigFault(
                    "system property " + STOCK_FRAME_LIMIT + "=" + Printable.excerpt(stock) + ", which stands in for "
                            + setting.key() + ", is wrong; expected a number of bytes, at least 65536",
                    wrong);
        }
    }

    private LivenessConfig liveness() throws ConfigFault {
        Duration probeAfter = value(Settings.PROBE_AFTER);
        Duration fenceAfter = value(Settings.FENCE_AFTER);
        Duration least = probeAfter.plus(PROBING_LEAST);
        if (!fenceAfter.isZero() && fenceAfter.compareTo(least) <= 0) {
            throw new ConfigFault(source + ": " + Settings.FENCE_AFTER.key() + " is " + fenceAfter.toMillis()
                    + "ms; expected more than " + least.toMillis() + "ms, which is " + Settings.PROBE_AFTER.key()
                    + " and two seconds for an answer, or 0s, for never");
        }
        return new LivenessConfig(
                value(Settings.REPORT_INTERVAL), probeAfter, fenceAfter, value(Settings.DISCONNECT_GRACE));
    }

    private SocketConfig sockets() throws ConfigFault {
        int low = value(Settings.WRITE_BUFFER_LOW);
        int high = value(Settings.WRITE_BUFFER_HIGH);
        if (high != 0 && low > high) {
            throw new ConfigFault(source + ": " + Settings.WRITE_BUFFER_LOW.key() + "=" + low
                    + " is wrong; expected at most " + Settings.WRITE_BUFFER_HIGH.key() + ", which is " + high);
        }
        int processors = Math.max(2, Runtime.getRuntime().availableProcessors());
        int selectorThreads = optional(Settings.SELECTOR_THREADS).orElse(processors);
        effective.put(Settings.SELECTOR_THREADS.key(), Integer.toString(selectorThreads));
        return new SocketConfig(value(Settings.BACKLOG), selectorThreads, low, high);
    }

    private SortedMap<ClusterSetting, Boolean> clusterSettings() throws ConfigFault {
        SortedMap<ClusterSetting, Boolean> clusterSettings = new TreeMap<>();
        for (ClusterSetting setting : ClusterSetting.values()) {
            if (!rawValue(setting.key()).isEmpty()) {
                clusterSettings.put(setting, value(Setting.of(setting)));
            }
        }
        return clusterSettings;
    }

    private List<Member> alone(NodeId nodeId, String bindAddress, int listenPort) throws ConfigFault {
        // An address one can listen on but not be reached at needs a name for the cluster of one.
        String host =
                switch (bindAddress) {
                    case "0.0.0.0" -> "127.0.0.1";
                    case "::" -> "::1";
                    default -> bindAddress;
                };
        int raftPort = derivedPort(listenPort, RAFT_PORT_OFFSET);
        return List.of(new Member(nodeId, new HostPort(host, listenPort), new HostPort(host, raftPort)));
    }

    private int derivedPort(int listenPort, int offset) throws ConfigFault {
        if (listenPort + offset > 65_535) {
            throw new ConfigFault(source + ": listenPort " + listenPort + " + " + offset
                    + " is above 65535; set raft.peers and raft.httpPort, or use a listenPort of at most "
                    + (65_535 - HTTP_PORT_OFFSET));
        }
        return listenPort + offset;
    }

    private Member self(List<Member> members, NodeId nodeId, int listenPort) throws ConfigFault {
        for (Member member : members) {
            if (member.id().equals(nodeId)) {
                if (member.remoting().port() != listenPort) {
                    throw new ConfigFault(
                            source + ": listenPort is " + listenPort + " but " + Settings.PEERS.key() + " gives node "
                                    + nodeId + " port " + member.remoting().port());
                }
                return member;
            }
        }
        throw new ConfigFault(
                source + ": " + Settings.NODE_ID.key() + " " + nodeId + " is not among " + Settings.PEERS.key());
    }

    private List<String> warnings(List<Member> members) {
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            Setting<?> setting = Settings.all().get(key);
            if (setting == null) {
                warnings.add(source + ": unknown key " + Printable.excerpt(key) + " is ignored"
                        + NearestWord.hint(key, Settings.all().keySet()));
            } else if (setting.scope() == Scope.NONE && !key.equals(Settings.ENABLE_CONTROLLER)) {
                warnings.add(source + ": " + key + " is a key of the stock server that has no effect here: "
                        + setting.why());
            }
        }
        if (members.size() % 2 == 0) {
            warnings.add(source + ": " + members.size() + " nodes survive no more failures than " + (members.size() - 1)
                    + " would; use an odd number");
        }
        return warnings;
    }

    private <T> T value(Setting<T> setting) throws ConfigFault {
        Optional<T> value = optional(setting);
        if (value.isEmpty()) {
            throw new ConfigFault(source + ": " + setting.key() + " is missing; expected " + setting.form());
        }
        return value.get();
    }

    private <T> Optional<T> optional(Setting<T> setting) throws ConfigFault {
        String explicit = rawValue(setting.key());
        String text = explicit.isEmpty() ? setting.defaultText() : explicit;
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            T value = setting.parse(text);
            effective.put(setting.key(), Secrets.masked(setting.key(), text.trim()));
            return Optional.of(value);
        } catch (ConfigFault wrong) {
            throw new ConfigFault(source + ": " + wrong.getMessage(), wrong);
        }
    }

    /** Empty for a key that is absent, and for one without a value. */
    private String rawValue(String key) {
        String text = properties.getProperty(key, "");
        return text.isBlank() ? "" : text;
    }
}
