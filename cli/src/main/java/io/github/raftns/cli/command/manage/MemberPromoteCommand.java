package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.PromoteMember;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code ns member promote}, which makes a replica a voter. */
@Command(
        name = "promote",
        description = "Makes a replica a voter, and waits until it votes.",
        footer = "  ns member promote 5")
final class MemberPromoteCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Parameters(paramLabel = "ID", description = "The replica's node id.")
    private String id;

    MemberPromoteCommand() {}

    @Override
    public Integer call() throws CliFailure {
        AdminRequest request = AdminRequest.newBuilder()
                .setPromoteMember(PromoteMember.newBuilder().setNodeId(id))
                .build();
        try (AdminCaller caller = admin.open()) {
            Summaries.printDone(admin.ns(), caller.call(request).done());
        }
        return 0;
    }
}
