package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.FinalizeUpgrade;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code ns upgrade finalize}, which raises the cluster's feature level. */
@Command(
        name = "finalize",
        description = "Raises the feature level to the highest that every member supports. Releases that do not support"
                + " it can no longer run in the cluster.",
        footer = "  ns upgrade finalize")
final class UpgradeFinalizeCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    UpgradeFinalizeCommand() {}

    @Override
    public Integer call() throws CliFailure {
        AdminRequest request = AdminRequest.newBuilder()
                .setFinalizeUpgrade(FinalizeUpgrade.getDefaultInstance())
                .build();
        try (AdminCaller caller = admin.open()) {
            Summaries.printDone(admin.ns(), caller.call(request).done());
        }
        return 0;
    }
}
