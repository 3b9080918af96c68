package io.github.raftns.cli.command.manage;

import picocli.CommandLine.Command;

/** Groups the commands under {@code ns leader}. */
@Command(
        name = "leader",
        description = "Moves the leadership.",
        subcommands = LeaderTransferCommand.class,
        footer = "  ns leader transfer")
public final class LeaderCommand {
    LeaderCommand() {}
}
