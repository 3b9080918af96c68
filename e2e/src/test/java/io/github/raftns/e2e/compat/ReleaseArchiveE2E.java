package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Rounds.assertWithinPromise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.Scripts;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.store.Disk;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.Processes;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Installs raftns from the release archive as a new user would. */
@Tag(Group.COMPAT)
@Timeout(400)
final class ReleaseArchiveE2E {
    private static final Path THIS_JDK = Path.of(System.getProperty("java.home"));
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

    /** All that a healthy node prints. Anything else is an error or a warning of the JVM. */
    private static final Pattern HEALTHY_LINE = Pattern.compile(
            "(---- node |load config properties file OK|The Name Server boot success|\\S+ \\S+ (INFO|WARN) ).*");

    /**
     * JRaft's error at a joining node that was too slow to catch up. The leader has then closed the snapshot's reader,
     * and starts the transfer again. It is harmless only if the node goes on to install a snapshot.
     */
    private static final Pattern REPEATED_TRANSFER = Pattern.compile(
            "\\S+ \\S+ ERROR \\[[^]]+] \\S*CopySession Fail to copy data, readerId=(\\d+) fileName=\\S+ offset=\\d+"
                    + " status=Status\\[ENOENT<1012>: Fail to find reader=\\1]");

    private static final Pattern FIRST_SNAPSHOT_INSTALLED =
            Pattern.compile("Snapshots the state went from AppliedPoint\\[index=0,");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\\w*\n(.*?)```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    /** A Markdown link that is no URL. The groups are its file and its anchor, and either may be empty. */
    private static final Pattern LOCAL_LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)#?([^)\\s]*)\\)");

    @TempDir
    private Path scratch;

    private UnpackedRelease release;

    @AfterEach
    void nothingIsLeftRunning() throws IOException, InterruptedException {
        if (release != null && Files.exists(cluster())) {
            assertThat(release.run("cluster", "stop").code()).isZero();
        }
    }

    @Test
    void threeNodesServeARealBrokerWithinAMinuteOfUnpacking() throws Exception {
        RocketmqVersion.V5_5_0.classPath(); // a download of RocketMQ does not count
        int port = FreePorts.clusterBase(3);
        List<HostPort> nodes = IntStream.range(port, port + 3)
                .mapToObj(each -> new HostPort("127.0.0.1", each))
                .toList();
        String addresses = nodes.stream().map(HostPort::toString).collect(Collectors.joining(";"));
        try (Lab lab = Lab.open("release-archive")) {
            long begun = System.nanoTime();
            release = UnpackedRelease.unpack(scratch, THIS_JDK);
            start(3, port);
            Duration started = Duration.ofNanos(System.nanoTime() - begun);
            StockBroker broker = StockBroker.startWithTopics(
                    lab, BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", addresses), List.of("Hello"));
            for (HostPort node : nodes) {
                await("a route on " + node)
                        .atMost(Duration.ofMinutes(2))
                        .until(() -> RawClient.route(node, "Hello", ASK_TIMEOUT)
                                .body()
                                .contains(broker.address().toString()));
            }
            Duration served = Duration.ofNanos(System.nanoTime() - begun);

            Figures figures = new Figures("release-archive");
            figures.time("install", "from unpacking to three ready nodes", started);
            figures.time("install", "from unpacking to the route on every node", served);
            figures.round("install", 1, "ready after " + started + ", route after " + served);
            assertThat(succeeds("ns", "route", "Hello", "--address", addresses))
                    .contains(broker.address().toString());
            assertLogsAreHealthy(3);
            assertWithinPromise("the first route", served, Duration.ofMinutes(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNodePrintsNoWarningAndServesTlsInTestMode(int nodes) throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        int port = FreePorts.clusterBase(nodes);
        start(nodes, port);

        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (Socket socket = trusting.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout((int) ASK_TIMEOUT.toMillis());
            socket.getOutputStream().write(RawClient.frame(RequestCode.LOOKUP_ROUTE, Map.of("topic", "Missing")));
            assertThat(RawClient.read(socket).header()).contains("Missing");
        }
        assertThat(succeeds("ns", "status", "--address", "127.0.0.1:" + port)).contains("LEADER");
        assertLogsAreHealthy(nodes);

        assertThat(release.run("cluster", "stop").code()).isZero();
        assertThat(succeeds("ns", "inspect", cluster().resolve("node-1/data").toString()))
                .contains("intact");
    }

    @Test
    void theArchiveIsCompleteAndItsCommandsKnowTheVersion() throws IOException, InterruptedException {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Path top = release.directory();

        assertThat(names(top.getParent())).containsExactly("raftns-" + release.version());
        assertThat(names(top))
                .containsExactlyInAnyOrder(
                        "LICENSE",
                        "THIRD-PARTY.txt",
                        "README.md",
                        "README.zh-CN.md",
                        "CONTRIBUTING.md",
                        "CHANGELOG.md",
                        "SECURITY.md",
                        "agent",
                        "bench",
                        "bin",
                        "client",
                        "conf",
                        "deploy",
                        "docs",
                        "etc",
                        "examples",
                        "lib",
                        "licenses");
        assertThat(List.of(
                        "docs/quickstart.md",
                        "etc/rocketmq/pom.xml",
                        "etc/rocketmq/broker.conf",
                        "etc/rocketmq/jvm.options",
                        "licenses/Netty-NOTICE",
                        "licenses/Protobuf-LICENSE",
                        "licenses/EPL-2.0",
                        "licenses/raftns-client-shaded/META-INF/NOTICE",
                        "licenses/LevelDB-LICENSE",
                        "licenses/slf4j-api/META-INF/LICENSE.txt"))
                .allSatisfy(file -> assertThat(top.resolve(file)).isNotEmptyFile());
        for (Path jar : Disk.list(top.resolve("lib"))) {
            try (ZipFile content = new ZipFile(jar.toFile())) {
                assertThat(content.stream().map(ZipEntry::getName))
                        .noneMatch(name -> name.endsWith(".dll") || name.endsWith(".jnilib"));
            }
        }
        assertThat(top.resolve("agent").resolve(ApplicationBuild.agentJar().getFileName()))
                .hasSameBinaryContentAs(ApplicationBuild.agentJar());
        assertThat(names(top.resolve("conf")))
                .contains("node.properties", "raftns.service", "raftns-backup.service", "raftns-backup.timer");
        assertThat(names(top.resolve("conf/monitoring")))
                .containsExactlyInAnyOrder("alerts.yml", "grafana-dashboard.json");
        Map<Boolean, List<String>> jars =
                names(top.resolve("lib")).stream().collect(Collectors.partitioningBy(jar -> jar.startsWith("raftns-")));
        assertThat(jars.get(true))
                .map(jar -> jar.replace("-" + release.version() + ".jar", ""))
                .containsExactlyInAnyOrder(
                        "raftns-cli", "raftns-client", "raftns-namesrv", "raftns-rpc", "raftns-store");
        List<String> listed = Pattern.compile("(?m)^[\\w.-]+:([\\w.-]+):([\\w.-]+)$")
                .matcher(Files.readString(top.resolve("THIRD-PARTY.txt")))
                .results()
                .map(library -> library.group(1) + "-" + library.group(2))
                .toList();
        assertThat(jars.get(false))
                .allMatch(jar -> listed.stream().anyMatch(jar::startsWith), "has its licence listed");
        for (String command : List.of("mqnamesrv", "ns", "cluster")) {
            assertThat(succeeds(command, "--version")).contains(release.version());
        }
        assertThat(release.run(Map.of("RAFTNS_RAFT_HTTP_PORT", "7001"), "mqnamesrv", "-DlistenPort=7002", "-p")
                        .out())
                .contains("raft.httpPort=7001", "listenPort=7002");
    }

    @Test
    void theFirstExampleOfTheClientsPageRunsWithTheArchivesClient() throws IOException, InterruptedException {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        int port = FreePorts.clusterBase(1);
        start(1, port);
        Path top = release.directory();
        Matcher example = CODE_BLOCK.matcher(Files.readString(top.resolve("docs/client.md")));
        assertThat(example.find()).isTrue();
        Path source = Files.writeString(scratch.resolve("Lookup.java"), example.group(1));

        assertThat(Command.run(
                        THIS_JDK + "/bin/java", "-cp", top + "/client/*", source.toString(), "127.0.0.1:" + port))
                .contains("TopicTest has no route");
    }

    /** Only the ports differ from the README's, so that the test needs no fixed ones. */
    @Test
    void theCommandsOfTheReadmeWorkInTheArchive() throws IOException, InterruptedException {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        int port = FreePorts.clusterBase(3);
        String addresses = IntStream.range(port, port + 3)
                .mapToObj(each -> "127.0.0.1:" + each)
                .collect(Collectors.joining(";"));
        List<String> commands = CODE_BLOCK
                .matcher(Files.readString(release.directory().resolve("README.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(line -> line.replaceFirst(" +# .*", ""))
                .toList();
        assertThat(commands).contains("bin/cluster start").allMatch(command -> command.startsWith("bin/"));

        StringBuilder output = new StringBuilder();
        for (String command : commands) {
            String line = command.replace("cluster start", "cluster start --port " + port);
            List<String> words = List.of(line.substring("bin/".length()).split(" ", -1));
            String[] arguments = words.stream().skip(1).toArray(String[]::new);
            Scripts.Result result = release.run(Map.of("NAMESRV_ADDR", addresses), words.get(0), arguments);
            assertThat(result.code()).as("%s: %s", command, result.err()).isZero();
            output.append(result.out());
        }

        assertThat(output.toString()).contains("namesrvAddr=" + addresses, "LEADER", "equal on 3 nodes");
    }

    @Test
    void everyLinkOfThePagesLeadsToAFileAndAHeadingInTheArchive() throws IOException, InterruptedException {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Path top = release.directory();
        List<Path> pages;
        try (Stream<Path> files = Files.walk(top)) {
            pages = files.filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.startsWith(top.resolve("licenses")))
                    .toList();
        }
        assertThat(pages).contains(top.resolve("README.md"), top.resolve("docs/quickstart.md"));

        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            Matcher link = LOCAL_LINK.matcher(prose(page));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                String anchor = link.group(2);
                if (!Files.exists(target) || (!anchor.isEmpty() && !hasHeading(target, anchor))) {
                    broken.add(top.relativize(page) + ": " + link.group());
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void aClusterDirectoryThatCannotBeWrittenIsNotReplacedByAnEmptyOne() throws IOException, InterruptedException {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Command.run("chmod", "u+w", release.directory().toString());
        Path existing = Files.createDirectories(release.directory().resolve("data/cluster"));
        Command.run("chmod", "-R", "a=rx", existing.getParent().toString());

        Scripts.Result started = release.run("cluster", "start", "--port", "" + FreePorts.clusterBase(3));

        assertThat(started.err()).contains("data/cluster cannot be written");
        assertThat(started.code()).isEqualTo(1);
        assertThat(cluster()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void theScriptsRunWithTheFlagsOfAServerInTheJvmsOwnVariables(String variable) throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Map<String, String> variables = Map.of(variable, "-XX:+UseParallelGC -Xms600m -Xmn550m -Dkept=true");
        String port = Integer.toString(FreePorts.clusterBase(1));

        Scripts.Result started = release.run(variables, "cluster", "start", "--nodes", "1", "--secure", "--port", port);
        Scripts.Result version = release.run(variables, "ns", "--version");

        assertThat(started.code()).as("%s", started).isZero();
        assertThat(version.out().lines()).singleElement().asString().contains(release.version());
        assertThat(version.err()).endsWith(variable + ": -Dkept=true\n");
    }

    @Test
    void aStartWithoutAClassArchiveRecordsNoneAndNamesTheStep() throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        start(1, FreePorts.clusterBase(1));

        assertThat(linesOnTheArchive()).singleElement().asString().contains("event=no-class-archive");
        assertThat(commandsInScratch()).singleElement().asString().contains("NodeMain");
    }

    @Test
    void aDamagedArchiveOrLibraryIsIgnoredUntilTheNextRecordingReplacesIt() throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Path archive = record(Map.of("_JAVA_OPTIONS", "-XX:+UseParallelGC -Xms600m"));
        assertThat(archive).startsWith(release.home().resolve(".cache/raftns"));
        byte[] whole = Files.readAllBytes(archive);

        overwriteAPage(archive);
        start(1, FreePorts.clusterBase(1));
        assertThat(mappedFiles()).doesNotContain(archive.toString());

        Files.write(archive, Arrays.copyOf(whole, whole.length / 2));
        succeeds("cluster", "restart", "1");
        assertThat(mappedFiles()).doesNotContain(archive.toString());

        Files.write(archive, whole);
        for (Path library : Disk.list(Path.of(archive + ".native"))) {
            overwriteAPage(library);
        }
        succeeds("cluster", "restart", "1");
        assertThat(mappedFiles()).doesNotContain(archive.toString());

        assertThat(record(Map.of())).isEqualTo(archive);
        succeeds("cluster", "restart", "1");
        assertThat(mappedFiles())
                .contains(archive + "\n", archive + ".native/librocksdbjni", archive + ".native/libnetty")
                .doesNotContain("raftns-rocksdb");
        assertThat(linesOnTheArchive()).hasSize(3);
        assertThat(succeeds("record-classes")).isEqualTo(archive + "\n");
    }

    @Test
    void bothArchivesAreUsedUntilAJarChanges() throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        Path archive = record(Map.of("RAFTNS_RAFT_NODE_ID", "other"));
        assertThat(commandsInScratch()).isEmpty();
        int port = FreePorts.clusterBase(1);
        start(1, port);
        assertThat(mappedFiles()).contains(archive + "\n");
        Map<String, String> logsClasses = Map.of("JDK_JAVA_OPTIONS", "-Xlog:class+load");
        assertThat(release.run(logsClasses, "ns", "status", "--json", "-n", "127.0.0.1:" + port)
                        .out())
                .contains("NsMain source: shared objects file", "JsonGenerator source: shared objects file");

        Files.setLastModifiedTime(
                release.directory().resolve("lib/raftns-store-" + release.version() + ".jar"), FileTime.fromMillis(0));
        succeeds("cluster", "restart", "1");

        assertThat(mappedFiles()).doesNotContain(archive.toString());
        assertLogsAreHealthy(1);
    }

    @Test
    void nsAndANodeStartWhereTheJvmsVariablesNameTheArchiveOfAnotherProgram() throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        record(Map.of());
        Path foreign = Files.writeString(release.home().resolve("shop.aot"), "of another program");
        Files.setPosixFilePermissions(foreign, PosixFilePermissions.fromString("rw-rw-rw-"));

        for (String flags : List.of(
                "-XX:AOTCache=" + foreign + " -XX:AOTMode=on",
                "-XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=" + foreign,
                "-Xshare:off",
                "-XX:+UseZGC",
                "--add-modules=java.instrument")) {
            for (String script : List.of("ns", "mqnamesrv")) {
                Scripts.Result result = release.run(Map.of("JAVA_TOOL_OPTIONS", flags), script, "--version");

                assertThat(result.out())
                        .as("%s with %s", script, flags)
                        .contains(release.version())
                        .hasLineCount(1);
            }
        }
        assertThat(foreign).hasContent("of another program");
    }

    @Test
    void aPortThatIsTakenEndsARecordingWithTheNodesOwnWords() throws Exception {
        release = UnpackedRelease.unpack(scratch, THIS_JDK);
        try (ServerSocket taken = new ServerSocket(FreePorts.one(), 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            String script = """
                    source "$0/bin/lib/launch.sh"; find_java
                    node_jars; write_class_path "$classpath" node.path; cp node.path ns.path; train "$1"
                    """;

            Scripts.Result result = new Scripts(scratch)
                    .run(Processes.builder(
                            "bash", "-c", script, release.directory().toString(), port));

            assertThat(result.code()).isOne();
            assertThat(result.err())
                    .contains("no class archive was recorded", port)
                    .hasLineCount(1);
        }
    }

    private List<String> commandsInScratch() {
        return ProcessHandle.allProcesses()
                .filter(this::worksInScratch)
                .map(process -> process.info().commandLine().orElse(""))
                .toList();
    }

    private boolean worksInScratch(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "cwd"))
                    .startsWith(scratch);
        } catch (IOException endedOrOfAnotherUser) {
            return false;
        }
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    /** Derives the anchors from the headings as GitHub does. */
    private static boolean hasHeading(Path page, String anchor) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
                .anyMatch(anchor::equals);
    }

    private String mappedFiles() throws IOException {
        String pid = Files.readString(cluster().resolve("node-1/pid")).split(" ", 2)[0];
        return Files.readString(Path.of("/proc", pid, "maps"));
    }

    private List<String> linesOnTheArchive() throws IOException {
        return Files.readAllLines(cluster().resolve("node-1/node.log")).stream()
                .filter(line -> line.contains("record-classes"))
                .toList();
    }

    private Path record(Map<String, String> variables) throws IOException, InterruptedException {
        Scripts.Result recorded = release.run(variables, "record-classes");
        assertThat(recorded.code()).as(recorded.err()).isZero();
        return Path.of(recorded.out().strip());
    }

    /** Keeps the size of the file. */
    private static void overwriteAPage(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        Arrays.fill(content, content.length / 10, content.length / 10 + 4096, (byte) 0);
        Files.write(file, content);
    }

    /** The variables are those of a user who also runs a real node. They must reach no node that the scripts start. */
    private void start(int nodes, int port) throws IOException, InterruptedException {
        Path elsewhere = release.home().resolve("elsewhere");
        Map<String, String> variables = Map.of(
                "RAFTNS_LISTEN_PORT", Integer.toString(FreePorts.one()),
                "RAFTNS_RAFT_NODE_ID", "other",
                "RAFTNS_RAFT_DATA_DIR", elsewhere.resolve("data").toString(),
                "RAFTNS_RAFT_LOG_DIR", elsewhere.resolve("log").toString());

        Scripts.Result started = release.run(variables, "cluster", "start", "--nodes", "" + nodes, "--port", "" + port);

        assertThat(started.err()).isEmpty();
        assertThat(started.code()).isZero();
        assertThat(started.out()).contains("console: http://127.0.0.1:" + (port + 20_000) + "/");
        assertThat(elsewhere).doesNotExist();
    }

    private String succeeds(String script, String... arguments) throws IOException, InterruptedException {
        Scripts.Result result = release.run(script, arguments);
        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
        return result.out();
    }

    private void assertLogsAreHealthy(int nodes) throws IOException {
        for (int node = 1; node <= nodes; node++) {
            assertThat(withoutRepeatedTransfers(
                            Files.readAllLines(cluster().resolve("node-" + node).resolve("node.log"))))
                    .isNotEmpty()
                    .filteredOn(line -> !HEALTHY_LINE.matcher(line).matches())
                    .as("errors, and warnings of the JVM")
                    .isEmpty();
        }
    }

    private static List<String> withoutRepeatedTransfers(List<String> log) {
        int installed = IntStream.range(0, log.size())
                .filter(line -> FIRST_SNAPSHOT_INSTALLED.matcher(log.get(line)).find())
                .findFirst()
                .orElse(0);
        return Stream.concat(
                        log.stream()
                                .limit(installed)
                                .filter(REPEATED_TRANSFER.asMatchPredicate().negate()),
                        log.stream().skip(installed))
                .toList();
    }

    private Path cluster() {
        return release.home().resolve(".local/state/raftns/cluster");
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
