package io.github.raftns.cli.cluster;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.LogSetup;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.rpc.model.NearNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses and checks the command line of {@code bin/cluster}, and runs its command. The script describes the
 * installation in the system properties {@code cluster.*}.
 */
@Command(
        name = "cluster",
        customSynopsis = "cluster COMMAND [--dir DIR] [--nodes N] [--port BASE] [--secure] [--failover] [--outer]",
        description = {
            "",
            "  start        start every node, wait until all are ready and one leads, print their status and addresses",
            "  stop [I]     stop every node, or node I (SIGTERM; SIGKILL after 30 s)",
            "  status       show each node's status and process",
            "  kill I       kill node I (SIGKILL)",
            "  pause I      freeze node I (SIGSTOP): its connections stay up, nothing is answered",
            "  resume I     resume node I (SIGCONT)",
            "  restart I    stop node I if it runs, start it, wait until it is ready",
            "  log I        print the end of node I's log",
            "  help         print this help",
            "  version      print the version of raftns"
        },
        optionListHeading = "%nOptions%n",
        sortOptions = false,
        usageHelpWidth = 120,
        exitCodeListHeading = "%nClusters with different directories and ports can run side by side.%n%nExit codes%n",
        exitCodeList = {
            "0:success",
            "1:failure; standard error says why. For status: a node is unreachable or unhealthy, or there is no leader",
            "2:wrong usage"
        })
final class ClusterMain implements Callable<Integer> {
    /** Names the commands. */
    enum Action {
        START,
        STOP,
        STATUS,
        KILL,
        PAUSE,
        RESUME,
        RESTART,
        LOG,
        HELP,
        VERSION;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String SEE_HELP = "; see 'cluster --help'";

    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", hidden = true)
    private String command = "";

    @Parameters(index = "1..*", hidden = true)
    private List<String> indexes = List.of();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "the cluster's directory; default data/cluster beside bin/, or, if that is missing and you"
                    + " cannot create it, ~/.local/state/raftns/cluster")
    private Optional<File> directory = Optional.empty();

    @Option(names = "--nodes", paramLabel = "N", description = "number of nodes of a new cluster, 1 to 15; default 3")
    private Optional<Integer> nodes = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "BASE",
            description = "node I of a new cluster listens on BASE+I-1 (Raft: +10000, HTTP: +20000); default 9876")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--secure",
            description = "with start: give a new cluster certificates and an access policy, in DIR/secure, and print"
                    + " the settings for brokers, mqadmin and ns; the cluster stays secured")
    private boolean secure;

    @Option(
            names = "--failover",
            description =
                    "with start: let a new cluster elect the masters of brokers in controller mode, on the ports +50")
    private boolean failover;

    @Option(
            names = "--outer",
            description =
                    "with start: let a new cluster serve clients outside the brokers' network, on the ports +3000")
    private boolean outer;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "how long start and restart wait for readiness; default ${DEFAULT-VALUE}")
    private Duration wait;

    @Option(
            names = {"-f", "--follow"},
            description = "with log: keep printing new lines")
    private boolean follow;

    @SuppressWarnings("UnusedVariable") // picocli acts on it
    @Option(names = "--version", versionHelp = true, description = "print the version of raftns")
    private boolean version;

    @SuppressWarnings("UnusedVariable") // picocli acts on it
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this help")
    private boolean help;

    private ClusterMain(Terminal terminal) {
        this.terminal = terminal;
    }

    public static void main(String[] arguments) {
        LogSetup.forCommands();
        System.exit(
                commandLine(new Terminal(System.getProperty("cluster.name"))).execute(arguments));
    }

    static CommandLine commandLine(Terminal terminal) {
        CommandLine line = new CommandLine(new ClusterMain(terminal));
        line.getCommandSpec().version("cluster " + System.getProperty("cluster.version"));
        return line.registerConverter(Integer.class, ClusterMain::number)
                .registerConverter(Duration.class, Timeouts::parseAny)
                .registerConverter(File.class, ClusterMain::file)
                .setExpandAtFiles(false) // a directory may start with @
                .setOverwrittenOptionsAllowed(true)
                .setPosixClusteredShortOptionsAllowed(false)
                .setParameterExceptionHandler((wrong, given) -> {
                    terminal.fail(describe(wrong));
                    return ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((fault, failed, parsed) -> {
                    terminal.fail(
                            switch (fault) {
                                case CliFailure failure -> failure.getMessage();
                                case FileSystemException file -> file.getFile() + ": " + FileProblems.text(file);
                                case IOException other -> FileProblems.text(other);
                                default -> throw fault;
                            });
                    return ExitCode.SOFTWARE;
                });
    }

    @Override
    public Integer call() throws CliFailure, IOException, InterruptedException {
        Action action = action();
        checkIndexes(action);
        checkOptions(action);
        switch (action) {
            case HELP -> spec.commandLine().usage(spec.commandLine().getOut());
            case VERSION -> terminal.print(spec.version()[0]);
            case START -> new ClusterStart(ClusterDirectory.existingOrNew(path(), asked()), terminal).start(wait);
            default -> {
                return manage(action, ClusterDirectory.existing(path(), asked()));
            }
        }
        return ExitCode.OK;
    }

    private int manage(Action action, ClusterDirectory cluster) throws CliFailure, IOException, InterruptedException {
        ClusterControl control = new ClusterControl(cluster, terminal);
        switch (action) {
            case STOP -> control.stop(indexes.isEmpty() ? Optional.empty() : Optional.of(node(cluster)));
            case KILL -> control.kill(node(cluster));
            case PAUSE -> control.pause(node(cluster));
            case RESUME -> control.resume(node(cluster));
            case RESTART -> new ClusterStart(cluster, terminal).restart(node(cluster), wait);
            case LOG -> control.showLog(node(cluster), follow);
            default -> {
                return control.status();
            }
        }
        return ExitCode.OK;
    }

    private Action action() {
        if (command.isEmpty()) {
            throw wrongUsage("a command is missing");
        }
        List<String> words = Stream.of(Action.values()).map(Action::word).toList();
        if (!words.contains(command)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "unknown command '" + command + "'" + SEE_HELP + NearNames.question(command, words));
        }
        return Action.valueOf(command.toUpperCase(Locale.ROOT));
    }

    private void checkIndexes(Action action) {
        switch (action) {
            case START, STATUS -> {
                if (!indexes.isEmpty()) {
                    throw wrongUsage("'" + command + "' takes no node index (got '" + indexes.getFirst()
                            + "'); 'stop', 'kill' and 'restart' act on one node");
                }
            }
            case STOP -> {
                require(indexes.size() <= 1, "'stop' takes one node index, or none for all nodes");
                require(!indexes.contains(""), "the node index of 'stop' is empty");
            }
            case HELP, VERSION -> {}
            default -> require(indexes.size() == 1, "'" + command + "' needs one node index");
        }
    }

    private void checkOptions(Action action) {
        boolean starts = action == Action.START;
        require(!follow || action == Action.LOG, "--follow applies only to 'log'");
        require(!secure || starts, "--secure applies only to 'start'; a secured cluster stays secured without it");
        require(!failover || starts, "--failover applies only to 'start'; a cluster keeps it without the option");
        require(
                !outer || starts,
                "--outer applies only to 'start'; a cluster keeps its outer ports without the option");
        nodes.ifPresent(count -> requireRange("--nodes", count, 1, ClusterDirectory.NODES_MAX));
        port.ifPresent(base -> requireRange("--port", base, ClusterDirectory.PORT_MIN, ClusterDirectory.PORT_MAX));
    }

    private ClusterDirectory.Asked asked() {
        return new ClusterDirectory.Asked(nodes, port, secure, failover, outer);
    }

    /** Returns the directory without symbolic links, so that all its names lead to the same data directories. */
    private Path path() throws CliFailure, IOException {
        File named = directory.orElse(new File(System.getProperty("cluster.defaultDirectory")));
        if (named.getPath().isEmpty()) {
            throw new CliFailure("neither " + System.getProperty("cluster.installation")
                    + " nor your home directory can be written; name a directory with --dir");
        }
        try {
            Path path = named.getCanonicalFile().toPath(); // still a link if its target is yet to be made
            return Files.isSymbolicLink(path)
                    ? path.resolveSibling(Files.readSymbolicLink(path))
                            .toFile()
                            .getCanonicalFile()
                            .toPath()
                    : path;
        } catch (InvalidPathException unmappable) {
            throw new CliFailure("the locale cannot encode the directory " + named + "; set LC_ALL=C.UTF-8");
        }
    }

    private LocalNode node(ClusterDirectory cluster) {
        String index = indexes.getFirst();
        return cluster.nodes().stream()
                .filter(node -> index.equals(Integer.toString(node.index())))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "there is no node '" + index + "' in " + cluster.path() + "; its nodes are 1 to "
                                + cluster.size()));
    }

    private void requireRange(String option, int value, int least, int most) {
        require(value >= least && value <= most, option + " must be " + least + " to " + most + ", not " + value);
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw wrongUsage(problem);
        }
    }

    private ParameterException wrongUsage(String problem) {
        return new ParameterException(spec.commandLine(), problem + SEE_HELP);
    }

    private static Integer number(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new TypeConversionException(text);
        }
        return Integer.valueOf(text);
    }

    private static File file(String text) {
        if (text.isEmpty()) {
            throw new TypeConversionException(text);
        }
        return new File(text);
    }

    private static String describe(ParameterException wrong) {
        if (wrong instanceof UnmatchedArgumentException unknown) {
            String typed = unknown.getUnmatched().getFirst();
            List<String> known = wrong.getCommandLine().getCommandSpec().options().stream()
                    .map(option -> option.longestName().substring("--".length()))
                    .toList();
            List<String> near = NearNames.of(typed.replaceAll("^-+|=.*", ""), known);
            return "unknown option " + typed + SEE_HELP
                    + NearNames.question(near.stream().map("--"::concat).toList());
        }
        if (wrong instanceof MissingParameterException missing
                && missing.getMissing().getFirst() instanceof OptionSpec option) {
            return option.longestName() + " needs a value" + SEE_HELP;
        }
        if (wrong.getArgSpec() instanceof OptionSpec option) {
            String wanted = option.arity().max() == 0
                    ? " takes no value"
                    : option.type() == Duration.class ? " needs a time such as 90s or 2m" : " needs a number";
            String problem =
                    "".equals(wrong.getValue()) ? " needs a value" : wanted + ", not '" + wrong.getValue() + "'";
            return option.longestName() + problem + SEE_HELP;
        }
        return wrong.getMessage();
    }
}
