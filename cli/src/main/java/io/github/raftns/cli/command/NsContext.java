package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeView;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Holds the options that every command has, and gives a command its connections and its output. */
public class NsContext {
    /** A call of the native client may try this many nodes, each for as long as {@code --timeout} allows. */
    private static final int TIMEOUTS_PER_CALL = 3;

    /** An advised command follows a colon, or has an indented line of its own. */
    private static final Pattern ADVISED_COMMAND = Pattern.compile("(: |^  )ns [a-z]");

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

    private Optional<CliFailure> failure = Optional.empty();

    /** The last reason why each server has not served a request. */
    private final Map<HostPort, NodeFailure> unserved = Collections.synchronizedMap(new LinkedHashMap<>());

    private volatile boolean wasServed;
    private volatile boolean hasAdvised;

    protected NsContext() {}

    /**
     * Returns the given nodes without duplicates. A DNS name or a URL is looked up at the first call.
     *
     * @throws CliFailure when none is found
     */
    public List<HostPort> addresses() throws CliFailure {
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

    /** Looks up the DNS name or the URL again. If that fails, {@link #addresses} stays as it was. */
    public void lookUpAgain() throws CliFailure {
        Optional<String> discoveryAddress = discoveryAddress();
        if (discoveryAddress.isPresent()) {
            addresses = lookUp(discoveryAddress.get());
        }
    }

    /**
     * Returns the DNS name or the URL that lists the nodes, or nothing if the nodes themselves are given.
     *
     * @throws CliFailure when another address is given beside it
     */
    public Optional<String> discoveryAddress() throws CliFailure {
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
                throw new CliFailure(FailureKind.UNREACHABLE, "no node is found at " + place + ": " + problem);
            }
            return found;
        }
    }

    /** Sends a trivial read to the cluster. Returns why no node answers, or nothing if one does. */
    public static Optional<String> probe(NameServerClient client) {
        try {
            client.kv("raftns", "anybody");
            return Optional.empty();
        } catch (NameServerException nobody) {
            return Optional.of(nobody.getMessage())
                    .filter(problem -> nobody.reason() != NameServerException.Reason.REFUSED);
        }
    }

    public Duration timeout() {
        return timeout;
    }

    public boolean json() {
        return json;
    }

    public SecurityOptions.Loaded security() throws CliFailure {
        return security.load();
    }

    public Nodes connect() throws CliFailure {
        return new Nodes(new NodeConnector(timeout, security().tls(), security().credentials()), this::observe);
    }

    private void observe(Answer<?> answer) {
        if (answer.given()) {
            wasServed = true;
        } else {
            unserved.put(answer.address(), NodeFailure.of(answer));
        }
    }

    /** Returns the token that {@code --token-file} names. */
    public Optional<AdminToken> givenToken() throws CliFailure {
        return security.givenToken();
    }

    /**
     * Lets further requests be signed with the admin token, if it was given or a node on this host has one that this
     * user can read.
     *
     * @param httpAddresses the HTTP ports of nodes that may not serve
     * @return whether there is a token
     */
    public boolean signWithToken(Nodes nodes, List<HostPort> httpAddresses) throws CliFailure {
        Optional<AdminToken> token = givenToken();
        if (token.isEmpty()) {
            token = AdminTokens.ofLocalNode(nodes, addresses(), httpAddresses);
        }
        token.ifPresent(nodes::signWith);
        return token.isPresent();
    }

    /** Does the same for a command that may be served without the token, and so goes on if its file is wrong. */
    public boolean signWithTokenIfPossible(Nodes nodes) throws CliFailure {
        addresses(); // their lack ends the command
        try {
            return signWithToken(nodes, List.of());
        } catch (CliFailure unreadable) {
            note("warning: " + unreadable.getMessage());
            return false;
        }
    }

    /**
     * Returns the options of a native client for the cluster.
     *
     * @throws CliFailure when no node answers now, which the client would report only after all its retries
     */
    public ClientOptions clientOptions() throws CliFailure {
        try (Nodes nodes = connect()) {
            FirstAnswer.of(this, nodes, addresses(), NodeConnection::status);
        }
        String listed = addresses().stream().map(HostPort::toString).collect(Collectors.joining(","));
        return security()
                .applyTo(ClientOptions.of(discoveryAddress().orElse(listed))
                        .withTimeout(timeout.multipliedBy(TIMEOUTS_PER_CALL)));
    }

    /**
     * Flushes the output, as a command that streams must do after each line. Returns whether a write has failed, as it
     * does once the reader of a pipe has gone.
     */
    public boolean outputClosed() {
        return out().checkError();
    }

    /** Returns the output, for text that is escaped already, such as a {@link Table} or JSON. */
    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Prints one line of output, with control characters as escapes. */
    public void print(String line) {
        out().println(printable(line));
    }

    /** Prints a message to standard error, with control characters as escapes. */
    public void note(String line) {
        spec.commandLine().getErr().println("ns: " + printable(line));
    }

    private String printable(String line) {
        if (ADVISED_COMMAND.matcher(line).find()) {
            hasAdvised = true;
        }
        return Printable.of(line);
    }

    /** Returns whether the output has advised a command of {@code ns}. */
    protected boolean hasAdvised() {
        return hasAdvised;
    }

    /** Prints a failure to standard error, and keeps it for the JSON. A command usually throws it instead. */
    public void report(CliFailure failed) {
        failed.details().forEach(this::note);
        note(failed.getMessage());
        explainExit(failed);
    }

    /** Says what the JSON is to give as the reason, for a command that returns its exit code itself. */
    public void explainExit(CliFailure failed) {
        failure = Optional.of(failed);
    }

    protected boolean hasFailure() {
        return failure.isPresent();
    }

    /**
     * Returns why the command has not exited with 0. If no node has served any request, their failures decide a kind
     * that the command has left open, so that no script takes silence for a no.
     */
    protected CliFailure failure() {
        boolean hasKind =
                failure.filter(failed -> failed.kind() != FailureKind.FAILED).isPresent();
        if (hasKind || wasServed || unserved.isEmpty()) {
            return failure.orElseGet(() -> new CliFailure(
                    FailureKind.PROBLEM,
                    "the command has found a problem; the other fields or standard error say which"));
        }
        CliFailure ofNodes = NodeFailure.ofRead(List.copyOf(unserved.values()));
        return failure.map(failed -> new CliFailure(ofNodes.kind(), failed.getMessage(), failed.details()))
                .orElse(ofNodes);
    }
}
