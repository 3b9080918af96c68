package io.github.raftns.cli.command.verify;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.wire.RecountReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns verify}, which checks that all nodes hold the same state. */
@Command(
        name = "verify",
        description = {
            "Compares the state digests of all nodes at one common index.",
            "Exits with 1 when they differ or a node cannot be asked."
        },
        footer = "  ns verify --deep")
public final class VerifyCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--deep",
            description = "Also recompute each node's digest at a marker in the log, from its stored rows and from its "
                    + "in-memory view, and name every row that differs.")
    private boolean deep;

    VerifyCommand() {}

    @Override
    public Integer call() throws CliFailure {
        CommonDigest common;
        DeepComparison recounted = null;
        try (Nodes nodes = ns.connect()) {
            common = CommonDigest.find(nodes, ns);
            if (deep) {
                recounted = DeepComparison.run(nodes, common.clusterStatus());
            }
        }
        List<String> problems = problems(common, recounted);
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    new Report(
                            problems.isEmpty(),
                            common.index(),
                            common.digests().entrySet().stream()
                                    .map(each -> new DigestJson(each.getKey(), each.getValue())),
                            recounted == null ? null : new DeepJson(recounted),
                            problems));
        } else {
            print(common, recounted);
            if (problems.isEmpty()) {
                ns.print("equal on " + common.digests().size() + " nodes");
            }
        }
        problems.forEach(ns::note);
        common.clusterStatus().nonMemberNotes().forEach(ns::note);
        return problems.isEmpty() ? 0 : 1;
    }

    private static List<String> problems(CommonDigest common, DeepComparison recounted) {
        List<String> problems = new ArrayList<>();
        common.clusterStatus()
                .absent()
                .forEach(node -> problems.add(node.name() + " cannot be asked: " + node.problem()));
        common.clusterStatus().mixedClusters().ifPresent(problems::add);
        boolean majority =
                Majority.of(common.digests(), ClusterStatus.Present::voter).isPresent();
        for (ClusterStatus.Present node : Majority.odd(common.digests(), ClusterStatus.Present::voter)) {
            problems.add(node.name() + " differs at index " + common.index() + ": digest "
                    + common.digests().get(node) + (majority ? "" : ", and no majority"));
        }
        if (recounted != null) {
            problems.addAll(recounted.problems());
            problems.addAll(recounted.findings());
        }
        return problems;
    }

    private void print(CommonDigest common, DeepComparison recounted) {
        ns.print("index " + common.index());
        Table digests = new Table("NODE", "ADDRESS", "DIGEST");
        common.digests().forEach((node, digest) -> digests.row(node.id(), node.address(), digest));
        digests.printTo(ns.out());
        if (recounted != null) {
            ns.print("recounted at index " + recounted.index());
            Table recounts = new Table("NODE", "RUNNING", "ROWS", "VIEW");
            recounted
                    .recounts()
                    .forEach((node, recount) -> recounts.row(
                            node.id(), recount.getRunningDigest(), recount.getRowsDigest(), recount.getViewDigest()));
            recounts.printTo(ns.out());
        }
    }

    private record Report(
            boolean equal,
            long index,
            Stream<DigestJson> nodes,
            @JsonInclude(Include.NON_NULL) DeepJson deep,
            List<String> problems) {}

    private record DigestJson(String node, String address, String digest) {
        DigestJson(ClusterStatus.Present node, String digest) {
            this(node.id(), node.address().toString(), digest);
        }
    }

    private record DeepJson(long index, Stream<RecountJson> nodes, Stream<RowJson> rows) {
        DeepJson(DeepComparison deep) {
            this(
                    deep.index(),
                    deep.recounts().entrySet().stream().map(each -> new RecountJson(each.getKey(), each.getValue())),
                    deep.rows().stream().map(RowJson::new));
        }
    }

    private record RecountJson(String node, String running, String rows, String view) {
        RecountJson(ClusterStatus.Present node, RecountReply recount) {
            this(node.id(), recount.getRunningDigest(), recount.getRowsDigest(), recount.getViewDigest());
        }
    }

    private record RowJson(String key, Stream<OddJson> odd) {
        RowJson(DeepComparison.DifferingRow row) {
            this(
                    row.key(),
                    row.odd().stream()
                            .map(holder -> new OddJson(
                                    holder.node().id(),
                                    holder.source().toString(),
                                    row.held().get(holder))));
        }
    }

    private record OddJson(String node, String source, String digest) {}
}
