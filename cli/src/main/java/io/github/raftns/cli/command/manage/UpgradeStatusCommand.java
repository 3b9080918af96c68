package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code ns upgrade status}, which shows the feature level and what each member supports. */
@Command(
        name = "status",
        description =
                "Shows the feature level, each member's release and supported level, and whether finalizing is due.",
        footer = "  ns upgrade status")
final class UpgradeStatusCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    UpgradeStatusCommand() {}

    @Override
    public Integer call() throws CliFailure {
        NsContext ns = admin.ns();
        ClusterSummary cluster;
        try (AdminCaller caller = admin.open()) {
            cluster = caller.members();
        }
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    new Report(
                            cluster.getFeatureLevel(),
                            cluster.getSupportedFeatureLevel(),
                            due(cluster),
                            Summaries.members(cluster).stream()
                                    .map(MemberJson::new)
                                    .toList()));
            return 0;
        }
        Table table = new Table("NODE", "RELEASE", "SUPPORTED LEVEL", "STATE");
        for (MemberSummary member : Summaries.members(cluster)) {
            int level = member.getSupportedFeatureLevel();
            table.row(
                    member.getNodeId(),
                    member.getVersion(),
                    level == 0 ? "" : String.valueOf(level),
                    member.getState());
        }
        table.printTo(ns.out());
        ns.print("feature level: " + cluster.getFeatureLevel());
        ns.print(advice(cluster));
        return 0;
    }

    private static boolean due(ClusterSummary cluster) {
        return cluster.getSupportedFeatureLevel() > cluster.getFeatureLevel();
    }

    private static String advice(ClusterSummary cluster) {
        if (due(cluster)) {
            return "finalizing is due: every member supports level " + cluster.getSupportedFeatureLevel()
                    + "; run 'ns upgrade finalize'";
        }
        if (cluster.getSupportedFeatureLevel() == 0) {
            return "finalizing is not possible while a member does not answer";
        }
        boolean begun = cluster.getMembersList().stream()
                .anyMatch(member -> member.getSupportedFeatureLevel() > cluster.getFeatureLevel());
        return begun
                ? "finalizing is not due: upgrade the other members first"
                : "finalizing is not due: no member supports a higher level";
    }

    private record Report(int featureLevel, int supportedFeatureLevel, boolean finalizeDue, List<MemberJson> members) {}

    private record MemberJson(String node, String version, int supportedFeatureLevel, String state) {
        MemberJson(MemberSummary member) {
            this(
                    member.getNodeId(),
                    Json.orNull(member.getVersion()),
                    member.getSupportedFeatureLevel(),
                    member.getState());
        }
    }
}
