package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.TransferLeader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code ns leader transfer}, which moves the leadership to another voter. */
@Command(
        name = "transfer",
        description = "Moves the leadership to another voter, and waits until that one leads.",
        footer = {"  ns leader transfer", "  ns leader transfer 2"})
final class LeaderTransferCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The next leader. Default: the leader chooses.")
    private String id;

    LeaderTransferCommand() {}

    @Override
    public Integer call() throws CliFailure {
        // A retry must name the chosen successor, or the new leader would transfer the leadership again.
        AdminCaller.Repetition withSuccessor = new AdminCaller.Repetition() {
            @Override
            public AdminRequest next(AdminRequest sent, AdminReply reply) {
                return reply.getSuccessor().isEmpty() ? sent : request(reply.getSuccessor());
            }
        };
        try (AdminCaller caller = admin.open()) {
            Summaries.printDone(
                    admin.ns(),
                    caller.call(request(id == null ? "" : id), withSuccessor).done());
        }
        return 0;
    }

    private static AdminRequest request(String successor) {
        return AdminRequest.newBuilder()
                .setTransferLeader(TransferLeader.newBuilder().setNodeId(successor))
                .build();
    }
}
