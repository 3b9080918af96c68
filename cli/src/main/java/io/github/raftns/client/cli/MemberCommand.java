package io.github.raftns.client.cli;

import picocli.CommandLine.Command;

/** Groups the commands under {@code ns member}. */
@Command(
        name = "member",
        description = "Lists, adds, removes and promotes the members of the cluster.",
        subcommands = {
            MemberListCommand.class,
            MemberAddCommand.class,
            MemberRemoveCommand.class,
            MemberPromoteCommand.class
        },
        footer = "  ns member list")
final class MemberCommand {
    MemberCommand() {}
}
