package io.github.raftns.cli.cluster;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.ShellText;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads and writes the directory of a cluster: its settings in {@code cluster.properties}, and the configuration of
 * each node, which follows from them.
 *
 * @param isNew whether the settings are not written yet
 */
record ClusterDirectory(
        Path path, boolean isNew, String id, int size, int basePort, boolean secure, boolean failover, boolean outer) {
    static final String HOST = "127.0.0.1";
    static final int NODES_MAX = 15;
    static final int PORT_MIN = 1024;
    static final int PORT_MAX = 65_535 - Port.HTTP.offset - NODES_MAX;

    private static final int NODES_DEFAULT = 3;
    private static final int PORT_DEFAULT = 9876;
    private static final String SETTINGS = "cluster.properties";
    private static final String KEY = "cluster.pem";

    /** Holds what the options of the command line ask for. */
    record Asked(Optional<Integer> size, Optional<Integer> basePort, boolean secure, boolean failover, boolean outer) {}

    /** Lists the ports of a node, by their distance from its remoting port. */
    enum Port {
        REMOTING("remoting", 0),
        RAFT("Raft", 10_000),
        HTTP("HTTP", 20_000),
        CONTROLLER("controller", 50),
        OUTER("outer", 3_000);

        final String purpose;
        private final int offset;

        Port(String purpose, int offset) {
            this.purpose = purpose;
            this.offset = offset;
        }
    }

    /** Returns the cluster in the directory, or the one that a start would create there. It changes nothing. */
    static ClusterDirectory existingOrNew(Path path, Asked asked) throws CliFailure, IOException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new CliFailure(path + " is not a directory");
        }
        if (path.toString().contains("${")) {
            throw new CliFailure(
                    path + " contains ${, which a node would read as the start of a variable; use another --dir");
        }
        if (Files.exists(path.resolve(SETTINGS))) {
            return existing(path, asked);
        }
        if (Files.isDirectory(path.resolve("node-1"))) {
            throw new CliFailure(path + " holds nodes but no " + SETTINGS + "; restore it or use another --dir");
        }
        return new ClusterDirectory(
                path,
                true,
                UUID.randomUUID().toString(),
                asked.size().orElse(NODES_DEFAULT),
                asked.basePort().orElse(PORT_DEFAULT),
                asked.secure(),
                asked.failover(),
                asked.outer());
    }

    /** Returns a command for a message. It names the directory, since it would otherwise reach the default cluster. */
    static String command(Path path, String words) {
        return "`cluster " + words + " --dir " + ShellText.quoted(path.toString()) + "`";
    }

    /** Returns the cluster in the directory, and refuses options that contradict its settings. */
    static ClusterDirectory existing(Path path, Asked asked) throws CliFailure, IOException {
        Path file = path.resolve(SETTINGS);
        if (!Files.isRegularFile(file)) {
            throw new CliFailure("there is no cluster in " + path + "; " + command(path, "start") + " creates one");
        }
        Properties settings = read(file, "");
        if (!Stream.of("clusterId", "nodes", "basePort").allMatch(settings::containsKey)) {
            throw new CliFailure(file + " must set clusterId, nodes and basePort");
        }
        int size = number(file, settings.getProperty("nodes"), 1, NODES_MAX);
        int basePort = number(file, settings.getProperty("basePort"), PORT_MIN, PORT_MAX);
        if (asked.size().orElse(size) != size) {
            throw new CliFailure("the cluster in " + path + " has " + size + " nodes, not "
                    + asked.size().get() + "; leave --nodes out or use another --dir");
        }
        if (asked.basePort().orElse(basePort) != basePort) {
            throw new CliFailure("the cluster in " + path + " has base port " + basePort + ", not "
                    + asked.basePort().get() + "; leave --port out or use another --dir");
        }
        return new ClusterDirectory(
                path,
                false,
                settings.getProperty("clusterId").strip(),
                size,
                basePort,
                feature(file, settings, "secure", asked.secure()),
                feature(file, settings, "failover", asked.failover()),
                feature(file, settings, "outer", asked.outer()));
    }

    List<LocalNode> nodes() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(index -> new LocalNode(index, path.resolve("node-" + index)))
                .toList();
    }

    /** Returns the kinds of port that the nodes of this cluster open. */
    List<Port> ports() {
        return Stream.of(Port.values())
                .filter(port -> (port != Port.CONTROLLER || failover) && (port != Port.OUTER || outer))
                .toList();
    }

    int port(LocalNode node, Port port) {
        return basePort + node.index() - 1 + port.offset;
    }

    String address(LocalNode node, Port port) {
        return HOST + ":" + port(node, port);
    }

    /** Returns the addresses of all nodes, separated as RocketMQ wants. */
    String addresses(Port port) {
        return nodes().stream().map(node -> address(node, port)).collect(Collectors.joining(";"));
    }

    Path key() {
        return path.resolve(KEY);
    }

    Path secrets() {
        return path.resolve("secure");
    }

    /** Returns the arguments of {@code ns status} for these addresses, with this cluster's own credentials. */
    String[] statusArguments(String addresses, String... options) {
        Stream<String> credentials = secure
                ? Stream.of(
                        "--credentials=" + secrets().resolve("operator.yml"),
                        "--tls-ca=" + secrets().resolve("ca.pem"))
                : Stream.of();
        return Stream.of(Stream.of("status", "--nodes-only", "--address", addresses), credentials, Stream.of(options))
                .flatMap(words -> words)
                .toArray(String[]::new);
    }

    /** Creates the directory if it is missing, and keeps other commands from changing it until the lock is closed. */
    Closeable lock() throws CliFailure, IOException {
        try {
            Files.createDirectories(path);
        } catch (IOException refused) {
            throw new CliFailure(path + " cannot be created: " + FileProblems.text(refused));
        }
        if (!Files.isWritable(path)) {
            throw new CliFailure(path + " cannot be written");
        }
        FileChannel file = FileChannel.open(path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (file.tryLock() == null) {
            file.close();
            throw new CliFailure("another 'cluster' command is running in " + path + "; wait for it to end");
        }
        return file;
    }

    /** Writes the settings of a new cluster. Call it under the lock. */
    void writeSettings() throws CliFailure, IOException {
        if (Files.exists(path.resolve(SETTINGS))) {
            throw new CliFailure("another 'cluster' command has just created a cluster in " + path);
        }
        replace(path.resolve(SETTINGS), """
                clusterId=%s
                nodes=%s
                basePort=%s
                secure=%s
                failover=%s
                outer=%s
                """.formatted(id, size, basePort, secure, failover, outer));
    }

    /**
     * Writes the files of a node. A configuration that exists is kept, because the user may have edited it. If it names
     * another data directory, then the cluster was copied or moved, and two nodes on that directory would destroy it.
     */
    void writeFilesOf(LocalNode node) throws CliFailure, IOException {
        Path data = Files.createDirectories(node.home()).resolve("data");
        Files.createDirectories(
                data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!Files.exists(node.home().resolve(KEY), LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(node.home().resolve(KEY), Path.of("..", KEY));
        }
        if (!Files.exists(node.configuration())) {
            replace(node.configuration(), configuration(node, data));
        }
        String named = read(node.configuration(), "raft.dataDir").getProperty("raft.dataDir", "");
        if (!named.equals(data.toString())) {
            throw new CliFailure(node.configuration() + " names raft.dataDir=" + escaped(named)
                    + "; was the directory moved? write raft.dataDir=" + escaped(data.toString()) + " there");
        }
    }

    private String configuration(LocalNode node, Path data) {
        String peers = nodes().stream()
                .map(peer -> peer.index() + "=" + address(peer, Port.REMOTING) + ":" + port(peer, Port.RAFT))
                .collect(Collectors.joining(","));
        String text = """
                # Written by bin/cluster when the cluster was made; kept as it is from then on.
                listenPort=%s
                bindAddress=%s
                raft.clusterId=%s
                raft.nodeId=%s
                raft.peers=%s
                raft.dataDir=%s
                raft.httpPort=%s
                """.formatted(
                        port(node, Port.REMOTING),
                        HOST,
                        id,
                        node.index(),
                        peers,
                        escaped(data.toString()),
                        port(node, Port.HTTP));
        if (secure) { // relative paths keep a copy of the directory from using the files of the original
            text += """
                    # These paths start at the node's directory. bin/cluster adds \
                    -Dtls.config.file=../secure/node-tls.properties.
                    raft.accessPolicy=../secure/access.properties
                    raft.hostSharePercent=25
                    """;
        }
        if (failover) {
            text += "enableControllerInNamesrv=true\nraft.controllerPort=" + port(node, Port.CONTROLLER) + "\n";
        }
        if (outer) {
            text += "raft.outerPort=" + port(node, Port.OUTER) + "\n";
        }
        return text;
    }

    /** In a node's configuration, a backslash escapes and " #" starts a comment. */
    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace(" #", " \\#");
    }

    private static int number(Path file, String text, int least, int most) throws CliFailure {
        int value = text.strip().matches("[0-9]{1,5}") ? Integer.parseInt(text.strip()) : 0;
        if (value < least || value > most) {
            throw new CliFailure(file + ": nodes or basePort is not a number in range");
        }
        return value;
    }

    private static boolean feature(Path file, Properties settings, String name, boolean isAsked) throws CliFailure {
        String value = settings.getProperty(name, "false").strip();
        if (!value.matches("true|false")) {
            throw new CliFailure(file + ": " + name + " must be true or false, not '" + value + "'");
        }
        if (isAsked && value.equals("false")) {
            throw new CliFailure("the cluster in " + file.getParent() + " was created without --" + name
                    + "; use another --dir, or stop it and delete its directory");
        }
        return value.equals("true");
    }

    /** Reads the keys that begin so. Other lines of a node's file may have comments that only the node understands. */
    private static Properties read(Path file, String prefix) throws CliFailure, IOException {
        FileText content = FileText.decode(Files.readAllBytes(file))
                .orElseThrow(() -> new CliFailure(file + " is not text; save it as UTF-8"));
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(content.text()
                    .lines()
                    .filter(line -> line.strip().startsWith(prefix))
                    .collect(Collectors.joining("\n"))));
        } catch (IllegalArgumentException badEscape) {
            throw new CliFailure(file + " has a \\u without four hexadecimal digits; write a backslash as \\\\");
        }
        return properties;
    }

    private static void replace(Path file, String text) throws IOException {
        Path written = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
