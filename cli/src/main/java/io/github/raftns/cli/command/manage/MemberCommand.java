package io.github.raftns.cli.command.manage;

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
public final class MemberCommand {
    MemberCommand() {}
}
