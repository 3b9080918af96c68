package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.ConfigReader;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.node.config.ProcessInputs;
import io.github.raftns.rpc.model.Printable;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts one node from the command line, with the options of the stock {@code mqnamesrv}. */
@Command(
        name = "mqnamesrv",
        sortOptions = false,
        description = "Starts one node of a raftns cluster: a NameServer for Apache RocketMQ.",
        versionProvider = NodeMain.Version.class,
        footer = {
            "",
            "Every key can also be set by a variable, such as RAFTNS_RAFT_DATA_DIR for",
            "raft.dataDir. -D wins over a variable, and a variable over the file. With no",
            "setting at all, the node is a cluster of one on port 9876 with its data under",
            "~/namesrv."
        })
public final class NodeMain implements Callable<Integer> {
    /** The stock command exits with the same code for a bad option. */
    private static final int EXIT_USAGE = 1;

    private static final String HOW_TO_SET = "write -DKEY=VALUE for a key, or -c FILE for a file";

    /** Linux shows the host name of the reader's UTS namespace here, which in a pod is the name of the pod. */
    private static final Path KERNEL_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    @Option(
            names = {"-c", "--configFile"},
            paramLabel = "FILE",
            description = "the node's configuration, a properties file")
    private Path configFile;

    @Option(names = "-D", paramLabel = "KEY=VALUE", description = "set one key; may be repeated")
    private Map<String, String> options = new LinkedHashMap<>();

    @Option(
            names = {"-p", "--printConfigItem"},
            description = "print the effective configuration and exit")
    private boolean printConfiguration;

    @Option(names = "--show-origin", description = "like -p, with the TLS keys and where each value came from")
    private boolean showOrigin;

    @Option(
            names = {"-n", "--namesrvAddr"},
            paramLabel = "LIST",
            description = "accepted and ignored, as in the stock command")
    @SuppressWarnings("UnusedVariable") // scripts pass it to the stock command, where it has no effect either
    private String ignoredNameServers;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this help and exit")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "print the version and exit")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean version;

    @Parameters(hidden = true)
    private List<String> ignoredWords = new ArrayList<>();

    /** Gives picocli the line for {@code --version}. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"mqnamesrv " + RunningBuild.VERSION};
        }
    }

    private NodeMain() {}

    /**
     * Does not return while the node runs. Exit codes: 143 after a clean stop on SIGTERM (130 on SIGINT), as every JVM
     * ends on a signal; 1 for a wrong option; 255 when it could not start as asked or has been
     * removed; 70 when it must not go on.
     */
    public static void main(String[] arguments) {
        CommandLine commandLine = new CommandLine(new NodeMain());
        commandLine.setParameterExceptionHandler((problem, tokens) -> {
            System.err.println("mqnamesrv: " + problem.getMessage() + "; -h shows the options");
            return EXIT_USAGE;
        });
        int code = commandLine.execute(arguments);
        if (code != 0) {
            System.exit(code);
        }
    }

    @Override
    public Integer call() {
        for (String word : ignoredWords) {
            String name = Printable.excerpt(word.split("=", 2)[0]); // the value may be a secret
            if (word.startsWith("raft.")
                    || word.startsWith("tls.")
                    || (configFile == null && word.endsWith(".properties"))) {
                System.err.println("mqnamesrv: the argument " + name + " is no option; " + HOW_TO_SET);
                return EXIT_USAGE;
            }
            ProcessOutput.print(
                    System.err,
                    "mqnamesrv: warning: the argument " + name + " is ignored, as by the stock command; " + HOW_TO_SET);
        }
        ProcessInputs inputs = new ProcessInputs(
                options,
                System.getProperties(),
                System.getenv(),
                Path.of(System.getProperty("user.home")),
                NodeMain::hostName,
                Optional.of(ProcessInputs.STOCK_TLS_FILE));
        try {
            NodeConfig config = ConfigReader.read(Optional.ofNullable(configFile), inputs);
            if (printConfiguration || showOrigin) {
                print(config);
                return 0;
            }
            if (configFile != null) {
                ProcessOutput.print(System.out, "load config properties file OK, " + configFile);
            }
            if (config.log().isPresent()) {
                Path file = LogFiles.select(config.log().get(), config.self().id(), System.getProperties());
                ProcessOutput.print(System.out, "logging to " + file);
            }
            NodeProcess.run(config);
            return 0;
        } catch (ConfigFault | StartRefused refused) {
            ProcessOutput.print(System.err, "mqnamesrv: " + refused.getMessage());
            return NodeProcess.EXIT_REFUSED;
        }
    }

    private void print(NodeConfig config) {
        // The output is a properties file, whatever the locale; System.out would write ? for what it cannot encode.
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        if (showOrigin) {
            config.values().linesWithOrigins().forEach(out::println);
        } else {
            config.effective().forEach((key, value) -> out.println(key + "=" + value));
        }
        config.warnings().forEach(warning -> System.err.println("mqnamesrv: " + warning));
        config.errors().all().forEach(error -> System.err.println("mqnamesrv: error: " + error));
        NodeSecurity.problemsOfFiles(config).forEach(problem -> System.err.println("mqnamesrv: error: " + problem));
        config.missingController().ifPresent(reason -> System.err.println("mqnamesrv: error: " + reason));
    }

    /** Reads the host name from the kernel if possible, because the JDK fails for a name that does not resolve. */
    private static String hostName() throws IOException {
        return Files.exists(KERNEL_HOST_NAME)
                ? String.join("", Files.readAllLines(KERNEL_HOST_NAME))
                : InetAddress.getLocalHost().getHostName();
    }
}
