package io.github.raftns.client.cli;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeView;
import io.github.raftns.client.node.NodeConnection;
import io.github.raftns.client.node.NodeConnector;
import io.github.raftns.client.topics.TopicsFailure;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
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
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * Runs the command line {@code ns}, and holds its common options. The exit code is 0 if nothing is wrong, 1 for a
 * finding or a failure (with one line on stderr), and 2 for wrong usage.
 */
@Command(
        name = "ns",
        description = "Administers a raftns cluster.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = VersionFromJar.class,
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
            KvCommand.class,
            AddressCommand.class,
            DrainCommand.class,
            UndrainCommand.class,
            FailoverCommand.class,
            VerifyCommand.class,
            MemberCommand.class,
            LeaderCommand.class,
            BackupCommand.class,
            RecoverCommand.class,
            InspectCommand.class,
            UpgradeCommand.class,
            ImportKvCommand.class,
            CompareCommand.class,
            ProxyCommand.class,
            CompletionCommand.class
        })
public final class NsMain {
    /** A call of the native client may try this many nodes, each for as long as {@code --timeout} allows. */
    private static final int TIMEOUTS_PER_CALL = 3;

    @Option(
            names = {"-n", "--address", "--namesrvAddr"},
            scope = ScopeType.INHERIT,
            paramLabel = "host:port",
            converter = ListConverter.AddressArguments.class,
            defaultValue = "${env:NAMESRV_ADDR:-127.0.0.1:9876;127.0.0.1:9877;127.0.0.1:9878}",
            description = "Some nodes, separated by commas or semicolons; the default port is 9876, and the other nodes"
                    + " are discovered. Or one source of"
                    + " addresses:%ndns:///name:port, or%nhttp://host:port/path of a page with such a list."
                    + "%nDefault: NAMESRV_ADDR, or else the local cluster:%n127.0.0.1:9876, 9877 and 9878")
    private List<AddressArgument> places;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON instead of a table.")
    private boolean json;

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "time",
            defaultValue = "3s",
            description = "Timeout of one request to one node, such as 3s or 500ms. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Mixin
    private SecurityOptions security;

    @Spec
    private CommandSpec spec;

    private List<HostPort> addresses = List.of();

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

    /** What {@link #main} does but for the end of the process. */
    static int run(PrintWriter out, PrintWriter err, String... args) {
        CommandLine line = commandLine(out, err);
        line.setHelpSectionKeys(withCommandsFirst(line.getHelpSectionKeys()));
        Stream.of("inspect", "completion").map(line.getSubcommands()::get).forEach(NsMain::hideNetworkOptions);
        if (args.length == 0) {
            line.usage(err);
            return CommandLine.ExitCode.USAGE;
        }
        // An argument such as @options stands for the words in that file, but a key or value may start with @ too.
        boolean isKv = Stream.of(args)
                .filter(line.getSubcommands()::containsKey)
                .limit(1)
                .anyMatch("kv"::equals);
        return line.setExpandAtFiles(!isKv).execute(args);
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
                .registerConverter(KvNamespace.class, text -> converted(text, KvNamespace::new))
                .registerConverter(KvValue.class, text -> converted(text, KvValue::new))
                .registerConverter(TopicName.class, text -> converted(text, TopicName::new))
                .registerConverter(BrokerName.class, text -> converted(text, BrokerName::new))
                .registerConverter(BrokerAddress.class, text -> converted(text, BrokerAddress::new))
                .registerConverter(Duration.class, text -> converted(text, Timeouts::parse))
                .registerConverter(NewMember.class, text -> converted(text, NewMember::parse))
                .registerConverter(int.class, text -> converted(text, Converters::toInt))
                .registerConverter(long.class, text -> converted(text, Converters::toLong))
                .registerConverter(boolean.class, text -> converted(text, Converters::toBoolean))
                .registerConverter(StatusWait.Condition.class, choiceOf(StatusWait.Condition.values()))
                .registerConverter(CompletionCommand.Shell.class, choiceOf(CompletionCommand.Shell.values()))
                .registerConverter(StoreKind.class, choiceOf(StoreKind.values()))
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler((wrong, given) -> {
                    err.println("ns: " + Printable.of(Suggestions.usage(wrong)));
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
        return text -> converted(text, name -> Converters.oneOf(name, choices));
    }

    /** picocli shows the message of this exception alone, and of any other its class too. */
    static <T> T converted(String text, Function<String, T> form) {
        try {
            return form.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw new CommandLine.TypeConversionException(wrong.getMessage());
        }
    }

    /**
     * The nodes as given, each once; where they must be looked up, as they are found at the first call.
     *
     * @throws CliFailure when none is found
     */
    List<HostPort> addresses() throws CliFailure {
        if (addresses.isEmpty()) {
            Optional<String> discoveryAddress = discoveryAddress();
            addresses = discoveryAddress.isPresent()
                    ? lookUp(discoveryAddress.get())
                    : places.stream()
                            .flatMap(place -> place.node().stream())
                            .distinct()
                            .toList();
        }
        return addresses;
    }

    /** Asks the DNS name or the page again. If that fails, {@link #addresses} stays as it was. */
    void lookUpAgain() throws CliFailure {
        Optional<String> discoveryAddress = discoveryAddress();
        if (discoveryAddress.isPresent()) {
            addresses = lookUp(discoveryAddress.get());
        }
    }

    /**
     * What names the nodes, for a native client; empty when they are given themselves.
     *
     * @throws CliFailure when there is more beside it
     */
    Optional<String> discoveryAddress() throws CliFailure {
        Optional<AddressArgument> named =
                places.stream().filter(place -> place.node().isEmpty()).findFirst();
        if (named.isPresent() && places.size() > 1) {
            throw new CliFailure(
                    "'" + named.get().text() + "' names all nodes; no other address can be given beside it");
        }
        return named.map(AddressArgument::text);
    }

    private List<HostPort> lookUp(String place) throws CliFailure {
        try (NameServerClient client = NameServerClient.start(
                security().applyTo(ClientOptions.of(place).withTimeout(timeout)))) {
            String problem = probe(client).orElse("it names none");
            List<HostPort> found =
                    client.cluster().nodes().stream().map(NodeView::address).toList();
            if (found.isEmpty()) {
                throw new CliFailure("no node is found at " + place + ": " + problem);
            }
            return found;
        }
    }

    /** Sends any read to the cluster. Returns why no node answers, or nothing if one does. */
    static Optional<String> probe(NameServerClient client) {
        try {
            client.kv("raftns", "anybody");
            return Optional.empty();
        } catch (NameServerException nobody) {
            return Optional.of(nobody.getMessage())
                    .filter(problem -> nobody.reason() != NameServerException.Reason.REFUSED);
        }
    }

    Duration timeout() {
        return timeout;
    }

    boolean json() {
        return json;
    }

    SecurityOptions.Loaded security() throws CliFailure {
        return security.load();
    }

    Nodes connect() throws CliFailure {
        return new Nodes(new NodeConnector(timeout, security().tls(), security().credentials()));
    }

    /**
     * Returns the options of a native client for the cluster.
     *
     * @throws CliFailure when no node answers now, which the client would report only after all its retries
     */
    ClientOptions clientOptions() throws CliFailure {
        try (Nodes nodes = connect()) {
            FirstAnswer.of(this, nodes, addresses(), NodeConnection::status);
        }
        String listed = addresses().stream().map(HostPort::toString).collect(Collectors.joining(","));
        return security()
                .applyTo(ClientOptions.of(discoveryAddress().orElse(listed))
                        .withTimeout(timeout.multipliedBy(TIMEOUTS_PER_CALL)));
    }

    /** Returns whether a write to the output has failed, as it does once the reader of a pipe has gone. */
    boolean outputClosed() {
        return out().checkError();
    }

    /** For what is fit to be printed: a {@link Table}, JSON. */
    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** A line of output; one only, and nothing but text, whoever chose the names in it. */
    void print(String line) {
        out().println(Printable.of(line));
    }

    /** A line for people, beside the output. */
    void note(String line) {
        spec.commandLine().getErr().println("ns: " + Printable.of(line));
    }
}
