package io.github.raftns.cli.cluster;

import io.github.raftns.cli.NsMain;
import io.github.raftns.cli.cluster.ClusterDirectory.Port;
import io.github.raftns.cli.cluster.LocalNode.Running;
import io.github.raftns.cli.command.CliFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the commands of {@code bin/cluster} that show, signal and stop the nodes of an existing cluster. */
final class ClusterControl {
    private final ClusterDirectory cluster;
    private final Terminal terminal;

    ClusterControl(ClusterDirectory cluster, Terminal terminal) {
        this.cluster = cluster;
        this.terminal = terminal;
    }

    /** Returns the exit code of {@code ns status}. */
    int status() {
        int code =
                NsMain.run(terminal.out(), terminal.err(), cluster.statusArguments(cluster.addresses(Port.REMOTING)));
        terminal.print("");
        for (LocalNode node : cluster.nodes()) {
            String state = node.process()
                    .map(running -> (running.isPaused() ? "paused" : "running") + "  process " + running.pid())
                    .orElse("not running");
            terminal.print(node.name() + "  " + state + "  " + node.home());
        }
        return code;
    }

    /** Stops the given node, or else all. */
    void stop(Optional<LocalNode> only) throws CliFailure, IOException {
        try (var _ = cluster.lock()) {
            List<LocalNode> running = only.map(List::of).orElse(cluster.nodes()).stream()
                    .filter(node -> node.process().isPresent())
                    .toList();
            if (running.isEmpty()) {
                terminal.print("no " + only.map(LocalNode::name).orElse("node") + " of " + cluster.path() + " runs");
            }
            for (LocalNode node : running) {
                node.askToEnd();
            }
            for (LocalNode node : running) {
                node.awaitEnd(terminal);
                terminal.print(node.name() + " stopped");
            }
        }
    }

    void kill(LocalNode node) throws CliFailure, IOException {
        Running running = running(node);
        require(running.handle().destroyForcibly(), node, running, "killed");
        node.awaitEnd(terminal);
        report(node, running, "killed");
    }

    void pause(LocalNode node) throws CliFailure, IOException {
        Running running = running(node);
        require(running.signal("STOP"), node, running, "paused");
        node.awaitPause(running);
        report(node, running, "paused");
    }

    void resume(LocalNode node) throws CliFailure, IOException {
        Running running = running(node);
        if (running.isPaused()) {
            require(running.signal("CONT"), node, running, "resumed");
        }
        report(node, running, running.isPaused() ? "resumed" : "is not paused");
    }

    void showLog(LocalNode node, boolean follow) throws CliFailure, IOException, InterruptedException {
        if (!Files.isRegularFile(node.log())) {
            throw new CliFailure(node.name() + " of " + cluster.path() + " has no log yet");
        }
        List<String> tail = new ArrayList<>(List.of("tail", "-n", "100"));
        if (follow) { // tail ends with this process, however that ends
            tail.addAll(List.of("-F", "--pid=" + ProcessHandle.current().pid()));
        }
        tail.add(node.log().toString());
        if (new ProcessBuilder(tail).inheritIO().start().waitFor() == 1) { // a signal or a closed pipe is no failure
            throw new CliFailure(node.log() + " cannot be shown");
        }
    }

    private Running running(LocalNode node) throws CliFailure {
        return node.process()
                .orElseThrow(() -> new CliFailure(node.name() + " of " + cluster.path() + " is not running"));
    }

    private static void require(boolean wasSignalled, LocalNode node, Running running, String outcome)
            throws CliFailure {
        if (!wasSignalled) {
            throw new CliFailure("process " + running.pid() + " of " + node.name() + " cannot be " + outcome);
        }
    }

    private void report(LocalNode node, Running running, String outcome) {
        terminal.print(node.name() + " (process " + running.pid() + ") " + outcome);
    }
}
