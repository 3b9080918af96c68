package io.github.raftns.client.cli;

import picocli.CommandLine.Command;

/** Groups the commands under {@code ns leader}. */
@Command(
        name = "leader",
        description = "Moves the leadership.",
        subcommands = LeaderTransferCommand.class,
        footer = "  ns leader transfer")
final class LeaderCommand {
    LeaderCommand() {}
}
