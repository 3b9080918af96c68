package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.tls.TlsMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Declares every key of a node but the TLS properties: those of the stock server, and ours under {@code raft.}. A test
 * checks docs/reference/configuration.md against it.
 */
final class Settings {
    private static final Map<String, Setting<?>> ALL = new TreeMap<>();

    private static final int WATER_MARK_MAX = 1 << 30;
    private static final String WATER_MARK = "a number of bytes, 0 to " + WATER_MARK_MAX + "; 0 selects the default";

    // ---- stock keys that take effect here
    static final Setting<String> BIND_ADDRESS =
            add(Setting.of("bindAddress", "0.0.0.0", "an address without a port", Values::address));
    static final Setting<Integer> LISTEN_PORT = add(Setting.of("listenPort", "9876", Values.PORT, Values::port));
    static final Setting<Duration> IDLE_CLOSE = add(Setting.of(
            "serverChannelMaxIdleTimeSeconds",
            "120",
            "a number of seconds, 1 to " + Values.DURATION_MAX.toSeconds(),
            Values::seconds));

    static final Setting<Integer> BACKLOG = add(Setting.of(
            "serverSocketBacklog",
            "1024",
            "a number of connections, 1 to 65535",
            text -> Values.between(1, 65_535, text)));
    static final Setting<Integer> SELECTOR_THREADS = add(Setting.of(
            "serverSelectorThreads",
            "",
            "a number of threads, 1 to 1024; default one per processor, at least 2",
            text -> Values.between(1, 1_024, text)));
    static final Setting<Integer> WRITE_BUFFER_HIGH = add(
            Setting.of("writeBufferHighWaterMark", "0", WATER_MARK, text -> Values.between(0, WATER_MARK_MAX, text)));
    static final Setting<Integer> WRITE_BUFFER_LOW = add(
            Setting.of("writeBufferLowWaterMark", "0", WATER_MARK, text -> Values.between(0, WATER_MARK_MAX, text)));
    static final Setting<Set<String>> CONFIG_BLACK_LIST = add(Setting.of(
                    "configBlackList",
                    "configBlackList;configStorePath;kvConfigPath",
                    "keys, separated by semicolons",
                    Settings::keys)
            .with(Setting.Syntax.SEMICOLON_LIST));

    // ---- keys of raftns
    static final Setting<UUID> CLUSTER_ID = add(Setting.of(
            "raft.clusterId", "", "a UUID, the same on all nodes of one cluster and of no other", Values::uuid));
    static final Setting<NodeId> NODE_ID =
            add(Setting.of("raft.nodeId", "1", "1 to 64 letters, digits, dots, dashes or underscores", NodeId::new));
    static final Setting<Boolean> NODE_ID_FROM_HOST_NAME =
            add(Setting.of("raft.nodeIdFromHostName", "false", Values.FLAG, Values::flag));
    static final Setting<List<Member>> PEERS =
            add(Setting.of("raft.peers", "", Values.MEMBERS, Values::members).with(Setting.Syntax.COMMA_LIST));
    static final Setting<String> RAFT_BIND_ADDRESS = add(Setting.of(
            "raft.bindAddress",
            "",
            "an address without a port; default this node's host in raft.peers",
            Values::address));
    static final Setting<Bootstrap> BOOTSTRAP =
            add(Setting.of("raft.bootstrap", "all", "all, majority or never", Values::bootstrap));
    static final Setting<Path> RESTORE_FROM = add(Setting.path("raft.restoreFrom", "", "a file that ns backup wrote"));
    static final Setting<Boolean> RESTORE_BROKERS =
            add(Setting.of("raft.restoreBrokers", "true", Values.FLAG, Values::flag));
    static final Setting<List<HostPort>> TAKE_OVER_FROM = add(Setting.of(
                    "raft.takeOverFrom",
                    "",
                    "host:port of the stock NameServers, separated by semicolons",
                    Values::nameServers)
            .with(Setting.Syntax.SEMICOLON_LIST));
    static final Setting<Path> DATA_DIR = add(Setting.path("raft.dataDir", "", "a directory"));
    static final Setting<Integer> HTTP_PORT = add(Setting.of(
            "raft.httpPort", "", Values.OPTIONAL_PORT + "; default listenPort + 20000", Values::optionalPort));
    static final Setting<Boolean> ENABLE_CONTROLLER =
            add(Setting.of("enableControllerInNamesrv", "false", Values.FLAG, Values::flag));
    static final Setting<Integer> CONTROLLER_PORT =
            add(Setting.of("raft.controllerPort", "0", Values.OPTIONAL_PORT, Values::optionalPort));
    static final Setting<Integer> OUTER_PORT =
            add(Setting.of("raft.outerPort", "0", Values.OPTIONAL_PORT, Values::optionalPort));
    static final Setting<String> OUTER_BIND_ADDRESS = add(
            Setting.of("raft.outerBindAddress", "", "an address without a port; default bindAddress", Values::address));
    static final Setting<Integer> OUTER_CONNECTIONS_MAX = add(Setting.of(
            "raft.outerConnectionsMax",
            "10000",
            "a number of connections, 1 to 20000",
            text -> Values.between(1, 20_000, text)));
    static final Setting<ElectionProfile> PROFILE =
            add(Setting.of("raft.profile", "steady", ElectionProfile.FORM, ElectionProfile::of));
    static final Setting<Duration> ELECTION_TIMEOUT = add(Setting.of(
            "raft.electionTimeout",
            "",
            Values.ELECTION_TIMEOUT + "; the default is set by raft.profile",
            Values::electionTimeout));
    static final Setting<Duration> SNAPSHOT_INTERVAL =
            add(Setting.of("raft.snapshotInterval", "30m", "a duration from 1s to 24h", Values::snapshotInterval));
    static final Setting<Duration> MAX_STALENESS =
            add(Setting.of("raft.maxStaleness", "10s", Values.DURATION, Values::positiveDuration));
    static final Setting<Duration> SERVE_STALE_FOR =
            add(Setting.of("raft.serveStaleFor", "1h", Values.DURATION, Values::duration));
    static final Setting<WithoutQuorum> WITHOUT_QUORUM =
            add(Setting.of("raft.withoutQuorum", "auto", "auto, follow-brokers or keep-routes", Values::withoutQuorum));
    static final Setting<Duration> REPORT_INTERVAL =
            add(Setting.of("raft.reportInterval", "500ms", "a duration from 400ms to 600ms", Values::reportInterval));
    static final Setting<Duration> PROBE_AFTER =
            add(Setting.of("raft.probeAfter", "3s", Values.DURATION, Values::positiveDuration));
    static final Setting<Duration> FENCE_AFTER =
            add(Setting.of("raft.fenceAfter", "10s", Values.DURATION + "; 0s = never", Values::duration));
    static final Setting<Duration> DISCONNECT_GRACE =
            add(Setting.of("raft.disconnectGrace", "2s", Values.DURATION, Values::positiveDuration));
    static final Setting<Integer> FRAME_BYTES_MAX =
            add(Setting.of("raft.frameBytesMax", "16m", Values.FRAME_SIZE, Values::frameSize));
    static final Setting<Integer> INFLATED_BYTES_MAX =
            add(Setting.of("raft.inflatedBytesMax", "64m", Values.SIZE, Values::size));
    static final Setting<Integer> TABLE_BYTES_MAX = add(Setting.of(
            "raft.tableBytesMax", "", Values.SIZE + "; default a sixteenth of the heap, at least 8m", Values::size));

    static final Setting<Duration> STUCK_AFTER =
            add(Setting.of("raft.stuckAfter", "5s", Values.DURATION, Values::positiveDuration));
    static final Setting<Long> MIN_FREE_BYTES =
            add(Setting.of("raft.minFreeBytes", "256m", Values.SPACE + "; 0 disables the check", Values::space));
    static final Setting<Duration> BACKUP_MAX_AGE =
            add(Setting.of("raft.backupMaxAge", "", Values.DURATION, Values::positiveDuration));

    static final Setting<Path> LOG_DIR =
            add(Setting.of("raft.logDir", "", "a directory without %, $ or \\ in its path", Values::logDirectory)
                    .with(Setting.Syntax.PATH));
    static final Setting<Integer> LOG_FILE_BYTES_MAX =
            add(Setting.of("raft.logFileBytesMax", "64m", Values.SIZE, Values::size));
    static final Setting<Integer> LOG_FILES_MAX = add(
            Setting.of("raft.logFilesMax", "10", "a number of files, 2 to 20", text -> Values.between(2, 20, text)));

    static final Setting<Path> ACCESS_POLICY = add(Setting.path("raft.accessPolicy", "", "a policy file"));
    static final Setting<Path> CLUSTER_KEY = add(Setting.path("raft.clusterKey", "", "a file from \"ns keygen\""));
    static final Setting<Boolean> TRUST_LOOPBACK =
            add(Setting.of("raft.trustLoopback", "false", Values.FLAG, Values::flag));
    static final Setting<TlsMode> RAFT_TLS_MODE = tlsMode("raft.tls.mode");
    static final Setting<Path> RAFT_TLS_CERTIFICATE = add(Setting.path("raft.tls.certPath", "", "a file in PEM"));
    static final Setting<Path> RAFT_TLS_KEY = add(Setting.path("raft.tls.keyPath", "", "a file in PEM"));
    static final Setting<Path> RAFT_TLS_AUTHORITIES = add(Setting.path("raft.tls.trustCertPath", "", "a file in PEM"));
    static final Setting<String> RAFT_TLS_SHARED_NAME =
            add(Setting.of("raft.tls.sharedName", "", "a host name", Values::address));
    static final Setting<TlsMode> HTTP_TLS = tlsMode("raft.httpTls");
    static final Setting<List<String>> HTTP_HOSTS =
            add(Setting.of("raft.httpHosts", "", "host names without ports, separated by commas", Values::hostNames)
                    .with(Setting.Syntax.COMMA_LIST));
    static final Setting<Boolean> BROKER_TLS = add(Setting.of("raft.brokerTls", "false", Values.FLAG, Values::flag));
    static final Setting<Integer> HOST_SHARE_PERCENT = add(Setting.of(
            "raft.hostSharePercent",
            "100",
            "a number from 1 to 100; 100 sets no limit",
            text -> Values.between(1, 100, text)));

    // ---- stock keys without effect
    static final Setting<String> KV_CONFIG_PATH = add(Setting.of("kvConfigPath", "", Values.TEXT, text -> text));
    static final Setting<String> CONFIG_STORE_PATH =
            noEffect("configStorePath", "", "a node never writes a configuration file");

    static {
        for (ClusterSetting setting : ClusterSetting.values()) {
            add(Setting.of(setting));
        }
        noEffect("rocketmqHome", "", "nothing is read from there");
        noEffect("productEnvName", "center", "there is no cluster test mode");
        noEffectFlag("clusterTest", false, "unknown topics are never looked up elsewhere");
        FailoverConfig.STOCK_KEYS.forEach(
                key -> noEffect(key, "", "the controller uses the log and the members of this cluster"));
        String pools = "thread pools are sized by the number of processors";
        noEffectNumber("clientRequestThreadPoolNums", 8, pools);
        noEffectNumber("clientRequestThreadPoolQueueCapacity", 50_000, pools);
        noEffectNumber("defaultThreadPoolNums", 16, pools);
        noEffectNumber("defaultThreadPoolQueueCapacity", 10_000, pools);
        noEffectNumber("serverWorkerThreads", 8, pools);
        noEffectNumber("serverCallbackExecutorThreads", 0, pools);
        noEffectNumber("scanNotActiveBrokerInterval", 5_000, "the leader checks leases every raft.reportInterval");
        noEffectNumber("unRegisterBrokerQueueCapacity", 3_000, "an unregister request is answered once it is applied");
        String catchUp = "a node opens its port only after it has caught up";
        noEffectFlag("needWaitForService", false, catchUp);
        noEffectNumber("waitSecondsForService", 45, catchUp);
        noEffectNumber("serverOnewaySemaphoreValue", 256, "each class of requests has its own limit");
        noEffectNumber("serverAsyncSemaphoreValue", 64, "each class of requests has its own limit");
        noEffectNumber("serverSocketSndBufSize", 0, "the operating system sizes the buffer");
        noEffectNumber("serverSocketRcvBufSize", 0, "the operating system sizes the buffer");
        noEffectFlag("serverNettyWorkerGroupEnable", true, "requests are decoded on the event loops");
        noEffectFlag("serverPooledByteBufAllocatorEnable", true, "buffers are always pooled");
        noEffectFlag("useEpollNativeSelector", false, "epoll is used wherever it is available");
        String stop = "a stop on SIGTERM is always graceful and has fixed time limits";
        noEffectFlag("enableShutdownGracefully", false, stop);
        noEffectNumber("shutdownWaitTimeSeconds", 30, stop);
        String outgoing = "it configures the stock server's outgoing connections";
        noEffectFlag("useTLS", false, outgoing);
        StockKeys.OF_CLIENT.forEach(key -> noEffect(key, "", outgoing));
        StockKeys.OF_METRICS.forEach(key -> noEffect(key, "", "metrics are served on raft.httpPort"));
    }

    private Settings() {}

    /** Returns all settings, sorted by key. */
    static Map<String, Setting<?>> all() {
        return Collections.unmodifiableMap(ALL);
    }

    private static Setting<TlsMode> tlsMode(String key) {
        return add(Setting.of(
                key, "permissive", "disabled, permissive or enforcing", text -> Values.constant(TlsMode.class, text)));
    }

    private static Setting<String> noEffect(String key, String defaultText, String why) {
        return add(Setting.withoutEffect(key, defaultText, Values.TEXT, why, text -> text));
    }

    private static void noEffectNumber(String key, long defaultValue, String why) {
        add(Setting.withoutEffect(key, Long.toString(defaultValue), Values.WHOLE_NUMBER, why, Long::valueOf));
    }

    private static void noEffectFlag(String key, boolean defaultValue, String why) {
        add(Setting.withoutEffect(key, Boolean.toString(defaultValue), Values.FLAG, why, Values::flag));
    }

    private static Set<String> keys(String text) {
        return Set.copyOf(ListText.items(text));
    }

    private static <T> Setting<T> add(Setting<T> setting) {
        ALL.put(setting.key(), setting);
        return setting;
    }
}
