package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.HttpFallback;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.wire.ClusterSummary;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code ns member list}, which shows the members and the leader. */
@Command(
        name = "list",
        description = "Shows the members, the leader, and how many more failures the cluster tolerates.",
        footer = "  ns member list")
final class MemberListCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Mixin
    private HttpFallback http;

    MemberListCommand() {}

    @Override
    public Integer call() throws CliFailure {
        NsContext ns = admin.ns();
        ClusterSummary cluster;
        try (AdminCaller caller = admin.open(http.addresses(ns.addresses()))) {
            cluster = caller.members();
        }
        if (ns.json()) {
            Json.print(ns.out(), new Summaries.ClusterJson(cluster));
        } else {
            Summaries.print(ns, cluster);
        }
        return 0;
    }
}
