package io.github.raftns.cli.command.verify;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.JsonGenerator;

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
            DeepComparison comparison = recounted;
            Json.print(ns.out(), json -> write(json, common, comparison, problems));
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

    private static void write(
            JsonGenerator json, CommonDigest common, DeepComparison recounted, List<String> problems) {
        json.writeStartObject();
        json.writeBooleanProperty("equal", problems.isEmpty());
        json.writeNumberProperty("index", common.index());
        json.writeArrayPropertyStart("nodes");
        for (Map.Entry<ClusterStatus.Present, String> entry : common.digests().entrySet()) {
            json.writeStartObject();
            json.writeStringProperty("node", entry.getKey().id());
            json.writeStringProperty("address", entry.getKey().address().toString());
            json.writeStringProperty("digest", entry.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (recounted != null) {
            json.writeName("deep");
            writeDeep(json, recounted);
        }
        json.writeArrayPropertyStart("problems");
        for (String problem : problems) {
            json.writeString(problem);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeDeep(JsonGenerator json, DeepComparison recounted) {
        json.writeStartObject();
        json.writeNumberProperty("index", recounted.index());
        json.writeArrayPropertyStart("nodes");
        for (var entry : recounted.recounts().entrySet()) {
            json.writeStartObject();
            json.writeStringProperty("node", entry.getKey().id());
            json.writeStringProperty("running", entry.getValue().getRunningDigest());
            json.writeStringProperty("rows", entry.getValue().getRowsDigest());
            json.writeStringProperty("view", entry.getValue().getViewDigest());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("rows");
        for (DeepComparison.DifferingRow row : recounted.rows()) {
            json.writeStartObject();
            json.writeStringProperty("key", row.key());
            json.writeArrayPropertyStart("odd");
            for (DeepComparison.Holder odd : row.odd()) {
                json.writeStartObject();
                json.writeStringProperty("node", odd.node().id());
                json.writeStringProperty("source", odd.source().toString());
                json.writeStringProperty("digest", row.held().get(odd));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
