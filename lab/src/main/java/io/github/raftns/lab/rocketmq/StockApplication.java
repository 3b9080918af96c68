package io.github.raftns.lab.rocketmq;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs an application with RocketMQ's own producers and consumers in a process of its own, with or without the agent, and
 * collects what it reports. Written by the child's reader thread, and read by any.
 */
public final class StockApplication {
    /** Holds what the program {@code Load} did in a slice of time. */
    public record Slice(boolean withAgent, long sent, long failed, long nanos) {}

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final Queue<Send> sends = new ConcurrentLinkedQueue<>();
    private final Queue<Receipt> receipts = new ConcurrentLinkedQueue<>();
    private final Queue<Receipt> unacknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> agentLog = new ConcurrentLinkedQueue<>();
    private final Queue<Slice> slices = new ConcurrentLinkedQueue<>();
    private final Map<String, String> status = new ConcurrentHashMap<>();
    private volatile Set<String> nameServers = Set.of();
    /** The child's output keeps only its latest lines, so a later wait may no longer find the report. */
    private volatile boolean ready;

    private final ChildProcess child;

    private StockApplication(Lab lab, ApplicationSpec spec, List<String> java, List<String> launch) {
        List<String> words = Stream.of(java, spec.flags(), launch, spec.arguments())
                .flatMap(List::stream)
                .toList();
        child = lab.startCommand(name(spec), words, this::read);
    }

    private static String name(ApplicationSpec spec) {
        return "application-" + spec.client();
    }

    private static List<String> localJava(Lab lab, ApplicationSpec spec, List<String> wrapper) {
        List<String> words = new ArrayList<>(wrapper);
        words.add(spec.javaHome().resolve("bin/java").toString());
        words.add("-XX:+IgnoreUnrecognizedVMOptions"); // Java 8 has no --add-opens
        words.addAll(JavaProgram.SMALL);
        words.add("-Djava.io.tmpdir=" + lab.directory("tmp"));
        // Every release needs the same flags.
        words.addAll(StockHome.flags(OtherRelease.V4_7_1, lab.directory(name(spec) + "-" + UUID.randomUUID()), "256m"));
        return words;
    }

    /** Starts it, and does not wait. */
    public static StockApplication start(Lab lab, ApplicationSpec spec) throws InterruptedException {
        return start(lab, spec, List.of());
    }

    /** Starts it through a command such as that of a lab's host, and does not wait. */
    public static StockApplication start(Lab lab, ApplicationSpec spec, List<String> wrapper)
            throws InterruptedException {
        return startElsewhere(lab, spec, localJava(lab, spec, wrapper), ApplicationBuild.classPath(spec));
    }

    /** Starts it from another class path than its own. */
    public static StockApplication startFrom(Lab lab, ApplicationSpec spec, String classPath) {
        return startElsewhere(lab, spec, localJava(lab, spec, List.of()), classPath);
    }

    /** Starts it with any command that runs Java, such as in a container, and passes standard input on. */
    public static StockApplication startElsewhere(Lab lab, ApplicationSpec spec, List<String> java, String classPath) {
        return new StockApplication(
                lab, spec, java, List.of("-cp", classPath, ApplicationBuild.PACKAGE + "." + spec.program()));
    }

    /** Starts an executable jar that brings its own client and prints the same lines. */
    public static StockApplication startJar(Lab lab, ApplicationSpec spec, Path jar) {
        return new StockApplication(lab, spec, localJava(lab, spec, List.of()), List.of("-jar", jar.toString()));
    }

    private void read(String line) {
        String[] words = line.split(" ", 6);
        switch (words[0]) {
            case "READY" -> ready = true;
            case "SENT" -> sends.add(send(words, words[5], ""));
            case "FAILED" -> sends.add(send(words, "", words[5]));
            case "RECEIVED" -> receipts.add(receipt(words, attempt(words)));
            case "UNACKNOWLEDGED" -> unacknowledged.add(receipt(words, Optional.empty()));
            case "NAMESERVERS" ->
                nameServers = Stream.of(line.split(" ")).skip(1).collect(Collectors.toUnmodifiableSet());
            case "SLICE" ->
                slices.add(new Slice(
                        Boolean.parseBoolean(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4])));
            case "STATUS" -> status.put(words[1], line.split(" ", 3)[2]);
            default -> {
                if (line.contains(" raftns-agent ")) {
                    agentLog.add(line);
                }
            }
        }
    }

    private static Receipt receipt(String[] words, Optional<Receipt.Attempt> attempt) {
        return new Receipt(words[1], words[2], words[3], Long.parseLong(words[4]), attempt);
    }

    private static Optional<Receipt.Attempt> attempt(String[] words) {
        return Stream.of(words)
                .skip(5)
                .map(rest -> rest.split(" "))
                .map(rest -> new Receipt.Attempt(rest[0], Long.parseLong(rest[1])))
                .findFirst();
    }

    private static Send send(String[] words, String broker, String failure) {
        return new Send(words[1], words[2], Long.parseLong(words[3]), Long.parseLong(words[4]), broker, failure);
    }

    /** Waits until all its clients have started. */
    public void awaitReady() throws InterruptedException {
        child.awaitLine("a started application", line -> ready, READY_TIMEOUT);
    }

    /** Returns the finished sends, in the order of their ends. */
    public List<Send> sends() {
        return List.copyOf(sends);
    }

    public long acknowledgedCount() {
        return sends.stream().filter(send -> !send.failed()).count();
    }

    /** Leaves out the timeouts of sends that began before the first acknowledgement, while the JVMs load classes. */
    public List<Send> failedSends() {
        long warm = sends.stream()
                .filter(send -> !send.failed())
                .mapToLong(Send::endMillis)
                .findFirst()
                .orElse(0);
        return sends.stream()
                .filter(send -> send.failed() && (send.startMillis() >= warm || !send.timedOut()))
                .toList();
    }

    /** Waits until so many sends that begin from now on are acknowledged. Earlier ones may end in a burst at any time. */
    public void awaitMoreSends(int count) {
        long since = System.currentTimeMillis();
        await().atMost(READY_TIMEOUT).untilAsserted(() -> {
            long acknowledged = sends.stream()
                    .filter(send -> !send.failed() && send.startMillis() >= since)
                    .count();
            if (acknowledged < count) {
                throw new AssertionError("fewer than " + count + " more sends were acknowledged to " + child);
            }
        });
    }

    /** Returns the brokers whose queues its push consumer of this group reads now, such as {@code [broker-a]}. */
    public String assignedBrokers(String group) {
        return status("brokers-of-" + group);
    }

    public List<Receipt> receipts() {
        return List.copyOf(receipts);
    }

    /** Returns the deliveries whose acknowledgement has failed, which only a simple consumer learns. */
    public List<Receipt> unacknowledged() {
        return List.copyOf(unacknowledged);
    }

    public List<Slice> slices() {
        return List.copyOf(slices);
    }

    /** Returns what the application has last read of an attribute of the agent's MBean, a meter, or {@code health}. */
    public String status(String name) {
        return status.getOrDefault(name, "");
    }

    /** Returns the addresses of the NameServers that its client instances use now. */
    public Set<String> nameServers() {
        return nameServers;
    }

    public boolean usesOnly(String nameServer) {
        return nameServers().equals(Set.of(nameServer));
    }

    /** Returns the lines that the agent has written. */
    public List<String> agentLog() {
        return List.copyOf(agentLog);
    }

    public ChildProcess child() {
        return child;
    }
}
