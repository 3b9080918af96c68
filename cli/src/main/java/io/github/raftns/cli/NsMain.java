package io.github.raftns.cli;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.LogSetup;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.cli.command.address.AddressCommand;
import io.github.raftns.cli.command.brokers.BrokersCommand;
import io.github.raftns.cli.command.brokers.DrainCommand;
import io.github.raftns.cli.command.brokers.UndrainCommand;
import io.github.raftns.cli.command.compare.CompareCommand;
import io.github.raftns.cli.command.config.ConfigCommand;
import io.github.raftns.cli.command.events.EventsCommand;
import io.github.raftns.cli.command.failover.FailoverCommand;
import io.github.raftns.cli.command.inspect.InspectCommand;
import io.github.raftns.cli.command.kv.ImportKvCommand;
import io.github.raftns.cli.command.kv.KvCommand;
import io.github.raftns.cli.command.manage.BackupCommand;
import io.github.raftns.cli.command.manage.KeygenCommand;
import io.github.raftns.cli.command.manage.LeaderCommand;
import io.github.raftns.cli.command.manage.MemberCommand;
import io.github.raftns.cli.command.manage.NewMember;
import io.github.raftns.cli.command.manage.RecoverCommand;
import io.github.raftns.cli.command.manage.UpgradeCommand;
import io.github.raftns.cli.command.proxy.ProxyCommand;
import io.github.raftns.cli.command.routes.ExplainCommand;
import io.github.raftns.cli.command.routes.RouteCommand;
import io.github.raftns.cli.command.routes.WatchCommand;
import io.github.raftns.cli.command.status.ClientsCommand;
import io.github.raftns.cli.command.status.StatusCommand;
import io.github.raftns.cli.command.status.StatusWait;
import io.github.raftns.cli.command.topics.TopicsCommand;
import io.github.raftns.cli.command.verify.VerifyCommand;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;

/**
 * Runs the command line {@code ns}. The exit code is 0 if nothing is wrong, 1 for a finding or a failure, and 2 for
 * wrong usage. The help of a command lists any other codes that it uses.
 */
@Command(
        name = "ns",
        description = "Administers a raftns cluster.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = NsMain.VersionFromJar.class,
        synopsisSubcommandLabel = "COMMAND",
        abbreviateSynopsis = true,
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done, nothing is wrong",
            "1:something is wrong, or it could not be done; stderr says what",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ns status", "  ns -n ns-1:9876,ns-2:9876 explain TopicTest"},
        subcommands = {
            StatusCommand.class,
            BrokersCommand.class,
            ClientsCommand.class,
            TopicsCommand.class,
            RouteCommand.class,
            ExplainCommand.class,
            EventsCommand.class,
            WatchCommand.class,
            ConfigCommand.class,
            KvCommand.class,
            AddressCommand.class,
            DrainCommand.class,
            UndrainCommand.class,
            FailoverCommand.class,
            VerifyCommand.class,
            KeygenCommand.class,
            MemberCommand.class,
            LeaderCommand.class,
            BackupCommand.class,
            RecoverCommand.class,
            InspectCommand.class,
            UpgradeCommand.class,
            ImportKvCommand.class,
            CompareCommand.class,
            ProxyCommand.class,
            CompletionCommand.class,
            HelpCommand.class,
            VersionCommand.class
        })
public final class NsMain extends NsContext {
    NsMain() {}

    public static void main(String[] args) {
        LogSetup.forCommands();
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int code = run(out, err, args);
        out.flush();
        err.flush();
        System.exit(code);
    }

    /** Runs a command and returns its exit code, without ending the process. */
    public static int run(PrintWriter out, PrintWriter err, String... args) {
        CommandLine line = commandLine(out, err);
        line.setHelpSectionKeys(withCommandsFirst(line.getHelpSectionKeys()));
        Stream.of("keygen", "inspect", "completion", "help", "version")
                .map(line.getSubcommands()::get)
                .forEach(NsMain::hideNetworkOptions);
        if (args.length == 0) {
            line.usage(err);
            return CommandLine.ExitCode.USAGE;
        }
        return line.execute(args);
    }

    /** A command that asks no node still accepts these options, so that an alias of ns may always give them. */
    private static void hideNetworkOptions(CommandLine command) {
        List<OptionSpec> shown = command.getCommandSpec().options().stream()
                .filter(option -> !option.inherited() || option.longestName().matches("--(json|help|version)"))
                .toList();
        command.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> help.optionListExcludingGroups(shown));
    }

    private static List<String> withCommandsFirst(List<String> sections) {
        List<String> commands =
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        List<String> reordered = new ArrayList<>(sections);
        reordered.removeAll(commands);
        reordered.addAll(reordered.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING), commands);
        return reordered;
    }

    static CommandLine commandLine(PrintWriter out, PrintWriter err) {
        return new CommandLine(new NsMain())
                .registerConverter(KvNamespace.class, text -> Converters.converted(text, KvNamespace::new))
                .registerConverter(KvValue.class, text -> Converters.converted(text, KvValue::new))
                .registerConverter(TopicName.class, text -> Converters.converted(text, TopicName::new))
                .registerConverter(BrokerName.class, text -> Converters.converted(text, BrokerName::new))
                .registerConverter(BrokerAddress.class, text -> Converters.converted(text, BrokerAddress::new))
                .registerConverter(Duration.class, text -> Converters.converted(text, Timeouts::parse))
                .registerConverter(NewMember.class, text -> Converters.converted(text, NewMember::parse))
                .registerConverter(int.class, text -> Converters.converted(text, Converters::toInt))
                .registerConverter(long.class, text -> Converters.converted(text, Converters::toLong))
                .registerConverter(boolean.class, text -> Converters.converted(text, Converters::toBoolean))
                .registerConverter(StatusWait.Condition.class, choiceOf(StatusWait.Condition.values()))
                .registerConverter(CompletionCommand.Shell.class, choiceOf(CompletionCommand.Shell.values()))
                .registerConverter(StoreKind.class, choiceOf(StoreKind.values()))
                .setExpandAtFiles(false) // a name may start with @
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler((wrong, given) -> {
                    err.println("ns: " + Printable.of(UsageErrors.of(wrong)));
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((fault, command, parsed) -> {
                    if (fault instanceof CliFailure failure) {
                        failure.details().forEach(line -> err.println("ns: " + Printable.of(line)));
                    }
                    if (fault instanceof CliFailure
                            || fault instanceof TopicsFailure
                            || fault instanceof NameServerException) {
                        err.println("ns: " + Printable.of(describe(fault)));
                        return command.getCommandSpec().exitCodeOnExecutionException();
                    }
                    throw fault;
                });
    }

    private static String describe(Exception fault) {
        return fault instanceof NameServerException failed ? NodeFailure.describe(failed) : fault.getMessage();
    }

    private static <T> CommandLine.ITypeConverter<T> choiceOf(T[] choices) {
        return text -> Converters.converted(text, name -> Converters.oneOf(name, choices));
    }

    /** Reads the version that the build wrote into the jar. */
    static final class VersionFromJar implements IVersionProvider {
        VersionFromJar() {}

        @Override
        public String[] getVersion() {
            String version = NsMain.VersionFromJar.class.getPackage().getImplementationVersion();
            return new String[] {"ns " + (version == null ? "(not run from its jar)" : version)};
        }
    }
}
