package io.github.raftns.client.cli;

import picocli.CommandLine.Command;

/** Groups the commands under {@code ns upgrade}. */
@Command(
        name = "upgrade",
        description = "Shows and raises the cluster's feature level.",
        subcommands = {UpgradeStatusCommand.class, UpgradeFinalizeCommand.class},
        footer = "  ns upgrade status")
final class UpgradeCommand {
    UpgradeCommand() {}
}
