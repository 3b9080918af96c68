package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.status.StatusCommand;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns check-takeover}, which paces a takeover of stock's addresses, and the way back. */
@Command(
        name = "check-takeover",
        description = {
            "Says whether the next host may follow, while nodes take the addresses of stock NameServers or give them "
                    + "back.",
            "Give it the brokers' whole namesrvAddr, with both kinds of server."
        },
        exitCodeList = {"0:the next host may follow", "1:it may not; stderr says what to do first", "2:wrong usage"},
        footer = "  ns check-takeover -n ns-1:9876,ns-2:9876,ns-3:9876 --wait 5m")
public final class CheckTakeoverCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--wait",
            paramLabel = "time",
            converter = StatusCommand.WaitTime.class,
            description = "Ask again for this long, until the answer is yes.")
    private Duration wait = Duration.ZERO;

    CheckTakeoverCommand() {}

    private record Report(
            boolean mayFollow,
            List<String> nodes,
            List<String> stock,
            List<String> reasons,
            Stream<Difference.Json> differences) {}

    @Override
    public Integer call() throws CliFailure {
        List<HostPort> addresses = ns.addresses().stream().distinct().toList();
        if (addresses.size() < 2) {
            throw new CliFailure(
                    FailureKind.USAGE,
                    "a takeover needs at least two NameServers, and only " + addresses.getFirst()
                            + " is given; give the brokers' whole namesrvAddr, or migrate to new hosts as described in"
                            + " docs/operations/migration.md");
        }
        TakeoverCheck check;
        try (Nodes nodes = ns.connect()) {
            long deadlineNanos = nodes.nanoTime() + wait.toNanos();
            check = TakeoverCheck.of(nodes, addresses);
            while (!check.reasons.isEmpty() && nodes.nanoTime() - deadlineNanos < 0) {
                nodes.pause(POLL_INTERVAL);
                check = TakeoverCheck.of(nodes, addresses);
            }
        }
        print(check);
        return check.reasons.isEmpty() ? 0 : 1;
    }

    private void print(TakeoverCheck check) {
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    new Report(
                            check.reasons.isEmpty(),
                            Json.texts(check.nodes),
                            Json.texts(check.stock),
                            check.reasons,
                            check.differences.stream().map(Difference.Json::new)));
        } else {
            Difference.print(check.differences, ns.out());
            ns.print((check.reasons.isEmpty() ? "yes, the next host may follow" : "no, leave the next host as it is")
                    + " (nodes: " + listed(check.nodes) + "; stock: " + listed(check.stock) + ")");
        }
        check.warnings.forEach(warning -> ns.note("warning: " + warning));
        check.reasons.forEach(ns::note);
    }

    private static String listed(List<HostPort> addresses) {
        return addresses.isEmpty() ? "none" : String.join(", ", Json.texts(addresses));
    }
}
