package io.github.raftns.lab.rocketmq;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.auth.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Runs the unmodified {@code mqadmin} of one RocketMQ release. Its exit code is 0 even when the command failed, so look
 * at the output as well. Owned by the test thread.
 */
public final class MqAdmin {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Lab lab;
    private final StockRelease version;
    private final List<String> moreFlags;
    private final Path home;

    public MqAdmin(Lab lab, StockRelease version) {
        this(lab, version, List.of());
    }

    /** @param moreFlags of its JVM */
    public MqAdmin(Lab lab, StockRelease version, List<String> moreFlags) {
        this.moreFlags = List.copyOf(moreFlags);
        this.lab = lab;
        this.version = version;
        this.home = lab.directory("mqadmin-" + version.number());
        StockHome.addLogbackFiles(home);
    }

    /** Signs the commands that this lab's {@code mqadmin} of this release starts from now on. */
    public MqAdmin signWith(Credentials key) {
        StockCredentials.write(key, toolsFile());
        return this;
    }

    /** Returns the file from which it reads the key to sign with. */
    public Path toolsFile() {
        return home.resolve("conf/tools.yml");
    }

    /**
     * Creates a topic on the broker's cluster and waits until that is done, not until the command ends: it idles for
     * five seconds before that.
     */
    public ChildProcess createTopic(String nameServers, StockBroker broker, String topic) throws InterruptedException {
        String cluster = broker.spec().cluster();
        ChildProcess command =
                begin("updateTopic", "-n", nameServers, "-c", cluster, "-t", topic, "-r", "4", "-w", "4");
        String success = "create topic to " + broker.address() + " success";
        command.awaitLine("a created topic", line -> line.contains(success), TIMEOUT);
        return command;
    }

    /** Runs one command to its end. */
    public ChildExit run(String... words) throws InterruptedException {
        return finish(begin(words));
    }

    /**
     * Repeats a command while it times out, as the first request of a new process may on a busy machine. Fails unless it
     * then exits with 0.
     */
    public String outputOnceAnswered(Duration timeout, String... words) {
        ChildExit exit = await(words[0] + " to get an answer").atMost(timeout).until(() -> run(words), isLastAttempt());
        if (exit.code() != 0) {
            throw new AssertionError("mqadmin " + words[0] + " exited with " + exit.code() + ": " + exit.output());
        }
        return exit.output();
    }

    /**
     * A command fails to send if a lookup of its client times out beside it, because that closes their connection. A
     * node that closes connections wrongly causes the same failure, so it is excused only once.
     */
    static Predicate<ChildExit> isLastAttempt() {
        AtomicInteger failedSends = new AtomicInteger();
        return exit -> !exit.output().contains("RemotingTimeoutException")
                && (!exit.output().contains("RemotingSendRequestException") || failedSends.incrementAndGet() > 1);
    }

    /** Starts a command, so that several can run side by side. */
    public ChildProcess begin(String... words) throws InterruptedException {
        List<String> flags = new ArrayList<>(StockHome.flags(version, home, "128m"));
        flags.addAll(moreFlags);
        JavaProgram program = new JavaProgram(
                version.classPath(), flags, "org.apache.rocketmq.tools.command.MQAdminStartup", List.of(words));
        return lab.start(
                "mqadmin-" + version.number() + (words.length == 0 ? "" : "-" + words[0]),
                home,
                program,
                StockHome.environment(home));
    }

    /** Waits for the end of a command that was begun. */
    public ChildExit finish(ChildProcess command) throws InterruptedException {
        int code = command.awaitExit(TIMEOUT);
        return new ChildExit(code, String.join("\n", command.output().lines()));
    }
}
