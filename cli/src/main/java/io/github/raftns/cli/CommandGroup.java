package io.github.raftns.cli;

import io.github.raftns.cli.command.address.AddressCommand;
import io.github.raftns.cli.command.brokers.BrokersCommand;
import io.github.raftns.cli.command.brokers.DrainCommand;
import io.github.raftns.cli.command.brokers.UndrainCommand;
import io.github.raftns.cli.command.compare.CheckTakeoverCommand;
import io.github.raftns.cli.command.compare.CompareCommand;
import io.github.raftns.cli.command.config.ConfigCommand;
import io.github.raftns.cli.command.events.EventsCommand;
import io.github.raftns.cli.command.failover.FailoverCommand;
import io.github.raftns.cli.command.inspect.InspectCommand;
import io.github.raftns.cli.command.kv.ExportKvCommand;
import io.github.raftns.cli.command.kv.ImportKvCommand;
import io.github.raftns.cli.command.kv.KvCommand;
import io.github.raftns.cli.command.manage.BackupCommand;
import io.github.raftns.cli.command.manage.KeygenCommand;
import io.github.raftns.cli.command.manage.LeaderCommand;
import io.github.raftns.cli.command.manage.MemberCommand;
import io.github.raftns.cli.command.manage.RecoverCommand;
import io.github.raftns.cli.command.manage.UpgradeCommand;
import io.github.raftns.cli.command.proxy.ProxyCommand;
import io.github.raftns.cli.command.restart.CanRestartCommand;
import io.github.raftns.cli.command.routes.ExplainCommand;
import io.github.raftns.cli.command.routes.RouteCommand;
import io.github.raftns.cli.command.routes.WatchCommand;
import io.github.raftns.cli.command.status.ClientsCommand;
import io.github.raftns.cli.command.status.LookupsCommand;
import io.github.raftns.cli.command.status.StatusCommand;
import io.github.raftns.cli.command.topics.TopicsCommand;
import io.github.raftns.cli.command.verify.VerifyCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/**
 * Lists the commands of {@code ns} by task, as {@code ns --help} shows them. To add a command, name its class in one of
 * the groups.
 */
enum CommandGroup {
    DIAGNOSE(
            "Commands to find out what is wrong",
            StatusCommand.class,
            ExplainCommand.class,
            EventsCommand.class,
            ClientsCommand.class,
            LookupsCommand.class),
    LOOK(
            "To look at brokers and routes",
            BrokersCommand.class,
            TopicsCommand.class,
            RouteCommand.class,
            WatchCommand.class),
    BROKERS(
            "To manage brokers and hosts",
            CanRestartCommand.class,
            DrainCommand.class,
            UndrainCommand.class,
            FailoverCommand.class,
            AddressCommand.class),
    SETTINGS("To read and change settings", ConfigCommand.class, KvCommand.class),
    NODES(
            "To manage the nodes",
            KeygenCommand.class,
            MemberCommand.class,
            LeaderCommand.class,
            UpgradeCommand.class,
            VerifyCommand.class),
    RECOVER("To back up and recover", BackupCommand.class, InspectCommand.class, RecoverCommand.class),
    MIGRATE(
            "To migrate from RocketMQ's NameServers",
            CheckTakeoverCommand.class,
            CompareCommand.class,
            ImportKvCommand.class,
            ExportKvCommand.class),
    OTHER("Other commands", ProxyCommand.class, CompletionCommand.class, HelpCommand.class, VersionCommand.class);

    private final String heading;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Class<?>> commands;

    CommandGroup(String heading, Class<?>... commands) {
        this.heading = heading;
        this.commands = List.of(commands);
    }

    static CommandLine addAllTo(CommandLine ns) {
        for (CommandGroup group : values()) {
            group.commands.forEach(ns::addSubcommand);
        }
        return ns;
    }

    /** Returns the part of the help that lists the commands. Names are padded, so that all groups are aligned. */
    static String listAll(Help help) {
        int width = help.subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElseThrow();
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : values()) {
            Map<String, String> rows = new LinkedHashMap<>();
            help.subcommands().forEach((name, command) -> {
                if (group.commands.contains(command.commandSpec().userObject().getClass())) {
                    rows.put(
                            name + " ".repeat(width - name.length()),
                            command.commandSpec().usageMessage().description()[0]);
                }
            });
            text.append(help.createHeading("%n%s:%n", group.heading)).append(help.createTextTable(rows));
        }
        return text.toString();
    }
}
