package io.github.raftns.lab.rocketmq;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs an unmodified RocketMQ broker, configured for small files, in a process of its own. It does not create topics by
 * itself, unless the specification says so: a producer that was told the wrong thing about its topic then fails instead
 * of inventing one. Owned by the test thread.
 */
public final class StockBroker {
    private static final int DELETE_TOPIC_IN_BROKER = 215;
    private static final String CONFIG = "broker.properties";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    private static final String TOPICS_FILE = "store/config/topics.json";
    private static final Pattern TOPIC_NAME = Pattern.compile("\"topicName\":\"([^\"]+)\"");

    private final BrokerSpec spec;
    private final Path home;
    private final RestartableProcess process;

    private HostPort address;

    private StockBroker(BrokerSpec spec, HostPort address, Path home, RestartableProcess process) {
        this.spec = spec;
        this.address = address;
        this.home = home;
        this.process = process;
    }

    /** Starts it on loopback; does not wait. */
    public static StockBroker start(Lab lab, BrokerSpec spec) throws InterruptedException {
        return start(lab, spec, Map.of());
    }

    /** Starts it on a host of its own; does not wait. */
    public static StockBroker startOn(Lab lab, LabNetwork.Host host, BrokerSpec spec) throws InterruptedException {
        return start(lab, spec, Map.of(), host.address(), host.wrapper());
    }

    /** Starts it on loopback, but lets it register under another host's address; does not wait. */
    public static StockBroker startAs(Lab lab, String host, BrokerSpec spec) throws InterruptedException {
        return start(lab, spec, Map.of(), host, List.of());
    }

    /** Starts it with topics already; does not wait. */
    public static StockBroker startWithTopics(Lab lab, BrokerSpec spec, List<String> topics)
            throws InterruptedException {
        return start(lab, spec, configFiles(topics));
    }

    /** Starts it with topics, under this address, and through the wrapper command; does not wait. */
    public static StockBroker startWithTopics(
            Lab lab, BrokerSpec spec, List<String> topics, String host, List<String> wrapper)
            throws InterruptedException {
        return start(lab, spec, configFiles(topics), host, wrapper);
    }

    /** Starts it on loopback with these texts, by file name, in its {@code store/config}; does not wait. */
    public static StockBroker start(Lab lab, BrokerSpec spec, Map<String, String> configFiles)
            throws InterruptedException {
        return start(lab, spec, configFiles, "127.0.0.1", List.of());
    }

    private static StockBroker start(
            Lab lab, BrokerSpec spec, Map<String, String> configFiles, String host, List<String> wrapper)
            throws InterruptedException {
        HostPort address = new HostPort(host, lab.freeBrokerPort());
        String name = "broker-" + spec.version().number() + "-" + spec.name() + "-" + spec.id() + "-" + address.port();
        Path home = lab.directory(name);
        Path config = writeFiles(home, spec, address, configFiles);
        List<String> flags = new ArrayList<>(StockHome.serverFlags(spec.version(), home, "384m"));

        flags.addAll(spec.flags());
        JavaProgram program = new JavaProgram(
                wrapper,
                spec.version().classPath(),
                flags,
                "org.apache.rocketmq.broker.BrokerStartup",
                List.of("-c", config.toString()));
        Map<String, String> environment = new TreeMap<>(StockHome.environment(home));
        environment.putAll(spec.environment());
        return new StockBroker(spec, address, home, new RestartableProcess(lab, name, home, program, environment));
    }

    /** Prepares the home directory of a broker, and returns its configuration file. */
    static Path writeFiles(Path home, BrokerSpec spec, HostPort address, Map<String, String> configFiles) {
        StockHome.addLogbackFiles(home);
        configFiles.forEach((name, text) -> write(home.resolve(TOPICS_FILE).resolveSibling(name), text));
        return PropertiesFile.write(home.resolve(CONFIG), properties(spec, address, home));
    }

    /** Returns the file of these topics, as the broker writes it itself. */
    static Map<String, String> configFiles(List<String> topics) {
        String table = topics.stream()
                .map(topic -> ("\"%1$s\":{\"attributes\":{},\"order\":false,\"perm\":6,\"readQueueNums\":4,"
                                + "\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":\"%1$s\",\"topicSysFlag\":0,\"writeQueueNums\":4}")
                        .formatted(topic))
                .collect(Collectors.joining(",\n", "{", "}"));
        return Map.of(
                "topics.json",
                "{\"dataVersion\":{\"counter\":1,\"stateVersion\":0,\"timestamp\":1},\"topicConfigTable\":" + table
                        + "}");
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Map<String, String> properties(BrokerSpec spec, HostPort address, Path home) {
        Path store = home.resolve("store");
        Map<String, String> properties = new TreeMap<>();
        properties.put("brokerClusterName", spec.cluster());
        properties.put("brokerName", spec.name());
        properties.put("brokerId", Long.toString(spec.id()));
        properties.put("brokerRole", spec.id() == 0 ? "ASYNC_MASTER" : "SLAVE");
        properties.put("namesrvAddr", spec.nameServers());
        properties.put("brokerIP1", address.host());
        properties.put("brokerIP2", address.host());
        properties.put("listenPort", Integer.toString(address.port()));
        properties.put("storePathRootDir", store.toString());
        properties.put("storePathCommitLog", store.resolve("commitlog").toString());
        properties.put("mappedFileSizeCommitLog", "16777216");
        properties.put("mappedFileSizeConsumeQueue", "600000");
        // 4.3 spells these two keys differently
        properties.put("mapedFileSizeCommitLog", "16777216");
        properties.put("mapedFileSizeConsumeQueue", "600000");
        properties.put("maxHashSlotNum", "5000");
        properties.put("maxIndexNum", "20000");
        properties.put("timerWheelEnable", "false");
        // Where a test turns the wheel on, each flush compares 38 MB byte by byte. The default is one flush a second.
        properties.put("timerFlushIntervalMs", "600000");
        properties.put("diskMaxUsedSpaceRatio", "95");
        // 5.x keeps a core busy until this time has passed for the first time (TransactionMetricsFlushService)
        properties.put("transactionMetricFlushInterval", "200");
        properties.put("autoCreateTopicEnable", "false");
        // on a loaded machine a broker that refuses quickly would look like a NameServer's fault
        properties.put("waitTimeMillsInSendQueue", "5000");
        properties.put("osPageCacheBusyTimeOutMills", "10000");
        properties.putAll(spec.properties());
        return properties;
    }

    /**
     * Waits until the broker has started, and returns the line that says so. It may not have registered yet, because
     * 5.x can skip its first registration and register ten seconds later.
     */
    public String awaitReady() throws InterruptedException {
        return process.current()
                .awaitLine(
                        "a started broker",
                        line -> line.startsWith("The broker[") && line.contains("boot success"),
                        READY_TIMEOUT);
    }

    /** Waits until it has started, and these NameServers know it. */
    public StockBroker awaitRegistered(List<HostPort> nameServers) throws InterruptedException {
        awaitReady();
        nameServers.forEach(this::awaitKnownTo);
        return this;
    }

    /** Waits until that NameServer, stock or ours, lists this broker. */
    public void awaitKnownTo(HostPort nameServer) {
        await(nameServer + " to know " + spec.name())
                .atMost(REGISTRATION_TIMEOUT)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() ->
                        RawClient.clusterInfo(nameServer, ASK_TIMEOUT).body().contains(registeredAddress()));
    }

    /** Creates a readable and writable topic, without the start of {@code mqadmin}. */
    public void createTopic(String topic, int queues, String attributes) {
        RawClient.require(
                address,
                UpdateTopicRequest.CODE,
                UpdateTopicRequest.fields(topic, queues, UpdateTopicRequest.READ_AND_WRITE, attributes));
    }

    public void deleteTopic(String topic) {
        RawClient.require(address, DELETE_TOPIC_IN_BROKER, Map.of("topic", topic));
    }

    /** Stores a message without a route. */
    public void store(String topic, int queue, String body) {
        RawClient.require(
                address, SendRequest.CODE, SendRequest.fields(topic, queue), body.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes another list of NameServers into its configuration file, which holds from its next start on. */
    public void listNameServers(String nameServers) {
        configure("namesrvAddr", nameServers);
    }

    /** Writes its configuration file as specified but for this key, which holds from its next start on. */
    public void configure(String key, String value) {
        configure(Map.of(key, value));
    }

    /** Does the same for several keys. */
    public void configure(Map<String, String> changes) {
        Map<String, String> properties = properties(spec, address, home);
        properties.putAll(changes);
        PropertiesFile.write(home.resolve(CONFIG), properties);
    }

    /** Returns its {@code storePathRootDir}. */
    public Path storeDirectory() {
        return home.resolve("store");
    }

    /** Gives the stopped broker another address, at which it next starts with the same files. */
    public void moveTo(HostPort other) {
        address = other;
        PropertiesFile.write(home.resolve(CONFIG), properties(spec, address, home));
    }

    /** Deletes the messages and epochs of the stopped broker. It keeps its topics and its id in its failover group. */
    public void wipeMessages() throws IOException {
        wipe(path -> !path.startsWith(home.resolve("store/config")) && !path.endsWith("brokerIdentity"));
    }

    /** Deletes all that the stopped broker has stored. */
    public void wipeStore() throws IOException {
        wipe(any -> true);
    }

    private void wipe(Predicate<Path> deleted) throws IOException {
        try (Stream<Path> all = Files.walk(storeDirectory())) {
            for (Path path : all.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                if (deleted.test(path)) {
                    Files.delete(path);
                }
            }
        }
    }

    /** Waits until a broker of 5.x has logged such a text since it was first started. */
    public void awaitLogged(Pattern text, Duration timeout) {
        Path log = home.resolve("logs/rocketmqlogs/broker.log");
        await("'" + text + "' in " + log)
                .atMost(timeout)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(NoSuchFileException.class)
                .until(() -> text.matcher(Files.readString(log)).find());
    }

    /** Returns the names of the topics in the broker's topic file. */
    public List<String> topics() throws IOException {
        return TOPIC_NAME
                .matcher(topicsFile())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Returns the content of the broker's topic file. */
    public String topicsFile() throws IOException {
        return Files.readString(home.resolve(TOPICS_FILE));
    }

    /** Waits until its log files hold that many such lines. */
    public void awaitLogged(Pattern text, long lines, Duration timeout) {
        await(lines + " times '" + text + "' in the logs of " + address)
                .atMost(timeout)
                .pollInterval(POLL)
                .until(() -> linesLogged(text) >= lines);
    }

    /** How many lines its log files hold that match. */
    public long linesLogged(Pattern text) throws IOException {
        return logged(text).size();
    }

    /** The lines of its log files that match. */
    public List<String> logged(Pattern text) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home.resolve("logs"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".log")).toList()) {
                try (Stream<String> all = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    all.filter(text.asPredicate()).forEach(lines::add);
                }
            }
        }
        return lines;
    }

    public BrokerSpec spec() {
        return spec;
    }

    public HostPort address() {
        return address;
    }

    /** Returns its address as it registers it, with no brackets around an IPv6 address. */
    public String registeredAddress() {
        return address.host() + ":" + address.port();
    }

    public RestartableProcess process() {
        return process;
    }
}
