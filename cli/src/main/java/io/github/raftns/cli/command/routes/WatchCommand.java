package io.github.raftns.cli.command.routes;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.SystemTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns watch}, which prints route changes as they happen, and goes on if a node fails. */
@Command(
        name = "watch",
        description = "Prints route changes as they happen, until Ctrl-C. With --json, one object a line.",
        footer = {"  ns watch", "  ns watch TopicTest Orders --json"})
public final class WatchCommand implements Callable<Integer> {
    private static final long OUTPUT_CHECK_MILLIS = 250;

    @ParentCommand
    private NsContext ns;

    @Parameters(
            paramLabel = "TOPIC",
            arity = "0..*",
            description = "The topics, which need not exist; their present routes come first. Default: all topics.")
    private List<TopicName> parameters = new ArrayList<>();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            split = ",",
            description = "The same, as an option.")
    private List<TopicName> topicOptions = new ArrayList<>();

    WatchCommand() {}

    @Override
    public Integer call() throws CliFailure, InterruptedException {
        List<TopicName> topics =
                Stream.concat(parameters.stream(), topicOptions.stream()).toList();
        // The main thread prints. The client hands over the next update only when the last one is done.
        BlockingQueue<Runnable> printing = new LinkedBlockingQueue<>();
        ClientOptions options = ns.clientOptions().withListener(notes(line -> printing.add(() -> ns.note(line))));
        try (SystemTime time = new SystemTime("ns-watch-timer");
                NameServerClient client = NameServerClient.start(options)) {
            RouteChangePrinter printer = new RouteChangePrinter(ns, topics.isEmpty(), time::millis);
            if (topics.isEmpty()) {
                client.watchAll(printer, printing::add);
            } else {
                client.watch(topics.stream().map(TopicName::value).toList(), printer, printing::add);
            }
            while (!ns.outputClosed()) {
                Runnable next = printing.poll(OUTPUT_CHECK_MILLIS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    next.run();
                }
            }
        }
        return 0;
    }

    private static ClusterListener notes(Consumer<String> note) {
        return new ClusterListener() {
            @Override
            public void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
                if (before.isUsable() != now.isUsable()) {
                    note.accept(node + (now.isUsable() ? " answers again" : " is down: " + reason));
                }
            }

            @Override
            public void clusterReplaced(String formerId, String id) {
                note.accept("the cluster has a new history, as after a restore; the differences follow");
            }
        };
    }
}
