package io.github.raftns.cli.cluster;

import io.github.raftns.cli.NsMain;
import io.github.raftns.cli.cluster.ClusterDirectory.Port;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.SystemTime;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Runs {@code cluster start} or {@code cluster restart}, once. It launches nodes, and waits for them with {@code ns
 * status} on another thread. A start that fails or is interrupted stops the nodes that it has launched. A shutdown hook
 * does that after a signal, and holds this object's monitor until it halts the JVM.
 */
final class ClusterStart {
    /** The exit code of {@code ns status --until} for nodes that run with a configuration error. */
    private static final int NS_MISCONFIGURED = 3;

    private final ClusterDirectory cluster;
    private final Terminal terminal;
    private final List<Launched> launched = new ArrayList<>();

    /** Whether the start has succeeded or was undone, so that a signal has nothing left to stop. */
    private boolean isSettled;

    /** @param logStart the size of the node's log before the process wrote to it */
    private record Launched(LocalNode node, Process process, long logStart) {
        /** Returns the last error that the process has logged, or else its last line outside a stack trace. */
        String lastWords() throws IOException {
            try (InputStream log = Files.newInputStream(node.log())) {
                log.skipNBytes(logStart);
                List<String> lines = new String(log.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.isBlank() && !line.matches("\\s+at .*"))
                        .toList()
                        .reversed();
                return Stream.concat(lines.stream().filter(line -> line.contains("ERROR")), lines.stream())
                        .findFirst()
                        .orElse("it wrote nothing");
            }
        }
    }

    /** Holds the exit code of an {@code ns} command, and all that it has printed. */
    private record NsResult(int code, String output) {
        static NsResult of(String... arguments) {
            StringWriter text = new StringWriter();
            PrintWriter both = new PrintWriter(text);
            int code = NsMain.run(both, both, arguments);
            return new NsResult(code, text.toString().stripTrailing());
        }

        String reason() {
            return output.substring(output.lastIndexOf('\n') + 1).replaceFirst("^ns: ", "");
        }
    }

    ClusterStart(ClusterDirectory cluster, Terminal terminal) {
        this.cluster = cluster;
        this.terminal = terminal;
    }

    void start(Duration wait) throws CliFailure, IOException {
        requireStopped(); // before the lock, which creates the directory
        try (var _ = cluster.lock()) {
            requireStopped(); // another start may have ended since
            writeFiles();
            NsResult status = launchAll(wait);
            terminal.print(status.output());
            terminal.print(StartReport.addresses(cluster));
            if (status.code() == NS_MISCONFIGURED) {
                throw new CliFailure("the nodes run, but a configuration error may leave them open, or they are not"
                        + " one cluster; correct what the status names, and restart that node");
            }
            if (cluster.secure()) {
                terminal.print(StartReport.securitySettings(cluster));
            }
        }
    }

    /**
     * Leaves a node running that is not ready. Without a majority the first of two restarts cannot be ready, and an
     * empty node is not ready until a leader admits it or all nodes are empty and present.
     */
    void restart(LocalNode node, Duration wait) throws CliFailure, IOException {
        if (cluster.secure() && !Files.isDirectory(cluster.secrets())) {
            throw new CliFailure(cluster.secrets() + " is missing; restore it, or run " + command("stop") + " and "
                    + command("start") + " for new certificates and keys");
        }
        try (var _ = cluster.lock()) {
            writeKey();
            node.askToEnd();
            node.awaitEnd(terminal);
            requireFreePorts(node);
            cluster.writeFilesOf(node);
            // A signal must not end this process between the launch and its record in the file pid.
            onSignal(() -> {});
            long pid = launch(node);
            await(
                    "ready",
                    cluster.address(node, Port.REMOTING),
                    wait,
                    "it is left running: see " + command("log " + node.index()));
            terminal.print(node.name() + " is ready, process " + pid);
        }
    }

    private String command(String words) {
        return ClusterDirectory.command(cluster.path(), words);
    }

    private void requireStopped() throws CliFailure, IOException {
        for (LocalNode node : cluster.nodes()) {
            Optional<LocalNode.Running> running = node.process();
            if (running.isPresent()) {
                LocalNode toRestart = cluster.nodes().stream()
                        .filter(other -> other.process().isEmpty())
                        .findFirst()
                        .orElse(node);
                throw new CliFailure(node.name() + " of " + cluster.path() + " already runs (process "
                        + running.get().pid() + "); use " + command("restart " + toRestart.index()) + ", or "
                        + command("stop") + " first");
            }
        }
        for (LocalNode node : cluster.nodes()) {
            requireFreePorts(node);
        }
    }

    private void requireFreePorts(LocalNode node) throws CliFailure, IOException {
        for (Port port : cluster.ports()) {
            try (ServerSocket trial = new ServerSocket()) {
                trial.bind(
                        new InetSocketAddress(InetAddress.ofLiteral(ClusterDirectory.HOST), cluster.port(node, port)));
            } catch (BindException taken) {
                throw new CliFailure("port " + cluster.port(node, port) + " (" + port.purpose + " port of "
                        + node.name() + ") is in use by another process");
            }
        }
    }

    private void writeFiles() throws CliFailure, IOException {
        if (cluster.isNew()) {
            cluster.writeSettings();
        }
        writeKey();
        if (cluster.secure() && !Files.exists(cluster.secrets())) {
            LocalClusterSecrets.create(cluster.secrets());
        }
        for (LocalNode node : cluster.nodes()) {
            cluster.writeFilesOf(node);
        }
    }

    private void writeKey() throws CliFailure {
        if (!Files.exists(cluster.key())) {
            NsResult result = NsResult.of("keygen", cluster.key().toString());
            if (result.code() != 0) {
                throw new CliFailure(result.reason());
            }
        }
    }

    /** Waits only for a leader, because any other problem that the status shows is mended while the nodes run. */
    private NsResult launchAll(Duration wait) throws CliFailure, IOException {
        onSignal(() -> {
            if (!isSettled) {
                terminal.fail("interrupted; stopping the nodes it started");
                settle(false);
                Runtime.getRuntime().halt(1);
            }
        });
        boolean succeeded = false;
        try {
            for (LocalNode node : cluster.nodes()) {
                launch(node);
            }
            NsResult status = await(
                    "leader",
                    cluster.addresses(Port.REMOTING),
                    wait,
                    "the nodes are being stopped: see " + command("log I") + ", or allow more time with --wait");
            succeeded = true;
            return status;
        } finally {
            settle(succeeded);
        }
    }

    private void onSignal(Runnable action) {
        Runtime.getRuntime()
                .addShutdownHook(DaemonThreads.named("raftns-interrupted").newThread(() -> {
                    synchronized (this) {
                        action.run();
                    }
                }));
    }

    /** Returns the id of the process. */
    private synchronized long launch(LocalNode node) throws CliFailure, IOException {
        try (SystemTime time = new SystemTime("raftns-timer")) {
            String line = String.format(Locale.ROOT, "---- %1$s starts, %2$tF %2$tT%n", node.name(), time.millis());
            Files.writeString(node.log(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        long logStart = Files.size(node.log());
        // A node's own file cannot hold TLS properties.
        Process process =
                node.launch(cluster.secure() ? List.of("-Dtls.config.file=../secure/node-tls.properties") : List.of());
        launched.add(new Launched(node, process, logStart));
        return process.pid();
    }

    /** Waits with {@code ns status --until}. It fails when the time is up, or as soon as a launched node ends. */
    private NsResult await(String condition, String addresses, Duration wait, String advice)
            throws CliFailure, IOException {
        CompletableFuture<NsResult> status = CompletableFuture.supplyAsync(
                () -> NsResult.of(
                        cluster.statusArguments(addresses, "--wait", Timeouts.text(wait), "--until", condition)),
                Thread::startVirtualThread);
        CompletableFuture.anyOf(Stream.concat(
                                Stream.of(status),
                                launched.stream().map(each -> each.process().onExit()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        for (Launched each : launched) {
            if (!each.process().isAlive()) {
                throw new CliFailure(each.node().name() + " ended with exit code "
                        + each.process().exitValue() + ": " + each.lastWords());
            }
        }
        NsResult result = status.join();
        if (result.code() == 0 || result.code() == NS_MISCONFIGURED) {
            return result;
        }
        String reason = result.reason();
        for (Launched each : launched) { // ns knows a node that does not serve only by its address
            reason = reason.replace(
                    cluster.address(each.node(), Port.HTTP), each.node().name());
            if (reason.startsWith(each.node().name() + " ")) {
                reason += "; its log says: " + each.lastWords();
            }
        }
        throw new CliFailure(reason + "; " + advice);
    }

    /** Keeps the launched nodes, or stops as many of them as it can. */
    private synchronized void settle(boolean keepsNodes) {
        isSettled = true;
        if (keepsNodes) {
            return;
        }
        launched.forEach(each -> each.process().destroy());
        for (Launched each : launched) {
            try {
                each.node().askToEnd(); // it may have been paused meanwhile
                each.node().awaitEnd(terminal);
            } catch (CliFailure stillThere) {
                terminal.fail(stillThere.getMessage());
            } catch (IOException notDeleted) {
                terminal.fail(each.node().home() + ": " + FileProblems.text(notDeleted));
            }
        }
    }
}
