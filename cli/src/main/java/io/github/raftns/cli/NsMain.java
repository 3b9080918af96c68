package io.github.raftns.cli;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.LogSetup;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.PrintedNames;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.cli.command.manage.NewMember;
import io.github.raftns.cli.command.status.StatusWait;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/**
 * Runs the command line {@code ns}. The exit code is 0 if nothing is wrong, 1 for a finding or a failure, and 2 for
 * wrong usage. The help of a command lists any other codes that it uses. With {@code --json}, any other code than 0
 * comes with the kind of the failure, which no command has to print itself.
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
        footer = {"  ns status", "  ns -n ns-1:9876,ns-2:9876 explain TopicTest"})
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
        if (args.length == 0) {
            commandLine(out, err).usage(err);
            return CommandLine.ExitCode.USAGE;
        }
        if (!asksForJson(args)) {
            CommandLine line = commandLine(out, err);
            int code = line.execute(args);
            line.<NsMain>getCommand().remindOfOptions(line.getParseResult());
            return code;
        }
        try (JsonOutput output = new JsonOutput(out, err)) {
            CommandLine line = commandLine(output.out(), output.err());
            int code = line.execute(args);
            if (code != 0) {
                output.add(line.<NsMain>getCommand().failure());
            }
            return code;
        }
    }

    /** Reads the arguments itself, because the parser may stop at a mistake before it comes to {@code --json}. */
    private static boolean asksForJson(String[] args) {
        return Stream.of(args)
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.equals("--json") || word.startsWith("--json="))
                .reduce((_, later) -> later)
                .filter(word -> word.matches("--json(=(?i:true))?"))
                .isPresent();
    }

    /**
     * Tells a user at a terminal that an advised command lacks the options that chose this cluster, and so may reach
     * another. {@code bin/ns} sets {@code ns.columns} only there. A script keeps the failure as its last line.
     */
    private void remindOfOptions(ParseResult parsed) {
        if (!hasAdvised() || System.getProperty("ns.columns") == null) {
            return;
        }
        List<String> given = Stream.iterate(parsed, Objects::nonNull, ParseResult::subcommand)
                .flatMap(command -> command.matchedOptions().stream())
                .filter(option -> option.scopeType() == ScopeType.INHERIT)
                .map(option -> option.longestName().replace("--namesrvAddr", "--address"))
                .filter(name -> !name.equals("--timeout"))
                .distinct()
                .toList();
        if (!given.isEmpty()) {
            note("give an advised command the same " + String.join(", ", given) + " as this one");
        }
    }

    private static void arrangeHelp(CommandLine line) {
        line.setHelpSectionKeys(withCommandsFirst(line.getHelpSectionKeys()));
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::listAll);
        Stream.of("keygen", "inspect", "completion", "help", "version")
                .map(line.getSubcommands()::get)
                .forEach(NsMain::hideNetworkOptions);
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
        NsMain ns = new NsMain();
        CommandLine line = CommandGroup.addAllTo(new CommandLine(ns));
        arrangeHelp(line);
        return line.registerConverter(KvNamespace.class, text -> Converters.name(text, KvNamespace::new))
                .registerConverter(KvValue.class, text -> Converters.converted(text, KvValue::new))
                .registerConverter(TopicName.class, text -> Converters.name(text, TopicName::new))
                .registerConverter(BrokerName.class, text -> Converters.name(text, BrokerName::new))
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
                .setParameterExceptionHandler((wrong, _) -> {
                    ns.report(new CliFailure(FailureKind.USAGE, UsageErrors.of(wrong)));
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionStrategy(ns::execute)
                .setExecutionExceptionHandler((fault, command, _) -> {
                    switch (fault) {
                        case CliFailure failure -> ns.report(failure);
                        case TopicsFailure failure -> ns.report(new CliFailure(failure.kind(), failure.getMessage()));
                        case NameServerException failure -> ns.report(NodeFailure.ofClient(failure));
                        default -> {
                            ns.explainExit(new CliFailure(fault.toString()));
                            throw fault; // picocli prints its stack
                        }
                    }
                    return command.getCommandSpec().exitCodeOnExecutionException();
                });
    }

    private int execute(ParseResult parsed) {
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        CommandLine command = parsed.asCommandLineList().getLast();
        try {
            new PrintedNames(this).resolveIn(parsed);
        } catch (CliFailure failure) {
            throw new CommandLine.ExecutionException(command, failure.getMessage(), failure);
        }
        int code = new CommandLine.RunLast().execute(parsed);
        // A command that has a code of its own for failures, as compare has, keeps 1 for what it finds.
        if (code != CommandLine.ExitCode.SOFTWARE
                && code == command.getCommandSpec().exitCodeOnExecutionException()
                && !hasFailure()) {
            explainExit(new CliFailure("the command could not be done; standard error says why"));
        }
        return code;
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
