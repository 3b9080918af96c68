package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.rpc.auth.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a {@link StockApplication} to start. Its clients have RocketMQ's default settings unless a method says otherwise.
 *
 * @param client the release of RocketMQ's client, such as 4.7.1
 * @param flags for its JVM
 * @param program the simple name of its main class
 */
public record ApplicationSpec(
        String client, Path javaHome, List<String> flags, String program, List<String> arguments) {
    private static final String START_AGENT = "-Dlab.startAgent=true";

    public ApplicationSpec {
        flags = List.copyOf(flags);
        arguments = List.copyOf(arguments);
    }

    public static ApplicationSpec of(String client, String nameServers) {
        return new ApplicationSpec(
                client, TestJvm.javaHome(), List.of("-Dlab.nameServers=" + nameServers), "Main", List.of());
    }

    /** Adds a producer. */
    public ApplicationSpec sending(SendMode mode, String topic, int perSecond) {
        return running(program, "send:" + mode + ":" + topic + ":" + perSecond);
    }

    /** Adds a producer that sends nothing. This works only in a gRPC application. */
    public ApplicationSpec withIdleProducer() {
        return running(program, "idle");
    }

    /** Adds a consumer. */
    public ApplicationSpec consuming(ConsumeMode mode, String topic, String group) {
        return running(program, "consume:" + mode + ":" + topic + ":" + group);
    }

    /**
     * Makes the clients that follow another application in the same process, with their own connections, routes and timers.
     * They start at the next multiple of the step on the wall clock, and begin on this NameServer.
     */
    public ApplicationSpec nextApplication(Duration step, String nameServer) {
        return running(program, "next:" + step.toMillis() + ":" + nameServer);
    }

    /** Keeps starting new producers, which each send one message to the next of these topics. Add them last. */
    public ApplicationSpec startingProducers(List<String> topics, int perSecond) {
        return running(program, "start:" + String.join(",", topics) + ":" + perSecond);
    }

    /** Makes it run the {@link PlannedClient}s of these files and no others. It waits for each file in turn. */
    public ApplicationSpec following(Path... plans) {
        return running(
                program.equals(ApplicationBuild.GRPC_PROGRAM) ? ApplicationBuild.GRPC_PLAN_PROGRAM : "PlanMain",
                Stream.of(plans).map(Path::toString).toArray(String[]::new));
    }

    public ApplicationSpec running(String otherProgram, String... moreArguments) {
        return new ApplicationSpec(client, javaHome, flags, otherProgram, joined(arguments, moreArguments));
    }

    public ApplicationSpec withAgent() {
        return withFlags("-javaagent:" + ApplicationBuild.agentJar());
    }

    public ApplicationSpec withAgent(String options) {
        return withFlags("-javaagent:" + ApplicationBuild.agentJar() + "=" + options);
    }

    /** Puts the agent on the class path, and has the application call it. */
    public ApplicationSpec callingAgent() {
        return withFlags(START_AGENT);
    }

    /** Makes all its clients begin on this one of their NameServers, instead of a random one. */
    public ApplicationSpec startingOn(String nameServer) {
        return withFlags("-Dlab.firstNameServer=" + nameServer);
    }

    /** Gives its one client the list of NameServers only after the agent has begun a watch at this one. */
    public ApplicationSpec watchingFirstAt(String nameServer) {
        return startingOn(nameServer).withFlags("-Dlab.listAfterPushes=true");
    }

    /** Sets the client's own poll, heartbeat and rebalance to an hour, so that only the agent can bring a change. */
    public ApplicationSpec withoutTimers() {
        long hour = Duration.ofHours(1).toMillis();
        return withFlags("-Dlab.timerMillis=" + hour, "-Drocketmq.client.rebalance.waitInterval=" + hour);
    }

    /** Makes its clients look their routes up and rebalance every second, so that a wrong route shows at once. */
    public ApplicationSpec pollingEverySecond() {
        return withFlags("-Dlab.pollMillis=1000", "-Drocketmq.client.rebalance.waitInterval=1000");
    }

    /** Lets its consumers start a queue without an offset at its end, which is RocketMQ's default. */
    public ApplicationSpec startingAtTheEnd() {
        return withFlags("-Dlab.fromTheEnd=true");
    }

    public ApplicationSpec pollingEvery(Duration interval) {
        return withFlags("-Dlab.pollMillis=" + interval.toMillis());
    }

    /** Turns on what the client itself has against a sick broker. */
    public ApplicationSpec withStockRemedies() {
        return withFlags("-Dlab.stockRemedies=true");
    }

    /** Makes a gRPC producer report the first failure of a send, instead of trying three times. */
    public ApplicationSpec withoutRetries() {
        return withFlags("-Dlab.attempts=1");
    }

    /** Has the application report the agent's MBean as its {@linkplain StockApplication#status status}. */
    public ApplicationSpec readingMBean() {
        return withFlags("-Dlab.readMBean=true");
    }

    public ApplicationSpec signingWith(Credentials key) {
        return withFlags("-Dlab.accessKey=" + key.accessKey(), "-Dlab.secret=" + key.secret());
    }

    public ApplicationSpec inNamespace(String namespace) {
        return withFlags("-Dlab.namespace=" + namespace);
    }

    public ApplicationSpec onJava(Path otherHome) {
        return new ApplicationSpec(client, otherHome, flags, program, arguments);
    }

    public ApplicationSpec withFlags(String... more) {
        return new ApplicationSpec(client, javaHome, joined(flags, more), program, arguments);
    }

    boolean callsAgent() {
        return flags.contains(START_AGENT);
    }

    /** Returns the classes that it loads by name. The compiler finds the others. */
    List<String> rootClasses() {
        boolean litePull = arguments.stream().anyMatch(role -> role.startsWith("consume:" + ConsumeMode.LITE_PULL));
        return litePull ? List.of(program, "LitePull") : List.of(program);
    }

    private static List<String> joined(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }
}
