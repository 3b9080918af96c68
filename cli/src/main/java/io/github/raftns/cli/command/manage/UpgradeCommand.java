package io.github.raftns.cli.command.manage;

import picocli.CommandLine.Command;

/** Groups the commands under {@code ns upgrade}. */
@Command(
        name = "upgrade",
        description = "Shows and raises the cluster's feature level.",
        subcommands = {UpgradeStatusCommand.class, UpgradeFinalizeCommand.class},
        footer = "  ns upgrade status")
public final class UpgradeCommand {
    UpgradeCommand() {}
}
